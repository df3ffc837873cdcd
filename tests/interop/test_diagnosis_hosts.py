"""Diagnosis of network faults between hosts and on this host."""

import re
import subprocess

from support.cli_runs import CliRun, bind_option, poller_host
from support.diagnosis_case import DiagnosisCase, active_findings, active_problems, describe
from support.fake_node import FakeNode, row
from support.harness import TIMEOUT, JsonProcess, assert_stays, built, enter_host
from support.partitioned_cluster import host_of
from support.peers import PORT, GoPeer, SerfAgent, wait_converged

UNREACHABLE_NODES = 150


class DiagnosisHostsTest(DiagnosisCase):
    PLACES = ("hosts",)

    def test_tcp_blocked_node(self):
        agents = self.agents()
        self.hosts().add_rule(host_of(agents[2]), f"tcp dport {PORT} drop", hook="input")
        self.assert_diagnosis(CliRun("status", agents[0].address), "tcp-blocked", "c",
                              running_nodes="abc")
        self.assert_diagnosis(CliRun("connectivity", agents[0].address), "tcp-blocked", "c",
                              running_nodes="abc")
        self.wait_diagnosis(self.start_poller(agents[0]), "tcp-blocked", "c", running_nodes="abc")

    def test_udp_blocked_node_in_every_mode(self):
        agents = self.agents(*"abcd")
        local = JsonProcess("local", [
            built("SWIMSCOPE_NODE", "swimscope-node"), "--json", "--name", "local", "--join",
            agents[0].address], self.network.address())
        local.wait(lambda e: e["event"] == "connection" and e["state"] == "joined", "the join")
        self.hosts().add_rule(host_of(agents[3]), "meta l4proto udp drop")
        run = self.assert_diagnosis(CliRun("connectivity", agents[0].address), "udp-blocked", "d",
                                    running_nodes="abcd")
        joined = self.wait_diagnosis(local, "udp-blocked", "d", timeout=120, running_nodes="abcd")
        self.assertEqual(joined["text"], run["text"])
        local.write_line("mode observe")
        local.wait(lambda e: e["event"] == "connection" and e["state"] == "observing",
                   "Observe mode")
        observed = self.wait_diagnosis(local, "udp-blocked", "d", running_nodes="abcd")
        self.assertEqual(observed["text"], run["text"])
        since = local.mark()
        self.hosts().on(host_of(agents[3]), "nft", "flush", "ruleset")
        local.wait_event("findingResolved", "the finding is resolved", since=since,
                         findingId=joined["id"])

    def test_one_connectivity_run_finds_blocked_udp(self):
        agents = self.agents(*"abcd")
        local = JsonProcess("local", [
            built("SWIMSCOPE_NODE", "swimscope-node"), "--json", "--name", "local", "--join",
            agents[0].address], self.network.address())
        local.wait(lambda e: e["event"] == "connection" and e["state"] == "joined", "the join")
        local.write_line("mode observe-tcp")
        local.wait(lambda e: e["event"] == "connection" and e["state"] == "observing",
                   "Observe mode")
        self.hosts().add_rule(host_of(agents[3]), "meta l4proto udp drop")
        local.write_line("connectivity --yes")
        self.wait_diagnosis(local, "udp-blocked", "d", running_nodes="abcd")

    def test_failed_links_of_an_unknown_program(self):
        peers = [GoPeer("a", self.network.address())]
        peers += [GoPeer(name, self.network.address(), peers[0].address) for name in "bcd"]
        wait_converged(peers, set("abcd"))
        self.hosts().add_rule(host_of(peers[3]), "meta l4proto udp drop")
        run = subprocess.run(
            [built("SWIMSCOPE_NODE", "swimscope-node"), "connectivity", peers[0].address, *bind_option()],
            capture_output=True, text=True, timeout=2 * TIMEOUT, check=False,
            preexec_fn=enter_host(poller_host()))
        self.assertEqual(run.returncode, 1, run.stderr)
        self.assertRegex(run.stdout, r"(?s)^Incomplete.*FAIL.*--test-udp")
        self.assert_diagnosis(CliRun("connectivity", peers[0].address, "--test-udp"), "udp-blocked", "d",
                              running_nodes="abcd")

    def test_local_firewall(self):
        agents = self.agents()
        home = self.network.address()
        target = host_of(agents[0])
        for rule in (f"ip daddr {target} reject", f"ip daddr {target} drop",
                     f"ip daddr {target} udp dport {PORT} drop"):
            with self.subTest(rule):
                self.hosts().add_rule(home, rule)
                run = CliRun("doctor", agents[0].address, "--test-udp", home=home)
                self.assertEqual(run.of("diagnosis")[0]["cause"], "local-firewall", run.objects)
                self.assertNotEqual(run.status, 0)
                self.hosts().on(home, "nft", "flush", "ruleset")

    def test_local_network_loss(self):
        agents = self.agents()
        home = self.network.address()
        poller = self.start_poller(agents[0], home=home)
        self.hosts().on(home, "ip", "link", "set", "eth0", "down")
        self.wait_diagnosis(poller, "connection-lost", running_nodes="abc")
        self.assert_verdicts(poller, a="unknown", b="unknown", c="unknown")
        run = CliRun("status", agents[0].address, home=home)
        self.assertEqual(run.status, 3, run.errors)

    def test_node_advertises_loopback(self):
        agents = self.agents("a", "b")
        SerfAgent("c", self.network.address(), [agents[0].address],
                  options=[f"-advertise=127.0.0.1:{PORT}"])
        self.wait_diagnosis(self.start_poller(agents[0]), "bad-advertise-address", "c",
                            running_nodes="abc")

    def test_all_nodes_advertise_loopback(self):
        options = [f"-advertise=127.0.0.1:{PORT}"]
        seed = SerfAgent("a", self.network.address(), options=options)
        for name in "bc":
            SerfAgent(name, self.network.address(), [seed.address], options=options)
        found = active_problems(active_findings(CliRun("status", seed.address).objects))
        self.assertEqual({f["cause"] for f in found}, {"bad-advertise-address"}, describe(found))

    def test_hostile_member_list_causes_no_connections(self):
        unreachable = [row(f"x-{i}", f"10.200.{i // 250}.{i % 250 + 1}") for i in range(2000)]
        fake = FakeNode(self, self.network.CONSOLE,
                        ("seed", [row("seed", self.network.CONSOLE), *unreachable]))
        home = self.network.address()
        self.network.on(home, "nft", "-f", "-", text="table inet seen { chain out { "
                        "type filter hook output priority 0; "
                        "ip daddr 10.200.0.0/16 tcp flags syn counter; }; }\n")
        local = JsonProcess("local", [
            built("SWIMSCOPE_NODE", "swimscope-node"), "--json", "--name", "local", "--join",
            fake.address], home)
        # The join is refused, because no listed node can ping the local node.
        local.wait(lambda e: e["event"] == "connection" and e["state"] == "refused",
                   "the refused join")
        seconds = 10
        assert_stays(lambda: True, "the observation period", seconds)
        seen = self.network.on(home, "nft", "list", "table", "inet", "seen").stdout
        dialed = int(re.search(r"packets (\d+)", seen)[1])
        self.assertEqual(dialed, 0)

    def test_cluster_behind_a_port_forward(self):
        rows = [row("seed", "10.9.0.1")]
        rows += [
            row(f"m{number:03}", f"10.9.0.{number + 2}") for number in range(UNREACHABLE_NODES)]
        # A forwarded port leads to one node of an otherwise unreachable network.
        fake = FakeNode(self, self.network.CONSOLE, ("seed", rows), port=8300)
        run = CliRun("status", fake.address, "--all")
        self.assertEqual(run.status, 1, run.errors)
        self.assertEqual(len(run.members()), len(rows))
        found = active_problems(active_findings(run.objects))
        self.assertEqual([f["cause"] for f in found], ["unreachable"], describe(found))
        # The responding node is not reachable at its advertised address either.
        self.assertRegex(found[0]["text"], f"{UNREACHABLE_NODES}|{UNREACHABLE_NODES + 1}")
