"""`swimscope-node serve` with real Serf agents: metrics, reloads, restarts and hostile clients."""

import base64
import re
import signal
import socket
import subprocess
from pathlib import Path

from support.harness import TIMEOUT, Case, built, in_default_suite, wait_until
from support.peers import SerfAgent, wait_converged
from support.service import ALERTS, ROOT, Service, cluster_table, promtool

KEY = base64.b64encode(b"first-gossip-key").decode()
OTHER_KEY = base64.b64encode(b"other-gossip-key").decode()
MAX_CONNECTIONS = 128


def run_cli(*arguments):
    return subprocess.run([built("SWIMSCOPE_NODE", "swimscope-node"), *map(str, arguments)],
                          capture_output=True, text=True, timeout=TIMEOUT, check=False)


def read_to_end(client):
    with client.makefile("rb") as stream:
        return stream.read()


class ServiceTest(Case):
    PLACES = ("loopback",)

    def start_agents(self, *names, key=None):
        agents = []
        for name in names:
            agents.append(SerfAgent(name, self.network.address(),
                                    [agent.address for agent in agents[:1]], key))
        wait_converged(agents, set(names))
        return agents

    def serve(self, clusters, **options):
        return Service(self.network.address(), self.scratch, clusters, **options)

    def unreachable_cluster(self, name="none", **settings):
        return cluster_table(name, [self.network.address()], **settings)

    def connect(self, service):
        client = socket.create_connection(service.endpoint, TIMEOUT)
        self.addCleanup(client.close)
        return client

    @in_default_suite
    def test_check_validates_the_configuration(self):
        example = ROOT / "packaging/service/swimscope.toml"
        done = run_cli("serve", "--check", "--config", example)
        self.assertEqual(done.returncode, 0, done.stderr)
        broken = Path(self.scratch, "broken.toml")
        broken.write_text("\nlisten = 9946\n", encoding="utf-8")
        for options in (["--check"], []):
            done = run_cli("serve", "--config", broken, *options)
            self.assertEqual(done.returncode, 2)
            self.assertIn(f"{broken}:2: Invalid listen", done.stderr)

    def test_check_rejects_what_the_service_cannot_use(self):
        config = Path(self.scratch, "check.toml")

        def check(listen="127.0.0.1:0", socket_path="", folder="history/new"):
            config.write_text(f'listen = "{listen}"\nsocket = "{socket_path}"\n'
                              f'[history]\nfolder = "{folder}"\n' + self.unreachable_cluster(),
                              encoding="utf-8")
            return run_cli("serve", "--check", "--config", config)

        files = set(Path(self.scratch).iterdir()) | {config}
        self.assertEqual(check(socket_path="attach.sock").returncode, 0)
        self.assertEqual(set(Path(self.scratch).iterdir()), files)
        for done, error in ((check(listen="192.0.2.1:9946"), "Cannot listen on 192.0.2.1:9946"),
                            (check(socket_path="missing/attach.sock"), "missing/attach.sock"),
                            (check(socket_path="check.toml"), "Cannot listen on"),
                            (check(folder="check.toml/history"), "history folder")):
            self.assertEqual(done.returncode, 1, error)
            self.assertIn(error, done.stderr)

    @in_default_suite
    def test_a_port_in_use_is_an_error(self):
        service = self.serve(self.unreachable_cluster())
        done = run_cli("serve", "--config", service.config)
        self.assertEqual(done.returncode, 1)
        self.assertIn(f"Cannot listen on {service.address}", done.stderr)
        done = run_cli("serve", "--check", "--config", service.config)
        self.assertEqual(done.returncode, 0, "a reload must be possible")
        self.assertIn(f"{service.address} is in use", done.stdout)

    def test_alert_rules_pass_their_unit_tests(self):
        promtool("test", "rules", Path(__file__).parent / "service/alerts_test.yml")

    @in_default_suite
    def test_alert_rules_name_only_existing_causes(self):
        service = self.serve(self.unreachable_cluster())
        causes = set(re.findall(r'cause="([^"]+)"', service.get("/metrics")[1]))
        rules = ALERTS.read_text(encoding="utf-8")
        named = re.findall(r'cause=~"([a-z|-]+)', rules)
        self.assertLessEqual(set("|".join(named).split("|")), causes)

    @in_default_suite
    def test_reports_a_dead_node_with_a_hostile_name(self):
        first, _, victim = self.start_agents("a", "b", 'c"} 1\\')
        service = self.serve(cluster_table("prod", [first.address], interval="1s"),
                             env={"JOURNAL_STREAM": "1:1"})
        service.wait_value("nodes", 3, cluster="prod", verdict="alive")
        self.assertEqual(service.get("/-/ready"), (200, "prod: connected\n"))
        victim.kill()
        service.wait_value("findings", 1, cause="dead", severity="warning")
        # The refused connection starts the finding, possibly before the peers declare the death.
        service.wait_value("node_verdict", 1, node=r'c\"} 1\\', verdict="dead")
        service.wait(re.compile(r"<4>cluster prod: finding \w+ active: warning dead: ").match,
                     "the log line of the finding")
        self.assertEqual(first.alive(), {"a", "b"}, "the service must not join")
        promtool("check", "metrics", text=service.get("/metrics")[1])

    def test_omits_verdicts_while_the_connection_is_lost(self):
        agent, = self.start_agents("a")
        service = self.serve(cluster_table("prod", [agent.address], interval="1s"))
        service.wait_value("cluster_up", 1)
        agent.stop()
        service.wait_value("cluster_up", 0)
        self.assertEqual(service.values("nodes"), [])
        service.wait_value("finding_active", 1)
        self.assertEqual([service.get(path)[0] for path in ("/-/healthy", "/-/ready")], [200, 503])
        agent.resume()
        service.wait_value("nodes", 1, verdict="alive")

    def test_dead_nodes_and_history_survive_a_restart(self):
        first, _, victim = self.start_agents("a", "b", "c")
        clusters = cluster_table("prod", [first.address], interval="1s")
        service = self.serve(clusters)
        service.wait_value("nodes", 3, verdict="alive")
        victim.kill()
        service.wait_log("active: warning dead")
        finding, = re.findall(r'finding_active.*id="(\w+)"', service.get("/metrics")[1])
        service.signal(signal.SIGTERM)
        self.assertEqual(service.wait_exit(), 0)
        service.wait_log("Session stopped")
        self.assertIn("Node down: c", run_cli("replay", Path(self.scratch, "prod.swimscope")).stdout)
        service = self.serve(clusters)
        service.wait_log(f"finding {finding} restored")
        service.wait_value("nodes", 2, verdict="alive")
        self.assertEqual(service.values("finding_active", id=finding), [1])
        self.assertEqual(sum(service.values("findings_started_total")), 0)
        service.signal(signal.SIGTERM)
        service.wait_exit()
        # The new agent has never listed the dead node, so only the history can supply it.
        for process in self.processes:
            process.end()
        SerfAgent("a", first.address.rsplit(":", 1)[0])
        service = self.serve(clusters)
        service.wait_value("node_verdict", 1, node="c")
        self.assertEqual(service.values("findings_started_total", cause="version-differs"), [0])

    def test_reports_fewer_nodes_than_expected(self):
        agent, _ = self.start_agents("a", "b")
        service = self.serve(cluster_table("prod", [agent.address], interval="1s", expect=3))
        service.wait_value("finding_info", 1, cause="too-few-nodes")

    @in_default_suite
    def test_reload_changes_only_what_differs(self):
        agent, = self.start_agents("a")
        kept = cluster_table("kept", [agent.address])
        service = self.serve(kept + self.unreachable_cluster("removed"))
        service.wait_value("cluster_up", 1, cluster="kept")

        self.assertIn("swimscope.toml:2: Unknown key", service.reload("typo = 1\n" + kept))
        self.assertEqual(service.values("config_last_reload_successful"), [0])
        self.assertEqual(service.values("session_running", cluster="removed"), [1])

        service.reload(kept + cluster_table("added", [agent.address]))
        self.assertEqual(service.values("config_last_reload_successful"), [1])
        self.assertEqual(service.values("session_running", cluster="removed"), [])
        service.wait_value("cluster_up", 1, cluster="added")
        self.assertEqual(len(service.seen(lambda line: "cluster kept: Session" in line)), 1)

    def test_reload_with_other_seeds_discards_the_known_nodes(self):
        old = self.start_agents("a", "b")
        new, = self.start_agents("c")
        service = self.serve(cluster_table("prod", [old[0].address]))
        service.wait_value("nodes", 2, verdict="alive")
        service.reload(cluster_table("prod", [new.address]))
        service.wait_value("cluster_up", 1)
        self.assertEqual(sum(service.values("nodes")), 1)

    @in_default_suite
    def test_reload_reads_a_changed_key_file(self):
        agent, = self.start_agents("a", key=KEY)
        keys = Path(self.scratch, "keys")
        keys.write_text(OTHER_KEY, encoding="ascii")
        service = self.serve(cluster_table("prod", [agent.address], key_file="keys"))
        service.wait_log("Cannot reach the cluster")
        self.assertEqual(service.values("cluster_up") + service.values("nodes"), [0])
        service.wait_value("finding_info", 1, cause="wrong-key")
        keys.write_text(KEY, encoding="ascii")
        service.reload()
        service.wait_value("cluster_up", 1)
        self.assertEqual(service.seen(lambda line: KEY in line or OTHER_KEY in line), [])

    @in_default_suite
    def test_a_failed_session_is_retried(self):
        agent, = self.start_agents("a")
        host = self.network.address()
        with socket.socket(type=socket.SOCK_DGRAM) as blocker:
            blocker.bind((host, 7000))
            service = self.serve(cluster_table("prod", [agent.address], bind=f"{host}:7000"))
            service.wait_log("Cannot run the session")
            self.assertEqual(service.values("session_running"), [0])
            self.assertEqual(service.get("/-/ready"), (503, "prod: session failed\n"))
        service.wait_value("cluster_up", 1)
        self.assertGreater(service.values("session_failures_total")[0], 0)

    def test_monitoring_continues_without_a_history_folder(self):
        agent, = self.start_agents("a")
        # No folder can be created below a regular file.
        service = self.serve(f'history.folder = "{__file__}/history"\n' +
                             cluster_table("prod", [agent.address]))
        service.wait_log("History is not being saved")
        service.wait_value("cluster_up", 1)
        self.assertEqual(service.values("history_persistent"), [0])

    @in_default_suite
    def test_malformed_requests_get_an_error(self):
        service = self.serve(self.unreachable_cluster())
        header = b"GET /metrics HTTP/1.1\r\n"
        for request, status in [
                (b"GET /metrics?target=x HTTP/1.0\r\n\r\n", 200),
                (header + b"Content-Length: 5\r\n\r\nhello" + header, 200),
                (b"\x16\x03\x01\x02\x00" + bytes(range(256)), 400),
                (b"GET /metrics HTTP/9.9\r\n\r\n", 400),
                (header + b"Content-Length: -1\r\n\r\n", 400),
                (header + b"A\0: b\r\n\r\n", 400),
                (b"GET /metrics HTTP/1.1\r\nHost: localhost:9946\r\n\r\n", 200),
                (b"GET /metrics HTTP/1.1\r\nHost: [::1]:9946\r\n\r\n", 200),
                (b"GET /metrics HTTP/1.1\r\nHost: rebound.example:9946\r\n\r\n", 421),
                (b"GET /../../etc/passwd HTTP/1.1\r\n\r\n", 404),
                (b"POST /metrics HTTP/1.1\r\nTransfer-Encoding: chunked\r\n\r\nzz", 405),
                (b"GET /" + b"a" * 100_000, 431),
                (header + b"A: b\r\n" * 20_000, 431),
                (header + b"A: b\r\n" + b" folded-line\r\n" * 500 + b"\r\n", 431)]:
            with self.subTest(request=request[:60]):
                client = self.connect(service)
                client.sendall(request)
                self.assertEqual(read_to_end(client)[:12], b"HTTP/1.1 %d" % status)
        client = self.connect(service)
        client.sendall(b"HEAD /metrics HTTP/1.1\r\n\r\n")
        self.assertTrue(read_to_end(client).endswith(b"\r\n\r\n"))

    @in_default_suite
    def test_slow_clients_cannot_block_a_scrape(self):
        service = self.serve(self.unreachable_cluster())
        service.wait_log("Cannot reach the cluster")
        spare = service.count_descriptors() + 10
        # The clients are idle, stop within the header, or never read the response.
        requests = [b"", b"GET /metrics HTTP/1.1\r\nA", b"GET /metrics HTTP/1.1\r\n\r\n"]
        for request in requests * 200:
            self.connect(service).sendall(request)
        self.assertEqual(service.values("session_running"), [1])
        self.assertLessEqual(service.count_descriptors(), spare + MAX_CONNECTIONS)

        trickler = self.connect(service)
        trickler.sendall(requests[1])

        def is_disconnected():
            try:
                return trickler.send(b"A") == 0
            except ConnectionError:
                return True

        wait_until(is_disconnected, "the service disconnects a client that keeps sending")
        self.assertLessEqual(service.count_descriptors(), spare)
