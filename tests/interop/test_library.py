"""Programs built on the installed library, against Go nodes and Serf agents."""

import os
import signal

from support.harness import Case, Process, built
from support.peers import PORT, GoPeer, SerfAgent


class Example(Process):
    """Runs one of the example programs as a node."""

    def __init__(self, example, name, address, seed):
        folder = os.path.join(os.environ["SWIMSCOPE_EXAMPLES"], example)
        super().__init__(f"{example} {name}",
                         [os.path.join(folder, example), name, f"{address}:{PORT}", seed], address)

    def wait_line(self, text):
        self.wait(lambda line: text in line, f"'{text}'")


class LibraryTest(Case):
    GENERATIONS = ("old", "new")
    FIXTURE = "example_programs"

    def test_a_go_program_gets_the_bytes_that_were_sent(self):
        peer = GoPeer("go", self.network.address(), timing="lan")
        local = Example("hello", "local", self.network.address(), peer.address)
        _, event = peer.wait_event("message")
        self.assertEqual(bytes.fromhex(event["hex"]), b"hello from local")
        peer.execute("send-reliable local " + b"good morning".hex())
        local.wait_line("received: good morning")
        peer.execute("send-best local " + b"good evening".hex())
        local.wait_line("received: good evening")
        local.signal(signal.SIGTERM)
        peer.wait_event("leave", node="local", state="left")

    def test_hello_in_go_and_in_cpp_greet_each_other(self):
        address = self.network.address()
        peer = Process("hello.go", [built("SWIMSCOPE_HELLO_GO", "hello.go"), "go", address,
                                    str(PORT)], address)
        local = Example("hello", "local", self.network.address(), f"{address}:{PORT}")
        peer.wait(lambda line: line == "received: hello from local", "the greeting")
        local.wait_line("received: hello from go")

    def test_serf_agent_accepts_the_node_and_detects_its_exit(self):
        agent = SerfAgent("serf", self.network.address())
        local = Example("serf_member", "local", self.network.address(), agent.address)
        local.wait_line("serf joined")
        agent.wait_status("local", "alive")
        local.signal(signal.SIGTERM)
        # A plain memberlist node sends no Serf leave intent.
        agent.wait_status("local", "failed")

    def test_refusal_by_serf_names_the_setting(self):
        agent = SerfAgent("serf", self.network.address())
        Example("hello", "local", self.network.address(),
                agent.address).wait_line("delegateVersion")
