"""Wrappers for the CLI's read-only commands with JSON output."""

import json
import re
import subprocess

from support.harness import TIMEOUT, JsonProcess, built, enter_host, wait_until
from support.networks import Hosts, place
from support.peers import SwimscopeNode
from support.schema import has_fields, parse_line, select


def poller_host():
    """Returns the poller's host, which faults never affect."""
    return Hosts.CONSOLE if place() == "hosts" else None


def bind_option():
    """Returns a --bind option that the nodes can reach."""
    return ["--bind", Hosts.CONSOLE if place() == "hosts" else "127.0.0.1"]


class Poller(JsonProcess):
    """Runs `swimscope-node COMMAND ADDRESS ... --json --watch INTERVAL` until it is killed."""

    def __init__(self, subcommand, *addresses, every="200ms", more=(), home=None):
        command = [built("SWIMSCOPE_NODE", "swimscope-node"), subcommand, *addresses, "--json",
                   "--watch", every, *(["--bind", home] if home else bind_option()), *more]
        super().__init__(f"swimscope-node {subcommand}", command, home or poller_host())

    def wait_finding(self, cause, about="", timeout=TIMEOUT, since=0):
        return self.wait(lambda e: e["event"] == "finding" and e["cause"] == cause and
                         about in json.dumps(e), f"a finding {cause} about {about}", timeout, since)

    def wait_listed(self, node, state=None, observer=None, timeout=TIMEOUT):
        """Waits for a member list that contains the node."""
        def lists_node(entry):
            return (entry["event"] == "memberList" and observer in (None, entry["observer"]) and
                    any(row["node"] == node and state in (None, row["state"])
                        for row in entry["members"]))
        return self.wait(lists_node, f"{observer or 'a node'} lists {node} {state or ''}", timeout)

    def notices(self, text):
        """Returns the notice events that contain `text`."""
        return self.seen(lambda e: e["event"] == "notice" and text in e["text"])

    def wait_notice(self, text, since=0):
        return self.wait(lambda e: e["event"] == "notice" and text in e["text"],
                         f"the notice '{text}'", since=since)


class CliRun:
    """Runs `swimscope-node COMMAND ADDRESS ... --json` and stores the status, objects and
    stderr."""

    def __init__(self, subcommand, *addresses, more=(), home=None):
        bind = ["--bind", home] if home else bind_option()
        command = [built("SWIMSCOPE_NODE", "swimscope-node"), subcommand, *addresses, "--json",
                   *([] if "--attach" in more else bind), *more]
        done = subprocess.run(command, stdin=subprocess.DEVNULL, capture_output=True, text=True,
                              timeout=TIMEOUT, check=False,
                              preexec_fn=enter_host(home or poller_host()))
        self.status = done.returncode
        self.errors = done.stderr
        self.objects = [parse_line(line) for line in done.stdout.splitlines()]

    @property
    def report(self):
        """The only object of a single run."""
        (report,) = self.objects
        return report

    def of(self, event, **fields):
        return [o for o in select(self.objects, event) if has_fields(o, fields)]

    def members(self):
        """Returns the rows of all member lists. `status` needs --all for them."""
        return [row for view in self.of("memberList") for row in view["members"]]

    def member_lists(self):
        """Returns polled node -> {node: state}."""
        return {view["observer"]: {row["node"]: row["state"] for row in view["members"]}
                for view in self.of("memberList")}


def suspects(process):
    """Returns the names of the nodes that failed a probe of `process`."""
    if isinstance(process, SwimscopeNode):
        return {event["node"] for event in process.events("suspected")}
    found = (re.search(r"Suspect (\S+) has failed", str(entry)) for entry in process.seen(bool))
    return {match[1] for match in found if match}


def is_healthy(run):
    return run.status == 0 and all(row["verdict"] == "alive" for row in run.of("verdict"))


def run_undisturbed(members, subcommand, *addresses, **more):
    """Runs the command against an undisturbed cluster. Under CPU load the nodes may briefly suspect
    each other, so the command is repeated if a node logged a suspicion."""
    runs = []

    def is_conclusive():
        runs.append(CliRun(subcommand, *addresses, **more))
        return is_healthy(runs[-1]) or not any(suspects(member) for member in members)

    wait_until(is_conclusive, f"a {subcommand} run without a suspicion")
    return runs[-1]
