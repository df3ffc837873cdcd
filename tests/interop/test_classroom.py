"""External nodes join a live lab with the example programs that it offers."""
# runs: loopback hosts new

import os
import statistics
import sys
import time

from harness import Case, Process, place, poll
from peers import GoPeer, LiveLab, SwimscopeNode

CLASS = 30


class ExternalNode(Process):
    """The lab's Python example program, on its own host if the network has separate hosts."""

    def __init__(self, case, lab, name, address):
        path = os.path.join(case.scratch, f"{name}.py")
        with open(path, "w", encoding="utf-8") as file:
            file.write(lab.program("python"))
        self.name = name
        super().__init__(f"guest {name}", [sys.executable, path, name], address)

    def meet(self, name):
        self.wait(lambda line: line == f"{name} is here", f"{name} is here")


class ClassroomTest(Case):
    def lab(self, nodes, more=()):
        on = self.network.address() if place() == "hosts" else "127.0.0.1"
        return LiveLab(nodes, timing="lan", on=on, more=more)

    def guest(self, lab, name):
        return ExternalNode(self, lab, name, self.network.address())

    def test_thirty_external_nodes_join_at_once(self):
        lab = self.lab(5)
        since = lab.mark()
        guests = [self.guest(lab, f"pupil-{number:02}") for number in range(CLASS)]
        times = [lab.wait_node(guest.name, since=since, outside=True, belief="alive")[0]
                 for guest in guests]
        for guest in guests:
            lab.wait_node(guest.name, since=since, doubts={})
        self.measured(f"all {CLASS} joined within {max(times) - min(times):.1f} s of the first")
        for guest in guests:
            for other in guests:
                if other is not guest:
                    guest.meet(other.name)
        since = lab.mark()
        lab.do("kill n-0003")
        killed = time.monotonic()
        known = [lab.wait_node(guest.name, since=since, doubts={"n-0003": "dead"})[0]
                 for guest in guests]
        self.measured(f"half of the nodes mark a killed node dead after "
                      f"{statistics.median(known) - killed:.1f} s, all after "
                      f"{max(known) - killed:.1f} s")
        self.assertEqual(lab.seen(lambda e: e["event"] == "lab_node" and e["outside"] and
                                  e["dead"] > 0), [], "no guest was taken for dead")

    def test_python_node_interoperates_with_go(self):
        lab = self.lab(2, more=["--label", "class \"7\""])
        peer = GoPeer("go", self.network.address(), lab.address, timing="lan", label="class \"7\"",
                      generation="new")
        pupil = self.guest(lab, "小明")
        poll(lambda: peer.alive() == {*lab.names, "go", "小明"}, "the Go program lists all")
        pupil.meet("go")
        peer.do("send-reliable 小明 " + b"good morning".hex())
        pupil.wait(lambda line: line == "heard: good morning", "what Go sent")
        since = lab.mark()
        pupil.stop()
        lab.wait_node("小明", since=since, belief="suspect")
        pupil.resume()
        lab.wait_node("小明", since=lab.mark(), belief="alive")
        pupil.kill()
        lab.wait_node("小明", belief="dead")

    def test_python_node_suspects_unreachable_nodes(self):
        lab = self.lab(2)
        pupil = self.guest(lab, "pupil")
        pupil.meet("n-0002")
        lab.wait_node("pupil", belief="alive")
        # The partitioned node receives no gossip, so each suspicion comes from its own probes.
        lab.do("partition pupil")
        for name in lab.names:
            pupil.wait(lambda line, name=name: line == f"{name} is suspected", f"{name} is suspected")

    def test_partition_covers_all_sockets_of_an_external_node(self):
        lab = self.lab(3)
        pupil = SwimscopeNode("pupil", self.network.address(), [lab.address], timing="lan")
        lab.wait_node("pupil", belief="alive")
        lab.do("partition pupil")
        # The node's poller has separate sockets. A response there would show a node as alive.
        pupil.wait_event("finding", cause="hung", subject="n-0001")
        lab.wait_node("pupil", belief="dead")
