"""Connectivity between nodes, measured with indirect probes, including the direction of a drop."""
# runs: hosts new

import time

from harness import Case, JsonProcess, built, poll
from peers import SerfAgent, wait_converged

NAMED_WITHIN = 30


class Links(JsonProcess):
    """A `swimscope-node links` process on its own host."""

    def __init__(self, home, at, *more):
        command = [built("SWIMSCOPE_NODE", "swimscope-node"), "links", at, "--json",
                   "--bind", f"{home}:7946", *more]
        super().__init__("links", command, home)

    def delivers(self, sender, receiver):
        """Returns the last result for that direction, or None if it has not been tested."""
        tests = [link["delivers"] for link in self.events("link") if "delivers" in link and
                 (link["from"], link["to"]) == (sender, receiver)]
        return tests[-1] if tests else None


class WatchLinksTest(Case):
    def three(self):
        first = SerfAgent("a", self.network.address(), timing="lan")
        agents = [first] + [SerfAgent(name, self.network.address(), [first.address], timing="lan")
                            for name in ("b", "c")]
        wait_converged(agents, {"a", "b", "c"})
        return agents

    def host_of(self, agent):
        return agent.address.split(":")[0]

    def drop_inbound(self, listener, source):
        self.hosts().rules(self.host_of(listener), f"ip saddr {self.host_of(source)} drop")

    def test_all_reach_each_other(self):
        agents = self.three()
        links = Links(self.network.address(), agents[0].address)
        self.assertEqual(links.wait_exit(), 0)
        reached = {(link["from"], link["to"]) for link in links.events("link", reachable=True)}
        self.assertEqual(len(reached), 6)
        for agent in agents:
            self.assertEqual(set(agent.members()), {"a", "b", "c"})

    def test_a_drop_in_one_direction(self):
        agents = self.three()
        _, b, c = agents
        self.drop_inbound(c, b)
        since = time.monotonic()
        links = Links(self.network.address(), agents[0].address, "--watch", "5s")
        poll(lambda: links.delivers("b", "c") is False and links.delivers("c", "b") is True,
             "the direction that fails, and the one that works", NAMED_WITHIN)
        took = time.monotonic() - since
        at, _ = links.wait_event("finding", kind="link-one-way", timeout=NAMED_WITHIN - took)
        self.measured(f"a drop from b to c was seen after {took:.1f} s and a finding after "
                      f"{at - since:.1f} s")

    def test_a_drop_in_both_directions(self):
        agents = self.three()
        _, b, c = agents
        self.drop_inbound(c, b)
        self.drop_inbound(b, c)
        links = Links(self.network.address(), agents[0].address, "--watch", "5s")
        poll(lambda: links.delivers("b", "c") is False and links.delivers("c", "b") is False,
             "both directions", NAMED_WITHIN)
        self.assertEqual(links.events("finding", kind="link-one-way"), [])
