"""Healthy Consul and Nomad servers must not get advice that would damage them."""

from support.cli_runs import CliRun, Poller
from support.diagnosis_case import DiagnosisCase, active_problems, describe, recommended_actions
from support.harness import wait_until
from support.hashicorp import ConsulAgent, NomadAgent
from support.networks import Hosts

DOCKER_BRIDGE = "172.17.0.1"


class AdviceTest(DiagnosisCase):
    PLACES = ("hosts",)

    def test_the_lan_and_wan_ports_of_consul_are_not_a_duplicate_id(self):
        servers = []
        for name in ("n1", "n2"):
            servers.append(ConsulAgent(name, self.network.address(), self.scratch,
                                       [server.address for server in servers], expect=2))
        for server in servers:
            wait_until(lambda s=server: len(s.alive()) == len(s.members(wan=True)) == 2,
                       f"{server.title} lists both servers in both pools")
        run = CliRun("status", servers[0].address, servers[0].wan_address)
        self.assert_verdicts(run, **dict.fromkeys(("n1", "n2", "n1.dc1", "n2.dc1"), "alive"))
        self.assertEqual(active_problems(run.of("finding")), [], describe(run.of("finding")))
        self.assertEqual(run.of("finding", cause="duplicate-id"), [])

    def test_a_nomad_server_that_advertises_an_address_of_this_host_is_not_dead(self):
        first, second = self.network.address(), self.network.address()
        for host in (Hosts.CONSOLE, first, second):
            self.hosts().on(host, "ip", "addr", "add", f"{DOCKER_BRIDGE}/32", "dev", "eth0")
        seed = NomadAgent("n1", first, self.scratch, expect=3)
        poller = Poller("status", seed.address)
        NomadAgent("n2", second, self.scratch, [seed.address], expect=3, advertise=DOCKER_BRIDGE)
        poller.wait_event("pollFailed", node="n2.global", error="refused")
        poller.wait_event("verdict", node="n2.global", verdict="dead")
        for _ in range(3):
            poller.wait_event("poll", since=poller.mark())
        findings = poller.events("finding")
        self.assertTrue(active_problems(findings))
        self.assertEqual(poller.events("finding", cause="dead"), [], describe(findings))
        for finding in findings:
            self.assertNotIn("force-leave", recommended_actions(finding))
