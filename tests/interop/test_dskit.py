"""Loki, Mimir, Tempo and Cortex: memberlist over dskit's TCP-only transport."""

from support.cli_runs import CliRun, Poller
from support.harness import Case, wait_until
from support.peers import DskitPeer, SerfAgent, SwimscopeNode


def unexpected_findings(poller):
    """Returns all findings except the info about the ingester that is LEAVING on purpose."""
    return [f for f in poller.events("finding")
            if (f["cause"], f["severity"]) != ("ring-unhealthy", "info")]


class DskitTest(Case):
    PLACES = ("loopback",)

    def ingesters(self, *options):
        first = DskitPeer("ingester-0", self.network.address(), zone="eu-a", options=options)
        rest = [DskitPeer(f"ingester-{i}", self.network.address(), first.address, zone="eu-b",
                          state=state, options=options)
                for i, state in ((1, "LEAVING"), (2, "ACTIVE"))]
        return [first, *rest]

    def run_until(self, subcommand, peer, is_complete):
        """Repeats the command until `is_complete` accepts its result."""
        runs = []

        def is_done():
            runs.append(CliRun(subcommand, peer.address))
            return is_complete(runs[-1])

        wait_until(is_done, f"{subcommand} returns the complete result")
        return runs[-1]

    def test_members_lists_nodes_rings_and_zones(self):
        peers = self.ingesters()
        run = self.run_until("members", peers[0],
                             lambda r: len(r.of("ringInstance")) == 3 and len(r.members()) == 3)
        self.assertEqual(run.status, 0, run.errors)
        self.assertTrue(run.of("memberList")[0]["tcpOnly"])
        self.assertEqual(run.of("memberList")[0]["observer"], "ingester-0")
        self.assertEqual({i["node"]: (i["ring"], i["state"], i["zone"])
                          for i in run.of("ringInstance")},
                         {"ingester-0": ("collectors/ring", "ACTIVE", "eu-a"),
                          "ingester-1": ("collectors/ring", "LEAVING", "eu-b"),
                          "ingester-2": ("collectors/ring", "ACTIVE", "eu-b")})
        self.assertNotIn("uses only TCP", run.errors)

    def test_polling_without_udp_reports_no_finding(self):
        peers = self.ingesters()
        pollers = [Poller("status", peers[0].address, more=more) for more in (["--tcp-only"], [])]
        for poller in pollers:
            for _ in range(20):
                poller.wait_event("poll", since=poller.mark(), responded=3)
            self.assertFalse(unexpected_findings(poller))
            self.assertFalse(poller.events("ping"))
        peers[2].kill()
        for poller in pollers:
            poller.wait_event("pollFailed", node="ingester-2", error="refused")
            self.assertFalse(poller.events("ping"))

    def test_a_ring_given_by_all_addresses_counts_each_node_once(self):
        """dskit sends a configured IPv4 advertise address in 16 bytes."""
        peers = self.ingesters()
        for peer in peers:
            self.run_until("members", peer, lambda r: len(r.members()) == 3)
        poller = Poller("status", *(peer.address for peer in peers))
        for _ in range(5):
            poller.wait_event("poll", since=poller.mark())
        for progress in poller.events("poll"):
            self.assertEqual((progress["known"], progress["responded"]), (3, 3))
        self.assertFalse(unexpected_findings(poller))

    def test_app_dskit_causes_no_error_in_the_log(self):
        peer = DskitPeer("ingester-0", self.network.address())
        for subcommand in ("members", "status"):
            run = CliRun(subcommand, "dns+" + peer.address, more=["--app", "dskit"])
            self.assertIn("ingester-0", str(run.objects))
            self.assertFalse(run.of("pollFailed"))
        peer.kill()
        peer.wait_exit()
        self.assertFalse(peer.seen(lambda entry: "level=error" in entry.get("line", "")))

    def test_app_dskit_on_another_application_is_diagnosed(self):
        agent = SerfAgent("agent", self.network.address())
        run = CliRun("members", agent.address, more=["--app", "dskit"])
        self.assertIn("--app to auto", run.of("diagnosis")[0]["advice"])

    def test_doctor_exits_0_for_a_node_that_it_can_read(self):
        run = CliRun("doctor", DskitPeer("ingester-0", self.network.address()).address)
        self.assertEqual(run.status, 0, run.objects)

    def test_a_broadcast_is_refused_after_a_refused_join(self):
        peer = DskitPeer("ingester-0", self.network.address())
        local = SwimscopeNode("monitor", self.network.address(), [peer.address], "auto")
        local.wait_event("connection", state="refused")
        self.assertIn("read-only", local.try_command("broadcast hello")["text"])

    def test_a_label_mismatch_is_diagnosed(self):
        labeled = DskitPeer("a", self.network.address(), options=["-memberlist.cluster-label=loki"])
        unlabeled = DskitPeer("b", self.network.address())
        for peer, more in ((labeled, []), (labeled, ["--label", "mimir"]),
                           (unlabeled, ["--label", "loki"])):
            for subcommand in ("doctor", "status"):
                run = CliRun(subcommand, peer.address, more=more)
                found = run.of("diagnosis") + run.of("finding")
                self.assertEqual({o["cause"] for o in found}, {"label"}, found)
                self.assertIn("--label", found[0]["advice"])

    def test_a_label_is_read(self):
        peers = self.ingesters("-memberlist.cluster-label=loki")
        run = CliRun("members", peers[0].address, more=["--label", "loki"])
        self.assertEqual(run.status, 0, run.errors)
        self.assertIn("ingester-0", run.member_lists()["ingester-0"])
