-- A workload for Lua: calls, arithmetic, arrays, sorting, strings and the collector.

local function fibonacci(n) return n < 2 and n or fibonacci(n - 1) + fibonacci(n - 2) end
print(fibonacci(30))

local body = { x = 1.0, y = 0.0, vx = 0.0, vy = 1.0 }
for _ = 1, 500000 do
  local distance = math.sqrt(body.x * body.x + body.y * body.y)
  local pull = 0.001 / (distance * distance * distance)
  body.vx, body.vy = body.vx - body.x * pull, body.vy - body.y * pull
  body.x, body.y = body.x + body.vx * 0.001, body.y + body.vy * 0.001
end
print(body.x)

local sieve, primes = {}, 0
for i = 1, 1000000 do sieve[i] = true end
for i = 2, #sieve do
  if sieve[i] then
    primes = primes + 1
    for j = i * i, #sieve, i do sieve[j] = false end
  end
end
print(primes)

local numbers = {}
for i = 1, 60000 do numbers[i] = i * 7919 % 100003 end
table.sort(numbers, function(a, b) return a > b end)
print(numbers[1])

local words, counts = {}, {}
for i = 1, 100000 do words[i] = string.format("w%x", i * 31 % 5003) end
local text = table.concat(words, " ")
for word in text:gmatch("%w+") do counts[word] = (counts[word] or 0) + 1 end
print(counts.w1, #text:gsub("%d+", string.reverse))

local function tree(depth) return depth == 0 and {} or { tree(depth - 1), tree(depth - 1) } end
local function size(node) return node[1] and 1 + size(node[1]) + size(node[2]) or 1 end
local nodes = 0
for _ = 1, 30 do nodes = nodes + size(tree(12)) end
print(nodes)
