"""A recording of real incidents must replay to the live findings and contain no secrets.

If SWIMSCOPE_KEEP_RECORDING names a file, the recording of the incidents is copied there."""

import base64
import copy
import os
import shutil
import signal
import subprocess
from datetime import datetime
from pathlib import Path

from support.cli_runs import Poller
from support.diagnosis_case import DiagnosisCase, active_findings, active_problems, last_verdicts
from support.harness import TIMEOUT, built, wait_until
from support.partitioned_cluster import LEFT, RIGHT, PartitionedCluster
from support.peers import wait_converged
from support.recordings import all_contents
from support.schema import parse_line

KEY = b"thirty-two bytes of a gossip key"
KEY_TEXT = base64.b64encode(KEY).decode()
PAYLOAD = "confidential-payload"
TIME_KEYS = ("at", "since", "until")


def seconds(text):
    return datetime.fromisoformat(text.replace("Z", "+00:00")).timestamp()


def replay(path, *options):
    done = subprocess.run([built("SWIMSCOPE_NODE", "swimscope-node"), "replay", path, "--json",
                           *options], capture_output=True, text=True, timeout=TIMEOUT, check=False)
    assert done.returncode == 0, done.stderr
    return [parse_line(line) for line in done.stdout.splitlines()]


class RecordingTest(DiagnosisCase):
    PLACES = ("hosts",)
    COST = 100

    def start_recording(self, agent, name, *more):
        folder = Path(self.scratch, name)
        folder.mkdir(exist_ok=True)
        path = folder / f"{name}.swimscope"
        poller = Poller("status", agent.address, every="2s",
                        more=["--key", KEY_TEXT, "--record", path, *more])
        poller.wait_event("verdict")
        return poller, path

    def send_event(self, agent, poller):
        agent.rpc("event", "deploy", PAYLOAD)
        # The first poll may have begun before the event.
        for _ in range(2):
            poller.wait_event("memberList", since=poller.mark(), observer=agent.name)

    def interrupt(self, poller, path):
        poller.signal(signal.SIGINT)
        # A run that ends before its checks is Incomplete.
        self.assertIn(poller.wait_exit(), (0, 1, 4))
        self.assertEqual(list(path.parent.iterdir()), [path])

    def assert_same_lines(self, live, replayed, event):
        """Compares all keys. Times may differ slightly, because the clocks are read separately."""
        def split(objects):
            lines = [copy.deepcopy(line) for line in objects
                     if line["event"] == event and not line.get("routine")]
            return lines, [seconds(line.pop(key)) for line in lines for key in TIME_KEYS
                           if key in line]
        (live_lines, live_times), (lines, times) = split(live), split(replayed)
        self.assertTrue(live_lines, event)
        self.assertEqual(lines, live_lines)
        for time, live_time in zip(times, live_times, strict=True):
            self.assertAlmostEqual(time, live_time, delta=1)

    def wait_cause(self, poller, cause, node):
        return poller.wait(lambda e: e["event"] == "finding" and e["cause"] == cause and
                           node in e["nodes"], f"{cause} of {node}", timeout=120)[1]

    def test_replay_gives_the_live_findings(self):
        cluster = PartitionedCluster(self.hosts(), key=KEY_TEXT)
        agents = {agent.name: agent for agent in cluster.agents}
        poller, path = self.start_recording(agents["db-1"], "incidents")
        self.send_event(agents["db-1"], poller)
        cluster.partition()
        partition = self.wait_cause(poller, "partition", "web-2")
        for observer, others in (("db-1", RIGHT), ("cache-1", LEFT)):
            for node in others:
                poller.wait_listed(node, "dead", observer, timeout=120)
        for _ in range(3):
            poller.wait_event("poll", since=poller.mark())
        cluster.heal()
        for agent in cluster.agents:
            agent.try_rpc("join", agents["db-1"].address, agents["cache-1"].address)
        wait_converged(cluster.agents, LEFT + RIGHT, 120)
        wait_until(lambda: not active_problems(active_findings(poller.seen(bool))),
                   "no problem is active", 120)
        agents["web-3"].kill()
        self.wait_cause(poller, "dead", "web-3")
        agents["db-3"].stop()
        self.wait_cause(poller, "hung", "db-3")
        self.interrupt(poller, path)
        if keep := os.environ.get("SWIMSCOPE_KEEP_RECORDING"):
            shutil.copy(path, keep)

        self.maxDiff = None
        live, replayed = poller.seen(bool), replay(path)
        for event in ("finding", "findingBegan", "findingResolved", "suspected", "died"):
            self.assert_same_lines(live, replayed, event)
        self.assertEqual({node: line["verdict"] for node, line in last_verdicts(replayed).items()},
                         {node: line["verdict"] for node, line in last_verdicts(live).items()})
        during = f"+{seconds(partition['at']) - seconds(live[0]['at']) + 0.5:.3f}s"
        self.assertIn("partition", [f["cause"] for f in active_findings(replay(path, "--at", during))])

        contents = all_contents(path)
        self.assertIn(b"deploy", contents)
        for secret in (KEY, KEY_TEXT.encode(), KEY.hex().encode(), PAYLOAD.encode()):
            self.assertFalse(secret in contents, secret)
        self.record(f"{path.stat().st_size} bytes")

    def test_payloads_are_recorded_on_request(self):
        agent = self.agents(key=KEY_TEXT)[0]
        poller, path = self.start_recording(agent, "payloads", "--record-payloads")
        self.send_event(agent, poller)
        self.interrupt(poller, path)
        contents = all_contents(path)
        self.assertTrue(PAYLOAD.encode() in contents)
        self.assertFalse(KEY in contents)

    def test_sigkill_loses_only_the_last_seconds(self):
        agent = self.agents(key=KEY_TEXT)[0]
        poller, path = self.start_recording(agent, "killed")
        poller.wait_event("poll", round=7)
        poller.kill()
        poller.wait_exit()
        lost = seconds(poller.events("poll")[-1]["at"]) - seconds(
            [line for line in replay(path) if line["event"] == "poll"][-1]["at"])
        self.assertLess(lost, 5)
        self.record(f"lost {lost:.1f} s")

        self.interrupt(*self.start_recording(agent, "killed"))
        self.assertEqual([line["event"] for line in replay(path)].count("gap"), 1)
