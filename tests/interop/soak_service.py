"""Runs `swimscope-node serve` against eight Serf agents under random faults, with scrapes, reloads
and hostile HTTP clients. Memory, file descriptors and threads must not grow.

SWIMSCOPE_SOAK_SECONDS sets the duration, and SWIMSCOPE_SOAK_SEED repeats a run."""

import collections
import os
import socket
import statistics
import time

from soak import GROWTH_BYTES, GROWTH_FACTOR, resident
from support.chaos import CONVERGENCE_TIMEOUT, Chaos, Kind
from support.peers import SerfAgent
from support.service import Service, cluster_table

Usage = collections.namedtuple("Usage", "fraction memory descriptors threads")
# Polls and HTTP clients in progress change the counts by a few.
COUNT_NOISE = 4
REPORT_SECONDS = 60


class ServiceSoak(Chaos):
    KINDS = (Kind("agent", 8, 2, SerfAgent),)
    MAX_DOWN = 3
    SECONDS = 180
    PACE = (3.0, 20.0)

    def setUp(self):
        super().setUp()
        self.usage = []
        self.faults = collections.Counter()
        self.repair = None
        self.next_report = time.monotonic()

    def clusters(self, interval):
        """Returns a cluster whose session runs throughout, and one that each reload restarts."""
        seeds = [self.up[name].address for name in self.stable]
        return (cluster_table("steady", seeds) +
                cluster_table("reloaded", seeds, interval=f"{interval}s"))

    def filter_traffic(self, rules):
        for name, address in self.addresses.items():
            self.network.rules(address, *([rules[name]] if name in rules else []))
        self.repair = (lambda: self.filter_traffic({})) if rules else None

    def crash_or_restart(self):
        super().inject_fault()

    def freeze(self):
        victim = self.up[self.random.choice([name for name in self.victims if name in self.up])]
        victim.stop()
        self.repair = victim.resume

    def partition(self):
        group = self.random.sample(list(self.kinds), 3)
        hosts = ", ".join(self.addresses[name] for name in group)
        self.filter_traffic({name: f"ip saddr {'!=' if name in group else ''} {{ {hosts} }} "
                                   "iif != lo drop" for name in self.kinds})

    def block_udp(self):
        self.filter_traffic({self.random.choice(self.victims): "meta l4proto udp drop"})

    def reload(self):
        valid = self.clusters(self.random.randint(2, 9))
        self.service.reload(self.random.choice([valid, valid, "[invalid"]))

    def send_garbage(self):
        for _ in range(200):
            with socket.create_connection(self.service.endpoint) as client:
                client.sendall(self.random.randbytes(self.random.randrange(2000)))

    def end_fault(self):
        repair, self.repair = self.repair, None
        if repair:
            repair()

    def inject_fault(self):
        self.end_fault()
        fault = self.random.choice([self.crash_or_restart, self.crash_or_restart, self.freeze,
                                    self.partition, self.block_udp, self.reload, self.send_garbage])
        self.faults[fault.__name__] += 1
        fault()

    def sample(self, fraction):
        self.assertEqual(self.service.values("session_running"), [1, 1])
        pid = self.service.pid
        now = Usage(fraction, resident(pid), self.service.count_descriptors(),
                    len(os.listdir(f"/proc/{pid}/task")))
        self.usage.append(now)
        if time.monotonic() >= self.next_report:
            self.next_report += REPORT_SECONDS
            print(f"{fraction * self.seconds:5.0f} s: RSS {now.memory / 2**20:.1f} MiB, "
                  f"{now.descriptors} descriptors, {now.threads} threads, "
                  f"{self.count_findings():.0f} findings so far", flush=True)

    def count_findings(self):
        return sum(self.service.values("findings_started_total", cluster="steady"))

    def check_growth(self, field, factor, noise):
        """Compares the second quarter with the last one. Caches fill during the first quarter."""
        early, late = (statistics.median(getattr(usage, field) for usage in self.usage
                                         if start <= usage.fraction < start + 0.25)
                       for start in (0.25, 0.75))
        self.record(f"{field} {early:.0f} to {late:.0f}")
        with self.subTest(field):
            self.assertLessEqual(late, early * factor + noise)

    def test_random_faults(self):
        self.build()
        self.service = Service(self.hosts().CONSOLE, self.scratch, self.clusters(5))
        self.run_faults()
        self.record(f"seed {self.seed}; {dict(self.faults)}; {self.count_findings():.0f} findings")
        self.check_growth("memory", GROWTH_FACTOR, GROWTH_BYTES)
        self.check_growth("descriptors", 1, COUNT_NOISE)
        self.check_growth("threads", 1, COUNT_NOISE)
        self.end_fault()
        for name in self.down:
            self.launch(name)
        self.service.wait_value("nodes", len(self.kinds), CONVERGENCE_TIMEOUT, cluster="steady",
                                verdict="alive")
