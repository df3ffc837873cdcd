"""Wrappers for the programs that the tests run as cluster nodes."""

import json
import os
import subprocess
import time
import urllib.request

from support.harness import (TIMEOUT, JsonProcess, Process, built, built_if_possible, program,
                             wait_until)

PORT = 7946


def generation_of_this_run():
    """Returns "old" (the distribution's packages) or "new" (the latest releases)."""
    return os.environ.get("SWIMSCOPE_GENERATION", "old")


def endpoint(address, port):
    return f"[{address}]:{port}" if ":" in address else f"{address}:{port}"


class SwimscopeNode(JsonProcess):
    """A swimscope-node process with JSON output."""

    def __init__(self, name, address, join=(), app="plain", timing="local", keys=(), tags=None,
                 meta=None, label=None, port=PORT, more=()):
        self.name = name
        self.address = endpoint(address, port)
        command = [built("SWIMSCOPE_NODE", "swimscope-node"), "--json", "--name", name, "--bind",
                   self.address, "--timing", timing, "--app", app]
        for seed in join:
            command += ["--join", seed]
        for key in keys:
            command += ["--key", key]
        for key, value in (tags or {}).items():
            command += ["--tag", f"{key}={value}"]
        if meta is not None:
            command += ["--meta", meta]
        if label is not None:
            command += ["--label", label]
        if app == "plain":
            # Joining an unknown program needs consent.
            command.append("--force")
        super().__init__(f"Swimscope node {name}", [*command, *more], address)
        self.wait_event("started")

    def try_command(self, line, timeout=TIMEOUT):
        """Sends a console command and returns its final result."""
        since = self.mark()
        self.write_line(line)
        _, result = self.wait(lambda e: e["event"] == "result" and e.get("final", True),
                              f"the result of '{line[:60]}'", timeout, since)
        return result

    def execute(self, line, timeout=TIMEOUT):
        result = self.try_command(line, timeout)
        if not result.get("ok"):
            raise AssertionError(f"{self.title} refused '{line[:60]}': {result}")
        return result

    def members(self):
        """Returns name -> member object, from the members command."""
        return {m["node"]: m for m in self.execute("members")["members"]}

    def alive(self):
        return {n for n, m in self.members().items() if m["state"] == "alive"}

    def text_of(self, entry):
        """Returns the payload of a message or event, whether it was printed as text or hex."""
        if "hex" in entry:
            return bytes.fromhex(entry["hex"]).decode(errors="replace")
        return entry.get("text", "")

    def wait_text(self, text, timeout=TIMEOUT, since=0):
        return self.wait(lambda e: e["event"] == "message" and e["direction"] == "in" and
                         text in self.text_of(e),
                         f"a message with {len(text)} bytes '{text[:40]}'", timeout, since)

    def wait_sent(self, result):
        """Returns the message of a command once its evidence is complete."""
        return self.wait_event("message", commandId=result["id"], pending=False)[1]

    def no_problems(self, names=None, since=0):
        """Returns whether none of these nodes was suspected or declared dead."""
        return not self.seen(lambda e: e["event"] in ("suspected", "died") and
                             (names is None or e.get("node") in names), since)


class DemoCluster(Process):
    """The demo cluster. Other programs join at `address`. `directory` receives the example
    programs that it offers."""

    names = ("web-1", "web-2", "api-1", "db-1", "db-2", "cache-1")

    def __init__(self, directory, app="plain", timing="local", label="", host="127.0.0.1"):
        command = [built("SWIMSCOPE_DEMO_HOST", "demo_host"), app, timing, label, directory]
        super().__init__("the demo cluster", command, host)
        _, line = self.wait(lambda line: line.startswith("address "), "the join address")
        self.address = line.split()[1]

    def execute(self, line):
        since = self.mark()
        self.write_line(line)
        self.wait(lambda result: result == "ok", f"the result of '{line}'", since=since)


class SerfAgent(Process):
    """A Serf agent of either generation. Its output is its log."""

    def __init__(self, name, address, join=(), key=None, tags=None, timing="local", handler=None,
                 port=PORT, generation=None, options=()):
        self.name = name
        self.address = endpoint(address, port)
        self.generation = generation or generation_of_this_run()
        if self.generation == "new":
            self.path = built_if_possible("SWIMSCOPE_SERF_NEW", "the latest Serf")
        else:
            self.path = program("serf", "serf")
        # Any offset works. This one gives the usual RPC port 7373 for gossip port 7946.
        self._rpc = f"-rpc-addr={endpoint(address, port - 573)}"
        command = [self.path, "agent", f"-node={name}", f"-bind={self.address}",
                   self._rpc, f"-profile={timing}", "-log-level=debug"]
        command += [f"-join={seed}" for seed in join]
        command += [f"-tag={k}={v}" for k, v in (tags or {}).items()]
        if key:
            command.append(f"-encrypt={key}")
        if handler:
            command.append(f"-event-handler={handler}")
        command += options
        super().__init__(f"{self.generation} serf agent {name}", command, address)
        self.wait(lambda line: "Serf agent running" in line, "the startup message")
        wait_until(lambda: self.try_rpc("members").returncode == 0,
                   f"{name} responds on its RPC port")

    def try_rpc(self, command, *arguments):
        return subprocess.run([self.path, command, self._rpc, *arguments], capture_output=True,
                              text=True, timeout=TIMEOUT, check=False)

    def rpc(self, command, *arguments):
        result = self.try_rpc(command, *arguments)
        if result.returncode != 0:
            raise AssertionError(f"serf {command} {' '.join(arguments)} at {self.name}: "
                                 f"{result.stdout} {result.stderr}")
        return result.stdout

    def keys(self, *arguments):
        """Repeats `serf keys` until every node has responded, and returns its output. The query is
        gossiped and can miss a node; repeating it is harmless."""
        outputs = []

        def all_responded():
            result = self.try_rpc("keys", *arguments)
            outputs.append(result.stdout + result.stderr)
            return result.returncode == 0

        try:
            wait_until(
                all_responded,
                f"all nodes respond to serf keys {arguments[0].split('=')[0]} at {self.name}")
        except AssertionError as error:
            raise AssertionError(f"{error}: {outputs[-1]}") from None
        return outputs[-1]

    def members(self):
        """name -> {"addr", "status", "tags", ...}"""
        listed = json.loads(self.rpc("members", "-format=json"))["members"]
        return {m["name"]: m for m in listed}

    def status(self, name):
        return self.members().get(name, {}).get("status", "unknown")

    def wait_status(self, name, status, timeout=TIMEOUT):
        """Waits until `serf members` shows the status and returns the time (up to 0.2 s late)."""
        wait_until(lambda: self.status(name) == status, f"{self.name} lists {name} as {status}",
                   timeout)
        return time.monotonic()

    def wait_log(self, text, timeout=TIMEOUT, since=0):
        # The log messages of the two generations differ only in capitalization.
        return self.wait(lambda line: text.lower() in line.lower(), f"'{text}' in its log",
                         timeout, since)[0]

    def alive(self):
        return {n for n, m in self.members().items() if m["status"] == "alive"}


class Alertmanager(Process):
    """The distribution's Alertmanager, which always uses LAN timing."""

    def __init__(self, title, address, scratch, join=(), options=()):
        self.address = f"{address}:{PORT}"
        self._web = f"{address}:9093"
        folder = os.path.join(scratch, title)
        os.makedirs(folder)
        config = os.path.join(folder, "config.yml")
        with open(config, "w", encoding="utf-8") as file:
            file.write("route:\n  receiver: discard\nreceivers:\n  - name: discard\n")
        command = [program("prometheus-alertmanager", "prometheus-alertmanager"),
                   f"--config.file={config}", f"--storage.path={folder}",
                   f"--cluster.listen-address={self.address}",
                   f"--web.listen-address={self._web}", "--log.level=debug"]
        command += [f"--cluster.peer={seed}" for seed in join]
        command += options
        super().__init__(f"alertmanager {title}", command, address)
        wait_until(self._is_serving, f"{title} serves its API")
        self.name = self.status()["name"]

    def _is_serving(self):
        if not self.running():
            raise AssertionError(f"{self.title} exited during startup")
        try:
            return bool(self.status()["peers"])
        except OSError:
            return False

    def _api(self, path, body=None):
        request = urllib.request.Request(
            f"http://{self._web}/api/v2/{path}", headers={"Content-Type": "application/json"},
            data=None if body is None else json.dumps(body).encode())
        with urllib.request.urlopen(request, timeout=TIMEOUT) as response:
            return json.load(response)

    def status(self):
        return self._api("status")["cluster"]

    def peers(self):
        """Returns name -> host:port for all listed peers, including this one."""
        return {p["name"]: p["address"] for p in self.status()["peers"]}

    def wait_peers(self, names, timeout=TIMEOUT):
        wait_until(lambda: set(self.peers()) == set(names), f"{self.title} lists {sorted(names)}",
                   timeout)
        return time.monotonic()

    def silence(self, comment):
        now = time.time()
        def text(seconds):
            return time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime(now + seconds))
        body = {"matchers": [{"name": "alertname", "value": "Interop", "isRegex": False}],
                "startsAt": text(0), "endsAt": text(3600), "createdBy": "interop",
                "comment": comment}
        return self._api("silences", body)["silenceID"]


def old_go_peer_path():
    """Returns the path of the Go peer on Debian's memberlist. Skips the test if it is not built."""
    return program(os.environ.get("SWIMSCOPE_GOPEER", ""),
                   "golang-go and golang-github-hashicorp-memberlist-dev")


class GoPeer(JsonProcess):
    """gopeer/main.go, a plain memberlist program, built with 0.2.2 or the latest release."""

    def __init__(self, name, address, join=None, key=None, meta=None, timing="local", label=None,
                 skip_label_check=False, state=0, extra=0, port=PORT, generation=None, relay=False,
                 store=False, burst=False, retransmits=None):
        self.name = name
        self.address = endpoint(address, port)
        self.generation = generation or generation_of_this_run()
        if self.generation == "new":
            path = built_if_possible("SWIMSCOPE_GOPEER_NEW", "the Go peer on the latest memberlist")
        else:
            path = old_go_peer_path()
        command = [path, "-name", name, "-bind", address, "-port", str(port), "-timing", timing]
        for option, value in (("-join", join), ("-key", key), ("-meta", meta), ("-label", label),
                              ("-state", state), ("-extra", extra), ("-retransmits", retransmits)):
            if value:
                command += [option, str(value)]
        if relay:
            command.append("-relay")
        if burst:
            command.append("-burst")
        if store:
            command.append("-store")
        if skip_label_check:
            command.append("-skip-label-check")
        super().__init__(f"{self.generation} go peer {name}", command, address)
        self.wait_event("started")
        if join:
            self.wait(lambda e: e["event"] in ("done", "error"), "the join result")

    def try_command(self, line):
        since = self.mark()
        self.write_line(line)
        return self.wait(lambda e: e["event"] in ("done", "error"), f"the result of '{line[:60]}'",
                         since=since)[1]

    def execute(self, line):
        response = self.try_command(line)
        if response["event"] != "done":
            raise AssertionError(f"{self.title} failed to run '{line[:60]}': {response['reason']}")

    def members(self):
        since = self.mark()
        self.execute("members")
        return {m["node"]: m for m in self.events("member", since)}

    def alive(self):
        return {n for n, m in self.members().items() if m["state"] == "alive"}


class DskitPeer(JsonProcess):
    """dskitpeer/main.go, a node that gossips like Loki, Mimir, Tempo and Cortex."""

    def __init__(self, name, address, join=None, zone="", state="ACTIVE", options=()):
        self.name = name
        self.address = endpoint(address, PORT)
        command = [built_if_possible("SWIMSCOPE_DSKITPEER", "the peer on Grafana's dskit"),
                   f"-memberlist.nodename={name}", "-memberlist.randomize-node-name=false",
                   f"-memberlist.bind-addr={address}", f"-memberlist.bind-port={PORT}",
                   f"-memberlist.advertise-addr={address}", f"-zone={zone}", f"-state={state}",
                   *options]
        if join:
            command.append(f"-memberlist.join={join}")
        super().__init__(f"dskit peer {name}", command, address)
        self.wait_event("started")


def wait_converged(peers, names, timeout=TIMEOUT):
    """Waits until each peer lists exactly `names` as alive. Returns the elapsed seconds."""
    start = time.monotonic()
    for peer in peers:
        wait_until(lambda p=peer: p.alive() == set(names),
                   f"{peer.title} lists {sorted(names)} as alive", timeout)
    return time.monotonic() - start


def wait_left(agents, name):
    """Waits until a graceful leave is complete, and returns an agent that lists the node as left.

    Serf occasionally shows a graceful leave as failed on single agents (protocol.md 8.5).
    """
    def left_agent():
        statuses = [agent.status(name) for agent in agents]
        complete = "left" in statuses and set(statuses) <= {"left", "failed"}
        return agents[statuses.index("left")] if complete else None
    return wait_until(left_agent, f"{name} has left")
