"""Swimscope on a host behind NAT, as in the default network mode of WSL2."""

from support.cli_runs import CliRun
from support.harness import Case, JsonProcess, built
from support.peers import SerfAgent, wait_converged
from support.ssh import SshServer


class NatTest(Case):
    PLACES = ("hosts",)
    COST = 40

    def setUp(self):
        seed = SerfAgent("a", self.network.address(), timing="lan")
        self.agents = [seed, *(SerfAgent(name, self.network.address(), [seed.address], timing="lan")
                               for name in "bc")]
        wait_converged(self.agents, {"a", "b", "c"})
        self.home = self.network.address()
        self.hosts().masquerade(self.home)

    def start(self, command, *options):
        return JsonProcess(command, [built("SWIMSCOPE_NODE", "swimscope-node"), command,
                                     self.agents[0].address, "--json", *options], self.home)

    def test_observe_reports_health_and_then_a_crash(self):
        self.assertEqual(self.start("status").wait_exit(), 0)
        watch = self.start("status", "--watch", "1s")
        watch.wait_event("status", healthy=True)
        self.agents[2].kill()
        watch.wait_event("finding", cause="dead", nodes=["c"])

    def test_join_advises_via_and_leaves_no_entry(self):
        node = self.start("join", "--name", "guest")
        node.wait(lambda event: "--via" in str(event), "the advice to use --via")
        run = CliRun("members", self.agents[0].address)
        self.assertEqual({row["node"] for row in run.members()}, {"a", "b", "c"})

    def test_join_works_with_via(self):
        sshd = SshServer(self.network.address(), self.scratch)
        node = self.start("join", "--name", "guest", "--via", sshd.via, "--upload")
        node.wait_event("connection", state="joined")
        wait_converged(self.agents, {"a", "b", "c", "guest"})
