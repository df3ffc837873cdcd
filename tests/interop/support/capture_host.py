"""A live session that runs tcpdump on request; see capture_host/capture_host.cpp."""

import contextlib
import json
import os
import shutil
from pathlib import Path

from support.harness import Process, built, wait_until

HELPER = "libexec/swimscope/swimscope-capture"


def build_folder():
    return Path(built("SWIMSCOPE_CAPTURE_HOST", "the capture host")).parent.parent


def install(folder):
    """Copies the host and the helper to `folder`, where every user can run them."""
    os.chmod(folder, 0o755)
    for name in ("bin/capture_host", HELPER):
        Path(folder, name).parent.mkdir(parents=True)
        shutil.copy(build_folder() / name, Path(folder, name))
    return Path(folder)


def as_user(name):
    return ["setpriv", f"--reuid={name}", "--regid=nogroup", "--clear-groups"]


def list_capture_processes():
    """Returns the command lines of pkexec, the helper and tcpdump in this network namespace."""
    own = os.readlink("/proc/thread-self/ns/net")
    commands = []
    for process in Path("/proc").glob("[0-9]*"):
        with contextlib.suppress(OSError):
            command = (process / "cmdline").read_text(errors="replace").split("\0")
            is_capture = any(word.endswith(("/tcpdump", HELPER)) for word in command)
            if is_capture and os.readlink(process / "ns/net") == own:
                commands.append((int(process.name), command))
    return commands


def wait_for_no_capture_process():
    wait_until(lambda: not list_capture_processes(), "the end of the helper and tcpdump")


class CaptureHost(Process):
    """Returns once the session lists `names`. `prefix` is a command that runs the host."""

    def __init__(self, seed, names, mode="observe", prefix=(), folder=None):
        path = (folder or build_folder()) / "bin/capture_host"
        super().__init__("capture host", [*prefix, str(path), seed, mode], None)
        self.wait(lambda e: set(e.get("names", ())) >= set(names), f"the nodes {names}")

    def parse(self, line):
        return json.loads(line) if line.startswith("{") else {"line": line}

    def events(self, name, since=0):
        return self.seen(lambda e: e.get("event") == name, since)

    def wait_state(self, since=0, **fields):
        return self.wait(lambda e: e.get("event") == "capture" and fields.items() <= e.items(),
                         f"a capture with {fields}", since=since)[1]

    def request(self, line, kind):
        """Sends "start" or "stop", and returns the next state of this kind."""
        since = self.mark()
        self.write_line(line)
        return self.wait_state(since, kind=kind)

    def send_and_wait(self, sender, recipient, size):
        """Sends `size` bytes over UDP between two Go peers, and returns the captured message."""
        since = self.mark()
        sender.execute(f"sized-best {recipient.name} {size}")
        hop = f"{sender.name}>{recipient.name}"
        return self.wait(lambda e: e.get("size") == size and hop in e["hops"],
                         f"{size} bytes {hop}", since=since)[1]
