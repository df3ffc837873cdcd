"""A partition must be reported correctly and consistently for its whole duration."""
# runs: hosts
# cost: 340

import time

from diagnosing import DiagnosisCase, graver, last_verdicts, said, standing
from harness import hold, poll
from peers import SwimscopeNode, wait_agreement
from split_cluster import LEFT, RIGHT, SplitCluster
from watching import Once

LOOKS = (15, 40, 150)
LATECOMER = 60


class DiagnosisSplitTest(DiagnosisCase):
    def says_split(self, watcher, when):
        """Asserts one partition finding that names both groups, and that no node is marked dead."""
        found = graver(standing(watcher.seen(bool)))
        self.assertEqual([f["cause"] for f in found], ["split"], f"{when}: {said(found)}")
        words = found[0]["text"]
        self.assertEqual(set(found[0]["nodes"]), set(LEFT + RIGHT), f"{when}: {words}")
        sides = sorted((sorted(LEFT), sorted(RIGHT)), key=lambda side: words.index(side[0]))
        places = [[words.index(name) for name in side] for side in sides]
        self.assertLess(max(places[0]), min(places[1]), f"{when}: {words}")
        verdicts = {node: o["verdict"] for node, o in last_verdicts(watcher.seen(bool)).items()}
        self.assertEqual(set(verdicts), set(LEFT + RIGHT), when)
        self.assertLessEqual(set(verdicts.values()), {"alive", "disputed"}, f"{when}: {verdicts}")
        return found[0]

    def until(self, moment):
        poll(lambda: time.monotonic() >= moment, "the next checkpoint", ceiling=200)

    def test_node_that_reaches_both_groups_reports_only_the_partition(self):
        """The local node relays gossip between the groups, so all nodes are suspected in turn."""
        cluster = SplitCluster(self.hosts())
        us = SwimscopeNode("us", self.network.address(), [cluster.agents[0].address],
                           dialect="serf", timing="lan")
        us.wait_event("contact", state="joined")
        cluster.cut()
        self.concludes(us, "split", *LEFT, *RIGHT, living=LEFT + RIGHT, ceiling=90)
        hold(lambda: [f["cause"] for f in graver(standing(us.seen(bool)))] == ["split"],
             "the split is all that is wrong", 60)

    def test_partition_finding_is_stable_until_resolved(self):
        cluster = SplitCluster(self.hosts())
        watcher = self.watch(cluster.agents[0])
        cut = cluster.cut()
        late = lone = None
        found = []
        for look in sorted((*LOOKS, LATECOMER, LATECOMER + 15)):
            self.until(cut + look)
            if look == LATECOMER:
                late = self.watch(cluster.agents[0], cluster.agents[4])
                # This poller has a seed in one group only, which has reaped the other group.
                lone = self.watch(cluster.agents[0], verb="tap")
            elif look == LATECOMER + 15:
                self.says_split(late, f"{look} s, opened at {LATECOMER} s")
                self.says_split(lone, f"{look} s, opened at {LATECOMER} s with one seed")
            else:
                found.append(self.says_split(watcher, f"{look} s"))
        self.assertEqual(len({f["text"] for f in found}), 1, found)
        self.assertEqual(len({f["since"] for f in found}), 1, found)
        self.measured(found[-1]["text"])
        cluster.heal()
        for agent in cluster.agents:
            agent.try_rpc("join", cluster.agents[0].address, cluster.agents[4].address)
        wait_agreement(cluster.agents, LEFT + RIGHT, 120)
        for one in (watcher, late, lone):
            poll(lambda w=one: not graver(standing(w.seen(bool))), "all is well again")
            # A resolved finding is kept for 30 s in case it recurs.
            one.wait_event("findingOver", kind="split")
        self.untroubled(Once("sweep", cluster.agents[0].address))
