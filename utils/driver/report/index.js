/* SPDX-License-Identifier: Apache-2.0 */
// The overview: the functions of a project or the properties of a program, violated first, next to the source.
const kindOf = result => STATUSES.includes(result.verdict) ? result.verdict : "unknown";
const count = kind => data.results.filter(r => kindOf(r) === kind).length;
const violated = count("violated"), open = count("unknown"), hasProperties = data.results.some(r => r.property);
const conditional = data.results.filter(r => r.conditional && kindOf(r) === "unknown").length;
byId("verdict").textContent =
    `${violated} violated, ${open - conditional} unknown, ${conditional ? conditional + " conditional, " : ""}${count("proved")} proved`;
byId("verdict").className = violated ? "violated" : open ? "unknown" : "proved";
byId("subject").textContent = data.files.join(" ");
document.title = `${violated ? violated + " violated" : open ? open + " unknown" : "proved"} – ${data.files.join(" ")}`;
byId("about").append(make("p", "progress", describeProgress(data.results)),
                     make("p", "claim", data.assumptions || [...new Set(data.results.flatMap(r => r.assumptions || []))].join("; ")));

/* ---- The source ---- */

let shownFile = -1, shownLine = 0;

function show(index, number) {
  const source = data.sources[index], box = byId("source");
  if (!source) return;
  if (index !== shownFile) {
    const whole = document.createDocumentFragment();
    source.text.replace(/\r?\n$/, "").split(/\r?\n/).forEach((text, i) => {
      const row = make("div", "row");
      row.dataset.line = i + 1;
      row.append(make("span", "n", i + 1), make("span", "t", text));
      whole.append(row, ...annotate(row, source, i + 1));
    });
    box.replaceChildren(whole);
  }
  byId("file").value = shownFile = index;
  shownLine = number;
  box.querySelector(".selected")?.classList.remove("selected");
  const row = box.querySelector(`[data-line="${number}"]`);
  row?.classList.add("selected");
  box.scrollTop = row ? row.offsetTop - box.offsetTop - box.clientHeight / 3 : 0;
}

const unproved = data.sources.flatMap((source, index) => {
  const lines = [...checksBySource.get(source)].sort((a, b) => a[0] - b[0]);
  const counts = STATUSES.map(s => [lines.filter(([, l]) => l.status === s).length, s]).filter(([n]) => n).map(c => c.join(" "));
  byId("file").append(new Option(source.file + (counts.length ? ` (lines: ${counts.join(", ")})` : ""), index));
  return lines.filter(([, line]) => line.status !== "proved").map(([number]) => [index, number]);
});
byId("file").addEventListener("change", e => show(Number(e.target.value), 0));
byId("next").disabled = !unproved.length;
byId("next").addEventListener("click", () =>
  show(...unproved.find(([index, number]) => index > shownFile || (index === shownFile && number > shownLine)) || unproved[0]));

/* ---- The table ---- */

const placeOf = r => r.violations?.[0] || obstacleOf(r) || sitesOf(r).find(s => s.status !== "proved") || r;
const sourceOf = at => data.sources.findIndex(s => isNamed(s, at.file));

function outcomeCell(r) {
  const cell = make("td"), kind = kindOf(r);
  const what = r.what || r.violations?.[0]?.text || (kind !== "proved" && r.notes?.[0]);
  cell.append(make("b", "", kind), what ? `  ${what}` : "");
  for (const page of r.pages || []) {
    const link = make("a", "", page.name);
    link.href = page.href.split("/").map(encodeURIComponent).join("/");
    cell.append("  ", link);
  }
  const needs = Array.isArray(r.preconditions) ? r.preconditions.map(p => p.condition).join("; ") : r.preconditions;
  for (const text of [needs && `it needs ${needs}`, kind === "proved" && r.assumes,
                      kind === "unknown" && r.coveredPercent !== undefined && `tests reached ${r.coveredPercent} % of its lines`,
                      ...r.details || []])
    if (text) cell.append(" ", make("p", "", text));
  for (const each of r.violations || []) if (sourceOf(each) < 0) cell.append(violationBox({...each, result: r}));
  return cell;
}

for (const title of [hasProperties ? "property" : "function", "location", "result", "proved"])
  document.querySelector("#functions thead tr").append(make("th", "", title));
const rows = data.results.map(r => {
  const row = make("tr", kindOf(r)), where = make("td", "where"), at = placeOf(r), index = sourceOf(at);
  if (at.file) {
    const link = make("button", "link", `${data.sources[index]?.file || at.file}:${at.line}`);
    link.addEventListener("click", () => show(index, at.line));
    where.append(link);
  }
  row.append(make("td", "name", nameOf(r)), where, outcomeCell(r), make("td", "share", isUncounted(r) ? "not counted" : r.checks?.total ? `${r.checks.proved} of ${r.checks.total}` : ""));
  document.querySelector("#functions tbody").append(row);
  return row;
});
byId("filter").addEventListener("input", e => {
  const wanted = e.target.value.toLowerCase();
  for (const row of rows) row.hidden = !row.textContent.toLowerCase().includes(wanted);
});
const worst = data.results.map(placeOf).find(at => sourceOf(at) >= 0);
show(worst ? sourceOf(worst) : 0, worst?.line || 0);
