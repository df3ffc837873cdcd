"""A pcap stream inside a live session."""

import os
import socket
import struct
import subprocess
import time

from support.cli_runs import Poller
from support.harness import Case, in_default_suite, program
from support.peers import GoPeer, SwimscopeNode, wait_converged

USER_MESSAGE = b"\x08"
LINKTYPE_RAW = 101
PCAP_HEADER = struct.pack("<IHHiIII", 0xa1b2c3d4, 2, 4, 0, 0, 65535, LINKTYPE_RAW)


def make_frame(source, destination, payload):
    """Returns the pcap record of a UDP packet between two IPv4 endpoints."""
    (source_ip, source_port), (ip, port) = source.split(":"), destination.split(":")
    udp = struct.pack("!HHHH", int(source_port), int(port), 8 + len(payload), 0) + payload
    packet = struct.pack("!BBHHHBBH4s4s", 0x45, 0, 20 + len(udp), 0, 0, 64, socket.IPPROTO_UDP, 0,
                         socket.inet_aton(source_ip), socket.inet_aton(ip)) + udp
    seconds, microseconds = divmod(time.time_ns() // 1000, 1_000_000)
    return struct.pack("<IIII", seconds, microseconds, len(packet), len(packet)) + packet


def list_hops(message):
    return [(copy["from"], copy["to"]) for copy in message["transmissions"]]


class LiveCaptureTest(Case):
    PLACES = ("loopback",)

    def setUp(self):
        self.fifo = os.path.join(self.scratch, "capture")
        os.mkfifo(self.fifo)
        first = GoPeer("a", self.network.address(), relay=True)
        self.peers = [first, *(GoPeer(name, self.network.address(), first.address, relay=True)
                               for name in "bc")]
        wait_converged(self.peers, set("abc"))

    @in_default_suite
    def test_polls_name_the_path_and_the_session_outlives_the_pipe(self):
        a, b, c = self.peers
        watch = Poller("status", a.address, more=["--capture", self.fifo, "--tcp-only"])
        watch.wait_event("verdict", node="c")
        with open(self.fifo, "wb", buffering=0) as pipe:
            pipe.write(PCAP_HEADER)
            pipe.write(make_frame("192.0.2.1:7946", "192.0.2.2:7946", USER_MESSAGE + b"foreign"))
            pipe.write(make_frame(a.address, b.address, USER_MESSAGE + b"needle"))
            _, message = watch.wait_event("message")
        self.assertEqual((message["text"], list_hops(message)), ("needle", [("a", "b")]))
        self.assertEqual({row["node"]: row["status"] for row in message["recipients"]},
                         {"b": "sent", "c": "unknown"})
        watch.wait_notice("The capture has ended")
        c.kill()
        watch.wait_event("died", node="c")

    def test_the_packets_of_the_session_count_once(self):
        tcpdump = program("/usr/bin/tcpdump", "tcpdump")
        if os.geteuid() != 0:
            self.skipTest("tcpdump needs root")
        a = self.peers[0]
        local = SwimscopeNode("local", self.network.address(), [a.address],
                              more=["--capture", self.fifo])
        wait_converged([*self.peers, local], {*"abc", "local"})
        with subprocess.Popen([tcpdump, "-Z", "root", "-Ui", "lo", "-w", self.fifo, "port", "7946"],
                              stderr=subprocess.PIPE) as capture:
            try:
                capture.stderr.readline()
                local.execute("send a once")
                a.execute(f"send-reliable local {b'twice'.hex()}")
                local.execute("send --udp b last")
                # The capture is in order, so a relay follows any duplicate of the earlier packets.
                _, last = local.wait(lambda e: e["event"] == "message" and e["text"] == "last" and
                                     any(hop[0] == "b" for hop in list_hops(e)), "a relay by b")
            finally:
                capture.terminate()
        self.assertEqual(list_hops(last).count(("local", "b")), 1)
        self.assertEqual(list_hops(last)[0], ("local", "b"))
        reliable = local.events("message", delivery="tcp", update=False)
        self.assertEqual(sorted(message["text"] for message in reliable), ["once", "twice"])
