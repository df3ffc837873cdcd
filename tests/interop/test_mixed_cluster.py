"""Random crashes in a 30-node cluster of Swimscope and both peer generations."""

from support.chaos import Chaos, Kind
from support.peers import GoPeer, SerfAgent, SwimscopeNode


# LAN timing, as in a production cluster of this size.
def local(app):
    return lambda name, address, seeds: SwimscopeNode(name, address, seeds, app, timing="lan")


def program(generation):
    return lambda name, address, seeds: GoPeer(name, address, seeds[0] if seeds else None,
                                               timing="lan", generation=generation)


def agent(generation):
    return lambda name, address, seeds: SerfAgent(name, address, seeds, timing="lan",
                                                  generation=generation)


class MixedGoTest(Chaos):
    PLACES = ("hosts",)
    COST = 200
    KINDS = (Kind("local", 10, 4, local("plain")), Kind("old", 10, 4, program("old")),
             Kind("new", 10, 4, program("new")))
    SECONDS = 40

    def test_thirty_nodes_with_go_peers(self):
        self.run_and_check()


class MixedSerfTest(Chaos):
    PLACES = ("hosts",)
    COST = 200
    KINDS = (Kind("old", 10, 4, agent("old")), Kind("local", 10, 4, local("serf")),
             Kind("new", 10, 4, agent("new")))
    SECONDS = 40

    def test_thirty_nodes_with_serf_agents(self):
        self.run_and_check()
