"""Malicious input from members and non-members against the running program."""

# runs: loopback

import contextlib
import os
import socket
import struct
import subprocess

from harness import CEILING, Case, built, hold
from peers import PORT, GoPeer, SwimscopeNode, wait_agreement
from rows_told import ToldMember, packed, row
from watching import Once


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


def tell_of_a_crowd(address, count, incarnation=1):
    """Sends a push/pull that lists `count` unresponsive nodes."""
    rows = (packed({"Name": f"n{i}", "Addr": struct.pack(">I", 0x7FF00000 + i), "Port": PORT,
                    "Meta": b"v=%d" % incarnation, "Incarnation": incarnation, "State": 0,
                    "Vsn": bytes([1, 5, 2, 0, 0, 0])}) for i in range(count))
    message = b"\x06" + packed({"Nodes": count, "UserStateLen": 0}) + b"".join(rows)
    with socket.create_connection((address, PORT), CEILING) as stream:
        stream.sendall(message)
        while stream.recv(1 << 16):
            pass


class HostileTest(Case):
    def stranger(self):
        datagrams = socket.socket(socket.AF_INET, socket.SOCK_DGRAM)
        datagrams.bind((self.network.address(), 0))
        self.addCleanup(datagrams.close)
        return datagrams

    def run_program(self, *arguments):
        return subprocess.run([built("SWIMSCOPE_NODE", "swimscope-node"), *arguments],
                              stdin=subprocess.DEVNULL, capture_output=True, timeout=CEILING,
                              check=False)

    def test_compression_bombs_cause_no_failure(self):
        victim = SwimscopeNode("victim", self.network.address(), timing="lan")
        other = SwimscopeNode("other", self.network.address(), [victim.address], timing="lan")
        wait_agreement([victim, other], {"victim", "other"})
        stranger, since, packet = self.stranger(), other.mark(), bomb()

        def unharmed():
            for _ in range(100):
                stranger.sendto(packet, (victim.address.split(":")[0], PORT))
            return not other.events("died", node="victim", since=since)
        hold(unharmed, "that the victim lives", seconds=10, every=0.1)
        self.assertTrue(victim.events("rejected"))

    def test_flood_logging_is_rate_limited(self):
        ours = SwimscopeNode("ours", self.network.address())
        stranger = self.stranger()
        for _ in range(20000):
            stranger.sendto(b"\xee", (ours.address.split(":")[0], PORT))
        _, last = ours.wait(lambda e: "leftOut" in e, "how many were left out")
        self.assertLess(len(ours.events("rejected")), 5)
        self.measured(f"{last['leftOut']} left out")

    def test_idle_connections_do_not_block_joins(self):
        ours = SwimscopeNode("ours", self.network.address())
        with contextlib.ExitStack() as silent:
            for _ in range(800):
                silent.enter_context(
                    socket.create_connection((ours.address.split(":")[0], PORT), CEILING))
            late = SwimscopeNode("late", self.network.address(), [ours.address])
            wait_agreement([ours, late], {"ours", "late"})

    def test_long_name_does_not_widen_other_rows(self):
        address = self.network.address()
        rows = [row(f"n{i}", address) for i in range(500)]
        evil = ToldMember(self, address, ("evil", [row("evil", address), row("x" * 60000, address),
                                                   *rows]))
        seen = self.run_program("peek", evil.address, "--bind", "127.0.0.1")
        self.assertIn(b"n499 ", seen.stdout)
        self.assertLess(len(seen.stdout), 200_000)

    def test_polling_skips_nodes_outside_the_seed_networks(self):
        address = self.network.address()
        strangers = [row(f"n{i}", socket.inet_ntoa(struct.pack(">I", 0x7FF00000 + i)))
                     for i in range(1000)]
        evil = ToldMember(self, address, ("evil", [row("evil", address), *strangers]))
        swept = Once("sweep", evil.address)
        self.assertEqual(swept.of("sweep")[-1]["leftAlone"], 1000)
        self.assertEqual(swept.of("sweep")[-1]["known"], 1)
        self.assertIn("--everywhere", swept.errors)
        self.assertEqual(swept.status, 1)

    def test_many_dead_nodes_are_not_reported_as_blocked_udp(self):
        address = self.network.address()
        peer = GoPeer("go", address, timing="lan")
        tell_of_a_crowd(address, 2000)
        ours = SwimscopeNode("ours", self.network.address(), [peer.address], timing="lan")
        ours.wait_event("contact", state="joined")
        hold(lambda: not ours.events("finding", cause="udp-blocked"), "UDP is open", seconds=16)

    def test_dropped_output_is_reported(self):
        address = self.network.address()
        with subprocess.Popen([built("SWIMSCOPE_NODE", "swimscope-node"), "--json", "--bind",
                               f"{address}:{PORT}"], stdin=subprocess.PIPE,
                              stdout=subprocess.PIPE) as ours:
            try:
                ours.stdout.readline()
                for incarnation in range(1, 8):
                    tell_of_a_crowd(address, 20000, incarnation)
                told = any(b"were lost" in line for line in ours.stdout)
            finally:
                ours.kill()
        self.assertTrue(told)

    def test_invalid_script_files_are_rejected(self):
        binary = os.path.join(self.scratch, "binary")
        with open(binary, "wb") as file:
            file.write(b"\x7fELF\0secret")
        for path, what in (("/dev/zero", b"device"), ("/", b"folder"), (binary, b"no text")):
            for verb in ("simulate", "lab"):
                refused = self.run_program(verb, "--script", path)
                self.assertNotEqual(refused.returncode, 0)
                self.assertIn(what, refused.stderr)
                self.assertNotIn(b"secret", refused.stderr)
                self.assertEqual(len(refused.stderr.splitlines()), 1)
