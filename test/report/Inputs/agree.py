"""agree.py SCHEMA DEF: checks that the schema and the structs in Reported.def have the same keys and types."""

import json
import re
import sys

SCALARS = {"bool": bool, "unsigned": int, "int64_t": int, "std::string": str}
TYPES = {"boolean": bool, "integer": int, "string": str, "array": list, "object": dict}


def unique(pairs):
    if len(dict(pairs)) != len(pairs):
        sys.exit(f"a key is there twice among {[key for key, _ in pairs]}")
    return dict(pairs)


root = json.load(open(sys.argv[1]), object_pairs_hook=unique)
objects = {name: re.findall(r'(ALWAYS|IF_ANY)\((.+), \w+, "(\w+)"\)', body)
           for name, body in re.findall(r"^OBJECT\((\w+)\)(.*?)^END", open(sys.argv[2]).read(), re.M | re.S)}


def alternatives(schema):
    if "$ref" in schema:
        return alternatives(root["$defs"][schema["$ref"].removeprefix("#/$defs/")])
    return schema.get("oneOf", [schema])


def type_of(schema):
    return TYPES[schema["type"]] if "type" in schema else type(schema["const"] if "const" in schema else schema["enum"][0])


def differences(name, schemas, at):
    """Compares the named C++ type with the union of the given schemas."""
    schemas = [one for schema in schemas for one in alternatives(schema)]
    name = re.sub(r"^std::optional<(.*)>$", r"\1", name)
    element = re.fullmatch(r"std::vector<(.*)>", name)
    if {type_of(schema) for schema in schemas} != {list if element else SCALARS.get(name, dict)}:
        yield f"{at}: is no {name} in the schema"
    elif element:
        yield from differences(element[1], [schema["items"] for schema in schemas], at + "[]")
    elif name not in SCALARS:
        for key in {key for schema in schemas for key in schema["properties"]} - {key for _, _, key in objects[name]}:
            yield f"{at}.{key}: only the schema has it"
        for when, its, key in objects[name]:
            said = [schema["properties"][key] for schema in schemas if key in schema["properties"]]
            if not said:
                yield f"{at}.{key}: the schema lacks it"
            elif (when == "ALWAYS") != all(key in schema["required"] for schema in schemas):
                yield f"{at}.{key}: {when} is not what the schema requires"
            else:
                yield from differences(its, said, f"{at}.{key}")


sys.exit("\n".join(differences("Report", [root], "$")) or None)
