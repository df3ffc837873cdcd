"""Membership and metadata with plain Go programs on memberlist, of either generation."""

import signal
import time

from support.bounds import dead_within, suspect_within
from support.harness import Case, in_default_suite, wait_until
from support.peers import GoPeer, SwimscopeNode, wait_converged


class GoTest(Case):
    GENERATIONS = ("old", "new")

    def peer(self, name, join=None, **more):
        return GoPeer(name, self.network.address(), join, **more)

    def local(self, name, join=(), **more):
        return SwimscopeNode(name, self.network.address(), join, **more)

    def trio(self, **more):
        """Starts a converged cluster of two Go nodes and one Swimscope node."""
        first = self.peer("g1", **more)
        second = self.peer("g2", first.address, **more)
        local = self.local("local", [first.address], **more)
        wait_converged([first, second, local], {"g1", "g2", "local"})
        return first, second, local

    @in_default_suite
    def test_joins_a_peer(self):
        peer = self.peer("g1", meta="one")
        local = self.local("local", [f"g1/{peer.address}"], meta="two")
        took = wait_converged([peer, local], {"g1", "local"})
        self.assertEqual(peer.members()["local"]["meta"], "two")
        self.assertEqual(peer.members()["local"]["address"], local.address)
        self.assertEqual(local.members()["g1"]["meta"], "one")
        self.record(f"converged {took:.1f} s after the start")

    @in_default_suite
    def test_accepts_a_join(self):
        local = self.local("local")
        peer = self.peer("g1")
        peer.execute(f"join {local.address}")
        took = wait_converged([peer, local], {"g1", "local"})
        local.wait_event("joined", node="g1")
        self.record(f"converged {took:.1f} s after the peer's join")

    def test_mixed_cluster_converges(self):
        first = self.peer("g1")
        all_nodes = [first, self.peer("g2", first.address), self.peer("g3")]
        all_nodes.append(self.local("o1", [first.address]))
        all_nodes.append(self.local("o2", [all_nodes[2].address]))
        wait_converged([all_nodes[2], all_nodes[4]], {"g3", "o2"})
        all_nodes[4].execute(f"join --merge {all_nodes[0].address}")
        took = wait_converged(all_nodes, {"g1", "g2", "g3", "o1", "o2"})
        self.record(f"5 nodes converged {took:.1f} s after the merge")

    def test_a_killed_peer_is_suspected_then_dead(self):
        first, second, local = self.trio()
        killed = second.kill()
        suspect_bound, dead_bound = suspect_within("local", 3), dead_within("local", 3)
        suspected, _ = local.wait_event("suspected", node="g2", timeout=suspect_bound)
        died, _ = local.wait_event("died", node="g2", timeout=dead_bound)
        remote, event = first.wait_event("leave", node="g2", timeout=dead_bound)
        self.assertEqual(event["state"], "dead")
        self.record(f"suspected after {suspected - killed:.1f} s (bound {suspect_bound:.0f}), "
                    f"dead after {died - killed:.1f} s (bound {dead_bound:.0f}), at the other Go "
                    f"program after {remote - killed:.1f} s")

    def test_killed_local_node_is_declared_dead(self):
        first, second, local = self.trio()
        killed = local.kill()
        bound = dead_within("local", 3)
        took = []
        for peer in (first, second):
            at, event = peer.wait_event("leave", node="local", timeout=bound)
            self.assertEqual(event["state"], "dead")
            took.append(at - killed)
        self.record(f"marked dead by both peers after {max(took):.1f} s (bound {bound:.0f})")

    def test_local_leave_is_seen_as_left(self):
        first, second, local = self.trio()
        started = time.monotonic()
        local.write_line("quit")
        self.assertEqual(local.wait_exit(), 0)
        for peer in (first, second):
            _, event = peer.wait_event("leave", node="local")
            self.assertEqual(event["state"], "left")
        self.record(f"marked left by both peers after {time.monotonic() - started:.1f} s")

    def test_peer_leave_is_seen_as_left(self):
        _, second, local = self.trio()
        started = time.monotonic()
        second.execute("leave")
        at, _ = local.wait_event("left", node="g2")
        self.assertFalse(local.events("died", node="g2"))
        self.record(f"left event {at - started:.2f} s after the peer's leave")

    @in_default_suite
    def test_metadata_changes_are_seen_both_ways(self):
        first, second, local = self.trio()
        since, started = local.mark(), time.monotonic()
        second.execute("update blue")
        at, event = local.wait_event("updated", node="g2", since=since)
        self.assertEqual(event["meta"], "blue")
        remote = at - started
        started = time.monotonic()
        local.execute("meta green")
        took = [p.wait_event("update", node="local", meta="green")[0] - started
                for p in (first, second)]
        self.record(f"peer update after {remote:.2f} s, local update after {max(took):.2f} s")

    def test_local_restart_with_the_same_name_and_address(self):
        first = self.peer("g1")
        address = self.network.address()
        local = SwimscopeNode("local", address, [first.address], meta="run1")
        wait_converged([first, local], {"g1", "local"})
        local.kill()
        first.wait_event("leave", node="local", timeout=dead_within("local", 2))
        since, started = first.mark(), time.monotonic()
        again = SwimscopeNode("local", address, [first.address], meta="run2")
        at, event = first.wait_event("join", node="local", since=since)
        wait_until(lambda: first.members()["local"]["meta"] == "run2", "the second run's metadata")
        wait_converged([first, again], {"g1", "local"})
        self.record(f"rejoined {at - started:.2f} s after the restart, incarnation "
                    f"{event['incarnation']}")

    def test_peer_restart_with_the_same_name_and_address(self):
        local = self.local("local")
        address = self.network.address()
        first = GoPeer("g1", address, local.address, meta="run1")
        wait_converged([first, local], {"g1", "local"})
        first.kill()
        local.wait_event("died", node="g1", timeout=dead_within("local", 2))
        since, started = local.mark(), time.monotonic()
        again = GoPeer("g1", address, local.address, meta="run2")
        at, event = local.wait_event("joined", node="g1", since=since)
        wait_until(lambda: local.members()["g1"].get("meta") == "run2", "the second run's metadata")
        wait_converged([again, local], {"g1", "local"})
        self.record(f"rejoined {at - started:.2f} s after its start, incarnation "
                    f"{event['incarnation']}")

    def test_a_suspended_peer_refutes_after_resuming(self):
        # Local timing transmits an update only twice, and both copies may go to the other node.
        _, second, local = self.trio(timing="lan")
        since, stopped = local.mark(), second.stop()
        suspected, _ = local.wait_event("suspected", node="g2", since=since)
        resumed = second.resume()
        refuted, event = local.wait_event("refuted", node="g2", since=since)
        self.assertFalse(local.events("died", node="g2"))
        self.record(f"suspected after {suspected - stopped:.1f} s, refuted "
                    f"{refuted - resumed:.2f} s after resuming, incarnation {event['incarnation']}")

    def test_a_name_that_is_taken_is_reported(self):
        first = self.peer("g1")
        holder = self.peer("taken", first.address)
        local = self.local("taken", [first.address])
        local.wait(lambda e: f"is in use by the node at {holder.address}" in str(e),
                   "the owner of the name")
        self.assertFalse(first.seen(lambda e: e["event"] == "conflict"), "nothing was announced")
        self.record("reports the owner of the name and announces nothing")

    def test_sigint_leaves_first(self):
        first, _, local = self.trio()
        local.signal(signal.SIGINT)
        self.assertEqual(local.wait_exit(), 0)
        _, event = first.wait_event("leave", node="local")
        self.assertEqual(event["state"], "left")
