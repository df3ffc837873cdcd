"""Nodes that respond with another protocol or key, and faults that doctor has to measure."""

import base64
import os
import sys

from support.cli_runs import CliRun
from support.diagnosis_case import active_findings, active_problems, describe
from support.harness import Process
from support.incident_case import IncidentCase, host_of
from support.peers import PORT, SerfAgent, endpoint, wait_converged


def new_key():
    return base64.b64encode(os.urandom(16)).decode()


class DiagnosisProtocolsTest(IncidentCase):
    PLACES = ("hosts",)

    def assert_doctor(self, agent, cause):
        run = CliRun("doctor", agent.address)
        self.assertEqual(run.of("diagnosis")[0]["cause"], cause, run.objects)
        self.assertEqual(run.status, 1)
        self.record(run.of("diagnosis")[0]["text"])

    def assert_replacement(self, cause, start, key=None):
        """Replaces a node by the process that `start` runs on its host."""
        agents = self.agents(key=key, timing="lan")
        poller = self.watch(agents[0].address, more=["--key", key] if key else [])
        poller.wait_event("verdict", node="c")
        agents[2].kill()
        start(host_of(agents[2]))
        agents[0].wait_status("c", "failed")
        self.assert_cause_stays(poller, cause, "c")

    def test_node_restarts_with_another_key(self):
        self.assert_replacement("key-mismatch", lambda host: SerfAgent("c", host, key=new_key()),
                                key=new_key())

    def test_node_restarts_with_encryption(self):
        self.assert_replacement("partly-encrypted",
                                lambda host: SerfAgent("c", host, key=new_key()))

    def test_node_restarts_without_its_key(self):
        self.assert_replacement("partly-encrypted", lambda host: SerfAgent("c", host),
                                key=new_key())

    def test_http_server_takes_the_gossip_port(self):
        self.assert_replacement("http", lambda host: Process(
            "HTTP server", [sys.executable, "-m", "http.server", "-d", self.scratch, str(PORT)],
            host))

    def test_plaintext_nodes_are_reported_if_a_key_is_configured(self):
        key = new_key()
        plain = SerfAgent("plain", self.network.address(), timing="lan")
        run = CliRun("status", plain.address, more=["--key", key, "--expect", "1"])
        found = active_problems(active_findings(run.objects))
        self.assertEqual([f["cause"] for f in found], ["not-encrypted"], describe(found))
        encrypted = SerfAgent("encrypted", self.network.address(), key=key)
        run = CliRun("status", plain.address, encrypted.address, more=["--key", key])
        found = active_problems(active_findings(run.objects))
        self.assertIn("partly-encrypted", [f["cause"] for f in found], describe(found))

    def test_missing_key(self):
        run = CliRun("status", self.agents(key=new_key())[0].address)
        found = run.of("diagnosis") + run.of("finding")
        self.assertEqual({o["cause"] for o in found}, {"no-key"}, found)
        self.assertNotIn("keygen", str(found))

    def test_doctor_finds_a_slow_node(self):
        agent = self.agents("a", "b", timing="wan")[0]
        self.addCleanup(self.hosts().delay(host_of(agent), 0.6).close)
        self.assert_doctor(agent, "slow-node")

    def test_doctor_finds_an_mtu_black_hole(self):
        agent = self.agents("a", "b")[0]
        self.hosts().add_router_rule(f"ip daddr {host_of(agent)} meta length > 1280 drop")
        self.assert_doctor(agent, "mtu")

    def test_doctor_finds_an_unreachable_advertise_address(self):
        first = SerfAgent("a", self.network.address())
        agent = SerfAgent("b", self.network.address(), [first.address], timing="wan",
                          options=[f"-advertise={endpoint('192.0.2.1', PORT)}"])
        wait_converged([agent], {"a", "b"})
        self.assert_doctor(agent, "bad-advertise-address")
