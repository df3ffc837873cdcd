"""Connectivity between nodes, measured with indirect probes, including the direction of a drop."""

import time

from support.harness import Case, JsonProcess, built, wait_until
from support.peers import SerfAgent, wait_converged

REPORTED_WITHIN = 30


class Connectivity(JsonProcess):
    """A `swimscope-node connectivity` process on its own host."""

    def __init__(self, home, at):
        command = [built("SWIMSCOPE_NODE", "swimscope-node"), "connectivity", at, "--json",
                   "--bind", f"{home}:7946"]
        super().__init__("connectivity", command, home)

    def is_delivered(self, sender, receiver):
        """Returns the last result for that direction, or None if it has not been tested."""
        tests = [
            link["oneWayDelivered"] for link in self.events("link")
            if "oneWayDelivered" in link and (link["from"], link["to"]) == (sender, receiver)]
        return tests[-1] if tests else None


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
        connectivity = Connectivity(self.network.address(), agents[0].address)
        self.assertEqual(connectivity.wait_exit(), 0)
        reached = {(link["from"], link["to"])
                   for link in connectivity.events("link", reachable=True)}
        self.assertEqual(len(reached), 6)
        for agent in agents:
            self.assertEqual(set(agent.members()), {"a", "b", "c"})

    def test_a_drop_in_one_direction(self):
        agents = self.agents()
        _, b, c = agents
        self.drop_inbound(c, b)
        since = time.monotonic()
        connectivity = Connectivity(self.network.address(), agents[0].address)
        wait_until(
            lambda: connectivity.is_delivered("b", "c") is False and connectivity.is_delivered(
                "c", "b") is True, "the direction that fails, and the one that works",
            REPORTED_WITHIN)
        took = time.monotonic() - since
        at, _ = connectivity.wait_event("finding", cause="link-one-way",
                                        timeout=REPORTED_WITHIN - took)
        self.record(f"a drop from b to c was seen after {took:.1f} s and a finding after "
                    f"{at - since:.1f} s")
        self.assertEqual(connectivity.wait_exit(), 1)

    def test_a_drop_in_both_directions(self):
        agents = self.agents()
        _, b, c = agents
        self.drop_inbound(c, b)
        self.drop_inbound(b, c)
        connectivity = Connectivity(self.network.address(), agents[0].address)
        wait_until(
            lambda: connectivity.is_delivered("b", "c") is False and connectivity.is_delivered(
                "c", "b") is False, "both directions", REPORTED_WITHIN)
        self.assertEqual(connectivity.events("finding", cause="link-one-way"), [])
