"""Runs a command against seven Serf agents that are partitioned into groups of four and three.

Usage: python3 -m support.partitioned_cluster [--partition S] [--heal S] [--timing lan]
           -- COMMAND ...

COMMAND (the CLI or the GUI) runs on an extra host that always reaches all agents. The seeds are
10.99.0.1 to 10.99.0.7. The partition starts --partition seconds after the command (0: before it)
and heals --heal seconds later. The cluster stops when the command exits."""

import argparse
import subprocess
import sys
import time

from support.harness import enter_host, running_in
from support.networks import Hosts
from support.peers import SerfAgent, wait_converged

LEFT = ("db-1", "db-2", "db-3", "web-1")
RIGHT = ("cache-1", "web-2", "web-3")


class PartitionedCluster:
    """The agents, in address order. They are connected until partition() is called."""

    def __init__(self, network, timing="lan", key=None):
        self._network = network
        self.agents = []
        for name in LEFT + RIGHT:
            seeds = [self.agents[0].address] if self.agents else []
            self.agents.append(SerfAgent(name, network.address(), seeds, key, timing=timing,
                                         tags={"role": name.split("-")[0]}))
        wait_converged(self.agents, LEFT + RIGHT)

    def group(self, names):
        return [agent for agent in self.agents if agent.name in names]

    def partition(self):
        """Starts the partition and returns the monotonic time."""
        for group, rest in ((LEFT, RIGHT), (RIGHT, LEFT)):
            hosts = ", ".join(host_of(agent) for agent in self.group(rest))
            for agent in self.group(group):
                self._network.rules(host_of(agent), f"ip saddr {{ {hosts} }} drop")
        return time.monotonic()

    def heal(self):
        for agent in self.agents:
            self._network.rules(host_of(agent))
        return time.monotonic()


def host_of(peer):
    return peer.address.rsplit(":", 1)[0]


def exits_within(child, seconds):
    """Returns whether the command exits within `seconds` (None: no timeout)."""
    try:
        child.wait(seconds)
        return True
    except subprocess.TimeoutExpired:
        return False


def log(text):
    print(f"{time.strftime('%H:%M:%S')} {text}", file=sys.stderr, flush=True)


def main():
    parser = argparse.ArgumentParser(description=__doc__,
                                     formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--partition", type=float, default=10, metavar="S")
    parser.add_argument("--heal", type=float, metavar="S")
    parser.add_argument("--timing", default="lan", choices=("lan", "wan", "local"))
    parser.add_argument("command", nargs="+", metavar="COMMAND")
    options = parser.parse_args()
    with running_in(Hosts()) as network:
        cluster = PartitionedCluster(network, options.timing)
        log(f"seven agents converged at {cluster.agents[0].address} and the six addresses after it")
        if options.partition == 0:
            cluster.partition()
            log("partitioned")
        with subprocess.Popen(options.command, preexec_fn=enter_host(None)) as child:
            if options.partition > 0 and not exits_within(child, options.partition):
                cluster.partition()
                log(f"partitioned: {', '.join(LEFT)} | {', '.join(RIGHT)}")
            if options.heal is not None and not exits_within(child, options.heal):
                cluster.heal()
                log("healed")
            exits_within(child, None)
        return child.returncode


if __name__ == "__main__":
    sys.exit(main())
