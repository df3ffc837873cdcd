"""Polling real Consul and Nomad clusters."""

from support.cli_runs import CliRun
from support.harness import Case
from support.hashicorp import ConsulAgent, NomadAgent
from support.peers import SwimscopeNode


class HashicorpTest(Case):
    PLACES = ("loopback",)

    def check_member_list(self, first, names):
        for name in names:
            first.wait_status(name, "alive")
        result = CliRun("members", first.address)
        self.assertEqual(result.status, 0, result.errors)
        self.assertEqual(result.member_lists(), {names[0]: dict.fromkeys(names, "alive")})

    def test_reads_the_consul_member_list(self):
        server = ConsulAgent("n1", self.network.address(), self.scratch, expect=1)
        ConsulAgent("n2", self.network.address(), self.scratch, join=[server.address])
        self.check_member_list(server, ["n1", "n2"])

    def test_reads_the_nomad_member_list(self):
        first = NomadAgent("n1", self.network.address(), self.scratch, expect=2)
        NomadAgent("n2", self.network.address(), self.scratch, join=[first.address], expect=2)
        self.check_member_list(first, ["n1.global", "n2.global"])

    def test_doctor_advises_against_joining_nomad(self):
        server = NomadAgent("n1", self.network.address(), self.scratch, expect=1)
        diagnosis = CliRun("doctor", server.address).of("diagnosis")[0]
        self.assertIn("Nomad", diagnosis["joinAdvice"])

    def test_messages_and_events_to_nomad_are_refused(self):
        server = NomadAgent("n1", self.network.address(), self.scratch, expect=1)
        local = SwimscopeNode("monitor", self.network.address(), [server.address], "auto", "lan",
                              more=["--allow-server-tags"])
        local.wait_event("joined", node="n1.global")
        for line in ("send n1.global hello", "broadcast hello", "event deploy"):
            self.assertIn("Cannot send: Nomad servers", local.try_command(line)["text"], line)
