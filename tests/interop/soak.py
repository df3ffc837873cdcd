"""Kills and restarts nodes at random for two minutes in a cluster of 20 Swimscope nodes and 3 Serf
agents. Swimscope's memory use must not grow."""

import os
import statistics

from support.chaos import Chaos, Kind
from support.peers import SerfAgent, SwimscopeNode

# Allowed growth between the first third and the second half of the run (allocator noise).
GROWTH_FACTOR = 1.10
GROWTH_BYTES = 2 << 20


def resident(pid):
    with open(f"/proc/{pid}/statm", encoding="ascii") as file:
        return int(file.read().split()[1]) * os.sysconf("SC_PAGESIZE")


class Soak(Chaos):
    KINDS = (Kind("agent", 3, 2, SerfAgent),
             Kind("local", 20, 10, lambda name, address, seeds:
                  SwimscopeNode(name, address, seeds, app="serf")))
    SECONDS = 120

    def setUp(self):
        super().setUp()
        self.memory = {}

    def sample(self, fraction):
        for name in self.stable:
            if name.startswith("local"):
                self.memory.setdefault(name, []).append((fraction, resident(self.up[name].pid)))

    def check_memory(self):
        worst = 0.0
        for name, samples in self.memory.items():
            early = statistics.median(size for fraction, size in samples if fraction < 1 / 3)
            late = statistics.median(size for fraction, size in samples if fraction >= 1 / 2)
            worst = max(worst, late / early)
            self.assertLessEqual(late, early * GROWTH_FACTOR + GROWTH_BYTES,
                                 f"{name} grew from {early / 2**20:.1f} to {late / 2**20:.1f} MiB")
        sizes = [samples[-1][1] / 2**20 for samples in self.memory.values()]
        self.record(f"final RSS {min(sizes):.1f} to {max(sizes):.1f} MiB, maximum growth "
                    f"{100 * (worst - 1):+.1f} %")

    def test_random_crashes(self):
        self.run_and_check()
        self.check_memory()
