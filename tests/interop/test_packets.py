"""The packet capture with real Serf agents."""

import base64
import json
import os

from support.cli_runs import CliRun, Poller
from support.harness import Case, built
from support.peers import SerfAgent, SwimscopeNode, wait_converged


def list_fields(field):
    yield field
    for child in field.get("children", []):
        yield from list_fields(child)


class PacketsTest(Case):
    def test_status_prints_both_directions_of_udp_and_tcp(self):
        agent = SerfAgent("agent", self.network.address())
        packets = CliRun("status", agent.address, more=["--packets"]).of("packet")
        kinds = {(p["transport"], p["direction"], p["text"].split()[0]) for p in packets}
        self.assertLessEqual({("udp", "out", "ping"), ("udp", "in", "ack"),
                              ("tcp", "out", "push/pull"), ("tcp", "in", "push/pull")}, kinds)
        self.assertEqual([p["text"] for p in packets if "rejected" in p["text"]], [])
        self.assertEqual({p["measurement"] for p in packets}, {True})

    def test_a_wrong_key_fails_in_the_encryption_layer(self):
        keys = [base64.b64encode(os.urandom(32)).decode() for _ in range(2)]
        agent = SerfAgent("agent", self.network.address(), key=keys[0])
        watch = Poller("status", agent.address, more=["--packets", "--key", keys[1]])
        watch.wait(lambda e: e["event"] == "packet" and e["direction"] == "in" and
                   e["text"].startswith("rejected (Encryption"), "the rejected response")

    def rotate_keys(self, make_options):
        old, new = os.urandom(32), os.urandom(32)
        old_text, new_text = (base64.b64encode(key).decode() for key in (old, new))
        agent = SerfAgent("agent", self.network.address(), key=old_text)
        local = SwimscopeNode("local", self.network.address(), [agent.address], app="serf",
                              more=["--packets", *make_options(old_text)])
        wait_converged([agent, local], {"agent", "local"})
        for step in (f"-install={new_text}", "-list", f"-use={new_text}", f"-remove={old_text}"):
            agent.keys(step)
        agent.rpc("event", "-coalesce=false", "rotated")
        local.wait(lambda e: e["event"] == "packet" and b"rotated".hex() in json.dumps(e),
                   "a packet that is encrypted with the new key")

        output = json.dumps(local.seen(bool))
        for secret in (old, new, old_text.encode(), new_text.encode()):
            self.assertNotIn(secret.hex(), output)
        self.assertNotIn(old_text, output)
        self.assertNotIn(new_text, output)
        withheld = [p for p in local.events("packet") if "withheld" in p["text"]]
        self.assertEqual({p["direction"] for p in withheld}, {"in", "out"})
        for packet in withheld:
            enclosing = [field for field in list_fields(packet["tree"])
                         if any(inner.get("withheld") for inner in list_fields(field))]
            self.assertEqual([field["name"] for field in enclosing if "hex" in field], [])

    def test_a_key_rotation_shows_no_key(self):
        self.rotate_keys(lambda key: ["--key", key])

    def test_a_remote_engine_sends_no_key(self):
        def make_options(key):
            key_file = os.path.join(self.scratch, "key")
            with open(key_file, "w", encoding="ascii") as file:
                file.write(key)
            folder = os.path.dirname(built("SWIMSCOPE_NODE", "swimscope-node"))
            return ["--via", f"env 'PATH={folder}:/usr/bin:/bin'", "--remote-key-file", key_file]
        self.rotate_keys(make_options)
