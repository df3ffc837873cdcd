"""Runs commands in the sandbox."""

import os
import subprocess
from pathlib import Path

from support.harness import TIMEOUT, Case, wait_until

if not __file__.startswith("/run/project/"):
    raise SystemExit("These tests change system folders. Run them with tests/deployment/run.")

NODE = "/run/programs/swimscope-node"


class SandboxCase(Case):
    def repeat_command(self):
        return f"tests/deployment/run FOLDER {self.id()}"


def try_run(*command, text="", env=None):
    """Runs a command without a terminal, with `text` as its input. Returns the CompletedProcess."""
    return subprocess.run(command, input=text, capture_output=True, text=True, timeout=TIMEOUT,
                          env={**os.environ, **(env or {})}, start_new_session=True, check=False)


def run(*command, text=""):
    """Returns the output of a command that must succeed."""
    done = try_run(*command, text=text)
    if done.returncode != 0:
        raise AssertionError(f"{command} exited with {done.returncode}: {done.stdout}{done.stderr}")
    return done.stdout


def write_file(path, text):
    Path(path).parent.mkdir(parents=True, exist_ok=True)
    Path(path).write_text(text, encoding="utf-8")
    return str(path)


class Daemon:
    """A process that is shared by the tests and ends with the sandbox."""

    def __init__(self, name, *arguments):
        self._log = Path("/var/log", name)
        self.pid = os.posix_spawnp(
            name, [name, *arguments], {**os.environ, "GOMAXPROCS": "1"}, setsid=True,
            file_actions=[(os.POSIX_SPAWN_OPEN, 0, os.devnull, os.O_RDONLY, 0),
                          (os.POSIX_SPAWN_OPEN, 1, self._log, os.O_WRONLY | os.O_CREAT, 0o600),
                          (os.POSIX_SPAWN_DUP2, 1, 2)])

    def wait_until(self, check):
        """Waits until the daemon is ready, or fails with the end of its log."""
        try:
            return wait_until(check, f"{self._log.name} is ready", 3 * TIMEOUT, every=1)
        except AssertionError as error:
            log = self._log.read_text(encoding="utf-8", errors="replace")
            raise AssertionError(f"{error}\n{log[-4000:]}") from None
