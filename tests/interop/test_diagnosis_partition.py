"""A partition must be reported correctly and consistently for its whole duration."""

import time

from support.cli_runs import CliRun
from support.diagnosis_case import (DiagnosisCase, active_findings, active_problems, describe,
                                    last_verdicts)
from support.harness import assert_stays, wait_until
from support.partitioned_cluster import LEFT, RIGHT, PartitionedCluster
from support.peers import SwimscopeNode, wait_converged

CHECKPOINTS = (15, 40, 150)
LATE_START = 60


class DiagnosisPartitionTest(DiagnosisCase):
    PLACES = ("hosts",)
    COST = 340

    def assert_partition(self, poller, when):
        """Asserts one partition finding that names both groups, and that no node is marked dead."""
        found = active_problems(active_findings(poller.seen(bool)))
        self.assertEqual([f["cause"] for f in found], ["partition"], f"{when}: {describe(found)}")
        text = found[0]["text"]
        self.assertIn("2 groups (4 + 3 nodes)", text, when)
        self.assertEqual(set(found[0]["nodes"]), set(RIGHT), f"{when}: {text}")
        evidence = found[0]["evidence"]
        named = [{name for name in LEFT + RIGHT if name in line} for line in evidence]
        for group in (LEFT, RIGHT):
            self.assertIn(set(group), named, f"{when}: {evidence}")
        verdicts = {node: o["verdict"] for node, o in last_verdicts(poller.seen(bool)).items()}
        self.assertEqual(set(verdicts), set(LEFT + RIGHT), when)
        self.assertLessEqual(set(verdicts.values()), {"alive", "disputed"}, f"{when}: {verdicts}")
        return found[0]

    def wait_for_time(self, moment):
        wait_until(lambda: time.monotonic() >= moment, "the next checkpoint", timeout=200)

    def test_node_that_reaches_both_groups_reports_only_the_partition(self):
        """The local node relays gossip between the groups, so all nodes are suspected in turn."""
        cluster = PartitionedCluster(self.hosts())
        local = SwimscopeNode("local", self.network.address(), [cluster.agents[0].address],
                              app="serf", timing="lan")
        local.wait_event("connection", state="joined")
        cluster.partition()
        self.wait_diagnosis(local, "partial-partition", *RIGHT, timeout=90)
        # A refutation can come too late. The local node's entry is then the verdict until the next
        # response, so only the advice is checked.
        self.assert_not_blamed(local.events("finding"), LEFT + RIGHT)

        def causes():
            return [f["cause"] for f in active_problems(active_findings(local.seen(bool)))]

        assert_stays(lambda: causes() == ["partial-partition"], "no other problem is active", 60)

    def test_partition_finding_is_stable_until_resolved(self):
        cluster = PartitionedCluster(self.hosts())
        poller = self.start_poller(cluster.agents[0])
        started = cluster.partition()
        late = single_seed = None
        found = []
        for checkpoint in sorted((*CHECKPOINTS, LATE_START, LATE_START + 15)):
            self.wait_for_time(started + checkpoint)
            if checkpoint == LATE_START:
                late = self.start_poller(cluster.agents[0], cluster.agents[4])
                # This poller has a seed in one group only, which has reaped the other group.
                single_seed = self.start_poller(cluster.agents[0])
            elif checkpoint == LATE_START + 15:
                self.assert_partition(late, f"{checkpoint} s, started at {LATE_START} s")
                self.assert_partition(single_seed,
                                      f"{checkpoint} s, started at {LATE_START} s with one seed")
            else:
                found.append(self.assert_partition(poller, f"{checkpoint} s"))
        self.assertEqual(len({f["text"] for f in found}), 1, found)
        self.assertEqual(len({(f["id"], f["since"]) for f in found}), 1, found)
        self.record(found[-1]["text"])
        cluster.heal()
        for agent in cluster.agents:
            agent.try_rpc("join", cluster.agents[0].address, cluster.agents[4].address)
        wait_converged(cluster.agents, LEFT + RIGHT, 120)
        for one in (poller, late, single_seed):
            wait_until(lambda w=one: not active_problems(active_findings(w.seen(bool))),
                       "no problem is active")
            one.wait_event("finding", state="resolved", cause="partition")
        self.assert_healthy(CliRun("status", cluster.agents[0].address))
