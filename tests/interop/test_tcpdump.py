"""The capture that a live session starts itself, with the real tcpdump.

The nodes run on the loopback interface of the test's own network namespace. pkexec_capture.py has
the tests with the real pkexec."""

import json
import os
import signal
import socket
import subprocess
from pathlib import Path

from support.capture_host import (HELPER, CaptureHost, as_user, build_folder, install,
                                  list_capture_processes, wait_for_no_capture_process)
from support.harness import (Case, assert_stays, built, enter_host, in_default_suite, program,
                             wait_until)
from support.peers import GoPeer, wait_converged

MIN_IPV6_MTU = "1280"


def with_replaced_file(replacement, path):
    """Returns a command prefix that mounts `replacement` on `path` in a private namespace."""
    return ["unshare", "--mount", "sh", "-ec", 'mount --bind "$0" "$1"; shift; exec "$@"',
            replacement, os.path.realpath(path)]


def find_tcpdump_pid():
    return next(pid for pid, command in list_capture_processes() if command[0].endswith("/tcpdump"))


class TcpdumpCase(Case):
    PLACES = ("hosts",)

    def setUp(self):
        self.tcpdump = program("tcpdump", "tcpdump")
        # In a user namespace, tcpdump cannot change to its own user.
        if Path("/proc/self/uid_map").read_text().split()[2] == "1":
            self.skipTest("tcpdump needs root")

    def start_peers(self, host="127.0.0.1", **options):
        first = GoPeer("a", host, port=7001, **options)
        peers = [first, GoPeer("b", host, first.address, port=7002, **options),
                 GoPeer("c", host, first.address, port=7003, **options)]
        wait_converged(peers, set("abc"))
        return peers

    def set_small_mtu(self):
        subprocess.run(["ip", "link", "set", "lo", "mtu", MIN_IPV6_MTU], check=True)


class SessionTest(TcpdumpCase):
    def test_start_stop_and_restart(self):
        a, b, c = self.start_peers()
        host = CaptureHost(a.address, "abc")
        state = host.request("start", "running")
        self.assertEqual((state["can_stop"], state["dropped"], state["uncovered"]), (True, 0, []))
        self.assertEqual(host.send_and_wait(a, b, 10)["caveat"], "")

        state = host.request("stop", "off")
        self.assertEqual((state["error"], state["messages"]), ("", 1))
        wait_for_no_capture_process()
        a.execute("sized-best b 11")

        state = host.request("start", "running")
        self.assertEqual(state["messages"], 1)
        host.send_and_wait(b, c, 12)
        self.assertEqual(host.seen(lambda e: e.get("size") == 11), [])

    def test_a_stop_delivers_the_last_messages(self):
        a, _, _ = self.start_peers()
        host = CaptureHost(a.address, "abc")
        for size in range(1, 4):
            host.request("start", "running")
            a.execute(f"sized-best b {size}")
            self.assertEqual(host.request("stop", "off")["messages"], size)
            self.assertTrue(host.seen(lambda e, size=size: e.get("size") == size))

    def test_a_saved_capture_has_the_messages_of_the_live_one(self):
        tshark = program("tshark", "tshark")
        self.set_small_mtu()
        a, b, c = self.start_peers()
        host = CaptureHost(a.address, "abc")
        host.request("start", "running")
        a.execute("sized-best b 10")
        b.execute(f"send-best c {os.urandom(4000).hex()}")
        c.execute("sized-reliable a 3000000")
        a.wait_event("message", size=3000000)
        host.request("stop", "off")
        live = sorted({e["id"]: e["size"] for e in host.events("path")}.values())
        self.assertEqual(live, [10, 4000, 3000000])

        path = os.path.join(self.scratch, "saved.pcap")
        host.write_line(f"save {path}")
        host.wait(lambda e: e == {"event": "saved", "ok": True}, "the saved file")
        replay = subprocess.run([built("SWIMSCOPE_NODE", "swimscope-node"), "replay", path, "--json"],
                                check=True, capture_output=True, text=True)
        lines = [json.loads(line) for line in replay.stdout.splitlines()]
        self.assertEqual(sorted({e["id"]: e["bytes"] for e in lines if e["event"] == "message"}.values()),
                         live)
        frames = subprocess.run([tshark, "-n", "-r", path], check=True, capture_output=True, text=True)
        self.assertEqual(len(frames.stdout.splitlines()), lines[-1]["frames"])

    def test_the_local_node_is_covered_and_receives_after_a_stop(self):
        a, b, _ = self.start_peers()
        host = CaptureHost(a.address, [*"abc", "local"], mode="join")
        wait_converged([a], {*"abc", "local"})
        self.assertEqual(host.request("start", "running")["uncovered"], [])
        a.execute("sized-best local 10")
        # The capture is in order, so this message follows any duplicate of the first one.
        host.send_and_wait(a, b, 11)
        host.request("stop", "off")
        self.assertEqual(host.seen(lambda e: e.get("size") == 10)[-1]["hops"], ["a>local"])
        a.execute("sized-best local 12")
        _, message = host.wait(lambda e: e.get("size") == 12, "a message after the stop")
        self.assertEqual((message["hops"], message["caveat"]), ([], ""))

    def check_fragments(self, address):
        self.set_small_mtu()
        a, b, _ = self.start_peers(address)
        host = CaptureHost(a.address, "abc")
        host.request("start", "running")
        # A repeating payload would be compressed to less than the MTU.
        a.execute(f"send-best b {os.urandom(4000).hex()}")
        host.wait(lambda e: e.get("hops") == ["a>b"], "the reassembled message")

    def test_ipv4_fragments(self):
        self.check_fragments("127.0.0.1")

    def test_ipv6_fragments(self):
        self.check_fragments("::1")

    def test_an_extension_covers_later_nodes_and_loses_no_message(self):
        a, b, _ = self.start_peers()
        host = CaptureHost(a.address, "abc")
        host.request("start", "running")
        late = [GoPeer(f"late{i}", "127.0.0.1", a.address, port=7004 + i) for i in range(2)]
        host.wait_state(uncovered=["late0", "late1"])
        self.assertIn("does not cover late0", host.send_and_wait(a, b, 1)["caveat"])
        since = host.mark()
        host.write_line("start")
        size = 1
        while not any(not e["uncovered"] for e in host.events("capture", since)):
            size += 1
            self.assertLess(size, 1000, "the extension has not finished")
            a.execute(f"sized-best b {size}")
            assert_stays(host.running, "the session runs", 0.01, every=0.01)
        wait_converged(late, {*"abc", "late0", "late1"})
        host.send_and_wait(late[0], late[1], size + 1)
        host.request("stop", "off")
        hops = {e["size"]: len(e["hops"]) for e in host.events("path")}
        self.assertEqual(hops, dict.fromkeys(range(1, size + 2), 1))
        wait_for_no_capture_process()

    def test_kernel_drops_are_counted(self):
        a, _, _ = self.start_peers()
        host = CaptureHost(a.address, "abc")
        host.request("start", "running")
        pid = find_tcpdump_pid()
        os.kill(pid, signal.SIGSTOP)
        with socket.socket(type=socket.SOCK_DGRAM) as sender:
            # More than the kernel's buffer.
            for _ in range(1000):
                sender.sendto(b"\xff" * 60_000, ("127.0.0.1", 7003))
        os.kill(pid, signal.SIGCONT)
        host.wait(lambda e: e.get("dropped"), "dropped packets")

    def test_no_process_outlives_a_killed_session(self):
        a, _, _ = self.start_peers()
        host = CaptureHost(a.address, "abc")
        host.request("start", "running")
        # A stopped tcpdump cannot notice its closed output.
        os.kill(find_tcpdump_pid(), signal.SIGSTOP)
        host.kill()
        wait_for_no_capture_process()

    def test_the_end_of_tcpdump_is_reported(self):
        a, _, _ = self.start_peers()
        host = CaptureHost(a.address, "abc")
        host.request("start", "running")
        # After this signal, tcpdump prints statistics, which are not the reason.
        os.kill(find_tcpdump_pid(), signal.SIGTERM)
        self.assertEqual(host.wait_state(kind="off")["error"],
                         "tcpdump has ended. Restart the capture.")
        wait_for_no_capture_process()


class FailureTest(TcpdumpCase):
    def start_with_pkexec(self, script):
        """Starts a session without privileges, whose pkexec is `script`, or missing for None."""
        a, _, _ = self.start_peers()
        folder = install(self.scratch)
        replacement = "/dev/null"
        if script:
            replacement = str(folder / "pkexec")
            Path(replacement).write_text(f"#!/bin/bash\n{script}\n")
            os.chmod(replacement, 0o755)
        pkexec = program("/usr/bin/pkexec", "pkexec")
        return CaptureHost(a.address, "abc", folder=folder,
                           prefix=[*with_replaced_file(replacement, pkexec), *as_user("nobody")])

    def test_missing_tcpdump(self):
        a, _, _ = self.start_peers()
        host = CaptureHost(a.address, "abc", prefix=with_replaced_file("/dev/null", self.tcpdump))
        self.assertIn("Install the package tcpdump", host.request("start", "off")["error"])

    def test_missing_pkexec(self):
        host = self.start_with_pkexec(None)
        self.assertIn("Install the package pkexec", host.request("start", "off")["error"])

    def test_dismissed_dialog(self):
        host = self.start_with_pkexec("exit 126")
        self.assertIn("dialog was dismissed", host.request("start", "off")["error"])

    def test_stop_during_the_dialog(self):
        host = self.start_with_pkexec("sleep 600; exit 126")
        host.request("start", "starting")
        wait_until(lambda: any("--disable-internal-agent" in command
                               for _, command in list_capture_processes()), "the dialog")
        self.assertEqual(host.request("stop", "off")["error"], "")
        wait_for_no_capture_process()


class FilterTest(TcpdumpCase):
    def test_other_traffic_is_not_admitted(self):
        self.set_small_mtu()
        output = Path(self.scratch, "capture")
        command = [build_folder() / HELPER, "127.0.0.1", "7001", "127.0.0.2", "7002",
                   "127.0.0.2", "7003", "127.0.0.2", "7005"]
        with output.open("wb") as file, subprocess.Popen(
                command, stdin=subprocess.PIPE, stdout=file, stderr=subprocess.PIPE,
                preexec_fn=enter_host(None)) as helper:
            next(line for line in helper.stderr if b"listening on" in line)
            with socket.socket(type=socket.SOCK_DGRAM) as sender:
                sender.sendto(b"foreign port", ("127.0.0.1", 7002))
                sender.sendto(b"foreign gap", ("127.0.0.2", 7004))
                sender.sendto(b"foreign host", ("127.0.0.3", 7001))
                sender.sendto(b"foreign fragments" * 300, ("127.0.0.3", 7001))
                sender.sendto(b"gossip", ("127.0.0.2", 7002))
            wait_until(lambda: b"gossip" in output.read_bytes(), "the packet to a node")
            helper.stdin.close()
            self.assertEqual(helper.wait(), 0)
        self.assertNotIn(b"foreign", output.read_bytes())


class ArgumentTest(Case):
    PLACES = ("loopback",)

    @in_default_suite
    def test_the_helper_rejects_all_but_addresses_and_ports(self):
        addresses = ["", "localhost", "-w", "-z/bin/sh", "127.0.0.1 or tcp", "127.0.0.1\nor tcp",
                     "127.0.0.1\n", "127.0.0", "127.0.0.256", "127.0.0.01", "127.0.0.0/8", "*",
                     "abcd", "a:b", "::1", "0:0:0:0:0:0:0:1%lo", "$(id)", "１.0.0.1"]
        ports = ["", "0", "65536", "-1", "010", "0x10", "domain", "1 or tcp", "1-65535", "1\n",
                 "a[$(id)]", "18446744073709551617"]
        valid = ["127.0.0.1", "1"]
        for arguments in [[], valid[:1], valid * 513, *([*valid, text, "1"] for text in addresses),
                          *([*valid, "127.0.0.1", text] for text in ports)]:
            result = subprocess.run([build_folder() / HELPER, *arguments], input=b"",
                                    capture_output=True, check=False)
            self.assertEqual((result.returncode, result.stdout), (64, b""), arguments[:4])
