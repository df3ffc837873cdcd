"""Membership with Alertmanager, which uses LAN timing, so failure detection takes longer."""

import time

from bounds import dead_within, suspect_within
from harness import Case, poll
from peers import Alertmanager, SwimscopeNode, wait_converged


# An update that gossip misses arrives with the next push/pull, up to a minute later.
SYNC_TIMEOUT = 150


class AlertmanagerTest(Case):
    def manager(self, title, join=()):
        return Alertmanager(title, self.network.address(), self.scratch, join)

    def local(self, name, join=()):
        return SwimscopeNode(name, self.network.address(), join, timing="lan")

    def pair(self):
        manager = self.manager("am")
        local = self.local("ours", [manager.address])
        manager.wait_peers({manager.name, "ours"})
        wait_converged([local], {manager.name, "ours"})
        return manager, local

    def test_joins_and_appears_in_the_status(self):
        manager, local = self.pair()
        self.assertEqual(manager.peers()["ours"], local.address)
        manager.wait(lambda line: "NotifyJoin" in line and "node=ours" in line, "NotifyJoin for the local node")

    def test_accepts_a_join(self):
        local = self.local("ours")
        manager = self.manager("am", [local.address])
        manager.wait_peers({manager.name, "ours"})
        local.wait_event("joined", node=manager.name)

    def test_mixed_cluster_converges(self):
        first = self.manager("am1")
        second = self.manager("am2", [first.address])
        third = self.manager("am3", [first.address])
        one = self.local("o1", [second.address])
        two = self.local("o2", [third.address])
        names = {first.name, second.name, third.name, "o1", "o2"}
        started = time.monotonic()
        for manager in (first, second, third):
            manager.wait_peers(names, SYNC_TIMEOUT)
        wait_converged([one, two], names, SYNC_TIMEOUT)
        self.measured(f"five agree after {time.monotonic() - started:.1f} s")

    def test_silences_arrive_as_messages(self):
        manager, local = self.pair()
        started = time.monotonic()
        manager.silence("small one")
        at, _ = local.wait_text("small one")
        self.measured(f"small silence by gossip after {at - started:.2f} s")
        started = time.monotonic()
        # A message larger than half a packet is sent to every node over TCP.
        long_comment = "long one " + "x" * 1000
        manager.silence(long_comment)
        at, _ = local.wait_text(long_comment)
        self.measured(f"1 KB silence by stream after {at - started:.2f} s")

    def test_discarded_messages_are_refused(self):
        manager, local = self.pair()
        for line in ("broadcast hello", f"send {manager.name} hello",
                     f"send --envelope {manager.name} hello"):
            outcome = local.ask(line)
            self.assertFalse(outcome["ok"])
            self.assertIn("Alertmanager discards", outcome["text"])

    def test_leave_removes_the_local_node(self):
        manager, local = self.pair()
        started = time.monotonic()
        local.do("leave")
        took = manager.wait_peers({manager.name}) - started
        manager.wait(lambda line: "peer left" in line or "NotifyLeave" in line, "the leave")
        self.measured(f"off its list {took:.1f} s after leave")

    def test_peer_shutdown_is_seen_as_left(self):
        manager, local = self.pair()
        started = time.monotonic()
        manager.signal(15)
        at, _ = local.wait_event("left", node=manager.name)
        self.assertFalse(local.events("died", node=manager.name))
        self.measured(f"left event {at - started:.1f} s after its SIGTERM")

    def test_failures_are_detected_both_ways(self):
        first = self.manager("am1")
        second = self.manager("am2", [first.address])
        local = self.local("ours", [first.address])
        other = self.local("other", [first.address])
        names = {first.name, second.name, "ours", "other"}
        first.wait_peers(names, SYNC_TIMEOUT)
        second.wait_peers(names, SYNC_TIMEOUT)
        wait_converged([local, other], names, SYNC_TIMEOUT)
        killed = second.kill()
        bound = dead_within("lan", 4)
        suspected, _ = local.wait_event("suspected", node=second.name,
                                        timeout=suspect_within("lan", 4))
        died, _ = local.wait_event("died", node=second.name, timeout=bound)
        self.measured(f"theirs suspected after {suspected - killed:.1f} s, dead after "
                      f"{died - killed:.1f} s (bound {bound:.0f})")
        killed = other.kill()
        poll(lambda: "other" not in first.peers(), "the killed Swimscope node is removed", bound)
        self.measured(f"Swimscope node removed after {time.monotonic() - killed:.1f} s")

    def test_suspended_peer_refutes_after_resuming(self):
        first = self.manager("am1")
        second = self.manager("am2", [first.address])
        local = self.local("ours", [first.address])
        wait_converged([local], {first.name, second.name, "ours"}, SYNC_TIMEOUT)
        since, stopped = local.mark(), second.stop()
        suspected, _ = local.wait_event("suspected", node=second.name, since=since)
        woken = second.resume()
        refuted, _ = local.wait_event("refuted", node=second.name, since=since)
        self.assertFalse(local.events("died", node=second.name))
        self.measured(f"suspected after {suspected - stopped:.1f} s, refuted "
                      f"{refuted - woken:.2f} s after it woke")
