"""Network partitions. A short one heals with the next gossip, and a long one needs a new join."""
# runs: hosts
# cost: 300

import time

from harness import Case, hold, poll
from peers import GoPeer, SerfAgent, SwimscopeNode, wait_converged

SHORT = 20
LONG = 180
# For this many seconds the poller retries the lost nodes, which must not merge the groups.
APART = 25
TIMEOUT = 180


class PartitionTest(Case):
    """Two groups, each with one Swimscope node and one peer of each generation."""

    def start(self, kind, name, join, timing, dialect):
        address, seeds = self.network.address(), [join] if join else ()
        if kind == "ours":
            return SwimscopeNode(name, address, seeds, dialect, timing=timing)
        if dialect == "serf":
            return SerfAgent(name, address, seeds, timing=timing, generation=kind)
        return GoPeer(name, address, join, timing=timing, generation=kind)

    def build(self, timing, dialect="plain"):
        self.halves = []
        first = None
        for side in ("a", "b"):
            half = []
            for kind in ("ours", "old", "new"):
                half.append(self.start(kind, f"{kind}-{side}", first, timing, dialect))
                first = first or half[0].address
            self.halves.append(half)
        self.all_nodes = self.halves[0] + self.halves[1]
        wait_converged(self.all_nodes, self.names(self.all_nodes), TIMEOUT)

    def names(self, peers):
        return {peer.name for peer in peers}

    def cut(self):
        for half, rest in (self.halves, reversed(self.halves)):
            hosts = ", ".join(peer.address.split(":")[0] for peer in rest)
            for peer in half:
                self.hosts().rules(peer.address.split(":")[0], f"ip saddr {{ {hosts} }} drop")
        return time.monotonic()

    def heal(self):
        for peer in self.all_nodes:
            self.hosts().rules(peer.address.split(":")[0])

    def apart(self):
        return all(peer.alive() == self.names(half) for half in self.halves for peer in half)

    def is_partitioned(self):
        """Returns whether no node lists a node of the other group as alive. Suspicions within a
        group are ignored, because CPU load can cause them."""
        left, right = self.halves
        return not any(peer.alive() & self.names(rest)
                       for half, rest in ((left, right), (right, left)) for peer in half)

    def queue_updates(self, word):
        """Queues an update in each group, because a node without updates sends no gossip."""
        for half in self.halves:
            half[0].do(f"meta {word}")
            half[1].ask(f"update {word}")

    def assert_no_failure_within_groups(self):
        for half in self.halves:
            own = self.names(half)
            for peer in half:
                event = "died" if isinstance(peer, SwimscopeNode) else "leave"
                self.assertFalse([e for e in peer.events(event) if e["node"] in own], peer.title)

    def test_twenty_seconds_heal(self):
        self.build("lan")
        cut = self.cut()
        poll(self.apart, "each half holds the other for dead", TIMEOUT)
        took = time.monotonic() - cut
        hold(self.is_partitioned, "two halves", max(0.0, SHORT - took))
        lasted = time.monotonic() - cut
        self.assert_no_failure_within_groups()
        self.heal()
        healed = time.monotonic()
        # With LAN timing, nodes gossip to dead nodes for 30 s, so any update heals the partition.
        self.queue_updates("after")
        wait_converged(self.all_nodes, self.names(self.all_nodes), TIMEOUT)
        self.measured(f"apart {took:.1f} s after the cut, healed at {lasted:.1f} s, all agree "
                      f"{time.monotonic() - healed:.1f} s later")

    def test_agents_reconnect_automatically(self):
        self.build("local", "serf")
        self.cut()
        poll(self.apart, "each half holds the other for failed", TIMEOUT)
        self.heal()
        healed = time.monotonic()
        # Serf retries failed members every 30 s, which also reconnects the Swimscope nodes.
        wait_converged(self.all_nodes, self.names(self.all_nodes), TIMEOUT)
        self.measured(f"all agree {time.monotonic() - healed:.1f} s after the heal")

    def test_three_minutes_need_a_join(self):
        self.build("lan")
        cut = self.cut()
        poll(self.apart, "each half holds the other for dead", TIMEOUT)
        self.measured(f"apart after {time.monotonic() - cut:.1f} s")
        local = self.halves[0][0]
        for other in self.names(self.halves[1]):
            local.wait_event("reaped", node=other, timeout=TIMEOUT)
            # Swimscope still lists a node that memberlist has reaped.
            poll(lambda n=other: local.members().get(n, {}).get("state") == "dead",
                 f"{other} is listed as dead")
        hold(self.is_partitioned, "two halves", max(0.0, LONG - (time.monotonic() - cut)), every=5)
        self.heal()
        # The network is healed, but no gossip crosses between the groups.
        self.queue_updates("after")
        hold(self.is_partitioned, "two halves after the heal", APART)
        self.assert_no_failure_within_groups()
        joined = time.monotonic()
        local.do(f"join {self.halves[1][1].address}")
        wait_converged(self.all_nodes, self.names(self.all_nodes), TIMEOUT)
        self.measured(f"still apart {APART} s after the heal, all agree "
                      f"{time.monotonic() - joined:.1f} s after one join")
