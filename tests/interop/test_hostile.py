"""Malicious input from members and non-members against the running program."""


import contextlib
import os
import socket
import struct
import subprocess

from support.cli_runs import CliRun
from support.fake_node import FakeNode, packed, row
from support.harness import TIMEOUT, Case, assert_stays, built
from support.peers import PORT, GoPeer, SwimscopeNode, wait_converged


def bomb():
    """Returns 2 kB that decompress to 1 MB. Each LZW code is one byte longer than the previous
    one."""
    bits, size = 0, 0
    codes = [256, 0xEE, *range(258, 1696), 257]
    for number, code in enumerate(codes):
        bits |= code << size
        size += max(9, (256 + number).bit_length())
    stream = bits.to_bytes((size + 7) // 8, "little")
    return b"\x09" + packed({"Algo": 0, "Buf": stream})


def send_member_list(address, count, incarnation=1):
    """Sends a push/pull that lists `count` unresponsive nodes."""
    rows = (packed({"Name": f"n{i}", "Addr": struct.pack(">I", 0x7FF00000 + i), "Port": PORT,
                    "Meta": b"v=%d" % incarnation, "Incarnation": incarnation, "State": 0,
                    "Vsn": bytes([1, 5, 2, 0, 0, 0])}) for i in range(count))
    message = b"\x06" + packed({"Nodes": count, "UserStateLen": 0}) + b"".join(rows)
    with socket.create_connection((address, PORT), TIMEOUT) as connection:
        connection.sendall(message)
        while connection.recv(1 << 16):
            pass


class HostileTest(Case):
    PLACES = ("loopback",)

    def attacker(self):
        udp = socket.socket(socket.AF_INET, socket.SOCK_DGRAM)
        udp.bind((self.network.address(), 0))
        self.addCleanup(udp.close)
        return udp

    def run_program(self, *arguments):
        return subprocess.run([built("SWIMSCOPE_NODE", "swimscope-node"), *arguments],
                              stdin=subprocess.DEVNULL, capture_output=True, timeout=TIMEOUT,
                              check=False)

    def test_compression_bombs_cause_no_failure(self):
        victim = SwimscopeNode("victim", self.network.address(), timing="lan")
        other = SwimscopeNode("other", self.network.address(), [victim.address], timing="lan")
        wait_converged([victim, other], {"victim", "other"})
        attacker, since, packet = self.attacker(), other.mark(), bomb()

        def unharmed():
            for _ in range(100):
                attacker.sendto(packet, (victim.address.split(":")[0], PORT))
            return not other.events("died", node="victim", since=since)
        assert_stays(unharmed, "the victim stays alive", seconds=10, every=0.1)
        self.assertTrue(victim.events("rejected"))

    def test_flood_logging_is_rate_limited(self):
        local = SwimscopeNode("local", self.network.address())
        attacker = self.attacker()
        for _ in range(20000):
            attacker.sendto(b"\xee", (local.address.split(":")[0], PORT))
        _, last = local.wait(lambda e: e["event"] == "rejected" and e["count"] > 1, "the summary")
        self.assertLess(len(local.events("rejected")), 5)
        self.record(f"{last['count']} rejections in one line")

    def test_idle_connections_delay_a_join_only_until_they_time_out(self):
        local = SwimscopeNode("local", self.network.address())
        with contextlib.ExitStack() as idle:
            for _ in range(800):
                idle.enter_context(
                    socket.create_connection((local.address.split(":")[0], PORT), TIMEOUT))
            late = SwimscopeNode("late", self.network.address(), [local.address])
            wait_converged([local, late], {"local", "late"})

    def test_long_name_does_not_widen_other_rows(self):
        address = self.network.address()
        rows = [row(f"n{i}", address) for i in range(500)]
        hostile = FakeNode(self, address, ("hostile", [
            row("hostile", address), row("x" * 60000, address), *rows]))
        seen = self.run_program("members", hostile.address, "--bind", "127.0.0.1")
        self.assertIn(b"n499 ", seen.stdout)
        self.assertLess(len(seen.stdout), 200_000)

    def test_polling_skips_nodes_outside_the_seed_networks(self):
        address = self.network.address()
        foreign_nodes = [row(f"n{i}", socket.inet_ntoa(struct.pack(">I", 0x7FF00000 + i)))
                         for i in range(1000)]
        hostile = FakeNode(self, address, ("hostile", [row("hostile", address), *foreign_nodes]))
        run = CliRun("status", hostile.address)
        self.assertEqual(run.of("pollFailed"), [])
        self.assertIn("--any-subnet", run.errors)
        summary = run.report
        self.assertEqual((summary["healthy"], summary["skipped"]), (False, 1000))
        self.assertEqual((run.status, summary["ok"]), (4, False))

    def test_many_dead_nodes_are_not_reported_as_blocked_udp(self):
        address = self.network.address()
        peer = GoPeer("go", address, timing="lan")
        send_member_list(address, 2000)
        local = SwimscopeNode("local", self.network.address(), [peer.address], timing="lan")
        local.wait_event("connection", state="joined")
        assert_stays(lambda: not local.events("finding", cause="udp-blocked"), "UDP is open",
                     seconds=16)

    def test_dropped_output_is_reported(self):
        address = self.network.address()
        with subprocess.Popen([built("SWIMSCOPE_NODE", "swimscope-node"), "--json", "--bind",
                               f"{address}:{PORT}"], stdin=subprocess.PIPE,
                              stdout=subprocess.PIPE) as local:
            try:
                local.stdout.readline()
                for incarnation in range(1, 8):
                    send_member_list(address, 20000, incarnation)
                result = any(b'"event":"recordsDropped"' in line for line in local.stdout)
            finally:
                local.kill()
        self.assertTrue(result)

    def test_invalid_script_files_are_rejected(self):
        binary = os.path.join(self.scratch, "binary")
        with open(binary, "wb") as file:
            file.write(b"\x7fELF\0secret")
        for path, description in (("/dev/zero", b"device"), ("/", b"directory"),
                                  (binary, b"not a text file")):
            refused = self.run_program("simulate", "--script", path)
            self.assertNotEqual(refused.returncode, 0)
            self.assertIn(description, refused.stderr)
            self.assertNotIn(b"secret", refused.stderr)
            self.assertEqual(len(refused.stderr.splitlines()), 1)
