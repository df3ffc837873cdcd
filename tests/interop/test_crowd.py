"""Push/pull with more than 127 nodes or state bytes. These msgpack integers need more than one
byte, and the two generations encode them differently."""
# runs: loopback hosts new

import time

from harness import Case, poll
from peers import GoPeer, SwimscopeNode

CROWD = 140


class CrowdTest(Case):
    def learn_all(self, state):
        # WAN timing keeps the CPU load of many nodes in one process low.
        crowd = GoPeer("go", self.network.address(), extra=CROWD, state=state, timing="wan")
        started = time.monotonic()
        local = SwimscopeNode("ours", self.network.address(), [crowd.address], timing="wan")
        _, exchange = local.wait_event("pushPull", initiated=True, join=True)
        self.assertGreater(exchange["nodes"], CROWD)
        self.assertEqual(exchange["stateBytes"], state)
        poll(lambda: len(local.alive()) == CROWD + 2, "the local node lists all nodes")
        self.measured(f"{exchange['nodes']} nodes and {state} bytes of state in one exchange, all "
                      f"known {time.monotonic() - started:.1f} s after the start")
        return local

    def test_a_state_of_200_bytes(self):
        self.learn_all(200)

    def test_a_state_of_70000_bytes(self):
        self.learn_all(70000)

    def test_new_node_learns_all_nodes_from_swimscope(self):
        local = self.learn_all(300)
        newcomer = GoPeer("newcomer", self.network.address(), local.address, state=70000,
                          timing="wan")
        poll(lambda: len(newcomer.alive()) == CROWD + 3, "the new node lists all nodes")
        local.wait_event("pushPull", initiated=False, join=True, stateBytes=70000)
        poll(lambda: len(local.alive()) == CROWD + 3, "the local node lists the new node")
