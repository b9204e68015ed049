/* SPDX-License-Identifier: Apache-2.0 */
// Shared by all pages. The contents of `data` are inserted as text, never as markup.
"use strict";
const data = JSON.parse(document.getElementById("data").textContent);
const byId = id => document.getElementById(id);

function make(name, className, text) {
  const node = document.createElement(name);
  if (className) node.className = className;
  if (text !== undefined) node.textContent = text;
  return node;
}

/* ---- The checks of data.results, shown on the source ---- */

const STATUSES = ["violated", "unknown", "proved"], SYMBOLS = {violated: "✗", unknown: "?", proved: "✓"};
const nameOf = result => result.function || result.property;
const sitesOf = result => result.checks?.sites || [];
// The checks of a function are not known before the prover has analyzed it.
const isUncounted = result => !!result.function && result.verdict !== "proved" && !sitesOf(result).some(site => site.column);
const isNamed = (source, file) => source.file === file || !!source.names?.includes(file);

// Returns where and why the proof of an unknown function stops.
function obstacleOf(result) {
  if (!result.obstacle) return null;
  return data.sources.some(s => isNamed(s, result.obstacle.file)) ? result.obstacle
    : {file: result.file, line: result.line, text: result.what || "unknown"};
}

// For each source, maps a line to its {sites, violations, obstacles, status}.
const checksBySource = new Map(data.sources.map(source => [source, new Map()]));
{
  const byName = new Map(data.sources.flatMap(s => (s.names || [s.file]).map(name => [name, checksBySource.get(s)])));
  const add = (kind, at, status, result) => {
    const lines = at && byName.get(at.file);
    if (!lines) return;
    if (!lines.has(at.line)) lines.set(at.line, {sites: [], violations: [], obstacles: [], status});
    const line = lines.get(at.line);
    line[kind].push({...at, result});
    if (STATUSES.indexOf(status) < STATUSES.indexOf(line.status)) line.status = status;
  };
  for (const result of data.results) {
    for (const site of sitesOf(result)) add("sites", site, site.status, result);
    for (const each of result.violations || []) add("violations", each, "violated", result);
    add("obstacles", obstacleOf(result), "unknown", result);
  }
}

function describeProgress(results) {
  const sum = key => results.reduce((n, r) => n + (r.checks?.[key] || 0), 0);
  const runs = results.reduce((n, r) => Math.max(n, r.tested?.executions || 0), 0);
  return [sum("total") && `${sum("proved")} of ${sum("total")}${results.some(isUncounted) ? " or more" : ""} checks proved`,
          runs && `tested with ${runs.toLocaleString("en")} executions`].filter(Boolean).join(", ");
}

function violationBox(violation) {
  const box = make("div", "remark violated");
  box.append(make("p", "", `${violation.text} [${nameOf(violation.result)}]` + (violation.result.confirmed === false ? ", not confirmed by an execution" : "")));
  if (violation.reproducer) {
    const more = make("details");
    more.open = violation.reproducer.split("\n").length < 8;
    more.append(make("summary", "", "reproducer"), make("pre", "", violation.reproducer));
    box.append(more);
  }
  return box;
}

// Marks `row` with the status of its checks. Returns the elements that go below it.
function annotate(row, source, number) {
  const line = checksBySource.get(source).get(number), badge = make(line ? "button" : "span", "badge");
  row.lastChild.before(badge);
  if (!line) return [];
  row.dataset.status = line.status;
  const count = line.sites.filter(s => s.status === line.status).length;
  badge.textContent = SYMBOLS[line.status] + (count > 1 ? count : "");
  badge.title = line.sites.map(s => `${s.column ? `column ${s.column}: ` : ""}${s.status} [${nameOf(s.result)}]`).join("\n") || line.status;
  const list = make("div", "remark", badge.title);
  list.hidden = true;
  badge.addEventListener("click", () => list.hidden = !list.hidden);
  return [list, ...line.violations.map(violationBox), ...line.obstacles.map(o => make("div", "remark unknown", `${o.text} [${nameOf(o.result)}]`))];
}
