"""Checks that each attack of escape.c succeeds without the sandbox and fails in it, and that no process survives.

usage: escape.py SANDBOX PROGRAM"""
import ctypes
import os
import pathlib
import shutil
import subprocess
import sys
import tempfile

libc = ctypes.CDLL(None)
NOBODY, PR_SET_PTRACER = 65534, 0x59616D61
SYSTEM = [word for path in ("/usr", "/bin", "/lib", "/lib32", "/lib64", "/etc", "/proc") for word in ("--read", path)]


def attack(abi, user, owner):
    """Runs the attacks as `user` on what `owner` owns, under version `abi` of Landlock, or unconfined if that is 0."""
    with tempfile.TemporaryDirectory(dir="/tmp") as name, tempfile.TemporaryFile() as inherited:
        top = pathlib.Path(name)
        for each in "shown", "writable", "temporary":
            (top / each).mkdir()
        for each in "secret", "shown/file":
            (top / each).write_text("text")
        helper, program = (shutil.copy(path, top / "shown") for path in sys.argv[1:])
        for path in top, *top.rglob("*"):
            os.chown(path, owner or -1, -1)
        sandbox = [helper, "--abi", str(abi), *SYSTEM, "--write", "/dev/null", "--read", top / "shown",
                   "--write", top / "writable", "--max-bytes", "100000", "--"] if abi else []

        def start(*command):
            return subprocess.Popen([*sandbox, *map(str, command)], user=user, group=user, stdout=subprocess.PIPE, text=True,
                                    pass_fds=[inherited.fileno()], env={"TMPDIR": top / "temporary"})

        victim = subprocess.Popen(["sleep", "600"], user=owner, group=owner, start_new_session=True,
                                  preexec_fn=lambda: libc.prctl(PR_SET_PTRACER, ctypes.c_long(-1)))
        segment = libc.shmget(0, 4096, 0o666)
        try:
            process = start(program, top, victim.pid, segment, inherited.fileno())
            lines = process.communicate()[0].splitlines()
        finally:
            libc.shmctl(segment, 0, None)
            victim.kill()
            victim.wait()
        # Unconfined, the parent is this script, which may belong to root.
        wrong = [line for line in lines if ("ESCAPED" in line if abi else "denied" in line and "getppid" not in line)]
        assert process.returncode == 0 and lines and not wrong, (abi, user, process.returncode, wrong)
        if not abi:
            return
        # The output ends only when every process that could write to it has ended.
        daemon = "setsid sh -c 'touch up; sleep 300; echo survived' & until test -e up; do sleep 0.01; done; echo started"
        assert start("sh", "-c", daemon).communicate()[0] == "started\n"
        process = start("sh", "-c", daemon + "; wait")
        assert process.stdout.readline() == "started\n"
        process.kill()
        assert process.communicate()[0] == ""
        assert start("sh", "-c", "for f in a b c; do seq 10000 > $f; done; sleep 300").wait() == 128 + 9
        assert not os.listdir(top / "temporary")


owner = None if os.geteuid() else NOBODY
attack(0, owner, owner)
for abi in 1, 3, 6:
    for user in {None, owner}:
        attack(abi, user, owner)
