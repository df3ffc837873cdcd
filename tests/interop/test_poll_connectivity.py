"""Connectivity between nodes, measured with indirect probes, including the direction of a drop."""

from support.cli_runs import CliRun
from support.harness import Case
from support.peers import SerfAgent, wait_converged


def is_delivered(run, sender, receiver):
    """Returns the result for that direction, or None if it has not been tested."""
    (link,) = run.of("link", **{"from": sender, "to": receiver})
    return link.get("oneWayDelivered")


class PollConnectivityTest(Case):
    PLACES = ("hosts",)
    GENERATIONS = ("old", "new")

    def agents(self):
        first = SerfAgent("a", self.network.address(), timing="lan")
        agents = [first] + [SerfAgent(name, self.network.address(), [first.address], timing="lan")
                            for name in ("b", "c")]
        wait_converged(agents, {"a", "b", "c"})
        return agents

    def host_of(self, agent):
        return agent.address.split(":")[0]

    def drop_inbound(self, listener, source):
        self.hosts().rules(self.host_of(listener), f"ip saddr {self.host_of(source)} drop")

    def test_all_pairs_are_reachable(self):
        agents = self.agents()
        run = CliRun("connectivity", agents[0].address, home=self.network.address())
        self.assertEqual(run.status, 0)
        reached = {(link["from"], link["to"])
                   for link in run.of("link", reachable=True)}
        self.assertEqual(len(reached), 6)
        for agent in agents:
            self.assertEqual(set(agent.members()), {"a", "b", "c"})

    def test_a_drop_in_one_direction(self):
        agents = self.agents()
        _, b, c = agents
        self.drop_inbound(c, b)
        run = CliRun("connectivity", agents[0].address, home=self.network.address())
        self.assertEqual((is_delivered(run, "b", "c"), is_delivered(run, "c", "b")), (False, True))
        self.assertTrue(run.of("finding", cause="link-one-way"), run.report["findings"])
        self.assertEqual(run.status, 1)

    def test_a_drop_in_both_directions(self):
        agents = self.agents()
        _, b, c = agents
        self.drop_inbound(c, b)
        self.drop_inbound(b, c)
        run = CliRun("connectivity", agents[0].address, home=self.network.address())
        self.assertEqual((is_delivered(run, "b", "c"), is_delivered(run, "c", "b")), (False, False))
        self.assertEqual(run.of("finding", cause="link-one-way"), [])
