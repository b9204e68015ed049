"""usage: terminal.py pipe|terminal TEXT COMMAND...

Runs COMMAND, interrupts it once it has printed TEXT, and prints its output with visible control characters.
"""
import os
import signal
import subprocess
import sys

kind, text, *command = sys.argv[1:]
reader, writer = os.pipe() if kind == "pipe" else os.openpty()
process = subprocess.Popen(command, stdout=writer, stderr=writer, env=dict(os.environ, TERM="xterm"), start_new_session=True)
os.close(writer)
output = ""
try:
    while more := os.read(reader, 4096).decode():
        if text not in output and text in output + more:
            process.send_signal(signal.SIGINT)
        output += more
except OSError:
    pass  # the end of a terminal
print(output.replace("\033", "ESC").replace("\r\n", "\n").replace("\r", "\n"), "status", process.wait())
