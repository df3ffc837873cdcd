"""Diagnosis of running nodes that do not take part in the cluster as intended."""

import itertools
import json

from support.cli_runs import CliRun
from support.diagnosis_case import DiagnosisCase
from support.harness import wait_until
from support.hashicorp import ConsulAgent
from support.partitioned_cluster import host_of
from support.peers import GoPeer, SerfAgent, wait_converged


def wait_intents_sent(*agents):
    def is_idle(agent):
        return json.loads(agent.rpc("info", "-format=json"))["serf"]["intent_queue"] == "0"
    wait_until(lambda: all(map(is_idle, agents)), "empty intent queues")


class DiagnosisMembershipTest(DiagnosisCase):
    PLACES = ("hosts",)

    def go_peers(self, names, **more):
        peers = []
        for name in names:
            seed = peers[0].address if peers else None
            peers.append(GoPeer(name, self.network.address(), seed, **more))
        wait_converged(peers, set(names))
        return peers

    def test_consul_client_in_another_datacenter(self):
        server = ConsulAgent("n1", self.network.address(), self.scratch, expect=1)
        ConsulAgent("n2", self.network.address(), self.scratch, [server.address])
        stray = ConsulAgent("n3", self.network.address(), self.scratch, [server.address],
                            config={"datacenter": "dc2"})
        server.wait_leader()
        server.wait_status("n2", "alive")
        self.assert_diagnosis(CliRun("status", server.address, stray.address),
                              "datacenter-mismatch", "n3", running_nodes=["n1", "n2", "n3"])

    def test_copied_advertise_address(self):
        agents = self.agents()
        copy = SerfAgent("d", self.network.address(), [agents[0].address],
                         options=[f"-advertise={agents[2].address}"])
        self.wait_diagnosis(self.start_poller(agents[0], copy), "duplicate-address", "c", "d")

    def test_blocked_message_handler(self):
        a, *_ = self.go_peers("abcd", timing="lan")
        poller = self.start_poller(a)
        a.execute(f"send-best b {b'block-handler'.hex()}")
        versions = itertools.count()

        def update_and_check():
            a.execute(f"update {str(next(versions)).encode().hex()}")
            return poller.events("finding", cause="gossip-stalled")
        wait_until(update_and_check, "the gossip-stalled finding", timeout=300, every=2)
        self.wait_diagnosis(poller, "gossip-stalled", "b", running_nodes="abcd")

    def test_leave_without_shutdown(self):
        a, _, c = self.go_peers("abc")
        poller = self.start_poller(a, c)
        c.execute("leave")
        self.wait_diagnosis(poller, "left-but-running", "c", timeout=120)

    def test_missed_leave_intent(self):
        a, b, c = self.agents(timing="lan")
        wait_intents_sent(a, b, c)
        # TCP pings keep the node alive while it misses the gossip.
        self.hosts().rules(host_of(c), "meta l4proto udp drop")
        a.rpc("force-leave", "c")
        b.wait_status("c", "leaving")
        wait_intents_sent(a, b)
        self.hosts().rules(host_of(c))
        poller = self.start_poller(a)
        finding = self.wait_diagnosis(poller, "stale-leave-intent", "c", running_nodes="abc")
        self.assertIn("serf join", finding["advice"])
        c.rpc("join", a.address)
        a.wait_status("c", "alive")
        poller.wait_event("findingResolved", findingId=finding["id"])
