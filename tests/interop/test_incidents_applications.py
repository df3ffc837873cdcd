"""Faults of real Consul, Nomad and dskit clusters, diagnosed with default settings."""

from support.cli_runs import CliRun
from support.diagnosis_case import active_problems
from support.harness import assert_stays, wait_until
from support.hashicorp import NomadAgent
from support.incident_case import INCIDENT_TIMEOUT, IncidentCase
from support.peers import DskitPeer


class ApplicationIncidentTest(IncidentCase):
    PLACES = ("hosts",)
    COST = 150

    def test_consul_without_quorum(self):
        _, second, third, client = self.consul_cluster(clients=1)
        second.kill()
        third.kill()
        self.wait_reaped(client, "n2", "n3")
        poller = self.watch(client.address)
        self.assert_cause_stays(poller, "no-quorum")
        self.assert_only_causes(poller, "no-quorum", "dead", may_restart=True)

    def test_consul_server_that_autopilot_removed(self):
        _, second, _, client = self.consul_cluster(clients=1)
        poller = self.watch(client.address)
        second.kill()
        client.wait_status("n2", "left", INCIDENT_TIMEOUT)
        self.assert_cause_stays(poller, "dead", "n2")
        self.assert_only_causes(poller, "dead", may_restart=True, may_force_leave=True)

    def test_three_consul_servers_in_bootstrap_mode(self):
        agents = self.consul_cluster(config={"server": True, "bootstrap": True})
        poller = self.watch(agents[0].address)
        self.assert_cause_stays(poller, "bootstrap-mismatch")
        self.assert_only_causes(poller, "bootstrap-mismatch", may_restart=True)

    def test_consul_lan_and_wan_pools_together(self):
        agents = self.consul_cluster()
        wait_until(lambda: all(len(agent.members(wan=True)) == 3 for agent in agents),
                   "the WAN pool has formed")
        poller = self.watch(agents[0].address, agents[0].wan_address)
        for name in ("n3", "n3.dc1"):
            poller.wait_event("verdict", node=name, verdict="alive")
        assert_stays(lambda: not active_problems(poller.events("finding")), "no warning", 20)
        self.assertFalse(poller.events("finding", cause="duplicate-id"))

    def test_nomad_server_advertises_the_docker_bridge(self):
        hosts = self.hosts()
        addresses = [hosts.address() for _ in range(3)]
        for host in (*addresses, hosts.CONSOLE):
            hosts.on(host, "ip", "addr", "add", "172.17.0.1/32", "dev", "lo")
        first = NomadAgent("n1", addresses[0], self.scratch, expect=3)
        NomadAgent("n2", addresses[1], self.scratch, [first.address], expect=3)
        NomadAgent("n3", addresses[2], self.scratch, [first.address], 3, advertise="172.17.0.1")
        wait_until(lambda: len(first.members()) == 3, "all servers have joined")
        poller = self.watch(first.address)
        self.assert_cause_stays(poller, "bad-advertise-address", "n3.global")
        # Raft cannot bootstrap without the third server.
        self.assert_only_causes(poller, "bad-advertise-address", "server-lost", "no-quorum",
                                may_restart=True)

    def test_dead_ingester_stays_in_the_ring(self):
        first = DskitPeer("n1", self.network.address())
        peers = [DskitPeer(name, self.network.address(), first.address) for name in ("n2", "n3")]
        wait_until(lambda: len(CliRun("members", first.address).of("ringInstance")) == 3,
                   "the ring has formed")
        peers[1].kill()
        DskitPeer("n4", self.network.address(), first.address)
        self.wait_reaped(first, "n3")
        poller = self.watch(first.address)
        self.assert_cause_stays(poller, "ring-unhealthy", "n3")
        self.assert_only_causes(poller, "ring-unhealthy", "dead", may_restart=True)

    def test_ingester_that_only_the_ring_lists_is_polled(self):
        first = DskitPeer("n1", self.network.address())
        peers = [DskitPeer(name, self.network.address(), first.address) for name in ("n2", "n3")]
        for peer in peers:
            wait_until(lambda p=peer: len(CliRun("members", p.address).of("ringInstance")) == 3,
                       "the ring has formed")
        self.cut([first, peers[0]], peers[1:])
        self.wait_reaped(first, "n3")
        self.wait_reaped(peers[0], "n3")
        self.wait_reaped(peers[1], "n1", "n2")
        poller = self.watch(first.address)
        self.assert_cause_stays(poller, "isolated", "n3")
        self.assert_only_causes(poller, "isolated", may_restart=True)
