"""Real Consul and Nomad agents for the interop tests.

`packaging/test --full` installs both from conda-forge. The binaries are looked up in the directory
named by SWIMSCOPE_HASHICORP and then on PATH. A test is skipped if its binary is missing.
Update checks are disabled, so the agents send no traffic outside the test's network.
"""

import json
import os
import shutil
import urllib.request

from support.harness import TIMEOUT, Process, unavailable, wait_until


def _find(name):
    path = os.pathsep.join(filter(None, [os.environ.get("SWIMSCOPE_HASHICORP"),
                                         os.environ.get("PATH")]))
    return shutil.which(name, path=path) or unavailable(f"{name} is not installed")


class _Agent(Process):
    """An agent with a JSON configuration file and an HTTP API. Its output is its log."""

    def __init__(self, program, option, name, address, http_port, scratch, config):
        self.name = name
        self._url = f"http://{address}:{http_port}/v1/"
        # The data directory depends only on the name, so a restarted agent keeps its node ID.
        data = os.path.join(scratch, f"{program}-{name}")
        with open(data + ".json", "w", encoding="utf-8") as file:
            json.dump({"data_dir": data, "disable_update_check": True, **config}, file)
        super().__init__(f"{program} agent {name}",
                         [_find(program), "agent", option, data + ".json"], address, env={
                             "CHECKPOINT_DISABLE": "1",
                             "GOMAXPROCS": "1"})
        wait_until(self._is_serving, f"{self.title} serves its HTTP API")

    def _is_serving(self):
        if not self.running():
            raise AssertionError(f"{self.title} exited during startup")
        try:
            return self.api("agent/self")
        except OSError:
            return False

    def api(self, path, body=None):
        """Returns the JSON response to GET /v1/PATH, or to PUT if `body` (bytes) is given."""
        request = urllib.request.Request(self._url + path, data=body,
                                         method="GET" if body is None else "PUT")
        opener = urllib.request.build_opener(urllib.request.ProxyHandler({}))
        with opener.open(request, timeout=TIMEOUT) as response:
            return json.loads(response.read() or "null")

    def status(self, name):
        """Returns the Serf status of a node ("alive", "left", ...), or "unknown"."""
        return self.members().get(name, {}).get("Status", "unknown")

    def alive(self):
        return {name for name, member in self.members().items() if member["Status"] == "alive"}

    def wait_status(self, name, status, timeout=TIMEOUT):
        wait_until(lambda: self.status(name) == status, f"{self.title} lists {name} as {status}",
                   timeout)

    def wait_leader(self):
        def leader():
            try:
                return self.api("status/leader")
            except OSError:
                return None
        wait_until(leader, f"{self.title} reports a Raft leader")


class ConsulAgent(_Agent):
    """A Consul client, or a server if `expect` (the number of servers) is positive.

    `address` and `wan_address` are the gossip endpoints. `config` adds configuration keys.
    """

    _STATUS = ("none", "alive", "leaving", "left", "failed")

    def __init__(self, name, address, scratch, join=(), expect=0, config=None):
        self.address = f"{address}:8301"
        self.wan_address = f"{address}:8302"
        server = {"server": True, "bootstrap_expect": expect} if expect else {}
        super().__init__("consul", "-config-file", name, address, 8500, scratch, {
            "node_name": name, "bind_addr": address, "client_addr": address,
            "retry_join": list(join), "retry_interval": "1s", "log_level": "debug",
            "ports": {"dns": -1}, **server, **(config or {})})

    def members(self, wan=False):
        """Returns name -> {"Addr", "Port", "Status", "Tags", ...} for the LAN or the WAN pool."""
        return {member["Name"]: {**member, "Status": self._STATUS[member["Status"]]}
                for member in self.api("agent/members" + ("?wan=1" if wan else ""))}


class NomadAgent(_Agent):
    """A Nomad server. Its gossip name is NAME.global; `advertise` overrides its advertised IP."""

    def __init__(self, name, address, scratch, join=(), expect=1, advertise=None):
        self.address = f"{address}:4648"
        super().__init__("nomad", "-config", name, address, 4646, scratch, {
            "name": name, "bind_addr": address,
            "advertise": dict.fromkeys(("http", "rpc", "serf"), advertise or address),
            "consul": {"server_auto_join": False, "auto_advertise": False},
            "server": {"enabled": True, "bootstrap_expect": expect,
                       **({"server_join": {"retry_join": list(join), "retry_interval": "1s"}}
                          if join else {})}})

    def members(self):
        """Returns gossip name -> {"Addr", "Port", "Status", "Tags", ...}."""
        return {member["Name"]: member for member in self.api("agent/members")["Members"]}
