"""External nodes join a live lab with the example programs that it offers."""
# runs: loopback hosts new

import os
import statistics
import sys
import time

from support.harness import Case, Process, place, wait_until
from support.peers import GoPeer, LiveLab, SwimscopeNode

CLASS_SIZE = 30


class ExternalNode(Process):
    """The lab's Python example program, on its own host if the network has separate hosts."""

    def __init__(self, case, lab, name, address):
        path = os.path.join(case.scratch, f"{name}.py")
        with open(path, "w", encoding="utf-8") as file:
            file.write(lab.program("python"))
        self.name = name
        super().__init__(f"external node {name}", [sys.executable, path, name], address)

    def wait_joined(self, name):
        self.wait(lambda line: line == f"{name} joined", f"{name} joined")


class ClassroomTest(Case):
    def lab(self, nodes, more=()):
        on = self.network.address() if place() == "hosts" else "127.0.0.1"
        return LiveLab(nodes, timing="lan", on=on, more=more)

    def external_node(self, lab, name):
        return ExternalNode(self, lab, name, self.network.address())

    def test_thirty_external_nodes_join_at_once(self):
        lab = self.lab(5)
        since = lab.mark()
        nodes = [self.external_node(lab, f"student-{number:02}") for number in range(CLASS_SIZE)]
        times = [lab.wait_node(node.name, since=since, external=True, reportedState="alive")[0]
                 for node in nodes]
        for node in nodes:
            lab.wait_node(node.name, since=since, notAlive={})
        self.record(f"all {CLASS_SIZE} joined within {max(times) - min(times):.1f} s of the first")
        for node in nodes:
            for other in nodes:
                if other is not node:
                    node.wait_joined(other.name)
        since = lab.mark()
        lab.execute("kill n-0003")
        killed = time.monotonic()
        known = [lab.wait_node(node.name, since=since, notAlive={"n-0003": "dead"})[0]
                 for node in nodes]
        self.record(f"half of the nodes mark a killed node dead after "
                    f"{statistics.median(known) - killed:.1f} s, all after "
                    f"{max(known) - killed:.1f} s")
        self.assertEqual(lab.seen(lambda e: e["event"] == "labNode" and e["external"] and
                                  e["dead"] > 0), [], "no external node was marked dead")

    def test_python_node_interoperates_with_go(self):
        lab = self.lab(2, more=["--label", "class \"7\""])
        peer = GoPeer("go", self.network.address(), lab.address, timing="lan", label="class \"7\"",
                      generation="new")
        student = self.external_node(lab, "小明")
        wait_until(lambda: peer.alive() == {*lab.names, "go", "小明"},
                   "the Go program lists all nodes")
        student.wait_joined("go")
        peer.execute("send-reliable 小明 " + b"good morning".hex())
        student.wait(lambda line: line == "received: good morning", "the message from the Go node")
        since = lab.mark()
        student.stop()
        lab.wait_node("小明", since=since, reportedState="suspect")
        student.resume()
        lab.wait_node("小明", since=lab.mark(), reportedState="alive")
        student.kill()
        lab.wait_node("小明", reportedState="dead")

    def test_python_node_suspects_unreachable_nodes(self):
        lab = self.lab(2)
        student = self.external_node(lab, "student")
        student.wait_joined("n-0002")
        lab.wait_node("student", reportedState="alive")
        # The partitioned node receives no gossip, so each suspicion comes from its own probes.
        lab.execute("partition student")
        for name in lab.names:
            student.wait(lambda line, name=name: line == f"{name} is suspect", f"{name} is suspect")

    def test_partition_covers_all_sockets_of_an_external_node(self):
        lab = self.lab(3)
        student = SwimscopeNode("student", self.network.address(), [lab.address], timing="lan")
        lab.wait_node("student", reportedState="alive")
        lab.execute("partition student")
        # The node's poller has separate sockets. A response there would show a node as alive.
        student.wait_event("finding", cause="unresponsive", subject="n-0001")
        lab.wait_node("student", reportedState="dead")
