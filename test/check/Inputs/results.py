"""Parses a SARIF or JUnit file as a consumer would, and prints one line per entry.

usage: results.py FILE.sarif | FILE.xml

Every reference to a rule, directory or location must resolve.
"""
import json
import pathlib
import sys
import urllib.parse
import xml.etree.ElementTree


def place(location, run):
    """Returns FILE:LINE:COLUMN: TOKEN, with the token at that location."""
    physical = location["physicalLocation"]
    artifact, region = physical["artifactLocation"], physical.get("region")
    folder = run["originalUriBaseIds"][artifact["uriBaseId"]]["uri"] if "uriBaseId" in artifact else ""
    url = urllib.parse.urlsplit(urllib.parse.urljoin(folder, artifact["uri"]))
    assert url.scheme == "file" and folder.endswith("/") == bool(folder), url
    lines = pathlib.Path(urllib.parse.unquote(url.path)).read_text().split("\n")
    name = urllib.parse.unquote(artifact["uri"])
    if not region:
        return name
    column = region.get("startColumn", 1)
    return f"{name}:{region['startLine']}:{column}: {lines[region['startLine'] - 1][column - 1:][:12]}"


def sarif(text):
    file = json.loads(text)
    assert file["version"] == "2.1.0" and len(file["runs"]) == 1
    run = file["runs"][0]
    rules = run["tool"]["driver"]["rules"]
    for rule in rules:
        print("rule", rule["id"], "|", rule["shortDescription"]["text"], "|", rule["help"]["text"][:40].split("\n")[0])
    for note in run["invocations"][0]["toolExecutionNotifications"]:
        print("note", rules[note["associatedRule"]["index"]]["id"], "|", note["message"]["text"])
    for result in run["results"]:
        assert rules[result["ruleIndex"]]["id"] == result["ruleId"]
        print(result["level"], result["ruleId"], "|", place(result["locations"][0], run), "|", result["message"]["text"])
        for related in result.get("relatedLocations", []):
            print("  related", place(related, run), "|", related["message"]["text"])
        for step in result["codeFlows"][0]["threadFlows"][0]["locations"]:
            values = " ".join(f"{name}={value['text']}" for name, value in step.get("state", {}).items())
            print("  step", step["nestingLevel"], place(step["location"], run), "|", step["location"]["message"]["text"], "|", values)


def junit(text):
    for suite in xml.etree.ElementTree.fromstring(text):
        cases = list(suite)
        print("suite", suite.get("name"))
        assert int(suite.get("tests")) == len(cases)
        for kind, name in (("failures", "failure"), ("errors", "error"), ("skipped", "skipped")):
            assert int(suite.get(kind)) == sum(case.find(name) is not None for case in cases)
        for case in cases:
            what = case[0] if len(case) else None
            print("case", case.get("classname"), case.get("name"), *([what.tag, what.get("message")] if len(case) else ["passed"]))


name = sys.argv[1]
(junit if name.endswith(".xml") else sarif)(pathlib.Path(name).read_bytes().decode("utf-8"))
