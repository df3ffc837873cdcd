"""The demo cluster with other programs: the Python example, a Go program and a Serf agent."""

import os
import sys

from support.bounds import dead_within
from support.harness import Case, Process, in_default_suite, wait_until
from support.peers import DemoCluster, GoPeer, SerfAgent


class DemoTest(Case):
    PLACES = ("loopback",)
    GENERATIONS = ("old", "new")

    def python_example(self, name):
        """Runs the source that the demo cluster offers."""
        source = os.path.join(self.scratch, "external_node.py")
        return Process("the Python example", [sys.executable, source, name], "127.0.0.1")

    @in_default_suite
    def test_the_python_example_joins_and_detects_a_killed_node(self):
        demo = DemoCluster(self.scratch, label='class "7"')
        example = self.python_example("example")
        for name in demo.names:
            example.wait(lambda line, name=name: line == f"{name} joined", f"{name} joined")
        demo.execute("kill db-1")
        example.wait(lambda line: line == "db-1 is dead", "db-1 is dead")

    def test_the_python_example_suspects_unreachable_nodes(self):
        demo = DemoCluster(self.scratch)
        example = self.python_example("example")
        example.wait(lambda line: line == "db-1 joined", "db-1 joined")
        # The example receives no gossip, so each suspicion comes from its own probes.
        since = example.mark()
        for name in demo.names:
            demo.execute(f"freeze {name}")
        example.wait(lambda line: line.endswith(" is suspect"), "a suspicion", since=since)

    def test_the_python_example_interoperates_with_go(self):
        demo = DemoCluster(self.scratch, timing="lan")
        peer = GoPeer("go", self.network.address(), demo.address, timing="lan")
        example = self.python_example("小明")
        wait_until(lambda: peer.alive() == {*demo.names, "go", "小明"},
                   "the Go program lists all nodes")
        example.wait(lambda line: line == "go joined", "go joined")
        peer.execute("send-reliable 小明 " + b"good morning".hex())
        example.wait(lambda line: line == "received: good morning", "the message from the Go node")
        example.kill()
        wait_until(lambda: "小明" not in peer.alive(), "the Go program detects the failure")

    def test_a_serf_agent_detects_failures_and_recoveries(self):
        demo = DemoCluster(self.scratch, app="serf")
        agent = SerfAgent("agent", self.network.address(), [demo.address])
        for fault, repair in (("kill", "restart api-1"), ("freeze", "heal")):
            wait_until(lambda: agent.alive() == {*demo.names, "agent"}, "the agent lists all nodes")
            demo.execute(f"{fault} api-1")
            agent.wait_status("api-1", "failed", dead_within("local", 7))
            demo.execute(repair)
            agent.wait_status("api-1", "alive")
