"""User messages of 1 byte to 1 MiB with Go nodes, over UDP and TCP, with and without encryption."""

import base64
import os
import time

from support.harness import Case, in_default_suite, pattern
from support.peers import GoPeer, SwimscopeNode, wait_converged

# The msgpack integer format changes at 128, 256 and 65536, and the generations differ in
# signedness.
UDP_SIZES = (1, 100, 200, 300, 1000)
TCP_SIZES = (1, 200, 300, 1400, 65535, 70000, 1 << 20)


def envelope_fields(data):
    """The length-delimited fields of a protobuf message, number -> bytes; others are skipped."""
    fields, at = {}, 0

    def varint():
        nonlocal at
        value = shift = 0
        while True:
            byte = data[at]
            at += 1
            value |= (byte & 0x7f) << shift
            shift += 7
            if byte < 0x80:
                return value

    while at < len(data):
        number, kind = divmod(varint(), 8)
        if kind == 0:
            varint()
        elif kind == 2:
            size = varint()
            fields[number] = data[at:at + size]
            at += size
        else:
            at += 8 if kind == 1 else 4
    return fields


class GoMessagesTest(Case):
    GENERATIONS = ("old", "new")

    def pair(self, key=None, timing="local"):
        peer = GoPeer("go", self.network.address(), key=key, timing=timing)
        local = SwimscopeNode("local", self.network.address(), [peer.address], timing=timing,
                              keys=[key] if key else [])
        wait_converged([peer, local], {"go", "local"})
        return peer, local

    def receive_all(self, peer, local, transport, sizes):
        for size in sizes:
            since, started = local.mark(), time.monotonic()
            peer.execute(f"sized-{transport} local {size}")
            at, event = local.wait(lambda e: e["event"] == "message" and
                                   len(local.text_of(e)) == size, f"{size} bytes", since=since)
            self.assertEqual(local.text_of(event), pattern(size))
            self.record(f"in {size} B {1000 * (at - started):.0f} ms")

    def send_all(self, peer, local, option, sizes):
        for size in sizes:
            since, started, text = peer.mark(), time.monotonic(), pattern(size)
            local.execute(f"send {option}go {text}")
            at, event = peer.wait(lambda e: e["event"] == "message" and e["size"] >= size,
                                  f"{size} bytes", since=since)
            self.assertEqual(bytes.fromhex(event["hex"]), text.encode())
            self.record(f"out {size} B {1000 * (at - started):.0f} ms")

    @in_default_suite
    def test_exact_payload(self):
        peer, local = self.pair()
        for line, expected in (("send go hello", b"hello"),
                               ('send --udp go {"a":1}', b'{"a":1}'),
                               ('send go " padded "', b" padded "),
                               ("send --format hex go 00ff0a", b"\x00\xff\n"),
                               ("broadcast to-all", b"to-all")):
            since = peer.mark()
            local.execute(line)
            _, event = peer.wait_event("message", since=since)
            self.assertEqual(bytes.fromhex(event["hex"]), expected, line)

    def test_envelope_is_added_on_request(self):
        peer, local = self.pair()
        local.execute("send --envelope go hello")
        fields = envelope_fields(bytes.fromhex(peer.wait_event("message")[1]["hex"]))
        self.assertEqual((fields[3], fields[7]), (b"local", b"hello"))

    @in_default_suite
    def test_receives_udp_messages(self):
        self.receive_all(*self.pair(), "best", UDP_SIZES)

    @in_default_suite
    def test_sends_udp_messages(self):
        self.send_all(*self.pair(), "--udp ", UDP_SIZES)

    @in_default_suite
    def test_receives_tcp_messages(self):
        self.receive_all(*self.pair(), "reliable", TCP_SIZES)

    @in_default_suite
    def test_sends_tcp_messages(self):
        self.send_all(*self.pair(), "", TCP_SIZES)

    @in_default_suite
    def test_encrypted_messages_both_ways(self):
        peer, local = self.pair(base64.b64encode(os.urandom(16)).decode())
        self.receive_all(peer, local, "best", UDP_SIZES)
        self.receive_all(peer, local, "reliable", TCP_SIZES)
        self.send_all(peer, local, "--udp ", UDP_SIZES)
        self.send_all(peer, local, "", TCP_SIZES)

    def test_binary_payload(self):
        peer, local = self.pair()
        since = local.mark()
        peer.execute("send-reliable local 00ff80c3fe")
        local.wait(lambda e: e["event"] == "message" and e.get("hex") == "00ff80c3fe",
                   "those five bytes in hex", since=since)

    def test_broadcast_reaches_all_nodes(self):
        # With three nodes, local timing transmits a broadcast only twice, and both copies may reach
        # the same node. LAN timing transmits it four times.
        peer, local = self.pair(timing="lan")
        other = GoPeer("other", self.network.address(), peer.address, timing="lan")
        wait_converged([peer, other, local], {"go", "other", "local"})
        started = time.monotonic()
        result = local.execute("broadcast hello to all")
        message = local.wait_sent(result)
        self.assertEqual([row["node"] for row in message["recipients"]], ["go", "other"])
        self.assertIn(message["counts"]["sent"], (1, 2))
        took = []
        for each in (peer, other):
            at, _ = each.wait(lambda e: e["event"] == "message" and
                              b"hello to all".hex() in e["hex"], "the broadcast")
            took.append(at - started)
        self.record(f"both peers received it after {max(took):.2f} s")

    def test_swimscope_nodes_exchange_messages(self):
        first = SwimscopeNode("o1", self.network.address())
        second = SwimscopeNode("o2", self.network.address(), [first.address])
        wait_converged([first, second], {"o1", "o2"})
        first.execute("send --envelope o2 good morning")
        second.execute("send --udp o1 good evening")
        _, event = second.wait_text("good morning")
        self.assertEqual(event["author"], "o1")
        first.wait_text("good evening")
