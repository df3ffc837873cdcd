"""The console of swimscope-node on a terminal."""

import ctypes
import os
import pathlib
import select
import signal

from support.cli_runs import suspects
from support.harness import TIMEOUT, Case, built, in_default_suite, unavailable, wait_until
from support.peers import GoPeer, SwimscopeNode
from support.terminal import Terminal

# The Python of conda-forge lacks os.pidfd_open(), because it is built for older kernels.
SYS_PIDFD_SEND_SIGNAL, SYS_PIDFD_OPEN = 424, 434
syscall = ctypes.CDLL(None).syscall


def end_process(descriptor):
    """Kills a job of the shell, which would otherwise keep the address of the next test."""
    syscall(SYS_PIDFD_SEND_SIGNAL, descriptor, signal.SIGKILL, None, 0)
    select.select([descriptor], [], [], TIMEOUT)
    os.close(descriptor)


class ConsoleTest(Case):
    PLACES = ("loopback",)

    def setUp(self):
        self.program = built("SWIMSCOPE_NODE", "swimscope-node")
        self.terminal = Terminal(self.scratch)
        self.original_modes = self.terminal.modes()
        self.peer = SwimscopeNode("web-1", self.network.address(), timing="lan")

    def launch(self, arguments):
        script = pathlib.Path(self.scratch, "node")
        script.write_text(f'echo "pid $$."; exec "{self.program}" "$@" '
                          f"--name local --bind {self.network.address()}")
        self.terminal.type(f"sh {script} {arguments}\n")
        self.pid = int(self.terminal.wait(r"pid (\d+)\.")[1])
        self.addCleanup(end_process, syscall(SYS_PIDFD_OPEN, self.pid, 0))

    def join(self, more=""):
        self.launch(f"join {self.peer.address} --force {more}")
        self.terminal.wait("connection joined")

    def expect_line(self, text):
        self.terminal.wait_ending(f"swimscope> {text}".rstrip())

    def receive(self, text):
        self.peer.execute(f"send local {text}")
        self.terminal.wait(rf"(?m)^[\d:.]+ message .*{text}")

    def expect_clean_exit(self):
        self.peer.wait_event("left", node="local")
        self.terminal.wait_ending("shell$")
        self.assertEqual(self.terminal.modes(), self.original_modes)
        self.terminal.paste(b"echo status $?\n")
        self.terminal.wait("status 0")

    @in_default_suite
    def test_history_and_cursor_keys(self):
        if "SWIMSCOPE_HAS_LIBEDIT" not in os.environ:
            unavailable("this build has no libedit")
        self.join()
        self.terminal.type("send web-1 café节点\n\nmode\n")
        self.peer.wait_text("café节点")
        self.terminal.press("Up", "Up", "Left", "BSpace", "F5", "PageUp", "C-v", "x", "Home", "DC")
        self.expect_line("end web-1 caféx点")
        self.terminal.press("s", "End", "!", "Enter")
        self.peer.wait_text("caféx点!")
        # An incomplete escape sequence must not delay events.
        self.terminal.press("Escape")
        self.receive("meanwhile")
        self.terminal.type("[A")
        self.expect_line("send web-1 caféx点!")
        self.terminal.press("Enter", "m", "C-r")
        self.expect_line("mode")

    @in_default_suite
    def test_pasted_bytes_arrive_unchanged(self):
        self.join()
        self.expect_line("")
        self.terminal.paste(b"send web-1 w\t42\tend\nsend web-1 caf\xe9s\t!")
        self.peer.wait_text("w\t42\tend")
        self.expect_line("send web-1 caf\ufffds\u2409!")
        self.terminal.press("Enter")
        self.peer.wait_event("message", hex=b"caf\xe9s\t!".hex())

    @in_default_suite
    def test_completion(self):
        for name in ("web-2", "节点 一", "节点 丁", "web\x1b[2J", "web\nleave"):
            GoPeer(name, self.network.address(), self.peer.address, timing="lan")
        wait_until(lambda: len(self.peer.alive()) == 6, "all peers")
        self.join()
        self.terminal.type("pi\tw\t\t")
        self.terminal.wait("\n  web-1, web-2 *\n")
        self.expect_line("ping web-")
        self.terminal.press("C-w", "C-u")
        self.terminal.type("ping 节\t一\t")
        self.expect_line('ping "节点 一"')
        self.terminal.press("Enter")
        self.terminal.wait("done .*节点 一")

    @in_default_suite
    def test_events_and_resizing_keep_a_wrapped_line(self):
        self.join()
        line = ""
        # The line ends before, at and after the margin, where a wide character does not fit.
        for step, more in enumerate(("send web-1 " + "x" * 57, "y", "z" * 79, "节" * 50)):
            line += more
            self.terminal.type(more)
            self.expect_line(line)
            self.receive(f"event{step}")
        for columns in (47, 120):
            self.terminal.resize(columns)
            self.receive(f"event{columns}")
            self.expect_line(line)
        self.assertEqual(self.terminal.text().count("swimscope>"), 1, self.terminal.text())
        self.assertEqual(self.terminal.text().count(" message "), 6, self.terminal.text())
        self.terminal.type("w" * 6000 + "\n")
        self.peer.wait_text(line.split()[-1] + "w" * 6000)

    @in_default_suite
    def test_a_question_does_not_take_a_partly_typed_command(self):
        self.launch("")
        self.expect_line("")
        other = GoPeer("other", self.network.address(), meta="role=storage")
        self.terminal.type(f"join {other.address}\ny")
        self.terminal.wait_ending("Join? [y/N]")
        self.terminal.press("Enter")
        self.expect_line("y")
        self.assertEqual(other.alive(), {"other"})

    def test_consent_starts_the_join(self):
        other = GoPeer("other", self.network.address(), meta="role=storage")
        self.launch(f"join {other.address}")
        self.terminal.wait_ending("Join? [y/N]")
        self.terminal.type("y\n")
        other.wait_event("join", node="local")
        self.terminal.wait("connection joined")
        self.expect_line("")
        self.assertEqual(self.terminal.text().count("may assign work"), 1, self.terminal.text())

    @in_default_suite
    def test_members_and_help_fit_the_screen(self):
        self.join()
        self.terminal.type("ping web-1\n")
        self.terminal.wait("done .*web-1")
        self.terminal.type("members\n")
        self.terminal.wait(r"\nweb-1 +\S+ +alive .* ms +swimscope=")
        self.terminal.type("send\nhelp\nhelp send\n")
        self.terminal.wait(r"> help *\n(.*\n){5,22}swimscope> help send *\nsend .*\n +Send TEXT")
        for line in self.terminal.text().partition("Type help")[2].splitlines():
            self.assertLessEqual(len(line.rstrip()), 80, line)

    def test_a_via_command_can_ask_for_a_password(self):
        script = pathlib.Path(self.scratch, "via")
        script.write_text('printf Password: >/dev/tty; read -r word </dev/tty; [ "$word" = ok ] && '
                          f'exec env "PATH={os.path.dirname(self.program)}:$PATH" "$@"')
        self.launch(f"join {self.peer.address} --force --via 'sh {script}'")
        self.terminal.wait("Password:")
        self.assertEqual(self.terminal.modes(), self.original_modes)
        self.terminal.type("ok\n")
        self.terminal.wait("connection joined")
        self.expect_line("")
        self.terminal.press("C-d")
        self.expect_clean_exit()

    @in_default_suite
    def test_ctrl_c_leaves(self):
        self.join()
        self.terminal.press("x", "C-c")
        self.expect_clean_exit()

    def test_ctrl_d_leaves_only_on_an_empty_line(self):
        self.join()
        self.terminal.press("x", "C-d", "y")
        self.expect_line("xy")
        self.terminal.press("C-u", "C-d")
        self.expect_clean_exit()

    @in_default_suite
    def test_ctrl_z_restores_the_terminal_and_fg_the_line(self):
        self.join()
        self.terminal.type("pi")
        self.expect_line("pi")
        for commands in ("fg\n", "bg\nfg\n"):
            self.terminal.press("C-z")
            self.terminal.wait_ending("shell$")
            self.assertEqual(self.terminal.modes(), self.original_modes)
            self.terminal.paste(commands.encode())
            self.expect_line("pi")
        self.terminal.press("Tab")
        self.expect_line("ping")
        os.kill(self.pid, signal.SIGTERM)
        self.expect_clean_exit()

    def test_a_background_job_leaves_the_input_to_the_shell(self):
        self.join("&")
        self.terminal.type("echo sum $((40 + 2))\n")
        self.terminal.wait("sum 42")
        self.peer.execute("ping local")
        self.assertEqual(self.terminal.modes(), self.original_modes)
        self.assertNotIn("swimscope>", self.terminal.text())
        self.terminal.type("fg\n")
        self.expect_line("")
        self.terminal.type("qui\t\n")
        self.expect_clean_exit()

    @in_default_suite
    def test_a_stalled_terminal_delays_neither_acks_nor_the_exit(self):
        self.join()
        self.terminal.press("C-s")
        for step in range(3):
            self.terminal.type(f"help\nsend web-1 unseen{step}\n")
            self.peer.wait_text(f"unseen{step}")
            self.peer.wait_event("ping", node="local", since=self.peer.mark())
        self.assertNotIn("unseen", self.terminal.text())
        self.assertEqual(suspects(self.peer), set())
        os.kill(self.pid, signal.SIGTERM)
        wait_until(lambda: not os.path.exists(f"/proc/{self.pid}"), "the exit")
        self.assertEqual(self.terminal.modes(), self.original_modes)
        self.peer.wait_event("left", node="local")

    def test_piped_input_has_no_prompt(self):
        self.terminal.type(rf"printf 'send web-1 a\tb\nquit\n' | '{self.program}' join --force "
                           f"{self.peer.address} --name local --bind {self.network.address()}\n")
        self.peer.wait_text("a\tb")
        self.expect_clean_exit()
        self.assertNotRegex(self.terminal.text(), "swimscope>|Type help")
