"""Network faults on real Serf clusters, diagnosed with default settings."""

import base64
import json
import random

from support.cli_runs import CliRun
from support.diagnosis_case import active_findings, active_problems, last_verdicts
from support.harness import assert_stays, wait_until
from support.incident_case import INCIDENT_TIMEOUT, IncidentCase, address_set, host_of
from support.peers import SerfAgent, wait_converged


class NetworkIncidentTest(IncidentCase):
    PLACES = ("hosts",)
    COST = 150

    def test_mtu_black_hole(self):
        agents = self.serf_cluster(8)
        # Incompressible tags make a member list larger than one TCP segment.
        for number, agent in enumerate(agents):
            padding = base64.b64encode(random.Random(number).randbytes(300)).decode()
            agent.rpc("tags", f"-set=pad={padding}")
        wait_until(lambda: all("pad" in member["tags"] for agent in agents
                               for member in agent.members().values()), "the tags have spread")
        poller = self.watch(agents[0].address)
        for field in ("saddr", "daddr"):
            self.hosts().add_router_rule(f"ip {field} {host_of(agents[3])} meta length > 1280 drop")
        self.assert_cause_stays(poller, "mtu", "n4")
        self.assert_only_causes(poller, "mtu")

    def test_lossy_link_of_this_host(self):
        poller = self.watch(self.serf_cluster(8)[0].address)
        hosts = self.hosts()
        for field in ("saddr", "daddr"):
            hosts.add_router_rule(f"ip {field} {hosts.CONSOLE} numgen random mod 100 < 20 drop")
        self.assert_cause_stays(poller, "local-packet-loss")
        self.assert_only_causes(poller, "local-packet-loss")

    def test_slow_node(self):
        agents = self.serf_cluster(8)
        self.addCleanup(self.hosts().delay(host_of(agents[7]), 0.3).close)
        poller = self.watch(agents[0].address)
        self.assert_cause_stays(poller, "slow-node", "n8")
        self.assert_only_causes(poller, "slow-node")

    def test_udp_blocked_between_nodes(self):
        agents = self.serf_cluster(4)
        self.hosts().rules(host_of(agents[2]),
                           f"ip saddr {address_set(agents)} meta l4proto udp drop")
        poller = self.watch(agents[0].address)
        self.assert_cause_stays(poller, "udp-blocked", "n3")
        self.assert_only_causes(poller, "udp-blocked")

    def test_partial_partition(self):
        agents = self.serf_cluster(8)
        poller = self.watch(agents[0].address)
        self.cut(agents[:4], agents[5:])
        finding = self.assert_cause_stays(poller, "partial-partition")
        self.assertIn("n5", json.dumps([finding["text"], finding["evidence"]]))
        self.assert_only_causes(poller, "partial-partition")

    def test_partition_that_began_before_the_watch(self):
        agents = self.serf_cluster(8)
        self.cut(agents[:5], agents[5:])
        for agent in agents[:5]:
            wait_until(lambda agent=agent: len(CliRun("members", agent.address).members()) == 5,
                       f"{agent.name} reaps the other group", INCIDENT_TIMEOUT, every=2)
        poller = self.watch(agents[0].address)
        self.assert_cause_stays(poller, "partition")
        self.assert_only_causes(poller, "partition")

    def test_suspicions_expire_with_a_partition(self):
        agents = self.serf_cluster(8)
        poller = self.watch(agents[0].address)
        self.cut(agents[:5], agents[5:])
        self.wait_cause(poller, "partition")
        for agent in agents:
            self.hosts().rules(host_of(agent))
        wait_converged(agents, {agent.name for agent in agents}, INCIDENT_TIMEOUT)

        def is_quiet():
            return not active_problems(active_findings(poller.seen(bool)))
        wait_until(is_quiet, "all findings are resolved", INCIDENT_TIMEOUT)
        assert_stays(is_quiet, "no finding returns", 30)
        self.assert_only_causes(poller, "partition", "partial-partition")

    def test_autoscaling_replaces_nodes(self):
        agents = self.serf_cluster(8)
        poller = self.watch(agents[0].address)
        for old in agents[3:]:
            old.kill()
            new = SerfAgent("new-" + old.name, host_of(old), [agents[0].address], timing="lan")
            poller.wait_event("verdict", node=new.name, verdict="alive")
            wait_until(lambda old=old: agents[0].status(old.name) == "failed",
                       f"{old.name} is marked failed", INCIDENT_TIMEOUT)
        poller.wait_event("replaced")
        self.assertFalse(poller.events("finding", cause="merged"))
        self.assert_only_causes(poller, "dead", may_restart=True, may_force_leave=True)

    def test_watching_costs_about_three_nodes(self):
        agents = self.serf_cluster(20, tags={"role": "web", "dc": "eu"})
        hosts = self.hosts()
        # The test's own RPC connections to the agents have ended, so only gossip is counted.
        # The traffic of a single node depends on how many peers choose it for a push/pull.
        def count_mean_bytes():
            return sum(hosts.count_bytes(host_of(agent)) for agent in agents) / len(agents)
        node_rate = self.measure_traffic(count_mean_bytes, lambda: True)
        poller = self.watch(agents[0].address)
        wait_until(lambda: len(last_verdicts(poller.seen(bool))) == 20, "all nodes are reported")

        def is_quiet():
            return not active_problems(poller.events("finding"))
        assert_stays(is_quiet, "the first checks find nothing", 25)
        watch_rate = self.measure_traffic(lambda: hosts.count_bytes(hosts.CONSOLE), is_quiet)
        self.record(f"watch {watch_rate:.0f} B/s, node {node_rate:.0f} B/s")
        self.assertLessEqual(watch_rate, 3.3 * node_rate)

    def measure_traffic(self, count_bytes, is_steady):
        """Returns the mean bytes per second over two of memberlist's push/pull intervals."""
        seconds = 60
        before = count_bytes()
        assert_stays(is_steady, "the cluster is healthy", seconds)
        return (count_bytes() - before) / seconds
