"""One command with its output in a log, and a line of progress now and then."""

import subprocess
import time

from dev import ROOT

PROGRESS_SECONDS = 15
END_OF_LOG_LINES = 40


def run(name, command, log):
    """True when it succeeded; shows the end of the log when not."""
    print(f"== {name}", flush=True)
    began = shown = time.monotonic()
    with open(log, "wb") as output:
        running = subprocess.Popen(
            command,
            cwd=ROOT,
            stdin=subprocess.DEVNULL,
            stdout=output,
            stderr=subprocess.STDOUT,
        )
        try:
            while running.poll() is None:
                time.sleep(0.2)
                if time.monotonic() - shown >= PROGRESS_SECONDS:
                    shown = time.monotonic()
                    print(f"   {shown - began:4.0f} s  {_last_line(log)}", flush=True)
        finally:  # Ctrl-C: what follows must not work beside it
            if running.poll() is None:
                running.terminate()
                running.wait()
    words = "done" if running.returncode == 0 else "FAILED"
    print(f"== {name}: {words}, {time.monotonic() - began:.0f} s", flush=True)
    if running.returncode:
        lines = log.read_text(errors="replace").splitlines()
        print("\n".join(lines[-END_OF_LOG_LINES:]), flush=True)
    return running.returncode == 0


def _last_line(log):
    lines = log.read_bytes()[-2000:].decode(errors="replace").split("\n")
    return next((line.strip()[:90] for line in reversed(lines) if line.strip()), "")
