"""Diagnosis of network faults between hosts and on this host."""
# runs: hosts

import re

from diagnosing import DiagnosisCase, active_problems, describe, active_findings
from harness import JsonProcess, built, hold
from peers import PORT, SerfAgent
from split_cluster import host_of
from fake_node import FakeNode, row
from watching import CliRun

HIDDEN = 150


class DiagnosisHostsTest(DiagnosisCase):
    def rule(self, host, rule, hook="output"):
        """Adds an nftables rule to the given hook of a host."""
        self.hosts().on(host, "nft", "-f", "-", text="add table inet own\n"
                        f"add chain inet own way {{ type filter hook {hook} priority 0; }}\n"
                        f"add rule inet own way {rule}\n")

    def test_tcp_blocked_node(self):
        agents = self.agents()
        self.rule(host_of(agents[2]), f"tcp dport {PORT} drop", hook="input")
        self.assert_diagnosis(CliRun("sweep", agents[0].address), "tcp-blocked", "c", running_nodes="abc")
        self.assert_diagnosis(CliRun("links", agents[0].address), "tcp-blocked", "c", running_nodes="abc")
        self.wait_diagnosis(self.watch(agents[0]), "tcp-blocked", "c", running_nodes="abc")

    def test_udp_blocked_node_in_every_mode(self):
        agents = self.agents(*"abcd")
        local = JsonProcess("ours", [built("SWIMSCOPE_NODE", "swimscope-node"), "--json", "--name",
                                     "ours", "--join", agents[0].address], self.network.address())
        local.wait(lambda e: e["event"] == "contact" and e["state"] == "joined", "it has joined")
        self.rule(host_of(agents[3]), "meta l4proto udp drop")
        read = self.assert_diagnosis(CliRun("links", agents[0].address), "udp-blocked", "d", running_nodes="abcd")
        joined = self.wait_diagnosis(local, "udp-blocked", "d", timeout=120, running_nodes="abcd")
        self.assertEqual(joined["text"], read["text"])
        local.write_line("contact tap")
        local.wait(lambda e: e["event"] == "contact" and e["state"] == "reading", "it has left")
        tapped = self.wait_diagnosis(local, "udp-blocked", "d", running_nodes="abcd")
        self.assertEqual(tapped["text"], read["text"])
        since = local.mark()
        self.hosts().on(host_of(agents[3]), "nft", "flush", "ruleset")
        local.wait_event("findingOver", "it heals", since=since, kind=joined["kind"])

    def test_one_connectivity_run_finds_blocked_udp(self):
        agents = self.agents(*"abcd")
        local = JsonProcess("ours", [built("SWIMSCOPE_NODE", "swimscope-node"), "--json", "--name",
                                     "ours", "--join", agents[0].address], self.network.address())
        local.wait(lambda e: e["event"] == "contact" and e["state"] == "joined", "it has joined")
        local.write_line("contact peek")
        local.wait(lambda e: e["event"] == "contact" and e["state"] == "reading", "it has left")
        self.rule(host_of(agents[3]), "meta l4proto udp drop")
        local.write_line("links --yes")
        self.wait_diagnosis(local, "udp-blocked", "d", running_nodes="abcd")

    def test_local_firewall(self):
        agents = self.agents()
        home = self.network.address()
        there = host_of(agents[0])
        for rule in (f"ip daddr {there} reject", f"ip daddr {there} drop",
                     f"ip daddr {there} udp dport {PORT} drop"):
            with self.subTest(rule):
                self.rule(home, rule)
                read = CliRun("doctor", agents[0].address, home=home)
                self.assertEqual(read.of("diagnosis")[0]["cause"], "own-firewall", read.objects)
                self.assertNotEqual(read.status, 0)
                self.hosts().on(home, "nft", "flush", "ruleset")

    def test_local_network_loss(self):
        agents = self.agents()
        home = self.network.address()
        poller = self.watch(agents[0], home=home)
        self.hosts().on(home, "ip", "link", "set", "eth0", "down")
        self.wait_diagnosis(poller, "we-are-cut-off", running_nodes="abc")
        self.verdicts(poller, a="unknown", b="unknown", c="unknown")
        read = CliRun("sweep", agents[0].address, home=home)
        self.assertEqual(read.status, 3, read.errors)

    def test_node_advertises_loopback(self):
        agents = self.agents("a", "b")
        SerfAgent("c", self.network.address(), [agents[0].address],
                  options=[f"-advertise=127.0.0.1:{PORT}"])
        self.wait_diagnosis(self.watch(agents[0]), "bad-address", "c", running_nodes="abc")

    def test_hostile_member_list_causes_no_connections(self):
        crowd = [row(f"x-{i}", f"10.200.{i // 250}.{i % 250 + 1}") for i in range(2000)]
        fake = FakeNode(self, self.network.CONSOLE,
                        ("shown", [row("shown", self.network.CONSOLE), *crowd]))
        home = self.network.address()
        self.network.on(home, "nft", "-f", "-", text="table inet seen { chain out { "
                        "type filter hook output priority 0; "
                        "ip daddr 10.200.0.0/16 tcp flags syn counter; }; }\n")
        local = JsonProcess("ours", [built("SWIMSCOPE_NODE", "swimscope-node"), "--json", "--name",
                                     "ours", "--join", fake.address], home)
        # The join is refused, because no listed node can ping the local node.
        local.wait(lambda e: e["event"] == "contact" and e["state"] == "refused", "it only reads")
        seconds = 10
        hold(lambda: True, "the observation period", seconds)
        seen = self.network.on(home, "nft", "list", "table", "inet", "seen").stdout
        dialed = int(re.search(r"packets (\d+)", seen)[1])
        self.assertEqual(dialed, 0)

    def test_cluster_behind_a_port_forward(self):
        rows = [row("shown", "10.9.0.1")]
        rows += [row(f"m{number:03}", f"10.9.0.{number + 2}") for number in range(HIDDEN)]
        # A forwarded port leads to one node of an otherwise unreachable network.
        fake = FakeNode(self, self.network.CONSOLE, ("shown", rows), port=8300)
        read = CliRun("sweep", fake.address)
        self.assertEqual(read.status, 1, read.errors)
        self.assertEqual(len(read.of("member")), len(rows))
        found = active_problems(active_findings(read.objects))
        self.assertEqual([f["cause"] for f in found], ["unread"], describe(found))
        # The responding node is not reachable at its advertised address either.
        self.assertRegex(found[0]["text"], f"{HIDDEN}|{HIDDEN + 1}")
