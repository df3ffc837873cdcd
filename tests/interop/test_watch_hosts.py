"""Network faults between hosts, diagnosed without joining."""
# runs: hosts new

import json
import time

from harness import TIMEOUT, Case, poll
from peers import Alertmanager, SerfAgent, wait_converged
from watching import CliRun, Poller, run_undisturbed

NAMED_WITHIN = 30.0


class WatchHostsTest(Case):
    def host_of(self, peer):
        return peer.address.split(":")[0]

    def drop_inbound(self, listener, *sources):
        names = ", ".join(self.host_of(source) for source in sources)
        self.hosts().rules(self.host_of(listener), f"ip saddr {{ {names} }} drop")

    def agents(self, count):
        first = SerfAgent("a1", self.network.address())
        agents = [first] + [SerfAgent(f"a{i}", self.network.address(), [first.address])
                            for i in range(2, count + 1)]
        wait_converged(agents, {agent.name for agent in agents})
        return agents

    def test_partition_names_both_groups(self):
        agents = self.agents(5)
        poller = Poller("sweep", agents[0].address, agents[4].address)
        poller.wait_event("member", observer="a5", node="a1", state="alive")
        left, right = agents[:3], agents[3:]
        for one, other in ((left, right), (right, left)):
            for agent in one:
                self.drop_inbound(agent, *other)
        cut = time.monotonic()
        # The first finding may show an intermediate state in which one node still lists both
        # groups.
        at, found = poller.wait(
            lambda e: e["event"] == "finding" and e["kind"] == "split" and
            all(agent.name in json.dumps(e) for agent in agents), "two islands of all five")
        self.measured(f"named {at - cut:.1f} s after the cut: {found['text']}")

    def test_a_one_way_drop_is_named_with_its_direction(self):
        agents = self.agents(3)
        poller = Poller("links", agents[0].address, every="2s")
        poller.wait(lambda e: e["event"] == "link" and e["from"] == "a2" and e["to"] == "a3" and
                    e["reachable"], "a2 reaches a3")
        # Drop all packets from a2 to a3.
        self.drop_inbound(agents[2], agents[1])
        cut = time.monotonic()
        at, found = poller.wait_finding("link-one-way", "a3")
        self.assertRegex(found["text"], "a2.*a3")
        self.measured(f"named {at - cut:.1f} s after the drop (goal {NAMED_WITHIN:.0f}): "
                      f"{found['text']}")

    def test_a_silence_that_a_replica_lacks_is_named(self):
        first = Alertmanager("am1", self.network.address(), self.scratch)
        second = Alertmanager("am2", self.network.address(), self.scratch, [first.address])
        first.wait_peers({first.name, second.name})
        poller = Poller("sweep", first.address, second.address)
        poller.wait_event("member", observer=second.name)
        self.drop_inbound(second, first)
        self.drop_inbound(first, second)
        poll(lambda: first.silence("known to one"), "it takes a silence")
        _, found = poller.wait_finding("state-behind", "known to one", timeout=3 * TIMEOUT)
        self.assertIn(second.name, json.dumps(found))
        self.measured(found["text"])

    def test_blocked_udp_is_distinguished_from_a_dead_host(self):
        agents = self.agents(2)
        home = self.network.address()
        self.assertEqual(CliRun("doctor", agents[0].address, home=home).status, 0)
        self.hosts().rules(self.host_of(agents[0]), f"ip saddr {home} udp dport 7946 drop")
        blocked = CliRun("doctor", agents[0].address, home=home)
        self.assertEqual(blocked.of("diagnosis")[0]["verdict"], "udp-blocked", blocked.objects)
        self.assertEqual(blocked.status, 1)
        self.hosts().rules(self.host_of(agents[0]), f"ip saddr {home} drop")
        cut = CliRun("peek", agents[0].address, home=home)
        self.assertEqual(cut.of("diagnosis")[0]["verdict"], "no-route", cut.objects)
        self.assertEqual(cut.status, 3)

    def test_local_firewall_is_not_blamed_on_the_node(self):
        agent = SerfAgent("a", self.network.address())
        home = self.network.address()
        for verdict in ("reject", "drop"):
            self.hosts().on(home, "nft", "-f", "-", text=f"""flush ruleset
                add table ip own
                add chain ip own leaving {{ type filter hook output priority 0; }}
                add rule ip own leaving ip daddr {self.host_of(agent)} {verdict}
                """)
            found = CliRun("doctor", agent.address, home=home)
            self.assertEqual(found.of("diagnosis")[0]["cause"], "own-firewall", found.objects)
            self.assertEqual(found.status, 3)

    def test_a_healthy_cluster_between_hosts_has_no_finding(self):
        agents = self.agents(4)
        for subcommand in ("peek", "sweep", "links"):
            read = run_undisturbed(agents, subcommand, agents[0].address)
            self.assertEqual((read.status, read.of("finding")), (0, []), read.errors)
