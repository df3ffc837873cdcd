"""The distribution of a real capture agrees with what Go programs have received."""

import collections
import json
import os
import signal
import subprocess

from support.harness import Case, Process, assert_stays, built, program
from support.peers import GoPeer, wait_converged

BROADCASTS = 30
# Longer than the time within which the summary expects a node's ping and a relayed copy.
QUIET_SECONDS = 4


class CaptureSummaryTest(Case):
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
                      relay=self.relay, retransmits=2)

    def idle(self, seconds):
        assert_stays(self.capture.running, "tcpdump runs", seconds, every=0.1)

    def start_capture(self):
        self.path = os.path.join(self.scratch, "gossip.pcap")
        command = [self.tcpdump, "-Z", "root", "-i", "any", "-w", self.path]
        self.capture = Process("tcpdump", command, self.host)
        self.capture.wait(lambda line: "listening on" in str(line), "the start of the capture")
        # Each node probes one other per second.
        self.idle(QUIET_SECONDS + len(self.peers))

    def send(self):
        """Sends broadcasts and direct messages, and returns the sender of each."""
        senders = {}
        for index in range(BROADCASTS):
            sender = self.peers[index % len(self.peers)]
            senders[f"set {index}"] = sender
            sender.execute(f"broadcast {f'set {index}'.encode().hex()}")
            if index % 5 == 0:
                recipient = self.peers[(index + 1) % len(self.peers)]
                senders[f"get {index}"] = sender
                sender.execute(f"send-best {recipient.name} {f'get {index}'.encode().hex()}")
            self.idle(0.2)
        return senders

    def replay(self):
        """Returns the summary of the only kind of message."""
        self.idle(QUIET_SECONDS)
        self.capture.signal(signal.SIGINT)
        self.capture.wait_exit()
        command = [built("SWIMSCOPE_NODE", "swimscope-node"), "replay", self.path, "--json"]
        output = subprocess.run(command, check=True, capture_output=True, text=True).stdout
        (kind,) = json.loads(output.splitlines()[-1])["kinds"]
        return kind

    def check_against_the_logs(self, size, relay):
        self.start_cluster(size, relay)
        self.start_capture()
        senders = self.send()
        kind = self.replay()
        received = {peer: {bytes.fromhex(e["hex"]).decode() for e in peer.events("message")}
                    for peer in self.peers}
        expected = collections.Counter(
            (sum(text in received[peer] for peer in self.peers if peer is not sender), size - 1)
            for text, sender in senders.items())
        self.assertEqual({(row["sent"], row["total"]): row["count"] for row in kind["distribution"]},
                         dict(expected))
        self.assertEqual((kind["count"], kind["omitted"], kind["relayedCount"] > 0),
                         (len(senders), 0, relay))

    def test_3_nodes(self):
        self.check_against_the_logs(3, relay=False)

    def test_3_nodes_that_relay(self):
        self.check_against_the_logs(3, relay=True)

    def test_7_nodes(self):
        self.check_against_the_logs(7, relay=False)

    def test_7_nodes_that_relay(self):
        self.check_against_the_logs(7, relay=True)

    def test_20_nodes(self):
        self.check_against_the_logs(20, relay=False)

    def test_20_nodes_that_relay(self):
        self.check_against_the_logs(20, relay=True)

    def test_one_host_of_three_gives_no_distribution(self):
        self.start_cluster(1, relay=True)
        self.peers += [self.start_peer(index, self.network.address()) for index in (1, 2)]
        wait_converged(self.peers, {peer.name for peer in self.peers})
        self.start_capture()
        self.send()
        kind = self.replay()
        self.assertEqual((kind["distribution"], kind["omitted"]), ([], kind["count"]))
