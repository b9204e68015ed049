// The index page: all functions, with violations first.
const count = verdict => data.functions.filter(f => f.verdict === verdict).length;
const violated = count("false"), open = count("unknown");
byId("verdict").textContent = `${violated} with violations, ${open} open, ${count("true")} proved`;
byId("verdict").className = violated ? "false" : open ? "unknown" : "true";
byId("subject").textContent = data.files.join(" ");
document.title = `${violated ? violated + " with violations" : open ? open + " open" : "proved"} – ${data.files.join(" ")}`;

const words = {false: "violated", unknown: "open", true: "proved"}, body = document.querySelector("#functions tbody");
const rows = data.functions.map(f => {
  const row = make("tr", f.verdict), known = make("td"), name = make("td", "name", f.function);
  known.append(make("b", "", words[f.verdict]), f.what ? `  ${f.what}` : "");
  for (const page of f.pages) {
    const link = make("a", "", page.name);
    link.href = page.href;
    known.append("  ", link);
  }
  row.append(name, make("td", "where", `${f.file}:${f.line}`), known, make("td", "preconditions", f.preconditions || ""));
  body.append(row);
  return row;
});
byId("filter").addEventListener("input", e => {
  const wanted = e.target.value.toLowerCase();
  for (const row of rows) row.hidden = !row.textContent.toLowerCase().includes(wanted);
});
