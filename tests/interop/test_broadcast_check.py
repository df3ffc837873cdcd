"""The broadcast check of a real capture agrees with what Go programs have received."""

import json
import os
import signal
import subprocess

from support.harness import Case, Process, assert_stays, built, program
from support.peers import GoPeer, wait_converged

BROADCASTS = 40
# Longer than the time within which the check expects a node's ping and a relayed copy.
QUIET_SECONDS = 4


class BroadcastCheckTest(Case):
    PLACES = ("hosts",)

    def start_cluster(self, size, relay):
        self.tcpdump = program("/usr/bin/tcpdump", "tcpdump")
        if os.geteuid() != 0:
            self.skipTest("tcpdump needs root")
        self.relay = relay
        self.host = self.network.address()
        self.peers = []
        for index in range(size):
            self.peers.append(self.start_peer(index, self.host))
        wait_converged(self.peers, {peer.name for peer in self.peers})

    def start_peer(self, index, host):
        seed = self.peers[0].address if self.peers else None
        return GoPeer(f"payment-service-{index:02}", host, seed, timing="lan", port=7946 + index,
                      relay=self.relay, retransmits=4)

    def idle(self, seconds):
        assert_stays(self.capture.running, "tcpdump runs", seconds, every=0.1)

    def start_capture(self):
        self.path = os.path.join(self.scratch, "gossip.pcap")
        self.capture = Process("tcpdump", [self.tcpdump, "-Z", "root", "-i", "any", "-w", self.path],
                               self.host)
        self.capture.wait(lambda line: "listening on" in str(line), "the start of the capture")
        self.idle(QUIET_SECONDS)

    def broadcast(self, texts, senders):
        for index, text in enumerate(texts):
            senders[index % len(senders)].execute(f"broadcast {text.encode().hex()}")
            self.idle(0.2)
        return set(texts)

    def replay(self):
        """Returns the result and the texts of the lost broadcasts."""
        self.idle(QUIET_SECONDS)
        self.capture.signal(signal.SIGINT)
        self.capture.wait_exit()
        command = [built("SWIMSCOPE_NODE", "swimscope-node"), "replay", self.path, "--json"]
        output = subprocess.run(command, check=True, capture_output=True, text=True).stdout
        lines = [json.loads(line) for line in output.splitlines()]
        return lines[-1]["broadcasts"], {line["text"] for line in lines
                                         if line.get("reach") == "lostBroadcast"}

    def list_missed(self, texts, peers):
        """Returns the texts that one of `peers` has neither sent nor received."""
        missed = set()
        for peer in peers:
            events = peer.events("message") + peer.events("queued")
            missed |= texts - {bytes.fromhex(event["hex"]).decode() for event in events}
        return missed

    def test_without_relaying_and_with_direct_messages(self):
        self.start_cluster(5, relay=False)
        self.start_capture()
        texts = set()
        for index in range(BROADCASTS // 10):
            request = b"get %d" % index
            self.peers[index].execute(f"send-best {self.peers[-1].name} {request.hex()}")
            texts |= self.broadcast([f"set {index}.{key}" for key in range(10)], self.peers)
        result, lost = self.replay()
        missed = self.list_missed(texts, self.peers)
        self.assertTrue(lost)
        self.assertLessEqual(lost, missed)
        # A short first round can make a broadcast look like a direct message.
        self.assertEqual(result["lost"] + result["partial"], len(missed) + BROADCASTS // 10)
        self.assertGreaterEqual(len(lost), len(missed) * 3 // 4)
        self.assertEqual((result["complete"], result["unchecked"], result["relayed"]),
                         (BROADCASTS - len(missed), 0, False))

    def test_with_relaying_and_a_node_that_restarts(self):
        self.start_cluster(5, relay=True)
        self.start_capture()
        others = self.peers[:-1]
        texts = self.broadcast([f"before {key}" for key in range(10)], others)
        self.peers[-1].execute("leave")
        self.peers[-1].kill()
        texts |= self.broadcast([f"while down {key}" for key in range(10)], others)
        self.start_peer(len(others), self.host)
        texts |= self.broadcast([f"after {key}" for key in range(5)], others)
        result, lost = self.replay()
        self.assertEqual(lost, self.list_missed(texts, others))
        self.assertTrue(result["relayed"])
        self.assertGreaterEqual(result["complete"], 15)

    def test_one_host_of_three_gives_no_result(self):
        self.start_cluster(1, relay=True)
        self.peers += [self.start_peer(index, self.network.address()) for index in (1, 2)]
        wait_converged(self.peers, {peer.name for peer in self.peers})
        self.start_capture()
        self.broadcast([f"set {key}" for key in range(10)], self.peers)
        result, lost = self.replay()
        self.assertEqual((result["text"], result["complete"], result["partial"], lost),
                         ("Broadcasts not tested", 0, 0, set()))
