"""The unmodified example programs join a demo cluster that has the default port."""

import os
import sys

from support.harness import Case, Process, built_if_possible
from support.peers import DemoCluster


class DemoExamplesTest(Case):
    PLACES = ("hosts",)

    def test_example_programs_join_unmodified(self):
        host = self.network.address()
        demo = DemoCluster(self.scratch, timing="lan", host=host)
        self.assertEqual(demo.address, "127.0.0.1:17946")
        source = os.path.join(os.path.dirname(__file__),
                              "../../engine/node/library/examples/external_node/external_node.py")
        programs = {"python": [sys.executable, source],
                    "go": [built_if_possible("SWIMSCOPE_EXTERNAL_NODE_GO", "the Go example")]}
        nodes = {name: Process(f"{name} node", [*command, name], host)
                 for name, command in programs.items()}
        for name, node in nodes.items():
            for other in (*demo.names, *nodes):
                if other != name:
                    node.wait(lambda line, other=other: line == f"{other} joined", other)
