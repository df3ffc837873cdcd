"""Loki, Mimir, Tempo and Cortex: memberlist over dskit's TCP-only transport."""
# runs: loopback

from harness import Case, poll
from peers import DskitPeer, SwimscopeNode
from watching import CliRun, Poller


class DskitTest(Case):
    def ingesters(self, *options):
        first = DskitPeer("ingester-0", self.network.address(), zone="eu-a", options=options)
        rest = [DskitPeer(f"ingester-{i}", self.network.address(), first.address, zone="eu-b",
                          state=state, options=options)
                for i, state in ((1, "LEAVING"), (2, "ACTIVE"))]
        return [first, *rest]

    def read(self, subcommand, peer, whole):
        """Repeats the command until `whole` accepts its result."""
        reads = []

        def has_all():
            reads.append(CliRun(subcommand, peer.address))
            return whole(reads[-1])

        poll(has_all, f"{subcommand} shows all of it")
        return reads[-1]

    def test_fetch_lists_nodes_rings_and_zones(self):
        peers = self.ingesters()
        read = self.read("peek", peers[0], lambda r: len(r.of("ringInstance")) == 3 and
                         len(r.of("member")) == 3)
        self.assertEqual(read.status, 0, read.errors)
        self.assertTrue(read.of("answer")[0]["tcpOnly"])
        self.assertEqual(read.of("answer")[0]["observer"], "ingester-0")
        self.assertEqual({m["node"]: m["ring"] for m in read.of("member")},
                         {"ingester-0": {"collectors/ring": "ACTIVE", "zone": "eu-a"},
                          "ingester-1": {"collectors/ring": "LEAVING", "zone": "eu-b"},
                          "ingester-2": {"collectors/ring": "ACTIVE", "zone": "eu-b"}})
        self.assertIn("over TCP only", read.errors)

    def test_polling_without_udp_reports_no_finding(self):
        peers = self.ingesters()
        poller = Poller("sweep", peers[0].address)
        for _ in range(20):
            poller.wait(lambda e: e["event"] == "sweep" and e["answered"] == 3, "a whole round",
                        since=poller.mark())
        self.assertFalse(poller.events("finding"))
        self.assertFalse(poller.events("ping"))
        peers[2].kill()
        poller.wait(lambda e: e["event"] == "unanswered" and e["node"] == "ingester-2" and
                    e["how"] == "refused", "its port refuses")
        self.assertFalse(poller.events("ping"))

    def test_a_ring_given_by_all_addresses_counts_each_node_once(self):
        """dskit sends a configured IPv4 advertise address in 16 bytes."""
        peers = self.ingesters()
        for peer in peers:
            self.read("peek", peer, lambda r: len(r.of("member")) == 3)
        poller = Poller("sweep", *(peer.address for peer in peers))
        for _ in range(5):
            poller.wait_event("sweep", since=poller.mark())
        for sweep in poller.events("sweep"):
            self.assertEqual((sweep["known"], sweep["answered"]), (3, 3))
        self.assertFalse(poller.events("finding"))

    def test_doctor_exits_0_for_a_node_that_it_can_read(self):
        read = CliRun("doctor", DskitPeer("ingester-0", self.network.address()).address)
        self.assertEqual(read.status, 0, read.objects)

    def test_a_broadcast_is_refused_after_a_refused_join(self):
        peer = DskitPeer("ingester-0", self.network.address())
        local = SwimscopeNode("watcher", self.network.address(), [peer.address], "auto")
        local.wait_event("contact", state="refused")
        self.assertIn("dskit discards", local.ask("broadcast hello")["text"])

    def test_a_label_is_read(self):
        peers = self.ingesters("-memberlist.cluster-label=loki")
        read = CliRun("peek", peers[0].address, more=["--label", "loki"])
        self.assertEqual(read.status, 0, read.errors)
        self.assertIn("ingester-0", read.table()["ingester-0"])
