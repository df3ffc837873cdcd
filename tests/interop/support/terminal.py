"""A shell with job control on a pseudo-terminal, with tmux as the terminal emulator."""

import os
import re
import subprocess
import termios

from support.harness import TIMEOUT, Process, program, wait_until


class Terminal:
    """Runs dash, because bash would repair the terminal's modes after a job."""

    def __init__(self, directory):
        socket = os.path.join(directory, "tmux")
        self._tmux = [program("tmux", "tmux"), "-u", "-f", os.devnull, "-S", socket]
        Process("tmux", [*self._tmux, "-D"], None, {"LC_ALL": "C.UTF-8"})
        wait_until(lambda: os.path.exists(socket), "the tmux server")
        self._run("new-session", "-d", "-x", "80", "-y", "50",
                  "env", "PS1=shell$ ", program("dash", "dash"), "-i")
        self.wait_ending("shell$")

    def _run(self, *arguments):
        return subprocess.run([*self._tmux, *arguments], capture_output=True, encoding="utf-8",
                              timeout=TIMEOUT, check=True).stdout

    def type(self, text):
        self._run("send-keys", "-l", "--", text)

    def paste(self, data):
        """Pastes bytes, with the markers of a bracketed paste if the program has enabled them."""
        subprocess.run([*self._tmux, "load-buffer", "-"], input=data, timeout=TIMEOUT, check=True)
        self._run("paste-buffer", "-p")

    def press(self, *keys):
        self._run("send-keys", *keys)

    def resize(self, columns):
        self._run("resize-window", "-x", str(columns))
        wait_until(lambda: self._query(os.get_terminal_size).columns == columns, "the new size")

    def _query(self, function):
        device = os.open(self._run("display", "-p", "#{pane_tty}").strip(),
                         os.O_RDONLY | os.O_NOCTTY)
        try:
            return function(device)
        finally:
            os.close(device)

    def modes(self):
        return self._query(termios.tcgetattr)

    def text(self):
        """Returns the scrollback and the screen, with wrapped rows joined."""
        return self._run("capture-pane", "-p", "-J", "-S", "-").rstrip()

    def wait(self, pattern):
        try:
            return wait_until(lambda: re.search(pattern, self.text()), pattern, every=0.05)
        except AssertionError as error:
            raise AssertionError(f"{error}\n{self.text()}") from None

    def wait_ending(self, line):
        self.wait(rf"(?m)^{re.escape(line)}\Z")
