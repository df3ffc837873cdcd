"""IPv6: one port per node on ::1, or one address per node on separate hosts."""

import base64
import os

from support.bounds import dead_within
from support.harness import Case
from support.peers import GoPeer, SerfAgent, SwimscopeNode, wait_converged, wait_left


class Ipv6Test(Case):
    GENERATIONS = ("old", "new")

    def start(self, kind, name, **more):
        address, port = self.network.endpoint6()
        return kind(name, address, port=port, **more)

    def go_pair(self, **more):
        peer = self.start(GoPeer, "go", **more)
        keys = [more["key"]] if more else []
        local = self.start(SwimscopeNode, "local", join=[peer.address], keys=keys)
        took = wait_converged([peer, local], {"go", "local"})
        self.record(f"{peer.address} and {local.address} converged after {took:.1f} s")
        return peer, local

    def exchange_messages(self, peer, local):
        for how, size in (("best", 1000), ("reliable", 70000)):
            since = local.mark()
            peer.execute(f"sized-{how} local {size}")
            local.wait(lambda e: e["event"] == "message" and len(local.text_of(e)) == size,
                       f"{size} bytes", since=since)
        since = peer.mark()
        local.execute("send --udp go via-udp")
        local.execute("send go via-tcp")
        for word in (b"via-udp", b"via-tcp"):
            peer.wait(lambda e: e["event"] == "message" and word.hex() in e["hex"], str(word),
                      since=since)

    def test_joins_a_go_node_and_exchanges_messages(self):
        peer, local = self.go_pair()
        self.assertEqual(peer.members()["local"]["address"], local.address)
        self.assertEqual(local.members()["go"]["address"], peer.address)
        self.exchange_messages(peer, local)
        local.execute("ping go")
        self.assertTrue(local.no_problems())

    def test_exchanges_encrypted_messages(self):
        self.exchange_messages(*self.go_pair(key=base64.b64encode(os.urandom(32)).decode()))

    def test_peer_joins_and_fails(self):
        local = self.start(SwimscopeNode, "local")
        peer = self.start(GoPeer, "go", join=local.address)
        wait_converged([peer, local], {"go", "local"})
        peer.kill()
        local.wait_event("died", node="go", timeout=dead_within("local", 2))

    def test_serf_agents(self):
        first = self.start(SerfAgent, "a1")
        local = self.start(SwimscopeNode, "local", join=[first.address], app="serf")
        second = self.start(SerfAgent, "a2", join=[first.address])
        wait_converged([first, second, local], {"a1", "a2", "local"})
        self.assertEqual(first.members()["local"]["addr"], local.address)
        local.execute("event over-ipv6 x")
        second.wait_log("user-event: over-ipv6")
        local.execute("leave")
        wait_left([first, second], "local")
