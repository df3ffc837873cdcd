"""Diagnosis of conflicting or misleading names, addresses and IDs."""
# runs: loopback

import time

from diagnosing import DiagnosisCase, active_problems, describe, active_findings
from forwarding import DatagramForwarder, Forwarder
from harness import poll
from peers import Alertmanager, GoPeer, SerfAgent, SwimscopeNode, wait_converged
from fake_node import FakeNode, row
from watching import CliRun


class DiagnosisNamesTest(DiagnosisCase):
    def test_swapped_addresses(self):
        places = [self.network.address() for _ in "abc"]
        a = SerfAgent("a", places[0], options=[f"-advertise={places[1]}:7946"])
        b = SerfAgent("b", places[1], options=[f"-advertise={places[0]}:7946"])
        c = SerfAgent("c", places[2])
        b.rpc("join", places[0])
        c.rpc("join", places[0])
        wait_converged([c], {"a", "b", "c"})
        self.wait_diagnosis(self.watch(a), "crossed-addresses", "a", "b", running_nodes="abc")
        self.assert_diagnosis(CliRun("links", a.address), "crossed-addresses", "a", "b", running_nodes="abc")
        self.assert_diagnosis(CliRun("sweep", c.address), "crossed-addresses", "a", "b", running_nodes="abc")

    def test_stale_incarnation(self):
        places = {name: self.network.address() for name in "ayx"}
        true = [row(name, place) for name, place in places.items()]
        wrong = true[:2] + [row("x", places["x"], 100, "dead")]
        members = [FakeNode(self, place, (name, wrong if name == "y" else true))
                   for name, place in places.items()]
        self.assert_diagnosis(CliRun("sweep", members[0].address), "never-learnt", "x", running_nodes="axy")

    def test_load_balancer_in_front_of_three_nodes(self):
        agents = self.agents()
        balancer = Forwarder(self, *(agent.address for agent in agents))
        poller = self.watch(balancer)
        poll(lambda: len(poller.events("sweep")) > 5, "some rounds")
        self.verdicts(poller, a="alive", b="alive", c="alive")
        self.assert_no_alarm(poller)

    def test_node_behind_nat(self):
        agents = self.agents("a", "b")
        inside, outside = self.network.address(), self.network.address()
        Forwarder(self, f"{inside}:7946", listen=(outside, 7946))
        DatagramForwarder(self, f"{inside}:7946", (outside, 7946))
        SerfAgent("far", inside, [agents[0].address], options=[f"-advertise={outside}:7946"])
        wait_converged(agents, {"a", "b", "far"})
        poller = self.watch(agents[0], subcommand="tap")
        poller.wait(lambda e: e["event"] == "finding" and e["cause"] == "behind-nat" and
                    e["nodes"][0] == "far", "far is behind an address translation")
        self.verdicts(poller, a="alive", b="alive", far="alive")

    def test_duplicate_node_id(self):
        copied = {"role": "node", "dc": "dc1", "id": "11111111-2222-3333-4444-555555555555"}
        agents = self.agents("web-1", "web-7", tags=copied)
        self.assert_diagnosis(CliRun("sweep", agents[0].address), "same-id", "web-1", "web-7",
                              running_nodes=["web-1", "web-7"])
        guest = SwimscopeNode("guest", self.network.address(), [agents[0].address], "serf")
        wait_converged(agents, {"web-1", "web-7", "guest"})
        self.assert_diagnosis(CliRun("sweep", agents[0].address), "same-id", "web-1", "web-7",
                              running_nodes=["web-1", "web-7", "guest"])

    def test_duplicate_name(self):
        first = GoPeer("one", self.network.address())
        GoPeer("twin", self.network.address(), first.address)
        wait_converged([first], {"one", "twin"})
        second = GoPeer("twin", self.network.address(), first.address)
        poller = self.watch(first, second)
        self.wait_diagnosis(poller, "same-name", "twin", running_nodes=["one", "twin"])

    def test_names_that_differ_in_case_only(self):
        agents = self.agents("web-1", "Web-1", "db")
        read = CliRun("sweep", agents[2].address)
        found = [f for f in active_findings(read.objects) if f["cause"] == "names-alike"]
        self.assertEqual([set(f["nodes"]) for f in found], [{"web-1", "Web-1"}],
                         describe(active_findings(read.objects)))
        self.assertLessEqual(len(active_problems(active_findings(read.objects))), 1)

    def test_cluster_merge(self):
        def manager(title, address, *seeds):
            return Alertmanager(title, address, self.scratch, seeds)

        places = [self.network.address() for _ in range(4)]
        a1 = manager("a1", places[0])
        a2 = manager("a2", places[1], a1.address)
        b1 = manager("b1", places[2])
        b2 = manager("b2", places[3], b1.address)
        a1.wait_peers({a1.name, a2.name})
        b1.wait_peers({b1.name, b2.name})
        poller = self.watch(a1)
        poll(lambda: len(poller.events("sweep")) > 3, "some rounds before")
        # A node of one cluster restarts at the former address of a node of the other.
        a2.kill()
        b2.kill()
        started = time.monotonic()
        manager("b3", places[1], b1.address)
        at, found = poller.wait(lambda e: e["event"] == "finding" and e["cause"] == "merged" and
                                b1.name in e["nodes"], "that two clusters have merged", 120)
        self.measured(f"{at - started:.0f} s: {found['text']}")
