"""The CLI with a low limit of open files."""

import resource
import subprocess

from support.harness import TIMEOUT, Case, built, in_default_suite
from support.peers import GoPeer


class FdLimitsTest(Case):
    PLACES = ("loopback",)

    def check_every_limit(self, *arguments):
        """Each run must succeed or name the cause. A limit of 3 stops the dynamic loader."""
        for limit in [*range(4, 33), 64]:
            done = subprocess.run(
                [built("SWIMSCOPE_NODE", "swimscope-node"), *arguments], input="quit\n",
                capture_output=True, text=True, timeout=TIMEOUT, check=False,
                preexec_fn=lambda n=limit: resource.setrlimit(resource.RLIMIT_NOFILE, (n, n)))
            context = f"ulimit -n {limit}: {done.stdout}{done.stderr}"
            if done.returncode != 0:
                self.assertIn(done.returncode, (1, 3), context)
                self.assertIn("Too many open files", done.stderr, context)
        self.assertEqual(done.returncode, 0, context)

    @in_default_suite
    def test_a_node_starts_or_reports_the_limit(self):
        self.check_every_limit("--bind", self.network.address())

    @in_default_suite
    def test_a_poll_succeeds_or_reports_the_limit(self):
        peer = GoPeer("a", self.network.address())
        # `doctor` reports a node without peers as isolated.
        GoPeer("b", self.network.address(), join=peer.address)
        for command in ("members", "status", "doctor"):
            self.check_every_limit(command, peer.address, "--bind", "127.0.0.1")
