"""Nodes with link-local addresses, which need a zone ID."""

from support.cli_runs import CliRun
from support.harness import Case
from support.peers import SwimscopeNode, wait_converged


class LinkLocalTest(Case):
    PLACES = ("hosts",)

    def test_nodes_join_and_are_polled_on_one_link(self):
        here, there = self.network.link_local_pair()
        first = SwimscopeNode("first", there)
        # Each host has its own interface name for the link.
        seed = "fe80::1%eth0"
        second = SwimscopeNode("second", here, [seed])
        wait_converged([first, second], {"first", "second"})
        second.execute("send first via-tcp")
        first.wait_text("via-tcp")
        first.execute("send --udp second via-udp")
        second.wait_text("via-udp")
        run = CliRun("status", seed, "--all", home=here)
        self.assertEqual(set(run.member_lists()), {"first", "second"}, run.errors)
        self.assertTrue(second.no_problems())
