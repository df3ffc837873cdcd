"""Usage: docs_commands_test.py CLI GUI PEER_DIRECTORY [TEST ...]
       docs_commands_test.py --list

Runs the examples in the README and the guides against real peers, in a private network
namespace that has only loopback. The language of a code block determines its use:

  sh       Shell commands. A command that ends with "&" runs until the end of the section.
  console  Console commands, typed into the preceding command after it has joined the cluster.
  cpp      Compiled by tests/library instead.
"""
import contextlib
import ctypes
import fcntl
import os
import re
import select
import shlex
import shutil
import signal
import socket
import struct
import subprocess
import sys
import tempfile
import time
import unittest
from dataclasses import dataclass, field
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
PAGES = ("README.md", "docs/guides/user-guide.md", "docs/guides/applications.md")
# The location of the peers in the examples, relative to the working directory.
DOCUMENTED_PEERS = "build/dev/tests/interop"
TIMEOUT = 60
POLL_INTERVAL = 0.1
SCREENSHOT_SECONDS = 4

CLONE_NEWUSER = 0x10000000
CLONE_NEWNET = 0x40000000
SIOCSIFFLAGS = 0x8914
IFF_UP = 1

HEADING_OR_BLOCK = re.compile(r"^#+ ([^\n]*)|^ *```(\w*)\n(.*?)^ *```$", re.MULTILINE | re.DOTALL)
# A command with a here-document, or a line with its continuation lines.
COMMAND = re.compile(r".*<<(\w+)\n(?:.*\n)*?\1$|(?:.*\\\n)*.+", re.MULTILINE)


@dataclass
class Command:
    text: str
    console: list = field(default_factory=list)


def read_sections():
    """Returns the commands of each section that has any, keyed by the name of its test."""
    sections = {}
    for page in PAGES:
        text = (ROOT / page).read_text(encoding="utf-8")
        for heading, language, body in HEADING_OR_BLOCK.findall(text):
            if heading and page == "README.md":
                # Its sections continue one example.
                name = "test_readme"
            elif heading:
                name = "test_" + re.sub(r"\W+", "_", f"{Path(page).stem} {heading}".lower())
            elif language == "sh":
                for match in COMMAND.finditer(body):
                    if not match[0].startswith("packaging/"):
                        sections.setdefault(name, []).append(Command(match[0]))
            elif language == "console":
                sections[name][-1].console += body.splitlines()
            elif language != "cpp":
                raise AssertionError(f"Invalid code block in {page}: expected sh, console or cpp")
    return sections


def enter_private_network():
    """Moves this process into a new network namespace. Returns the error text on failure."""
    libc = ctypes.CDLL(None, use_errno=True)
    user, group = os.getuid(), os.getgid()
    try:
        if libc.unshare(CLONE_NEWNET) != 0:
            if libc.unshare(CLONE_NEWUSER | CLONE_NEWNET) != 0:
                return os.strerror(ctypes.get_errno())
            for name, text in (("setgroups", "deny"), ("uid_map", f"{user} {user} 1"),
                               ("gid_map", f"{group} {group} 1")):
                Path("/proc/self", name).write_text(text, encoding="ascii")
        with socket.socket() as control:
            fcntl.ioctl(control, SIOCSIFFLAGS, struct.pack("16sH22x", b"lo", IFF_UP))
    except OSError as error:
        return str(error)
    return None


class CoverageTest(unittest.TestCase):
    def test_every_example_has_a_test(self):
        self.assertCountEqual(read_sections(),
                              unittest.defaultTestLoader.getTestCaseNames(SectionTest))


class SectionTest(unittest.TestCase):
    """Has one test per section, named after the page and the heading."""

    def test_readme(self):
        self.require("serf")
        self.run_section({"swimscope --observe": "states +3 alive",
                          "swimscope-node status": "Gossip healthy: all 3 nodes alive",
                          "swimscope-node send": r"\A(?![\s\S]*firewall)[\s\S]*Confirmed by"})
        for number in (1, 2, 3):
            self.wait_for_log(f"web-{number}.log", "Received event: user-event: deploy")

    def test_applications_serf(self):
        self.require("serf")
        self.run_section({"swimscope-node status": "Gossip healthy: all 2 nodes alive",
                          "swimscope-node connectivity": "2 of 2 directed pairs are reachable",
                          "swimscope --join": r"encrypted +yes[\s\S]*states +3 alive",
                          "printf": "Left the cluster and notified peers"})
        self.wait_for_log("web-2.log", "EventMemberLeave: monitor")
        self.wait_for_log("web-1.log", "Received event: user-event: deploy")

    def test_applications_consul(self):
        self.require("consul")
        self.run_section({"swimscope-node status 127.0.0.1:8301": r"consul-1 +\S+ +alive",
                          "swimscope-node status 127.0.0.1:8302": r"consul-1\.dc1 +\S+ +alive",
                          "swimscope-node join": "Left the cluster and notified peers",
                          "consul watch": '"Payload": "djQy"'})  # "v42" in Base64

    def test_applications_nomad(self):
        self.require("nomad")
        server = r"nomad-1\.global +\S+ +alive"
        self.run_section({"swimscope-node status": server,
                          "swimscope --observe": r"encrypted +yes[\s\S]*" + server})

    def test_applications_alertmanager(self):
        self.require("prometheus-alertmanager", "amtool")
        self.run_section({"swimscope-node members": r"DiskFull.* ops .* maintenance",
                          "swimscope --observe": "states +1 alive"})

    def test_applications_loki_and_mimir(self):
        self.require(str(PEERS / "dskitpeer"))
        self.run_section({"swimscope-node members": r"ingester-1 .*ACTIVE",
                          "swimscope --observe": r"ingester-1\S* +\S+ +alive"})

    def test_applications_go_programs(self):
        self.require(str(PEERS / "hello_go"))
        self.run_section({"swimscope-node doctor": "responds over TCP and lists",
                          "swimscope-node join": "hello from go-1"})
        self.wait_for_log("hello.log", "received: hello")

    def setUp(self):
        directory = tempfile.TemporaryDirectory()
        self.addCleanup(directory.cleanup)
        self.directory = Path(directory.name)
        self.started = 0
        # Maps the process descriptor of each background command to its output file.
        self.peers = {}
        for link, target in (("bin/swimscope-node", CLI), ("bin/swimscope", GUI),
                             (DOCUMENTED_PEERS, PEERS)):
            (self.directory / link).parent.mkdir(parents=True, exist_ok=True)
            (self.directory / link).symlink_to(target)
        path = [str(self.directory / "bin"), os.environ.get("SWIMSCOPE_HASHICORP"),
                os.environ["PATH"]]
        self.environment = {
            "PATH": os.pathsep.join(filter(None, path)), "HOME": directory.name,
            "XDG_RUNTIME_DIR": directory.name, "LC_ALL": "C.UTF-8", "QT_QPA_PLATFORM": "offscreen",
            "DBUS_SESSION_BUS_ADDRESS": "unix:path=/nonexistent", "CHECKPOINT_DISABLE": "1",
            **{name: value for name, value in os.environ.items()
               if re.fullmatch("LD_LIBRARY_PATH|FONTCONFIG_FILE|[A-Z]+SAN_OPTIONS", name)}}
        if error := enter_private_network():
            self.skip(f"cannot create a network namespace: {error}")

    def skip(self, reason):
        # CTest reports the test as skipped if this line is printed.
        print(f"{self._testMethodName}: not run: {reason}", flush=True)
        self.skipTest(reason)

    def require(self, *programs):
        """Skips the test if a peer is missing."""
        for program in programs:
            if not shutil.which(program, path=self.environment["PATH"]):
                self.skip(f"{program} is not installed or not built")

    def run_section(self, expected):
        """Runs the commands in order. `expected` maps the start of a command to a pattern for its
        output, which is required for every Swimscope command."""
        unused = set(expected)
        for command in read_sections()[self._testMethodName]:
            print("$", command.text, flush=True)
            prefix = next((key for key in expected if command.text.startswith(key)), None)
            if prefix is None and command.text.startswith("swimscope"):
                self.fail(f"No expected output for: {command.text}")
            unused.discard(prefix)
            pattern = expected.get(prefix, "")
            if command.text.endswith("&"):
                self.start_peer(command)
            elif command.console:
                self.run_console(command, pattern)
            else:
                self.run_until_success(command, pattern)
        self.assertEqual(unused, set(), "the section no longer has these commands")

    def start(self, script, pass_fds=()):
        """Starts a shell in its own process group. Returns the process and its output file."""
        self.started += 1
        log = self.directory / f"command-{self.started}.out"
        with log.open("wb") as output:
            process = subprocess.Popen(["bash", "-c", script], cwd=self.directory,
                                       env=self.environment, stdin=subprocess.PIPE, stdout=output,
                                       stderr=subprocess.STDOUT, start_new_session=True,
                                       pass_fds=pass_fds)
        self.addCleanup(self.stop, process)
        return process, log

    def start_peer(self, command):
        # The pipe becomes readable when the peer and its shell have exited.
        descriptor, inherited = os.pipe()
        self.addCleanup(os.close, descriptor)
        _, log = self.start(command.text + " wait $!", pass_fds=[inherited])
        os.close(inherited)
        self.peers[descriptor] = log

    @staticmethod
    def stop(process):
        if process.returncode is None:
            with contextlib.suppress(ProcessLookupError):
                os.killpg(process.pid, signal.SIGKILL)
        process.communicate()

    def wait_until(self, condition, description):
        """Polls the condition. Fails after the timeout, or as soon as a peer exits."""
        deadline = time.monotonic() + TIMEOUT
        while not condition():
            if select.select(list(self.peers), [], [], POLL_INTERVAL)[0]:
                self.fail_with_logs(f"A peer exited while waiting for {description}")
            if time.monotonic() > deadline:
                self.fail_with_logs(f"Timed out waiting for {description}")

    def fail_with_logs(self, message):
        logs = [*self.directory.glob("*.log"), *self.peers.values(),
                self.directory / f"command-{self.started}.out"]
        self.fail(message + "".join(f"\n--- {log.name}\n{self.read(log)[-3000:]}" for log in logs))

    def read(self, log):
        return (self.directory / log).read_text(encoding="utf-8", errors="replace")

    def wait_for_log(self, log, pattern):
        self.wait_until(lambda: re.search(pattern, self.read(log)), f"'{pattern}' in {log}")

    def run_until_success(self, command, pattern):
        """Repeats the command until it succeeds, because the peers may still be starting."""
        def attempt():
            script = command.text
            screenshots = self.directory / f"screenshots-{self.started}"
            is_gui = script.startswith("swimscope ")
            if is_gui:
                script += (f" --screenshot {shlex.quote(str(screenshots))}"
                           f" --screenshot-after {SCREENSHOT_SECONDS}")
            process, log = self.start(script)
            status = process.wait(TIMEOUT)
            # Retries are for startup delays and must not hide a crash.
            if not 0 <= status < 128 or (is_gui and status != 0):
                self.fail_with_logs(f"Exit status {status}: {script}")
            if is_gui:
                self.assertTrue((screenshots / "cluster-light.png").is_file())
                shutil.copy(screenshots / "summary.txt", log)
            return status == 0 and re.search(pattern, self.read(log))

        self.wait_until(attempt, f"the expected output of: {command.text}")

    def run_console(self, command, pattern):
        process, log = self.start(command.text)
        self.wait_for_log(log, "connection joined")
        for number, line in enumerate(command.console, start=1):
            process.stdin.write(line.encode() + b"\n")
            process.stdin.flush()
            self.wait_for_log(log, rf"done +#{number} ")
        self.assertEqual(process.wait(TIMEOUT), 0)
        self.assertRegex(self.read(log), pattern)


def print_tests():
    for case in (CoverageTest, SectionTest):
        for method in unittest.defaultTestLoader.getTestCaseNames(case):
            print(f"{case.__name__}.{method}")


if __name__ == "__main__":
    if sys.argv[1:] == ["--list"]:
        print_tests()
    else:
        CLI, GUI, PEERS = (Path(argument).absolute() for argument in sys.argv[1:4])
        unittest.main(argv=sys.argv[:1] + sys.argv[4:])
