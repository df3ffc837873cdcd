"""A live lab on separate hosts: the example programs, and a network with client isolation."""
# runs: hosts
# needs: example_programs

import os
import sys

from support.harness import Case, Process, built_if_possible
from support.peers import LiveLab
from test_classroom import ExternalNode


class ClassroomNetworkTest(Case):
    def test_example_programs_join_unmodified(self):
        host = self.network.address()
        lab = LiveLab(2, host=host)
        self.assertEqual(lab.address, "127.0.0.1:17946")
        source = os.path.join(os.path.dirname(__file__),
                              "../../engine/examples/external_node/external_node.py")
        programs = {"python": [sys.executable, source],
                    "go": [built_if_possible("SWIMSCOPE_EXTERNAL_NODE_GO", "the Go external node")],
                    "c++": [os.path.join(os.environ["SWIMSCOPE_EXAMPLES"], "external_node",
                                         "external_node")]}
        nodes = {name: Process(f"{name} node", [*command, name], host)
                  for name, command in programs.items()}
        for name, node in nodes.items():
            lab.wait_node(name, external=True, reportedState="alive")
            lab.wait_node(name, notAlive={})
            for other in (*lab.names, *nodes):
                if other != name:
                    node.wait(lambda line, other=other: line == f"{other} joined", other)

    def test_client_isolation_is_reported(self):
        lab = LiveLab(3, timing="lan", on=self.network.address())
        homes = [self.network.address() for _ in range(4)]
        for home in homes:
            rest = ", ".join(other for other in homes if other != home)
            self.hosts().rules(home, f"ip saddr {{ {rest} }} drop")
        for number, home in enumerate(homes):
            ExternalNode(self, lab, f"student-{number}", home)
        at, _ = lab.wait_event("notice", severity="warning")
        self.assertIn("client isolation", lab.events("notice")[-1]["text"])
        for home in homes:
            self.hosts().rules(home)
        healed = lab.mark()
        # The notice is sent when the isolation ends. It may still count pairs that have not been
        # measured again.
        healed_at, _ = lab.wait(
            lambda e: e["event"] == "notice" and "reach each other" in e["text"],
            "the end of the isolation", since=healed, timeout=180)
        self.assertGreater(healed_at, at)
