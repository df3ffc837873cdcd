"""The peers without Swimscope. If one of these tests fails, the environment is at fault."""

from support.harness import Case
from support.peers import Alertmanager, GoPeer, SerfAgent, wait_converged


class PeersTest(Case):
    GENERATIONS = ("old", "new")

    def test_two_serf_agents_converge(self):
        one = SerfAgent("one", self.network.address())
        two = SerfAgent("two", self.network.address(), join=[one.address])
        self.record(f"converged after {wait_converged([one, two], {'one', 'two'}):.1f} s")

    def test_two_go_nodes_converge_and_exchange_messages(self):
        one = GoPeer("one", self.network.address())
        two = GoPeer("two", self.network.address(), join=one.address)
        wait_converged([one, two], {"one", "two"})
        two.execute("sized-reliable one 65536")
        one.wait_event("message", size=65536)
        two.execute("leave")
        one.wait_event("leave", node="two", state="left")

    def test_two_alertmanagers_converge(self):
        one = Alertmanager("one", self.network.address(), self.scratch)
        two = Alertmanager("two", self.network.address(), self.scratch, [one.address])
        one.wait_peers({one.name, two.name})
