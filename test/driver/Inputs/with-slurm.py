"""Runs a command with a private Slurm cluster that consists of this host.

usage: with-slurm.py COMMAND...

The cluster has its own configuration, key and ports, and needs no privileges. An array has at most two tasks.
"""
import contextlib
import os
import pathlib
import pwd
import socket
import subprocess
import sys
import tempfile
import time

CONFIGURATION = """
ClusterName=test
SlurmctldHost={host}(127.0.0.1)
SlurmctldPort={ports[0]}
SlurmdPort={ports[1]}
SlurmUser={user}
SlurmdUser={user}
AuthInfo=socket={folder}/munge
StateSaveLocation={folder}/state
SlurmdSpoolDir={folder}/spool
SlurmctldPidFile={folder}/slurmctld.pid
SlurmdPidFile={folder}/slurmd.pid
ProctrackType=proctrack/linuxproc
SelectType=select/cons_tres
SelectTypeParameters=CR_CPU
SchedulerParameters=batch_sched_delay=0,sched_interval=1
SlurmdParameters=config_overrides
MailProg=/bin/true
MessageTimeout=60
MaxArraySize=2
NodeName=node NodeHostname={host} NodeAddr=127.0.0.1 CPUs=2
PartitionName=all Nodes=node Default=YES
"""


def free_ports():
    with socket.create_server(("", 0)) as first, socket.create_server(("", 0)) as second:
        return first.getsockname()[1], second.getsockname()[1]


def listens(port):
    with socket.socket() as client:
        return client.connect_ex(("127.0.0.1", port)) == 0


def start(stack, command, is_ready):
    daemon = stack.enter_context(subprocess.Popen(command, stdin=subprocess.DEVNULL))
    stack.callback(daemon.kill)
    end = time.monotonic() + 120
    while not is_ready():
        if daemon.poll() is not None or time.monotonic() > end:
            sys.exit(f"{command[0]} does not start")
        time.sleep(0.05)


def main():
    with contextlib.ExitStack() as stack:
        # The path of a socket must be short.
        folder = pathlib.Path(stack.enter_context(tempfile.TemporaryDirectory(dir="/tmp", ignore_cleanup_errors=True)))
        for name in "state", "spool":
            (folder / name).mkdir()
        (folder / "key").write_bytes(os.urandom(128))
        ports = free_ports()
        (folder / "slurm.conf").write_text(CONFIGURATION.format(
            folder=folder, ports=ports, host=socket.gethostname().split(".")[0], user=pwd.getpwuid(os.getuid()).pw_name))
        os.environ.update(SLURM_CONF=f"{folder}/slurm.conf", PATH=os.environ["PATH"] + ":/usr/sbin")
        start(stack, ["munged", "--foreground", "--force", f"--socket={folder}/munge",
                      *(f"--{name}-file={folder}/{name}" for name in ("key", "pid", "seed"))], (folder / "munge").exists)
        start(stack, ["slurmctld", "-D", "-c"], lambda: listens(ports[0]))
        start(stack, ["slurmd", "-D", "-N", "node"], lambda: subprocess.getoutput("sinfo --noheader --format=%t") == "idle")
        stack.callback(subprocess.run, ["scancel", "--partition=all"])
        return subprocess.run(sys.argv[1:], timeout=300).returncode


sys.exit(main())
