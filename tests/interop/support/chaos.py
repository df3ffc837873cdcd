"""Kills and restarts random nodes of a mixed cluster. Undisturbed nodes must never be declared
dead.

SWIMSCOPE_SOAK_SEED repeats a run, and SWIMSCOPE_SOAK_SECONDS sets its duration."""

import os
import random
import threading
import time

from support.harness import Case, repeat_command
from support.peers import GoPeer, SerfAgent, SwimscopeNode, wait_converged

CONVERGENCE_TIMEOUT = 120


class Kind:
    """A node type: the total count, the number of undisturbed nodes, and start(name, address,
    seeds)."""

    def __init__(self, name, count, stable_count, start):
        self.name = name
        self.count = count
        self.stable_count = stable_count
        self.start = start


def declared_dead(process, name):
    """Returns whether `process` ever declared the node `name` dead."""
    if isinstance(process, SwimscopeNode):
        return bool(process.events("died", node=name))
    if isinstance(process, GoPeer):
        return bool(process.events("leave", node=name, state="dead"))
    if isinstance(process, SerfAgent):
        return bool(process.seen(lambda line: f"EventMemberFailed: {name} " in line))
    raise AssertionError(f"unknown failure report format for {process.title}")


class Chaos(Case):
    KINDS = ()
    MAX_DOWN = 5
    SECONDS = 60
    # Range of the uniformly distributed delay between faults, in seconds.
    PACE = (0.5, 3.0)

    def setUp(self):
        self.seed = int(os.environ.get("SWIMSCOPE_SOAK_SEED") or
                        random.SystemRandom().randrange(1 << 32))
        self.seconds = float(os.environ.get("SWIMSCOPE_SOAK_SECONDS") or self.SECONDS)
        # Export the seed so that the printed repeat command includes it.
        os.environ["SWIMSCOPE_SOAK_SEED"] = str(self.seed)
        self.addCleanup(os.environ.pop, "SWIMSCOPE_SOAK_SEED")
        print(f"seed {self.seed}; repeat with: {repeat_command(self.id())}", flush=True)
        self.random = random.Random(self.seed)
        self.kinds = {f"{kind.name}{i}": kind for kind in self.KINDS for i in range(kind.count)}
        self.addresses = {name: self.network.address() for name in self.kinds}
        self.stable = [f"{kind.name}{i}" for kind in self.KINDS for i in range(kind.stable_count)]
        self.victims = [name for name in self.kinds if name not in self.stable]
        self.up = {}
        self.down = []
        self.kills = self.restarts = 0

    def launch(self, name):
        # Join through the first node of each type, which is never killed.
        first = [f"{kind.name}0" for kind in self.KINDS]
        seeds = [f"{self.addresses[n]}:7946" for n in first if n in self.up and n != name]
        self.up[name] = self.kinds[name].start(name, self.addresses[name], seeds)

    def build(self):
        for name in self.kinds:
            self.launch(name)
        return wait_converged(self.up.values(), set(self.kinds), CONVERGENCE_TIMEOUT)

    def inject_fault(self):
        """Kills a running node or restarts a stopped one, as determined by the seed."""
        candidates = [name for name in self.victims if name in self.up]
        if self.down and (len(self.down) >= self.MAX_DOWN or self.random.random() < 0.5):
            name = self.down.pop(self.random.randrange(len(self.down)))
            self.launch(name)
            self.restarts += 1
        else:
            name = self.random.choice(candidates)
            self.up.pop(name).kill()
            self.down.append(name)
            self.kills += 1

    def sample(self, fraction):
        """Called periodically with the elapsed fraction of the run."""

    def run_faults(self):
        pace = threading.Event()
        started = time.monotonic()
        next_fault = started
        while (elapsed := time.monotonic() - started) < self.seconds:
            if time.monotonic() >= next_fault:
                self.inject_fault()
                next_fault += self.random.uniform(*self.PACE)
            self.sample(elapsed / self.seconds)
            pace.wait(max(0.05, min(0.5, next_fault - time.monotonic())))

    def false_positives(self):
        return [(process.title, name) for process in self.processes for name in self.stable
                if declared_dead(process, name)]

    def suspicions(self):
        return sum(e["node"] in self.stable for p in self.processes
                   if isinstance(p, SwimscopeNode) for e in p.events("suspected"))

    def print_errors(self):
        """Prints why a local node has stopped joining, which its last output no longer shows."""
        for process in self.processes:
            if isinstance(process, SwimscopeNode):
                for notice in process.events("notice"):
                    if notice["severity"] == "error":
                        print(f"{process.title}: {notice['text']}")

    def run_and_check(self):
        mix = ", ".join(f"{kind.count} {kind.name}" for kind in self.KINDS)
        self.record(f"seed {self.seed}; {mix} converged {self.build():.1f} s after the last start")
        self.run_faults()
        self.record(f"{self.kills} kills, {self.restarts} restarts in {self.seconds:.0f} s")
        self.print_errors()
        took = wait_converged(self.up.values(), set(self.up), CONVERGENCE_TIMEOUT)
        self.record(f"{len(self.up)} running nodes converged {took:.1f} s after the last fault")
        self.assertEqual(self.false_positives(), [])
        self.record(f"no false positive, {self.suspicions()} suspicions of undisturbed nodes")
