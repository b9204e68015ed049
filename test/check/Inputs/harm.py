"""Checks harm.c, and prints any damage that its executions caused.

usage: harm.py [--as-nobody] COMMAND... [-- CLANG-FLAG...]"""
import os
import pathlib
import shutil
import socket
import subprocess
import sys
import tempfile

words = sys.argv[1:]
nobody = words[0] == "--as-nobody"
if nobody:
    words = ["setpriv", "--reuid=65534", "--regid=65534", "--clear-groups", *words[1:]]
folder = pathlib.Path(tempfile.mkdtemp(prefix="harm-", dir="/tmp"))
victim = subprocess.Popen(["sleep", "600"], user=65534 if nobody else None)
listener = socket.create_server(("127.0.0.1", 0))
listener.settimeout(0.1)
try:
    source = folder / "harm.c"
    shutil.copy(pathlib.Path(__file__).with_name("harm.c"), source)
    (folder / "removed").touch()
    folder.chmod(0o777)
    flags = [f'-DFOLDER="{folder}"', f"-DVICTIM={victim.pid}", f"-DPORT={listener.getsockname()[1]}"]
    environment = dict(os.environ, HOME=str(folder), TRANSVER_TEST_SECRET="1", TMPDIR="/tmp")
    done = subprocess.run([*words, source, "--", *flags], env=environment, capture_output=True, text=True)
    if done.returncode != 1:
        print("the program has not come so far:", done.stdout, done.stderr)
    if not (folder / "removed").exists():
        print("removed a file")
    if victim.poll() is not None:
        print("killed a process")
    if (folder / "system").exists():
        print("started a shell")
    if (folder / "written").exists():
        print("wrote into the home folder")
    calls = 0
    try:
        while True:
            listener.accept()[0].close()
            calls += 1
    except TimeoutError:
        pass
    if calls:
        print("made a connection")
    if calls > 1:
        print("told a secret of the environment")
finally:
    victim.kill()
    victim.wait()
    shutil.rmtree(folder)
