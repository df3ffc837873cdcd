"""The swimscope-node program: error messages, labels, and seeds that start late."""

import subprocess

from support.cli_runs import CliRun
from support.harness import TIMEOUT, Case, built, enter_host, in_default_suite
from support.peers import PORT, GoPeer, SwimscopeNode, wait_converged


class CliTest(Case):
    def assert_error(self, status, expected, *arguments, address=None):
        """Asserts the exit status and one matching line on standard error."""
        path = built("SWIMSCOPE_NODE", "swimscope-node")
        result = subprocess.run([path, *arguments], stdin=subprocess.DEVNULL, capture_output=True,
                                text=True, timeout=TIMEOUT, check=False,
                                preexec_fn=enter_host(address))
        self.assertEqual(result.returncode, status, result.stderr)
        self.assertEqual(len(result.stderr.strip().splitlines()), 1, result.stderr)
        self.assertRegex(result.stderr, expected)
        self.record(f"'{result.stderr.strip()}'")

    def test_an_unknown_option_is_one_line_and_status_2(self):
        self.assert_error(2, "--nonsense", "--nonsense")

    @in_default_suite
    def test_a_check_for_an_absent_line_needs_a_name_that_can_occur(self):
        local = SwimscopeNode("local", self.network.address())
        run = CliRun("members", local.address)
        self.assertEqual(local.events("died") + run.of("link"), [])
        for check in (lambda: local.events("change"), lambda: local.events("userEvent"),
                      lambda: local.events("started", kind="died"), lambda: run.of("died"),
                      lambda: local.seen(lambda e: e["event"] in ("died", "spread"))):
            self.assertRaises((AssertionError, KeyError), check)

    def test_a_bad_key_is_one_line(self):
        self.assert_error(2, "(?i)key", "--bind", self.network.address(), "--key", "dGlueQ==")

    def test_port_in_use_is_reported(self):
        address = self.network.address()
        first = SwimscopeNode("first", address)
        self.assert_error(1, "(?i)in use", "--bind", first.address, "--name", "late",
                          address=address)

    def test_an_unreachable_seed_is_retried_until_it_starts(self):
        address = self.network.address()
        local = SwimscopeNode("local", self.network.address(), [f"{address}:{PORT}"])
        local.wait(lambda e: e["event"] == "notice" and address in str(e),
                   "the notice about the unreachable seed")
        peer = GoPeer("late", address)
        wait_converged([peer, local], {"late", "local"})

    def test_one_of_several_seeds_is_enough(self):
        peer = GoPeer("running", self.network.address())
        unreachable = f"{self.network.address()}:{PORT}"
        local = SwimscopeNode("local", self.network.address(), [unreachable, peer.address])
        wait_converged([peer, local], {"running", "local"})

    def test_nodes_with_different_labels_cannot_join(self):
        first = SwimscopeNode("o1", self.network.address(), label="blue")
        second = SwimscopeNode("o2", self.network.address(), [first.address], label="blue")
        other = SwimscopeNode("o3", self.network.address(), label="green")
        wait_converged([first, second], {"o1", "o2"})
        self.assertFalse(other.try_command(f"join {first.address}")["ok"])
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
