"""Writes compile_commands.json for the files among the arguments. The others are flags."""
import json, os, sys

flags = [word for word in sys.argv[1:] if word.startswith("-")]
with open("compile_commands.json", "w") as file:
    json.dump([{"directory": os.getcwd(), "file": name, "arguments": ["cc", *flags, "-c", name]}
               for name in sys.argv[1:] if name not in flags], file)
