"""A Serf cluster publishes its own gossip key, which must not reach any file."""

import base64
import json
import os
import signal
import subprocess
from pathlib import Path
from urllib.parse import quote_plus

from support.cli_runs import CliRun, Poller
from support.harness import TIMEOUT, Case, built, in_default_suite
from support.peers import SerfAgent, SwimscopeNode, wait_converged
from support.recordings import all_contents

# In Base64, this key has a plus sign and a slash.
KEY = b"thirty-two-bytes-~-a?-gossip-key"
KEY_TEXT = base64.b64encode(KEY).decode()
FORMS = (KEY_TEXT, KEY.decode(), KEY.hex(), KEY.hex().upper(), quote_plus(KEY_TEXT))


def run_cli(*arguments):
    return subprocess.run([built("SWIMSCOPE_NODE", "swimscope-node"), *arguments],
                          capture_output=True, timeout=TIMEOUT, check=True).stdout


class RedactionTest(Case):
    PLACES = ("loopback",)

    def remote_options(self):
        key_file = Path(self.scratch, "key")
        key_file.write_text(KEY_TEXT, encoding="ascii")
        folder = os.path.dirname(built("SWIMSCOPE_NODE", "swimscope-node"))
        return ["--via", f"env 'PATH={folder}:/usr/bin:/bin'", "--remote-key-file", str(key_file)]

    def check_files(self, options):
        path, log, report = (Path(self.scratch, name) for name in ("r.swimscope", "log", "r.html"))
        # The last two tag names are equal when they are masked.
        agent = SerfAgent("agent", self.network.address(), key=KEY_TEXT,
                          tags={"encrypt": KEY_TEXT, FORMS[2]: "a", FORMS[3]: "b"})
        poller = Poller("status", agent.address,
                        more=[*options, "--record", str(path), "--record-payloads", "-vv",
                              "--log-file", str(log)])
        poller.wait_event("verdict", node="agent")
        for number, form in enumerate(FORMS):
            agent.rpc("event", form, json.dumps({"payload": form}))
            # The description of the change is truncated within the key.
            agent.rpc("tags", "-set", f"config=step{number}{'-' * 50}{form}")
            poller.wait(lambda e, n=number: e["event"] == "updated" and f"step{n}" in str(e),
                        "the changed tag")
        poller.signal(signal.SIGINT)
        poller.wait_exit()
        run_cli("report", path, "-o", report)

        self.assertIn(b'{"payload": "****', all_contents(path))
        self.assertIn(b"--****", report.read_bytes())
        self.assertIn(b"step3", run_cli("replay", path))
        for contents in (all_contents(path), report.read_bytes(), log.read_bytes()):
            for form in FORMS:
                self.assertFalse(form[:12].encode() in contents, form)

    @in_default_suite
    def test_files_of_a_local_session(self):
        self.check_files(["--key", KEY_TEXT])

    def test_files_of_a_remote_session(self):
        self.check_files(self.remote_options())

    def test_a_key_that_is_installed_and_removed_at_run_time(self):
        agent = SerfAgent("agent", self.network.address(), key=KEY_TEXT)
        local = SwimscopeNode("local", self.network.address(), [agent.address], app="serf",
                              more=self.remote_options())
        wait_converged([agent, local], {"agent", "local"})
        new = base64.b64encode(b"a key of exactly 24 byte").decode()
        for step in ("install", "remove"):
            agent.keys(f"-{step}={new}")
            agent.rpc("event", step, f"{step}:{new}")
            local.wait_event("message", name=step, text=f"{step}:", omitted=len(new))
        self.assertEqual(local.seen(lambda e: new in str(e)), [])

    def test_a_key_as_a_node_name_does_not_damage_the_recording(self):
        path, log, report = (Path(self.scratch, name) for name in ("r.swimscope", "log", "r.html"))
        agent = SerfAgent("agent", self.network.address(), key=KEY_TEXT)
        named = SerfAgent(KEY.decode(), self.network.address(), [agent.address], key=KEY_TEXT)
        wait_converged([agent, named], {"agent", KEY.decode()})
        CliRun("status", agent.address,
               more=["--key", KEY_TEXT, "--record", path, "-vv", "--log-file", log])
        self.assertIn(b"agent", run_cli("replay", path))
        run_cli("report", path, "-o", report)
        for contents in (report.read_bytes(), log.read_bytes()):
            self.assertIn(b"*" * len(KEY), contents)
            self.assertFalse(KEY in contents)

    def test_a_key_with_a_port_is_not_resolved(self):
        for command in ("status", "members", "doctor", "connectivity"):
            run = CliRun(command, f"{KEY_TEXT}:8301")
            output = run.errors + str(run.objects)
            self.assertIn("not a gossip key", output)
            self.assertNotIn(KEY_TEXT[:12], output)
