# SPDX-License-Identifier: Apache-2.0
"""Builds real programs with and without transformation and compares their output.

sqlite runs several hundred generated SQL statements. Lua runs a script that exercises the whole language
(Debian's source package has no tests). zlib runs its example, its coverage test and minigzip, and bzip2 the
samples of its `make test`. Each program is built plain, from transformed source, and with emit=object, one
translation unit at a time; alternatively, all units are transformed into a single source file. Property
violations are listed but do not count as differences.
"""
import collections
import concurrent.futures
import os
import pathlib
import random
import re
import tempfile

import harness

HERE = harness.ROOT / "test/dev/real-programs"


def sql_script():
    """Generates an SQL script whose output is the same for every build of sqlite."""
    draw = random.Random(42)
    yield "CREATE TABLE item(id INTEGER PRIMARY KEY, name TEXT, price REAL, amount INT, shelf INT)"
    yield "CREATE TABLE shelf(id INTEGER PRIMARY KEY, place TEXT UNIQUE)"
    yield "CREATE INDEX item_shelf ON item(shelf, amount DESC)"
    yield "CREATE TABLE log(what TEXT, id INT)"
    yield "CREATE TRIGGER gone AFTER DELETE ON item BEGIN INSERT INTO log VALUES('gone', old.id); END"
    yield "CREATE VIEW stock AS SELECT place, sum(amount) AS total FROM item JOIN shelf ON shelf.id = item.shelf GROUP BY place"
    for i in range(1, 9):
        yield f"INSERT INTO shelf VALUES({i}, 'place {i * i}')"
    yield "BEGIN"
    for i in range(1, 81):
        yield (f"INSERT INTO item VALUES({i}, '{draw.choice('abcdefgh')}{draw.randrange(10**6):x}', {draw.uniform(0, 99):.3f}, "
               f"{draw.randrange(-50, 1000)}, {draw.randrange(1, 9)})")
    yield "COMMIT"
    for i in range(70):
        low, shelf = draw.randrange(500), draw.randrange(1, 9)
        yield draw.choice([
            f"SELECT id, name FROM item WHERE amount > {low} AND shelf = {shelf} ORDER BY name",
            f"SELECT count(*), min(price), max(name), total(amount) FROM item WHERE shelf <> {shelf}",
            f"UPDATE item SET amount = amount + {low % 7} WHERE shelf = {shelf} AND id % 3 = 0",
            f"SELECT place, group_concat(name, '/') FROM (SELECT * FROM item JOIN shelf ON shelf.id = shelf ORDER BY item.id) WHERE amount > {low} GROUP BY place",
            f"SELECT id, sum(amount) OVER (PARTITION BY shelf ORDER BY id ROWS 2 PRECEDING) FROM item WHERE id < {shelf * 9}",
            f"SELECT name FROM item WHERE name LIKE '%{shelf}%' OR name GLOB '[a-c]*{low % 10}' ORDER BY 1 LIMIT 9",
            f"DELETE FROM item WHERE id = {low % 80 + 1}",
            f"SELECT i.name, j.name FROM item i LEFT JOIN item j ON i.amount = j.amount - {low % 9 + 1} WHERE i.shelf = {shelf} ORDER BY i.id, j.id",
        ])
    edges = ["9223372036854775807", "-9223372036854775808", "0", "-1", "1", "2147483648", "1.5e300", "'12abc'", "NULL", "x'00ff'"]
    for left in edges:
        for right in draw.sample(edges, 4):
            yield (f"SELECT {left} + {right}, {left} - {right}, {left} * {right}, {left} / {right}, {left} % {right}, "
                   f"{left} << {right}, -({left}), {left} < {right}, {left} || {right}")
    for text in edges[:7]:
        yield f"SELECT abs({text})"
        yield f"SELECT printf('%d %lld %x %.6g %,d', {text}, {text}, {text}, {text}, {text}), round({text}, 2), typeof({text})"
    yield "SELECT sum(x) FROM (SELECT 9223372036854775807 AS x UNION ALL SELECT 1)"
    yield "WITH RECURSIVE n(i, f) AS (SELECT 1, 1 UNION ALL SELECT i + 1, f * (i + 1) FROM n WHERE i < 25) SELECT * FROM n"
    yield "WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < 3000) SELECT sum(i * i % 97), count(DISTINCT i % 13) FROM n"
    for day in ("2000-02-29", "1970-01-01", "9999-12-31", "-4713-11-24"):
        yield f"SELECT julianday('{day}'), strftime('%s %j %w', '{day}'), date('{day}', '+1 month', '-1 day', 'weekday 3')"
    for text in ('{"a":[1,2,{"b":null}],"c":1e3}', '[9223372036854775808, -1, "\\u00e4"]', "{bad"):
        yield f"SELECT json_extract('{text}', '$.a[2]'), json_array_length('{text}'), json('{text}')"
    yield "SELECT * FROM stock ORDER BY place"
    yield "SELECT what, count(*) FROM log GROUP BY what"
    yield "ALTER TABLE item ADD COLUMN note TEXT DEFAULT 'none'"
    yield "SELECT hex(substr('abcdef', -3, 2)), instr('hello', 'l'), replace('a.b.c', '.', '--'), quote('it''s'), upper(char(97, 228))"
    yield "SELECT * FROM item EXCEPT SELECT * FROM item WHERE id > 20 ORDER BY 1"
    yield "EXPLAIN QUERY PLAN SELECT * FROM item WHERE shelf = 3 AND amount > 5"
    yield "SELECT nothing FROM nowhere"
    yield "PRAGMA integrity_check"
    yield "VACUUM"
    yield "SELECT count(*), sum(length(name)), sum(amount) FROM item"


SQL = ";\n".join(sql_script()) + ";\n"
Program = collections.namedtuple("Program", "library mains flags test")


def test_sqlite(built, folder, source):
    yield [built["sqlrun"]], SQL.encode()


def test_lua(built, folder, source):
    yield [built["lua"], HERE / "exercise.lua"], None


def test_zlib(built, folder, source):
    yield [built["example"], folder / "example.gz"], None
    yield [built["infcover"]], None
    for file in ("ChangeLog", "deflate.c", "zlib.3.pdf"):
        for level in ("-1", "-6", "-9", "-f", "-h", "-R"):
            packed = yield [built["minigzip"], level], (source / file).read_bytes()
            yield [built["minigzip"], "-d"], packed


def test_bzip2(built, folder, source):
    for n in (1, 2, 3):
        yield [built["bzip2"], f"-{n}"], (source / f"sample{n}.ref").read_bytes()
        yield [built["bzip2"], "-d" if n < 3 else "-ds"], (source / f"sample{n}.bz2").read_bytes()
    yield [built["bzip2"], "-t"], (source / "sample1.bz2").read_bytes()[:-20]
    yield [built["bzip2"], "-d"], b"BZh9 this is none"


def programs(name, source):
    glob = lambda pattern, *without: [path for path in sorted(source.glob(pattern)) if path.name not in without]
    if name == "sqlite":
        return Program(glob("sqlite3.c"), {"sqlrun": HERE / "sqlrun.c"},
                       ["-DSQLITE_THREADSAFE=0", "-DSQLITE_OMIT_LOAD_EXTENSION", f"-I{source}"], test_sqlite)
    if name == "lua":
        return Program(glob("src/*.c", "lua.c", "luac.c"), {"lua": source / "src/lua.c"},
                       ["-std=gnu99", "-DLUA_USE_POSIX"], test_lua)
    if name == "zlib":
        mains = {main: source / f"test/{main}.c" for main in ("example", "infcover", "minigzip")}
        return Program(glob("*.c"), mains, [f"-I{source}", "-DHAVE_UNISTD_H", "-D_LARGEFILE64_SOURCE=1"], test_zlib)
    return Program(glob("*.c", "bzip2.c", "bzip2recover.c", "dlltest.c", "mk251.c", "spewG.c", "unzcrash.c"),
                   {"bzip2": source / "bzip2.c"}, ["-D_FILE_OFFSET_BITS=64"], test_bzip2)


def compile_one(tools, way, words, file, output, flags):
    if way == "text":
        text = output.with_suffix(".c")
        harness.must([*tools.with_plugin(*words, "profile=native", "form=preprocessed", f"output={text}"), "-w", "-fsyntax-only", *flags, file], 600)
        flags, file = [flag for flag in flags if not flag.startswith(("-D", "-I"))], text
    clang = tools.with_plugin(*words, "emit=object") if way == "object" else [tools.clang]
    harness.must([*clang, "-w", "-fwrapv", *flags, "-c", file, "-o", output], 900)
    return output


def compile_choice(tools, folder, answer):
    """Compiles a definition of the nondeterministic choices that some properties need."""
    choice = folder / "choice.c"
    choice.write_text("#include <stdlib.h>\nint __transver_choose(void) { return %s; }\n"
                      % {"no": "0", "yes": "1", "random": "rand() & 1"}[answer])
    harness.must([tools.clang, "-O1", "-c", choice, "-o", folder / "choice.o"])
    return folder / "choice.o"


def build_whole(tools, program, folder, args):
    """Builds each program from a single merged source file, as properties about allocations require."""
    choice, built = compile_choice(tools, folder, args.answer), {}
    for main, file in program.mains.items():
        text, built[main] = folder / f"{main}.c", folder / main
        harness.must([tools.transver, "transform", "--property", args.property, "--profile", "native", "--form=preprocessed", *program.library,
                      file, "-o", text, "--", "-w", *program.flags], 600)
        harness.must([tools.clang, "-w", "-fwrapv", args.level, *(f for f in program.flags if f.startswith("-std")), text,
                      choice, "-lm", "-o", built[main]], 900)
    return built


def build(tools, way, program, folder, args):
    folder.mkdir()
    if way == "whole":
        return build_whole(tools, program, folder, args)
    flags = [args.level, *program.flags]
    files = program.library + list(program.mains.values())
    with concurrent.futures.ThreadPoolExecutor(args.j) as pool:
        objects = list(pool.map(lambda file: compile_one(tools, way, args.words, file, folder / f"{file.stem}.o", flags), files))
    library = objects[:len(program.library)]
    library.append(compile_choice(tools, folder, args.answer))
    built = {}
    for main, file in program.mains.items():
        built[main] = folder / main
        harness.must([tools.clang, *library, folder / f"{file.stem}.o", "-lm", "-o", built[main]])
    return built


def outcomes(program, built, folder, source):
    """Returns the output and status of each command, and the locations of violations."""
    results, alarms = [], collections.Counter()
    commands = program.test(built, folder, source)
    given = None
    try:
        while True:
            command, data = commands.send(given)
            done = harness.run(command, 600, text=False, cwd=folder, stdin=None, input=data or b"",
                               env=dict(os.environ, TRANSVER_OPTIONS="halt=0", LC_ALL="C", TZ="UTC"))
            if done is None:
                raise harness.Fail("ran out of time: " + " ".join(map(str, command)))
            results.append(([pathlib.Path(word).name for word in map(str, command)], done.status, done.out))
            alarms.update(re.findall(r"^\S+?:\d+:\d+: [\w-]+(?=:)", done.err, re.M))
            given = done.out
    except StopIteration:
        return results, alarms


def main():
    parser = harness.parser(__doc__)
    parser.add_argument("-j", type=int, default=os.cpu_count())
    parser.add_argument("-O", dest="level", default="0", help="level of optimization (0)")
    parser.add_argument("--property", default="no-overflow")
    parser.add_argument("--way", action="append", choices=("text", "object", "whole"),
                        help="only this one (text and object)")
    parser.add_argument("--answer", choices=("no", "yes", "random"), default="no",
                        help="the result of the property's nondeterministic choices (no)")
    parser.add_argument("programs", nargs="*", metavar="sqlite|lua|zlib|bzip2")
    args = parser.parse_args()
    args.level, args.words = "-O" + args.level, [args.property]
    tools = harness.Tools(args.build)
    failed = passed = 0
    for name in args.programs or ["sqlite", "lua", "zlib", "bzip2"]:
        source = harness.real_program(name)
        program = programs(name, source)
        with tempfile.TemporaryDirectory() as work:
            work = pathlib.Path(work)
            expected, _ = outcomes(program, build(tools, "plain", program, work / "plain", args), work, source)
            for way in args.way or ("text", "object"):
                try:
                    got, alarms = outcomes(program, build(tools, way, program, work / way, args), work, source)
                    different = [(a, b) for a, b in zip(expected, got) if a != b]
                    if different or len(expected) != len(got):
                        (command, old, old_out), (_, new, new_out) = different[0]
                        raise harness.Fail(f"{' '.join(command)}: exit status {new} for {old}, "
                                           f"{len(new_out)} bytes of output for {len(old_out)}")
                    passed += 1
                    print(f"passed: {name} as {way}: {len(got)} runs the same"
                          + "".join(f"\n  {count} times {place}" for place, count in sorted(alarms.items())), flush=True)
                except harness.Fail as why:
                    failed += 1
                    print(f"failed: {name} as {way}: {why}", flush=True)
    print(f"{passed} passed, {failed} failed")
    return failed > 0
