"""A partition must be reported correctly and consistently for its whole duration."""
# runs: hosts
# cost: 340

import time

from diagnosing import DiagnosisCase, active_problems, last_verdicts, describe, active_findings
from harness import hold, poll
from peers import SwimscopeNode, wait_converged
from split_cluster import LEFT, RIGHT, SplitCluster
from watching import CliRun

CHECKPOINTS = (15, 40, 150)
LATE_START = 60


class DiagnosisSplitTest(DiagnosisCase):
    def assert_partition(self, poller, when):
        """Asserts one partition finding that names both groups, and that no node is marked dead."""
        found = active_problems(active_findings(poller.seen(bool)))
        self.assertEqual([f["cause"] for f in found], ["split"], f"{when}: {describe(found)}")
        text = found[0]["text"]
        self.assertEqual(set(found[0]["nodes"]), set(LEFT + RIGHT), f"{when}: {text}")
        sides = sorted((sorted(LEFT), sorted(RIGHT)), key=lambda side: text.index(side[0]))
        places = [[text.index(name) for name in side] for side in sides]
        self.assertLess(max(places[0]), min(places[1]), f"{when}: {text}")
        verdicts = {node: o["verdict"] for node, o in last_verdicts(poller.seen(bool)).items()}
        self.assertEqual(set(verdicts), set(LEFT + RIGHT), when)
        self.assertLessEqual(set(verdicts.values()), {"alive", "disputed"}, f"{when}: {verdicts}")
        return found[0]

    def until(self, moment):
        poll(lambda: time.monotonic() >= moment, "the next checkpoint", timeout=200)

    def test_node_that_reaches_both_groups_reports_only_the_partition(self):
        """The local node relays gossip between the groups, so all nodes are suspected in turn."""
        cluster = SplitCluster(self.hosts())
        local = SwimscopeNode("us", self.network.address(), [cluster.agents[0].address],
                              dialect="serf", timing="lan")
        local.wait_event("contact", state="joined")
        cluster.cut()
        self.wait_diagnosis(local, "split", *LEFT, *RIGHT, running_nodes=LEFT + RIGHT, timeout=90)
        hold(lambda: [f["cause"] for f in active_problems(active_findings(local.seen(bool)))] == ["split"],
             "the split is all that is wrong", 60)

    def test_partition_finding_is_stable_until_resolved(self):
        cluster = SplitCluster(self.hosts())
        poller = self.watch(cluster.agents[0])
        cut = cluster.cut()
        late = lone = None
        found = []
        for checkpoint in sorted((*CHECKPOINTS, LATE_START, LATE_START + 15)):
            self.until(cut + checkpoint)
            if checkpoint == LATE_START:
                late = self.watch(cluster.agents[0], cluster.agents[4])
                # This poller has a seed in one group only, which has reaped the other group.
                lone = self.watch(cluster.agents[0], subcommand="tap")
            elif checkpoint == LATE_START + 15:
                self.assert_partition(late, f"{checkpoint} s, opened at {LATE_START} s")
                self.assert_partition(lone, f"{checkpoint} s, opened at {LATE_START} s with one seed")
            else:
                found.append(self.assert_partition(poller, f"{checkpoint} s"))
        self.assertEqual(len({f["text"] for f in found}), 1, found)
        self.assertEqual(len({f["since"] for f in found}), 1, found)
        self.measured(found[-1]["text"])
        cluster.heal()
        for agent in cluster.agents:
            agent.try_rpc("join", cluster.agents[0].address, cluster.agents[4].address)
        wait_converged(cluster.agents, LEFT + RIGHT, 120)
        for one in (poller, late, lone):
            poll(lambda w=one: not active_problems(active_findings(w.seen(bool))), "all is well again")
            # A resolved finding is kept for 30 s in case it recurs.
            one.wait_event("findingOver", kind="split")
        self.no_problems(CliRun("sweep", cluster.agents[0].address))
