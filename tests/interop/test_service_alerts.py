"""A real Prometheus scrapes `swimscope-node serve`, which observes real Consul agents."""

import json
import re

from support.harness import Case, wait_until
from support.hashicorp import ConsulAgent
from support.partitioned_cluster import host_of
from support.peers import wait_converged
from support.service import ALERTS, ROOT, Prometheus, Service, cluster_table, promtool

# Covers the detection, the rule's delays, and Serf's reconnect interval.
ALERT_TIMEOUT = 300
#: The name of a recording rule has a prefix that ends with a colon.
METRIC = re.compile(r"(?<!:)\bswimscope_\w+")


def dashboard_queries():
    """Returns the PromQL expressions of the dashboard, with the variables replaced."""
    text = (ROOT / "packaging/service/grafana-dashboard.json").read_text(encoding="utf-8")
    text = text.replace("$cluster", "prod").replace("$__rate_interval", "1m")
    dashboard = json.loads(text)
    return ([target["expr"] for panel in dashboard["panels"] for target in panel["targets"]] +
            [re.fullmatch(r"label_values\((.*), \w+\)", variable["query"])[1]
             for variable in dashboard["templating"]["list"] if variable["type"] == "query"])


class ServiceAlertsTest(Case):
    PLACES = ("hosts",)
    COST = 260

    def start(self, servers, clients):
        self.agents = []
        for number in range(servers + clients):
            self.agents.append(ConsulAgent(f"n{number}", self.network.address(), self.scratch,
                                           [agent.address for agent in self.agents[:1]],
                                           expect=servers if number < servers else 0))
        wait_converged(self.agents, {agent.name for agent in self.agents})
        self.agents[0].wait_leader()
        self.service = Service(self.hosts().CONSOLE, self.scratch,
                               cluster_table("prod", [self.agents[0].address]))
        self.prometheus = Prometheus(self.hosts().CONSOLE, self.scratch, self.service)
        wait_until(lambda: self.prometheus.query("swimscope_cluster_healthy == 1"),
                   "Prometheus reports a healthy cluster")
        self.assertEqual(self.prometheus.firing(), [])

    def critical_alerts(self, cause):
        """Omits the alert about the failed servers, which accompanies a lost quorum."""
        return [alert for alert in self.prometheus.firing()
                if alert["labels"]["severity"] == "critical"
                and alert["labels"].get("cause") == cause]

    def assert_fires(self, cause):
        alert, = wait_until(lambda: self.critical_alerts(cause), "an alert fires", ALERT_TIMEOUT, 1)
        self.assertEqual(set(alert["labels"]), {"alertname", "cause", "cluster", "id", "severity"})
        finding, = self.prometheus.query(f'swimscope_finding_info{{id="{alert["labels"]["id"]}"}}')
        self.assertEqual(finding["metric"]["cause"], cause)
        self.assertIn(finding["metric"]["advice"], alert["annotations"]["description"])
        promtool("check", "metrics", text=self.service.get("/metrics")[1])

    def assert_resolves(self, cause):
        wait_until(lambda: not self.prometheus.firing(), "the alert resolves", ALERT_TIMEOUT, 1)
        self.assertEqual(self.service.values("cluster_up"), [1])
        self.assertTrue(self.service.seen(
            lambda line: re.search(rf"finding \w+ resolved: \w+ {cause}:", line)))

    def test_a_partition_fires_and_resolves(self):
        self.start(servers=1, clients=4)
        left, right = self.agents[:3], self.agents[3:]
        for group, rest in ((left, right), (right, left)):
            for agent in group:
                self.network.rules(host_of(agent),
                                   f"ip saddr {{ {', '.join(map(host_of, rest))} }} drop")
        self.assert_fires("partition")
        self.assertEqual(self.service.values("partition_groups"), [2])
        self.assertEqual(self.service.values("partition_largest_group_ratio"), [0.6])
        for agent in self.agents:
            self.network.rules(host_of(agent))
        self.assert_resolves("partition")

    def test_lost_quorum_fires_and_resolves(self):
        self.start(servers=3, clients=1)
        for agent in self.agents[1:3]:
            agent.kill()
        self.assert_fires("no-quorum")
        self.assertEqual(self.service.values("servers_alive"), [1])
        self.assertEqual(self.service.values("servers_expected"), [3])
        for agent in self.agents[1:3]:
            ConsulAgent(agent.name, host_of(agent), self.scratch, [self.agents[0].address], expect=3)
        self.assert_resolves("no-quorum")

    def test_findings_are_evaluated_independently_of_the_global_interval(self):
        """With Prometheus's default of one minute, a critical incident of 45 s can be missed."""
        service = Service(self.hosts().CONSOLE, self.scratch,
                          cluster_table("prod", [self.network.address()]))
        prometheus = Prometheus(self.hosts().CONSOLE, self.scratch, service)
        intervals = {rule["name"]: group["interval"]
                     for group in prometheus.api("rules")["groups"] for rule in group["rules"]}
        self.assertEqual(intervals["SwimscopeFinding"], 5)
        self.assertEqual(intervals["id:swimscope_finding_active:seconds5m"], 5)

    def test_dashboard_rules_and_reference_match_the_metrics(self):
        self.start(servers=1, clients=2)
        # The series that name a node exist only during an incident.
        self.agents[2].kill()
        wait_until(lambda: self.prometheus.query(
            'swimscope_node_verdict and on (cluster) swimscope_finding_start_time_seconds'),
            "Prometheus reports the dead node")
        exported = set(METRIC.findall(self.service.get("/metrics")[1]))
        for query in dashboard_queries():
            with self.subTest(query=query):
                self.assertLessEqual(set(METRIC.findall(query)), exported)
                self.assertTrue(
                    self.prometheus.query(query.replace("$instance", self.service.address)))
        self.assertLessEqual(set(METRIC.findall(ALERTS.read_text(encoding="utf-8"))), exported)
        reference = (ROOT / "docs/reference/metrics.md").read_text(encoding="utf-8")
        self.assertEqual(set(METRIC.findall(reference)), exported)
