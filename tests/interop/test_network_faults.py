"""Network faults between hosts: random loss, one-way drops, blocked UDP and delay."""

import time

from support.harness import Case, wait_until
from support.networks import Unsupported
from support.peers import GoPeer, SerfAgent, SwimscopeNode, wait_converged

LOST_PERCENT = 15
INDIRECT_ACKS = 5


class NetworkFaultsTest(Case):
    PLACES = ("hosts",)
    GENERATIONS = ("old", "new")

    def start(self, kind, name, join=None, timing="lan", **more):
        if kind is SwimscopeNode:
            join = [join] if join else ()
        return kind(name, self.network.address(), join, timing=timing, **more)

    def cluster(self):
        """Starts two Swimscope nodes and two Go nodes of the current generation."""
        first = self.start(GoPeer, "g1")
        all_nodes = [first, self.start(GoPeer, "g2", first.address)]
        all_nodes += [self.start(SwimscopeNode, name, first.address) for name in ("o1", "o2")]
        wait_converged(all_nodes, {"g1", "g2", "o1", "o2"})
        return all_nodes

    def host_of(self, peer):
        return peer.address.split(":")[0]

    def drop_inbound(self, listener, *sources):
        """Drops all packets from `sources` to `listener`. The reverse direction still works."""
        names = ", ".join(self.host_of(source) for source in sources)
        self.hosts().rules(self.host_of(listener), f"ip saddr {{ {names} }} drop")

    def heal(self, all_nodes):
        for peer in all_nodes:
            self.hosts().rules(self.host_of(peer))

    def assert_no_failure(self, all_nodes):
        for peer in all_nodes:
            if isinstance(peer, SwimscopeNode):
                self.assertEqual(peer.events("died"), [], peer.title)
            else:
                self.assertEqual(peer.events("leave"), [], peer.title)

    def fallback_probes(self, nodes):
        return sum(len(node.events("ping", outcome="indirect") +
                       node.events("ping", via="tcp", outcome="acked")) for node in nodes)

    def test_random_loss(self):
        all_nodes = self.cluster()
        g1, _, o1, o2 = all_nodes
        for peer in all_nodes:
            self.hosts().rules(self.host_of(peer),
                               f"numgen random mod 100 < {LOST_PERCENT} drop")
        newcomer = SwimscopeNode("late", self.network.address(), [g1.address], timing="lan")
        took = wait_converged([*all_nodes, newcomer], {"g1", "g2", "o1", "o2", "late"}, 120)
        self.record(f"{LOST_PERCENT} % packet loss at each host: all nodes list a new node after "
                    f"{took:.1f} s")
        # TCP retransmits, so reliable messages and push/pull still work.
        wait_until(lambda: g1.try_command("sized-reliable o1 70000")["event"] == "done",
                   "a connection to o1")
        o1.wait(lambda e: e["event"] == "message" and len(o1.text_of(e)) == 70000, "70000 bytes")
        o2.execute("meta changed")
        for peer in all_nodes[:3]:
            wait_until(lambda p=peer: p.members()["o2"].get("meta") == "changed",
                       f"the new metadata at {peer.title}", 120)
        wait_until(lambda: self.fallback_probes([o1, o2]) >= INDIRECT_ACKS,
                   "indirect or TCP probes", 120)
        suspected = sum(len(o.events("suspected")) for o in (o1, o2))
        self.heal(all_nodes)
        wait_converged([*all_nodes, newcomer], {"g1", "g2", "o1", "o2", "late"}, 120)
        self.record(f"{self.fallback_probes([o1, o2])} indirect or TCP probes, {suspected} "
                    "suspicions, all alive")

    def test_random_loss_among_agents(self):
        first = SerfAgent("a1", self.network.address(), timing="lan")
        second = SerfAgent("a2", self.network.address(), [first.address], timing="lan")
        local = [SwimscopeNode(name, self.network.address(), [first.address], "serf", timing="lan")
                 for name in ("o1", "o2")]
        all_nodes = [first, second, *local]
        names = {"a1", "a2", "o1", "o2"}
        wait_converged(all_nodes, names)
        for peer in all_nodes:
            self.hosts().rules(self.host_of(peer),
                               f"numgen random mod 100 < {LOST_PERCENT} drop")
        started = time.monotonic()
        local[0].execute("event despite-loss x")
        second.rpc("event", "-coalesce=false", "back-again", "x")
        for agent in (first, second):
            agent.wait_log("user-event: despite-loss", 120)
        for node in local:
            node.wait_event("message", delivery="userEvent", name="back-again", timeout=120)
        self.record(f"{LOST_PERCENT} % packet loss at each host: events both ways within "
                    f"{time.monotonic() - started:.1f} s")
        local[1].execute("tag zone=b")
        wait_until(
            lambda: all(a.members()["o2"]["tags"].get("zone") == "b" for a in (first, second)),
            "the new tag at both agents", 120)
        self.heal(all_nodes)
        wait_converged(all_nodes, names, 120)

    def wait_indirect(self, prober, node):
        """Waits for several successful indirect probes."""
        wait_until(lambda: len(prober.events("ping", node=node, outcome="indirect")) >= INDIRECT_ACKS,
                   f"indirect acks of {node} at {prober.title}", 120)

    def test_inbound_drop_from_one_peer(self):
        all_nodes = self.cluster()
        g1, _, o1, o2 = all_nodes
        self.drop_inbound(o1, g1)
        self.wait_indirect(o1, "g1")
        self.assert_no_failure(all_nodes)
        self.heal(all_nodes)
        since = o1.mark()
        o1.wait_event("ping", node="g1", via="udp", outcome="acked", since=since)
        wait_converged(all_nodes, {"g1", "g2", "o1", "o2"})
        self.record(f"{INDIRECT_ACKS} indirect probes, no failure")

    def test_outbound_drop_to_one_peer(self):
        all_nodes = self.cluster()
        g1, _, o1, _ = all_nodes
        self.drop_inbound(g1, o1)
        self.wait_indirect(o1, "g1")
        self.assert_no_failure(all_nodes)
        self.heal(all_nodes)
        since = o1.mark()
        o1.wait_event("ping", node="g1", via="udp", outcome="acked", since=since)
        self.record(f"{INDIRECT_ACKS} indirect probes, no failure")

    def test_inbound_udp_blocked(self):
        self.udp_blocked(lambda peer, local: (local, peer))

    def test_outbound_udp_blocked(self):
        self.udp_blocked(lambda peer, local: (peer, local))

    def udp_blocked(self, direction):
        """With only two nodes, the TCP fallback is the only alternative probe path."""
        peer = self.start(GoPeer, "go", timing="local")
        local = self.start(SwimscopeNode, "local", peer.address, timing="local")
        wait_converged([peer, local], {"go", "local"})
        listener, source = direction(peer, local)
        self.hosts().rules(self.host_of(listener),
                           f"ip saddr {self.host_of(source)} meta l4proto udp drop")
        local.wait_event("udpBlocked", node="go")
        # The rest of this log message differs between memberlist versions.
        peer.wait(lambda e: "Was able to connect to local" in e.get("line", ""),
                  "the warning about blocked UDP")
        wait_until(lambda: len(local.events("ping", node="go", via="tcp", outcome="acked")) >= INDIRECT_ACKS,
                   "acks over TCP")
        self.assert_no_failure([peer, local])
        wait_converged([peer, local], {"go", "local"})
        self.heal([peer, local])
        since = local.mark()
        local.wait_event("ping", node="go", via="udp", outcome="acked", since=since)
        self.record("both nodes report it, and TCP probes keep both alive")

    def test_delay(self):
        all_nodes = self.cluster()
        for peer in all_nodes:
            done = self.hosts().on(self.host_of(peer), "tc", "qdisc", "add", "dev", "eth0", "root",
                                   "netem", "delay", "60ms", "20ms", may_fail=True)
            if done.returncode != 0:
                raise Unsupported(f"this kernel has no netem: {done.stderr.strip()}")
        o1, since = all_nodes[2], all_nodes[2].mark()
        _, ping = o1.wait(lambda e: e["event"] == "ping" and (e["rttMs"] or 0) >= 60, "a slow ack",
                          since=since)
        started = time.monotonic()
        o1.execute("meta changed")
        for peer in (p for p in all_nodes if p is not o1):
            wait_until(lambda p=peer: p.members()["o1"].get("meta") == "changed",
                       "the new metadata")
        self.assert_no_failure(all_nodes)
        self.record(
            f"a probe takes {ping['rttMs']:.0f} ms, an update {time.monotonic() - started:.1f}"
            " s, no failure")
