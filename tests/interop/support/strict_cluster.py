"""Clusters of gopeer/strictpeer, and the effects that their nodes report."""

import collections
import dataclasses
import json
import os
import re

from support.harness import JsonProcess, built_if_possible, program
from support.peers import generation_of_this_run

NODE_COUNT = 3
STRANGER = "stranger"
# A node writes ten broadcasts per second and emits a tick after every fifth one. Windows are
# measured in ticks, so they grow if the nodes get too little CPU time.
# The last effect of a step is a nack, which follows its request by one tick.
SETTLE_TICKS = 3


class ControlFailure(Exception):
    """Raised if a variant does not work even without Swimscope."""


def strict_peer_path():
    if generation_of_this_run() == "new":
        return built_if_possible("SWIMSCOPE_STRICTPEER_NEW",
                                 "the strict peer on the latest memberlist")
    return program(os.environ.get("SWIMSCOPE_STRICTPEER", ""),
                   "golang-go and golang-github-hashicorp-memberlist-dev")


class StrictPeer(JsonProcess):
    """One node of gopeer/strictpeer."""

    def __init__(self, title, host, arguments):
        super().__init__(title, [strict_peer_path(), *arguments], host)
        _, result = self.wait(lambda e: e["event"] in ("started", "error"), "the start")
        if result["event"] == "error":
            raise ControlFailure(result["reason"])
        self.name = result["node"]
        self.address = result["address"]

    def try_command(self, *arguments):
        """Returns the error text, which is empty on success."""
        since = self.mark()
        self.write_line(json.dumps(arguments))
        _, result = self.wait(lambda e: e["event"] in ("done", "error"),
                              f"the result of {arguments[0]}", since=since)
        return result.get("reason", "")

    def wait_tick(self):
        """Waits for the next tick or the exit of the node."""
        try:
            self.wait_event("tick", since=self.mark())
        except AssertionError:
            if self.running():
                raise

    def last_tick(self):
        return self.events("tick")[-1]

    def read_ledger(self):
        self.try_command("ledger")
        return self.events("ledger")[-1]

    def tail(self):
        lines = self.seen(lambda e: e["event"] != "tick" and e.get("level") != "DEBUG")
        return "\n".join("    " + str(line)[:200] for line in lines[-10:])


def is_panic(entry):
    return entry.get("line", "").startswith("panic: ")


def generalize(text):
    """Removes the names, addresses and numbers that differ between two runs from a log line."""
    return re.sub(r"\d+", "N", re.sub(r" from=\S+", "", text))


@dataclasses.dataclass
class Effects:
    """What the nodes of a cluster have reported during one step."""

    # Per node, the numbers of the writes and of the packets with writes that it has sent.
    writes: list
    packets: list
    # Counts by (level, generalized text).
    log: collections.Counter
    callbacks: collections.Counter
    # The panic message or exit status of each node that has exited.
    exits: list
    # Set by count_losses(). A write is lost if it misses any node, and a packet if it reaches none.
    lost_writes: int = 0
    lost_packets: int = 0

    def problems(self):
        """Returns the counts of the log lines above the debug level."""
        return {line: count for line, count in self.log.items() if line[0] != "DEBUG"}

    def packet_count(self):
        return sum(map(len, self.packets))

    def describe(self):
        levels = collections.Counter()
        for (level, _), count in self.log.items():
            levels[level] += count
        return (f"lost {self.lost_writes} of {sum(map(len, self.writes))} broadcasts and "
                f"{self.lost_packets} of {self.packet_count()} packets, {len(self.exits)} exits, "
                f"log {dict(levels)}, callbacks {dict(sorted(self.callbacks.items()))}")


class StrictCluster:
    """Three nodes of a variant that write continuously."""

    def __init__(self, title, variant, network):
        self._title = title
        self._variant = variant
        self._network = network
        self._hosts = [network.address() for _ in range(NODE_COUNT)]
        self.stranger_host = network.address()
        self._names = [variant.name_format.format(index=index + 1, host=host)
                       for index, host in enumerate(self._hosts)]
        self.nodes = [self._start(name, host) for name, host in zip(self._names, self._hosts, strict=True)]
        self.seed = self.nodes[0]

        # Each pair exchanges its state, because some variants do not gossip.
        for index, node in enumerate(self.nodes):
            for earlier in self.nodes[:index]:
                error = node.try_command("join", f"{earlier.name}/{earlier.address}")
                if error:
                    raise ControlFailure(" ".join(error.split()))
        for node in self.nodes:
            node.try_command("write")
        for node in self.nodes:
            node.wait_event("tick")
        if not self.run_until(lambda tick: len(tick["members"]) == NODE_COUNT, ticks=20):
            raise ControlFailure("the nodes do not list each other")

    def _start(self, name, host):
        placeholders = {"host": host, "second_host": self._network.address(),
                        "network": f"{host}/24",
                        "members": ",".join(f"{member}/32" for member in {*self._hosts, host})}
        settings = [f"Name={name}", f"BindAddr={host}"]
        settings += [setting.format(**placeholders) for setting in self._variant.settings]
        arguments = [f"-set={setting}" for setting in settings]
        arguments += [f"-member={member}" for member in self._names]
        return StrictPeer(f"{self._title} node {name[:20]}", host,
                          [*arguments, *self._variant.program])

    def start_stranger(self):
        """Starts a Go node with the same Config, which is not one of the program's nodes."""
        return self._start(STRANGER, self.stranger_host)

    def survivors(self):
        return [node for node in self.nodes if node.running()]

    def run_until(self, condition, ticks, quantifier=all):
        """Returns whether the ticks of the running nodes meet the condition within `ticks`."""
        for _ in range(ticks):
            survivors = self.survivors()
            if not survivors:
                return False
            survivors[0].wait_tick()
            latest = [node.last_tick() for node in self.survivors()]
            if latest and quantifier(condition(tick) for tick in latest):
                return True
        return False

    def run_for(self, ticks):
        self.run_until(lambda _: False, ticks)

    def mark(self):
        """Returns the start of a step, for measure()."""
        return [(node.mark(), node.last_tick()) for node in self.nodes]

    def measure(self, start):
        effects = Effects([], [], collections.Counter(), collections.Counter(), [])
        for node, (since, first) in zip(self.nodes, start, strict=True):
            last = node.last_tick()
            effects.writes.append(range(first["writes"], last["writes"]))
            effects.packets.append(range(first["packets"], last["packets"]))
            effects.log.update((line["level"], generalize(line["text"]))
                               for line in node.events("log", since))
            effects.callbacks += (collections.Counter(last["callbacks"]) -
                                  collections.Counter(first["callbacks"]))
            if not node.running():
                status = node.wait_exit()
                panics = [entry["line"] for entry in node.seen(is_panic)]
                effects.exits.append(panics[0] if panics else f"exit status {status}")
        return effects

    def count_losses(self, effects):
        """Completes the effects of a step. Call it after the last packets have had time to arrive.
        The ledger of a node that has exited is lost, so nothing is counted then."""
        if len(self.survivors()) < NODE_COUNT:
            return
        ledgers = [node.read_ledger() for node in self.nodes]
        for author in range(NODE_COUNT):
            others = ledgers[:author] + ledgers[author + 1:]
            everywhere = set.intersection(*(set(other["writes"][author]) for other in others))
            anywhere = set.union(*(set(other["packets"][author]) for other in others))
            effects.lost_writes += len(set(effects.writes[author]) - everywhere)
            effects.lost_packets += len(set(effects.packets[author]) - anywhere)
