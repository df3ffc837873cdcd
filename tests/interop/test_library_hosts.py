"""A program built on the installed library, on a separate host."""

import os

from support.harness import Case, Process
from support.peers import PORT, GoPeer


class LibraryHostsTest(Case):
    PLACES = ("hosts",)
    FIXTURE = "example_programs"

    def test_advertises_a_reachable_address_without_a_default_route(self):
        address = self.network.address()
        self.network.on(address, "ip", "-batch", "-",
                        text="route del default\nroute add 10.99.0.0/24 via 169.254.1.1\n")
        hello = os.path.join(os.environ["SWIMSCOPE_EXAMPLES"], "hello", "hello")
        local = Process("hello local", [hello, "local", f"0.0.0.0:{PORT}"], address)
        local.wait(lambda line: line == "local joined", "the start")
        peer = GoPeer("go", self.network.address(), timing="lan")
        peer.execute(f"join {address}:{PORT}")
        peer.execute("send-reliable local " + b"good morning".hex())
        local.wait(lambda line: line == "received: good morning", "the message")
