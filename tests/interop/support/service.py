"""`swimscope-node serve` and a real Prometheus that scrapes it."""

import json
import os
import re
import signal
import subprocess
import urllib.error
import urllib.parse
import urllib.request
from pathlib import Path

from support.harness import TIMEOUT, Process, built, program, wait_until

ROOT = Path(__file__).resolve().parents[3]
ALERTS = ROOT / "packaging/service/alerts.yml"
SERIES = re.compile(r"(\w+)(?:\{(.*)\})? (\S+)")
LABEL = re.compile(r'(\w+)="((?:[^"\\]|\\.)*)"')


def fetch(url):
    """Returns the status code and the body."""
    opener = urllib.request.build_opener(urllib.request.ProxyHandler({}))
    try:
        with opener.open(url, timeout=TIMEOUT) as response:
            return response.status, response.read().decode()
    except urllib.error.HTTPError as error:
        with error:
            return error.code, error.read().decode()


def promtool(*arguments, text=""):
    """Runs promtool and fails with its output."""
    done = subprocess.run([program("promtool", "prometheus"), *map(str, arguments)],
                          input=text, capture_output=True, text=True, timeout=TIMEOUT, check=False)
    if done.returncode != 0:
        raise AssertionError(f"promtool {arguments}: {done.stdout}{done.stderr}")


def cluster_table(name, seeds, **settings):
    """Returns a [[cluster]] table."""
    values = {"name": name, "seeds": list(seeds), **settings}
    return "[[cluster]]\n" + "".join(f"{key} = {json.dumps(value)}\n"
                                     for key, value in values.items())


class Service(Process):
    """Listens on `host` and stores its files in `folder`. Its output is its log."""

    def __init__(self, host, folder, clusters, env=None):
        self.endpoint = (host, 9946)
        self.address = f"{host}:9946"
        self.config = Path(folder, "swimscope.toml")
        self._write_config(clusters)
        command = [built("SWIMSCOPE_NODE", "swimscope-node"), "serve", "--config", str(self.config)]
        super().__init__("service", command, host,
                         {"STATE_DIRECTORY": folder, "RUNTIME_DIRECTORY": "", **(env or {})})
        self.wait_log("Serving http://")

    def _write_config(self, clusters):
        self.config.write_text(f'listen = "{self.address}"\n{clusters}', encoding="utf-8")

    def wait_log(self, text, since=0):
        return self.wait(lambda line: text in line, text, since=since)[1]

    def reload(self, clusters=None):
        """Sends SIGHUP and returns the log line with the result."""
        if clusters is not None:
            self._write_config(clusters)
        mark = self.mark()
        self.signal(signal.SIGHUP)
        return self.wait(lambda line: "Configuration reloaded" in line or "Cannot reload" in line,
                         "the result of the reload", since=mark)[1]

    def get(self, path):
        return fetch(f"http://{self.address}{path}")

    def values(self, name, **labels):
        """Scrapes the service and returns the values of the matching series."""
        lines = self.get("/metrics")[1].splitlines()
        series = [SERIES.fullmatch(line) for line in lines if not line.startswith("#")]
        return [float(match[3]) for match in series if match[1] == "swimscope_" + name and
                labels.items() <= dict(LABEL.findall(match[2] or "")).items()]

    def wait_value(self, name, value, timeout=TIMEOUT, **labels):
        wait_until(lambda: self.values(name, **labels) == [value], f"{name} {labels} is {value}",
                   timeout)

    def count_descriptors(self):
        return len(os.listdir(f"/proc/{self.pid}/fd"))


class Prometheus(Process):
    """Scrapes `service` every two seconds and evaluates the shipped rules."""

    def __init__(self, host, folder, service):
        self._url = f"http://{host}:9090/api/v1/"
        config = Path(folder, "prometheus.yml")
        config.write_text(json.dumps({
            "global": {"scrape_interval": "2s", "evaluation_interval": "2s"},
            "rule_files": [str(ALERTS)],
            "scrape_configs": [{"job_name": "swimscope",
                                "static_configs": [{"targets": [service.address]}]}]}))
        super().__init__("prometheus", [
            program("prometheus", "prometheus"), f"--config.file={config}",
            f"--storage.tsdb.path={folder}/prometheus", f"--web.listen-address={host}:9090"], host)
        self.wait(lambda line: "Server is ready" in line, "the startup message")

    def api(self, path):
        status, body = fetch(self._url + path)
        if status != 200:
            raise AssertionError(f"{path}: {body}")
        return json.loads(body)["data"]

    def query(self, expression):
        return self.api("query?" + urllib.parse.urlencode({"query": expression}))["result"]

    def firing(self, name=None):
        return [alert for alert in self.api("alerts")["alerts"]
                if alert["state"] == "firing" and name in (None, alert["labels"]["alertname"])]
