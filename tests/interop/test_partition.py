"""Network partitions. A short one heals with the next gossip, and a long one needs a new join."""

import time

from support.harness import Case, assert_stays, wait_until
from support.peers import GoPeer, SerfAgent, SwimscopeNode, wait_converged

SHORT = 20
LONG = 180
# For this many seconds the poller retries the lost nodes, which must not merge the groups.
NO_MERGE_SECONDS = 25
TIMEOUT = 180


class PartitionTest(Case):
    """Two groups, each with one Swimscope node and one peer of each generation."""

    PLACES = ("hosts",)
    COST = 300

    def start(self, kind, name, join, timing, app):
        address, seeds = self.network.address(), [join] if join else ()
        if kind == "local":
            return SwimscopeNode(name, address, seeds, app, timing=timing)
        if app == "serf":
            return SerfAgent(name, address, seeds, timing=timing, generation=kind)
        return GoPeer(name, address, join, timing=timing, generation=kind)

    def build(self, timing, app="plain"):
        self.groups = []
        first = None
        for side in ("a", "b"):
            group = []
            for kind in ("local", "old", "new"):
                group.append(self.start(kind, f"{kind}-{side}", first, timing, app))
                first = first or group[0].address
            self.groups.append(group)
        self.all_nodes = self.groups[0] + self.groups[1]
        wait_converged(self.all_nodes, self.names(self.all_nodes), TIMEOUT)

    def names(self, peers):
        return {peer.name for peer in peers}

    def partition(self):
        for group, rest in (self.groups, reversed(self.groups)):
            hosts = ", ".join(peer.address.split(":")[0] for peer in rest)
            for peer in group:
                self.hosts().rules(peer.address.split(":")[0], f"ip saddr {{ {hosts} }} drop")
        return time.monotonic()

    def heal(self):
        for peer in self.all_nodes:
            self.hosts().rules(peer.address.split(":")[0])

    def has_diverged(self):
        return all(peer.alive() == self.names(group) for group in self.groups for peer in group)

    def is_partitioned(self):
        """Returns whether no node lists a node of the other group as alive. Suspicions within a
        group are ignored, because CPU load can cause them."""
        left, right = self.groups
        return not any(peer.alive() & self.names(rest)
                       for group, rest in ((left, right), (right, left)) for peer in group)

    def queue_updates(self, word):
        """Queues an update in each group, because a node without updates sends no gossip."""
        for group in self.groups:
            group[0].execute(f"meta {word}")
            group[1].try_command(f"update {word}")

    def assert_no_failure_within_groups(self):
        for group in self.groups:
            names = self.names(group)
            for peer in group:
                event = "died" if isinstance(peer, SwimscopeNode) else "leave"
                self.assertFalse([e for e in peer.events(event) if e["node"] in names], peer.title)

    def test_short_partition_heals_automatically(self):
        self.build("lan")
        started = self.partition()
        wait_until(self.has_diverged, "each group marks the other dead", TIMEOUT)
        took = time.monotonic() - started
        assert_stays(self.is_partitioned, "the partition persists", max(0.0, SHORT - took))
        lasted = time.monotonic() - started
        self.assert_no_failure_within_groups()
        self.heal()
        healed = time.monotonic()
        # With LAN timing, nodes gossip to dead nodes for 30 s, so any update heals the partition.
        self.queue_updates("after")
        wait_converged(self.all_nodes, self.names(self.all_nodes), TIMEOUT)
        self.record(f"groups diverged {took:.1f} s after the partition, healed at "
                    f"{lasted:.1f} s, converged {time.monotonic() - healed:.1f} s later")

    def test_agents_reconnect_automatically(self):
        self.build("local", "serf")
        self.partition()
        wait_until(self.has_diverged, "each group marks the other failed", TIMEOUT)
        self.heal()
        healed = time.monotonic()
        # Serf retries failed members every 30 s, which also reconnects the Swimscope nodes.
        wait_converged(self.all_nodes, self.names(self.all_nodes), TIMEOUT)
        self.record(f"converged {time.monotonic() - healed:.1f} s after the network was restored")

    def test_long_partition_requires_a_join(self):
        self.build("lan")
        started = self.partition()
        wait_until(self.has_diverged, "each group marks the other dead", TIMEOUT)
        self.record(f"groups diverged after {time.monotonic() - started:.1f} s")
        local = self.groups[0][0]
        for other in self.names(self.groups[1]):
            local.wait_event("reaped", node=other, timeout=TIMEOUT)
            # Swimscope still lists a node that memberlist has reaped.
            wait_until(lambda n=other: local.members().get(n, {}).get("state") == "dead",
                       f"{other} is listed as dead")
        assert_stays(self.is_partitioned, "the partition persists",
                     max(0.0, LONG - (time.monotonic() - started)), every=5)
        self.heal()
        # The network is healed, but no gossip crosses between the groups.
        self.queue_updates("after")
        assert_stays(self.is_partitioned, "the partition persists after the network is restored",
                     NO_MERGE_SECONDS)
        self.assert_no_failure_within_groups()
        joined = time.monotonic()
        local.execute(f"join --merge {self.groups[1][1].address}")
        wait_converged(self.all_nodes, self.names(self.all_nodes), TIMEOUT)
        self.record(
            f"still partitioned {NO_MERGE_SECONDS} s after the network was restored, converged "
            f"{time.monotonic() - joined:.1f} s after one join")
