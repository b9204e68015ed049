"""Opens a report of `check --report html` in headless Chromium, performs actions, and prints what the page shows.

usage: click.py REPORT.html ACTION...

An action is one of:
  ID           clicks the element with that id (next, previous, first, last, theme …)
  key:NAME     presses a key (key:ArrowRight)
  step:N       clicks the Nth step of the list, counting from 1
  note:N       clicks a note of the violation
  fold:N       clicks the number of line N
  place:N      clicks the location in the Nth row of the overview
  checks:N     clicks the status of line N
  source       prints the status of each line, and the remarks below it
  filter:WORD  types into the filter of the report for all functions, whose table is printed

A script added to a copy of the report sends the events to the page's own elements. After each action it prints the
highlighted source line (`line`), the description of the step (`now`), and the step's `values` and `edge`.
"""
import html
import os
import pathlib
import re
import shutil
import subprocess
import sys
import tempfile

CLICK = r"""
<script>
const found = [];
window.addEventListener("error", e => found.push("error: " + e.message));
function look(action) {
  const all = selector => [...document.querySelectorAll(selector)], text = e => e.textContent.replace(/\s+/g, " ").trim();
  found.push("== " + action);
  if (action === "source") {
    for (const each of all("#about .progress, #file option:checked")) found.push(text(each));
    for (const each of all(".row[data-status], .remark").filter(e => e.offsetHeight))
      found.push(each.dataset.line ? `${each.dataset.line} ${each.dataset.status}${each.matches(".selected") ? " (selected)" : ""}` : "remark: " + text(each));
    return;
  }
  if (document.getElementById("functions")) {
    for (const row of all("#functions tr").filter(r => !r.hidden)) found.push("row: " + [...row.cells].map(text).join(" | "));
    for (const link of all("#functions a")) found.push("link: " + link.getAttribute("href"));
    return;
  }
  for (const row of all(".row.current")) found.push(`line ${row.dataset.line}${row.classList.contains("violation") ? " (violation)" : ""}: ${text(row.querySelector(".t"))}`);
  for (const row of all(".row.note")) found.push(`note at line ${row.dataset.line}`);
  found.push("position: " + text(document.getElementById("position")), "now: " + text(document.getElementById("now")));
  for (const item of all("#steps li.current")) found.push(`item: ${text(item)}${item.classList.contains("loop") ? " (loop)" : ""}`);
  for (const mark of all("#steps li.mark")) found.push("mark: " + text(mark));
  for (const row of all("#values tr")) found.push("value: " + [...row.cells].map(text).join(" = ") + (row.querySelector(".changed") ? " (new)" : ""));
  for (const edge of all("#cfa .link-label.current")) found.push("edge: " + text(edge));
  found.push(`woven rows: ${all(".woven").filter(r => !r.hidden && getComputedStyle(r).display !== "none").length}`);
  found.push(`rows: ${all(".row:not(.woven)").length}, bold elements: ${all("b").filter(b => !b.closest("#about")).length}, background: ${getComputedStyle(document.body).backgroundColor}`);
}
look("opened");
for (const action of ACTIONS) {
  const [kind, what] = action.split(":");
  if (kind === "filter") {
    document.getElementById("filter").value = what;
    document.getElementById("filter").dispatchEvent(new Event("input"));
  } else if (kind === "key") document.body.dispatchEvent(new KeyboardEvent("keydown", {key: what, bubbles: true}));
  else if (kind === "step") document.querySelectorAll("#steps li[data-step]")[what - 1].click();
  else if (kind === "note") document.querySelectorAll("#now button")[what - 1].click();
  else if (kind === "fold") document.querySelector(`.row[data-line="${what}"] .n`).click();
  else if (kind === "place") document.querySelector(`#functions tbody tr:nth-child(${what}) button`).click();
  else if (kind === "checks") document.querySelector(`.row[data-line="${what}"] .badge`).click();
  else if (kind !== "source") document.getElementById(kind).click();
  look(action);
}
document.body.append(Object.assign(document.createElement("pre"), {id: "found", textContent: found.join("\n")}));
</script>
"""


def main():
    page = pathlib.Path(sys.argv[1]).read_text(encoding="utf-8")
    with tempfile.TemporaryDirectory() as folder:
        copy = pathlib.Path(folder, "page.html")
        end = page.rindex("</body>")
        copy.write_text(page[:end] + CLICK.replace("ACTIONS", repr(sys.argv[2:])) + page[end:], encoding="utf-8")
        browser = shutil.which("chromium") or shutil.which("chromium-browser") or shutil.which("google-chrome")
        done = subprocess.run(
            [browser, "--headless", "--no-sandbox", "--disable-gpu", "--disable-dev-shm-usage", "--no-first-run",
             f"--user-data-dir={folder}/profile", "--virtual-time-budget=20000", "--dump-dom", copy.as_uri()],
            stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.PIPE, timeout=120,
            env=dict(os.environ, HOME=folder))
    dom = done.stdout.decode("utf-8", "replace")
    found = re.search(r'<pre id="found">(.*?)</pre>', dom, re.S)
    if not found:
        sys.exit("the page did not answer:\n" + dom[-2000:] + done.stderr.decode("utf-8", "replace")[-2000:])
    print(html.unescape(found[1]))


main()
