"""Sending without joining, and the consent to a join, directly and through --via."""

import base64
import json
import os
import pathlib
import pty
import random
import select
import signal
import subprocess
import tempfile
import time

from support.harness import TIMEOUT, Case, JsonProcess, built, in_default_suite, wait_until
from support.peers import GoPeer, SerfAgent, old_go_peer_path, wait_converged

KEY = base64.b64encode(b"sixteen byte key").decode()


def choose_seed():
    seed = int(os.environ.get("SWIMSCOPE_SEED") or random.randrange(1, 1 << 30))
    print(f"repeat with: SWIMSCOPE_SEED={seed}")
    return seed


def replace_member(text, key, value):
    """Puts the text `value` into a top-level member of a JSON object, and keeps the order and repetitions of keys."""
    def decode_after(separator):
        return json.JSONDecoder().raw_decode(text, len(text) - len(text[separator + 1:].lstrip()))

    position = 0
    while True:
        name, colon = decode_after(position)
        _, position = decode_after(colon)
        if name == key:
            return text[:colon + 1] + value + text[position:]


class SendTest(Case):
    PLACES = ("loopback",)

    def setUp(self):
        self.program = built("SWIMSCOPE_NODE", "swimscope-node")
        self.via = ["--via", f"env 'PATH={os.path.dirname(self.program)}:/usr/bin:/bin'"]

    def run_program(self, *arguments, stdin=b""):
        return subprocess.run([self.program, *arguments], input=stdin, capture_output=True,
                              timeout=TIMEOUT, check=False)

    def test_recipients_receive_the_exact_bytes(self):
        a = GoPeer("a", self.network.address(), key=KEY)
        b = GoPeer("b", self.network.address(), a.address, key=KEY)
        wait_converged([a, b], {"a", "b"})
        expected = {a: [], b: []}
        for options, payload, recipients in ((["[1,2]"], b"[1,2]", [a]),
                                             (["--format", "msgpack", "--type-byte", "7", '{"k": 1}'],
                                              b"\x07\x81\xa1k\x01", [a]),
                                             (["--to", "b", "--udp", "x y"], b"x y", [b]),
                                             (["--to", "b", "-"], b"\0\xff\n", [b]),
                                             (["--all", *self.via, "far"], b"far", [a, b])):
            done = self.run_program("send", a.address, "--key", KEY, *options, stdin=payload)
            self.assertEqual(done.returncode, 0, done.stderr)
            self.assertEqual(done.stdout.count(b"Sent to"), len(recipients))
            for peer in recipients:
                peer.wait_event("message", hex=payload.hex())
                expected[peer].append(payload.hex())
        for peer, payloads in expected.items():
            self.assertEqual([event["hex"] for event in peer.events("message")], payloads)
            self.assertEqual(peer.alive(), {"a", "b"})

    def test_failures_have_an_exit_status_and_a_reason(self):
        peer = GoPeer("a", self.network.address(), key=KEY)
        agent = SerfAgent("agent", self.network.address())
        for arguments, status, reason in (
                ([peer.address, "--key", KEY, "--to", "a", "--to", "z", "x"], 1, b"Unknown node"),
                ([peer.address, "--key", KEY, "-"], 1, b"empty"),
                ([agent.address, "x"], 1, b"only user events"),
                ([peer.address], 2, b"PAYLOAD"),
                ([peer.address, "--format", "msgpack", "[1,]"], 2, b"line 1, column 4"),
                ([peer.address, "--name", "n", "x"], 2, b"requires --broadcast"),
                ([peer.address, "--type-byte", "256", "x"], 2, b"0 to 255"),
                ([peer.address, "x"], 3, b"key")):
            done = self.run_program("send", *arguments)
            self.assertEqual(done.returncode, status, done.stderr)
            self.assertIn(reason, done.stderr)

    @in_default_suite
    def test_json_is_one_object_with_every_recipient(self):
        peer = GoPeer("a", self.network.address(), extra=6)
        wait_until(lambda: len(peer.alive()) == 7, "all nodes")
        all_sent = dict.fromkeys(peer.alive(), "sent")
        for options, statuses in ((["--all"], all_sent), (["--all", "--udp", *self.via], all_sent),
                                  (["--to", "a", "--to", "Z"], {"a": "sent", "Z": "failed"})):
            report = json.loads(self.run_program("send", peer.address, "x", "--json", *options).stdout)
            self.assertEqual(report["ok"], statuses == all_sent)
            self.assertEqual({row["node"]: row["status"] for row in report["message"]["recipients"]},
                             statuses)
        report = json.loads(self.run_program("send", self.network.address(), "x", "--json").stdout)
        self.assertFalse(report["ok"])
        self.assertIn("refused", report["error"])

    @in_default_suite
    def test_named_fields_and_the_time_of_the_send_reach_listed_recipients(self):
        a = GoPeer("a", self.network.address())
        b = GoPeer("b", self.network.address(), a.address)
        wait_converged([a, b], {"a", "b"})
        proto = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()), "put.proto")
        proto.write_text('syntax = "proto3"; message Put { sint32 delta = 1; fixed64 at = 2; }')
        text = 'type(7, protobuf({"delta": -3, "at": now("ms")}))'
        self.assertEqual(self.run_program("send", a.address, text).returncode, 2)
        start = time.time_ns() // 10**6
        done = self.run_program("send", a.address, "--proto", proto, "--proto-type", "7=Put",
                                "--to", f"a, {b.address}", text)
        self.assertEqual(done.returncode, 0, done.stderr)
        for peer in (a, b):
            peer.wait_event("message")
            payload = bytes.fromhex(peer.events("message")[0]["hex"])
            self.assertEqual(payload[:4], b"\x07\x08\x05\x11")
            self.assertIn(int.from_bytes(payload[4:], "little"), range(start, time.time_ns() // 10**6 + 1))
        done = self.run_program("send", a.address, "--broadcast", "--force", "--bind", self.network.address(),
                                "--proto", proto, "--meta", 'protobuf("Put", {"delta": -3})', "x")
        self.assertEqual(done.returncode, 0, done.stderr)
        a.wait_event("join", meta="\x08\x05")

    def check_edited_records(self, name, revision_key, raw_key):
        """Lets Go encode random records, edits two values of each, and lets Go decode the result."""
        peer = GoPeer("a", self.network.address())
        first_seed = choose_seed()

        def send(*arguments):
            done = self.run_program("send", peer.address, "--json", *arguments)
            self.assertEqual(done.returncode, 0, done.stderr)
            return json.loads(done.stdout)["message"]

        for seed in range(first_seed, first_seed + 15):
            go = [old_go_peer_path(), "-format", name, "-seed", str(seed)]
            sample = subprocess.check_output(go, text=True, timeout=TIMEOUT).strip()
            decoded = send("--format", "hex", sample)["decoded"]
            self.assertEqual(decoded["format"], name)
            call = "base64" if name == "json" else "bytes"
            text = replace_member(decoded["text"], revision_key, "42")
            text = replace_member(text, raw_key, call + r'("SET \"k\"\r\n\x00\xff节")')
            edited = send("--sample", sample, text)
            peer.wait_event("message", hex=edited["hex"])
            subprocess.run([*go, edited["hex"]], check=True, timeout=TIMEOUT)

    @in_default_suite
    def test_go_decodes_every_other_value_of_edited_gob(self):
        self.check_edited_records("gob", "Revision", "Raw")

    @in_default_suite
    def test_go_decodes_every_other_value_of_edited_msgpack(self):
        self.check_edited_records("msgpack", "Revision", "Raw")

    @in_default_suite
    def test_go_decodes_every_other_value_of_edited_protobuf(self):
        self.check_edited_records("protobuf", "1", "13")

    @in_default_suite
    def test_go_decodes_every_other_value_of_edited_json(self):
        self.check_edited_records("json", "Revision", "Raw")

    @in_default_suite
    def test_go_decodes_the_shown_text_of_nested_records(self):
        """See checkNotation in gopeer/notation.go."""
        command = [old_go_peer_path(), "-seed", str(choose_seed()),
                   "-payload-host", built("SWIMSCOPE_PAYLOAD_HOST", "payload_host"),
                   "-count", os.environ.get("SWIMSCOPE_RECORDS", "100")]
        counts = json.loads(subprocess.check_output(command, timeout=10 * TIMEOUT))
        self.record(str(counts))
        self.assertNotIn(0, counts["edits"], "no leaf of this level was editable")
        self.assertGreater(counts["equal"], 0, "no text was encoded without a sample")
        self.assertGreater(counts["schemas"], 0, "no random schema was checked")

    @in_default_suite
    def test_a_broadcast_joins_only_with_consent_and_then_leaves(self):
        peer = GoPeer("a", self.network.address(), meta="shard=7")
        command = ["send", peer.address, "--bind", self.network.address(), "--name", "local"]
        for options, reason in ((["--broadcast"], b"--force"), (["--event", "x", "--force"], b"Serf")):
            done = self.run_program(*command, *options, "hello")
            self.assertEqual(done.returncode, 1)
            self.assertIn(reason, done.stderr)
        for options in (["x" * 1396], ["--envelope", "x" * 1380]):
            done = self.run_program(*command, "--broadcast", "--force", *options)
            self.assertIn(b"too large", done.stderr)
        self.assertEqual([event["node"] for event in peer.events("join")], ["a"])
        done = self.run_program(*command, "--broadcast", "--force", "--format", "msgpack", "[1]")
        self.assertEqual(done.returncode, 0, done.stderr)
        self.assertIn(b"program", done.stderr, "the accepted risk is not shown")
        peer.wait_event("message", hex="9101")
        wait_until(lambda: peer.alive() == {"a"}, "the leave")

    @in_default_suite
    def test_an_event_reports_its_recipients(self):
        agent = SerfAgent("agent", self.network.address())
        command = ["send", agent.address, "--bind", self.network.address()]
        self.assertIn(b"--event", self.run_program(*command, "--broadcast", "x").stderr)
        self.assertIn(b"too large", self.run_program(*command, "--event", "deploy", "x" * 1100).stderr)
        self.assertEqual(set(agent.members()), {"agent"})
        report = json.loads(self.run_program(*command, "--event", "deploy", "x" * 900, "--json").stdout)
        self.assertTrue(report["ok"], report)
        self.assertEqual([(row["node"], row["status"]) for row in report["message"]["recipients"]],
                         [("agent", "confirmed")])

    def test_no_arguments_print_the_usage(self):
        self.assertIn(b"Usage:", self.run_program().stdout)

    def join_command(self, peer, via):
        return [self.program, "--join", peer.address, "--name", "local",
                "--bind", self.network.address(), *via]

    def test_a_terminal_is_asked(self):
        peer = GoPeer("a", self.network.address())
        terminal, device = pty.openpty()
        with subprocess.Popen(self.join_command(peer, self.via), stdin=device, stdout=device,
                              stderr=device) as node:
            try:
                output = b""
                while b"Join? [y/N]" not in output:
                    self.assertTrue(select.select([terminal], [], [], TIMEOUT)[0], output)
                    output += os.read(terminal, 4096)
                self.assertIn(b"may assign work", output)
                self.assertEqual(peer.alive(), {"a"})
                os.write(terminal, b"y\n")
                wait_until(lambda: "local" in peer.alive(), "the join")
            finally:
                node.terminate()
        os.close(terminal)
        os.close(device)

    def test_a_reconnection_keeps_the_consent(self):
        peer = GoPeer("a", self.network.address())
        script = pathlib.Path(self.scratch, "via")
        script.write_text(f'echo $$ >"$0.pid"; exec {self.via[1]} "$@"')
        node = JsonProcess("node", [*self.join_command(peer, ["--via", f"sh {script}"]), "--json"],
                           None)
        _, state = node.wait_event("connection", state="refused")
        self.assertIn("--force", state["text"])
        node.write_line("accept")
        node.wait_event("connection", state="joined")
        since = node.mark()
        os.kill(int(script.with_suffix(".pid").read_text()), signal.SIGTERM)
        node.wait_event("connection", state="reconnecting", since=since)
        node.wait_event("connection", state="joined", since=node.mark())
        # The remote engine would outlive a killed node, and keep the address of the next test.
        node.write_line("quit")
        node.wait_exit()
