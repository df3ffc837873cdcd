"""Nodes with link-local addresses, which need a zone ID."""
# runs: hosts

from harness import Case
from peers import SwimscopeNode, wait_converged
from watching import CliRun


class LinkLocalTest(Case):
    def test_nodes_join_and_are_polled_on_one_link(self):
        here, there = self.network.link_local_pair()
        first = SwimscopeNode("first", there)
        # Each host has its own interface name for the link.
        seed = "fe80::1%eth0"
        second = SwimscopeNode("second", here, [seed])
        wait_converged([first, second], {"first", "second"})
        second.do("send first by-stream")
        first.wait_text("by-stream")
        first.do("send --best-effort second by-packet")
        second.wait_text("by-packet")
        read = CliRun("sweep", seed, home=here)
        self.assertEqual(set(read.table()), {"first", "second"}, read.errors)
        self.assertTrue(second.no_problems())
