"""Diagnosis of conflicting or misleading names, addresses and IDs."""

import time

from support.cli_runs import CliRun
from support.diagnosis_case import DiagnosisCase, active_findings, active_problems, describe
from support.fake_node import FakeNode, row
from support.forwarders import TcpForwarder, UdpForwarder
from support.harness import wait_until
from support.peers import Alertmanager, GoPeer, SerfAgent, SwimscopeNode, wait_converged


class DiagnosisNamesTest(DiagnosisCase):
    PLACES = ("loopback",)

    def test_swapped_addresses(self):
        addresses = [self.network.address() for _ in "abc"]
        a = SerfAgent("a", addresses[0], options=[f"-advertise={addresses[1]}:7946"])
        b = SerfAgent("b", addresses[1], options=[f"-advertise={addresses[0]}:7946"])
        c = SerfAgent("c", addresses[2])
        b.rpc("join", addresses[0])
        c.rpc("join", addresses[0])
        wait_converged([c], {"a", "b", "c"})
        self.wait_diagnosis(self.start_poller(a), "swapped-addresses", "a", "b",
                            running_nodes="abc")
        self.assert_diagnosis(CliRun("connectivity", a.address), "swapped-addresses", "a", "b",
                              running_nodes="abc")
        self.assert_diagnosis(CliRun("status", c.address), "swapped-addresses", "a", "b",
                              running_nodes="abc")

    def test_stale_incarnation(self):
        addresses = {name: self.network.address() for name in "ayx"}
        current = [row(name, address) for name, address in addresses.items()]
        stale = current[:2] + [row("x", addresses["x"], 100, "dead")]
        members = [FakeNode(self, address, (name, stale if name == "y" else current))
                   for name, address in addresses.items()]
        self.assert_diagnosis(CliRun("status", members[0].address), "stale-incarnation", "x",
                              running_nodes="axy")

    def test_load_balancer_in_front_of_three_nodes(self):
        agents = self.agents()
        balancer = TcpForwarder(self, *(agent.address for agent in agents))
        poller = self.start_poller(balancer)
        wait_until(lambda: len(poller.events("poll")) > 5, "several polls")
        self.assert_verdicts(poller, a="alive", b="alive", c="alive")
        self.assert_no_problem_reported(poller)

    def test_node_behind_nat(self):
        agents = self.agents("a", "b")
        inside, outside = self.network.address(), self.network.address()
        TcpForwarder(self, f"{inside}:7946", listen=(outside, 7946))
        UdpForwarder(self, f"{inside}:7946", (outside, 7946))
        SerfAgent("remote", inside, [agents[0].address], options=[f"-advertise={outside}:7946"])
        wait_converged(agents, {"a", "b", "remote"})
        poller = self.start_poller(agents[0])
        poller.wait(lambda e: e["event"] == "finding" and e["cause"] == "behind-nat" and
                    e["nodes"][0] == "remote", "the behind-nat finding")
        self.assert_verdicts(poller, a="alive", b="alive", remote="alive")

    def test_duplicate_node_id(self):
        copied = {"role": "node", "dc": "dc1", "id": "11111111-2222-3333-4444-555555555555"}
        agents = self.agents("web-1", "web-7", tags=copied)

        def assert_duplicate_id():
            # These Consul clients have no server, which is a finding of its own.
            found = active_problems(active_findings(CliRun("status", agents[0].address).objects))
            self.assertEqual([(f["cause"], f["nodes"]) for f in found
                              if f["cause"] != "server-lost"],
                             [("duplicate-id", ["web-1", "web-7"])], describe(found))
        assert_duplicate_id()
        SwimscopeNode("local", self.network.address(), [agents[0].address], "serf")
        wait_converged(agents, {"web-1", "web-7", "local"})
        assert_duplicate_id()

    def test_duplicate_name(self):
        first = GoPeer("one", self.network.address())
        GoPeer("duplicate", self.network.address(), first.address)
        wait_converged([first], {"one", "duplicate"})
        second = GoPeer("duplicate", self.network.address(), first.address)
        poller = self.start_poller(first, second)
        self.wait_diagnosis(poller, "duplicate-name", "duplicate",
                            running_nodes=["one", "duplicate"])

    def test_names_that_differ_in_case_only(self):
        agents = self.agents("web-1", "Web-1", "db")
        run = CliRun("status", agents[2].address)
        found = [f for f in active_findings(run.objects) if f["cause"] == "similar-names"]
        self.assertEqual([set(f["nodes"]) for f in found], [{"web-1", "Web-1"}],
                         describe(active_findings(run.objects)))
        self.assertLessEqual(len(active_problems(active_findings(run.objects))), 1)

    def test_cluster_merge(self):
        def manager(title, address, *seeds):
            return Alertmanager(title, address, self.scratch, seeds)

        addresses = [self.network.address() for _ in range(4)]
        a1 = manager("a1", addresses[0])
        a2 = manager("a2", addresses[1], a1.address)
        b1 = manager("b1", addresses[2])
        b2 = manager("b2", addresses[3], b1.address)
        a1.wait_peers({a1.name, a2.name})
        b1.wait_peers({b1.name, b2.name})
        poller = self.start_poller(a1)
        wait_until(lambda: len(poller.events("poll")) > 3, "several polls before the merge")
        # A node of one cluster restarts at the former address of a node of the other.
        a2.kill()
        b2.kill()
        started = time.monotonic()
        manager("b3", addresses[1], b1.address)
        at, found = poller.wait(lambda e: e["event"] == "finding" and e["cause"] == "merged" and
                                b1.name in e["nodes"], "the merged finding", 120)
        self.record(f"{at - started:.0f} s: {found['text']}")
