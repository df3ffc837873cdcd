"""The swimscope-node program: error messages, labels, and seeds that start late."""

import subprocess

from harness import TIMEOUT, Case, enter_host, built
from peers import PORT, GoPeer, SwimscopeNode, wait_converged


class ProgramTest(Case):
    def refused(self, status, expected, *arguments, address=None):
        """Asserts the exit status and one matching line on standard error."""
        path = built("SWIMSCOPE_NODE", "swimscope-node")
        result = subprocess.run([path, *arguments], stdin=subprocess.DEVNULL, capture_output=True,
                                text=True, timeout=TIMEOUT, check=False,
                                preexec_fn=enter_host(address))
        self.assertEqual(result.returncode, status, result.stderr)
        self.assertEqual(len(result.stderr.strip().splitlines()), 1, result.stderr)
        self.assertRegex(result.stderr, expected)
        self.measured(f"'{result.stderr.strip()}'")

    def test_an_unknown_option_is_one_line_and_status_2(self):
        self.refused(2, "--nonsense", "--nonsense")

    def test_a_bad_key_is_one_line(self):
        self.refused(2, "(?i)key", "--bind", self.network.address(), "--key", "dGlueQ==")

    def test_port_in_use_is_reported(self):
        address = self.network.address()
        first = SwimscopeNode("first", address)
        self.refused(1, "(?i)in use", "--bind", first.address, "--name", "late", address=address)

    def test_an_unreachable_seed_is_retried_until_it_is_there(self):
        address = self.network.address()
        local = SwimscopeNode("ours", self.network.address(), [f"{address}:{PORT}"])
        local.wait(lambda e: e["event"] == "notice" and address in str(e), "that the seed is away")
        peer = GoPeer("late", address)
        wait_converged([peer, local], {"late", "ours"})

    def test_one_of_several_seeds_is_enough(self):
        peer = GoPeer("there", self.network.address())
        away = f"{self.network.address()}:{PORT}"
        local = SwimscopeNode("ours", self.network.address(), [away, peer.address])
        wait_converged([peer, local], {"there", "ours"})

    def test_only_the_same_label_is_a_cluster(self):
        first = SwimscopeNode("o1", self.network.address(), label="blue")
        second = SwimscopeNode("o2", self.network.address(), [first.address], label="blue")
        other = SwimscopeNode("o3", self.network.address(), label="green")
        wait_converged([first, second], {"o1", "o2"})
        self.assertFalse(other.ask(f"join {first.address}")["ok"])
        self.assertEqual(other.alive(), {"o3"})
        self.assertEqual(first.alive(), {"o1", "o2"})

    def test_suspended_node_refutes_to_another_swimscope_node(self):
        first = SwimscopeNode("o1", self.network.address())
        second = SwimscopeNode("o2", self.network.address(), [first.address])
        wait_converged([first, second], {"o1", "o2"})
        since = first.mark()
        second.stop()
        first.wait_event("suspected", node="o2", since=since)
        second.resume()
        first.wait_event("refuted", node="o2", since=since)
        self.assertFalse(first.events("died", node="o2"))
