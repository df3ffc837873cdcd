"""Push/pull with more than 127 nodes or state bytes. These msgpack integers need more than one
byte, and the two generations encode them differently."""

import time

from support.harness import Case, wait_until
from support.peers import GoPeer, SwimscopeNode

EXTRA_NODES = 140


class LargeClusterTest(Case):
    GENERATIONS = ("old", "new")

    def join_large_cluster(self, state, more=()):
        # WAN timing keeps the CPU load of many nodes in one process low.
        peer = GoPeer("go", self.network.address(), extra=EXTRA_NODES, state=state, timing="wan")
        started = time.monotonic()
        local = SwimscopeNode("local", self.network.address(), [peer.address], timing="wan",
                              more=more)
        _, exchange = local.wait_event("clusterJoined")
        self.assertGreater(exchange["count"], EXTRA_NODES)
        wait_until(lambda: len(local.alive()) == EXTRA_NODES + 2, "the local node lists all nodes")
        self.record(f"{exchange['count']} nodes and {state} bytes of state in one exchange, all "
                    f"known {time.monotonic() - started:.1f} s after the start")
        return local

    def test_a_state_of_200_bytes(self):
        self.join_large_cluster(200)

    def test_a_state_of_70000_bytes(self):
        self.join_large_cluster(70000)

    def test_new_node_learns_all_nodes_from_swimscope(self):
        # Only with this option can a node join a program's cluster through Swimscope.
        local = self.join_large_cluster(300, more=["--merge"])
        newcomer = GoPeer("newcomer", self.network.address(), local.address, state=70000,
                          timing="wan")
        wait_until(lambda: len(newcomer.alive()) == EXTRA_NODES + 3, "the new node lists all nodes")
        local.wait_event("pushPull", callback="MergeRemoteState")
        wait_until(lambda: len(local.alive()) == EXTRA_NODES + 3,
                   "the local node lists the new node")
