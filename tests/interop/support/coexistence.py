"""Runs one variant of the coexistence matrix.

Two clusters of the variant run side by side. Swimscope performs each step on the trial cluster. The
control cluster is left alone while Swimscope observes, and meets an ordinary Go node when Swimscope
sends or joins. The trial must show no effect that the control lacks, unless docs/SECURITY.md
documents it."""

import dataclasses
import re
import signal

from support.harness import JsonProcess, built
from support.peers import PORT, endpoint
from support.strict_cluster import (NODE_COUNT, SETTLE_TICKS, STRANGER, ControlFailure, Effects,
                                    StrictCluster)

# Callbacks that the nodes also cause among themselves, at random times. A poll calls LocalState,
# and a ping calls AckPayload.
ROUTINE_CALLBACKS = {"AckPayload", "LocalState(join=false)", "MergeRemoteState(member)",
                     "NotifyAlive(member)", "NotifyPingComplete(member)"}
# The checks before a join take an ack, and the ping and the nack of a reverse probe.
JOIN_CHECK_PACKETS = 3
# The purposes of the steps, which a control with a restrictive Config can fail to achieve.
REQUESTED_CALLBACKS = {"message": {'NotifyMsg("udp")'},
                       "join": {'NotifyMsg("broadcast")', "NotifyLeave(stranger)",
                                "NotifyPingComplete(stranger)"}}
# A session first polls with memberlist's framing, which a TCP transport rejects.
FRAMING_ERROR = ("ERR", "unknown connection type N")
# Gossip targets are random, so the shares of the packets that two strangers take are compared only
# in a large sample, and with a margin.
MIN_PACKETS_FOR_SHARE = 100
SHARE_MARGIN = 0.25
POLL_ROUNDS = 8
# The time that the control has for each stage of a join. With the default Config, a node probes
# every member within 10 ticks.
CONTROL_TICKS = 16
# The time that Swimscope has for a stage that the control has completed. It only ends a broken run.
TRIAL_TICKS = 120


@dataclasses.dataclass(frozen=True)
class Variant:
    """A row of the matrix."""

    # "Field=value" for memberlist's Config. A value can contain {host}, {second_host}, {network}
    # (a CIDR with all hosts) and {members} (CIDRs of only the program's nodes).
    settings: tuple = ()
    # Further options of the strict peer.
    program: tuple = ()
    # Config.Name of the nodes, with {index} or {host}.
    name_format: str = "node-{index}"
    # The options that a user must give to every command of Swimscope, and those only for a join.
    options: tuple = ()
    join_options: tuple = ()
    # The causes of warnings that are true for this variant.
    findings: tuple = ()
    # A pattern for the true reason why Swimscope cannot send, or does not become or remain a member.
    reason: str = ""
    # True if a join without --force must wait for consent.
    needs_consent: bool = False
    # True if the stranger also edits its metadata.
    edits_metadata: bool = False
    # The number of nodes that a join may crash if the Go node's join crashes any.
    max_exits: int = NODE_COUNT
    is_in_default_suite: bool = False

    def fields(self):
        """Returns the names of the fields of Config that the variant changes."""
        names = {setting.partition("=")[0] for setting in self.settings}
        if self.name_format != Variant.name_format:
            names.add("Name")
        return names


class Swimscope(JsonProcess):
    """A command of swimscope-node against the seed of a cluster."""

    def __init__(self, cluster, variant, subcommand, *arguments):
        self.is_ipv6 = cluster.seed.address.startswith("[")
        if self.is_ipv6:
            bind = "[::1]:0"
        else:
            bind = endpoint(cluster.stranger_host, PORT if subcommand == "join" else 0)
        command = [built("SWIMSCOPE_NODE", "swimscope-node"), subcommand, cluster.seed.address,
                   *arguments, "--json", "--bind", bind, *variant.options]
        super().__init__(f"swimscope-node {subcommand}", command, cluster.stranger_host)

    def warnings(self):
        """Returns cause -> text for all findings above the info level."""
        findings = self.events("finding")
        for report in self.events("report"):
            findings += report["findings"]
        return {f["cause"]: f["text"] for f in findings if f["severity"] != "info"}

    def explanations(self):
        """Returns the texts in which a user finds the reason for a failure."""
        lines = self.seen(lambda e: e["event"] in ("connection", "notice", "diagnosis", "finding"))
        texts = [line["text"] for line in lines]
        texts += [line["line"] for line in self.seen(lambda e: "line" in e)]
        return list(dict.fromkeys(texts))

    def tail(self):
        return "\n".join("    " + text for text in self.explanations()[-10:])


class GoJoiner:
    """The control of a join."""

    def __init__(self, cluster, node):
        self._seed = cluster.seed
        self._node = node

    def join(self):
        self._node.try_command("join", f"{self._seed.name}/{self._seed.address}")

    def broadcast(self, text):
        self._node.try_command("broadcast", text)

    def edit(self, meta):
        self._node.try_command("meta", meta)

    def leave(self):
        self._node.try_command("leave")
        self._node.kill()


class SwimscopeJoiner:
    def __init__(self, cluster, variant):
        self._cluster = cluster
        self._variant = variant
        self.process = None

    def join(self):
        self.process = Swimscope(self._cluster, self._variant, "join", "--name", STRANGER,
                                 "--force", *self._variant.join_options)
        self.process.wait(self._is_outcome, "the outcome of the join")

    def _is_outcome(self, line):
        if line["event"] == "connection" and line["state"] in ("joined", "refused", "observing"):
            return True
        return line["event"] == "diagnosis"

    def is_refused(self):
        return bool(self.process.events("connection", state="refused"))

    def broadcast(self, text):
        self.process.write_line(f"broadcast {text}")

    def edit(self, meta):
        self.process.write_line(f"meta {meta}")

    def leave(self):
        if not self._cluster.survivors():
            self.process.wait_event("connection", state="observing")
        self.process.write_line("quit")
        self.process.wait_exit()


# The stages of a join, as (description, condition on a node's tick, quantifier).
LISTED = ("all nodes list the stranger", lambda tick: STRANGER in tick["members"], all)
PROBED = ("all nodes have probed the stranger",
          lambda tick: "NotifyPingComplete(stranger)" in tick["callbacks"], all)
# Random gossip can miss a node.
HEARD = ("a node has received the broadcast",
         lambda tick: 'NotifyMsg("broadcast")' in tick["callbacks"], any)
UPDATED = ("all nodes have the new metadata",
           lambda tick: "NotifyUpdate(stranger)" in tick["callbacks"], all)
REMOVED = ("no node lists the stranger", lambda tick: STRANGER not in tick["members"], all)


def run_join(cluster, variant, joiner, expected=()):
    """Joins, broadcasts and leaves. Returns the descriptions of the completed stages."""
    completed = []

    def run_stage(description, condition, quantifier):
        is_expected = description in expected and not joiner.is_refused()
        if cluster.run_until(condition, TRIAL_TICKS if is_expected else CONTROL_TICKS, quantifier):
            completed.append(description)

    joiner.join()
    run_stage(*LISTED)
    run_stage(*PROBED)
    joiner.broadcast("broadcast")
    run_stage(*HEARD)
    if variant.edits_metadata:
        joiner.edit("edited")
        run_stage(*UPDATED)
    joiner.leave()
    run_stage(*REMOVED)
    return completed


@dataclasses.dataclass
class Step:
    name: str
    trial: Effects
    control: Effects
    # The number of packets with broadcasts that Swimscope may take. None compares the shares.
    max_lost_packets: int

    @property
    def max_framing_errors(self):
        """One per session. `doctor` tries three requests with memberlist's framing."""
        return {"message": 2, "doctor": 3}.get(self.name, 1)


class VariantRun:
    """Collects all failures of a variant, so that one run shows every affected step."""

    def __init__(self, variant, network):
        self._variant = variant
        self._control = StrictCluster("control", variant, network)
        self._trial = StrictCluster("trial", variant, network)
        self._go_node = self._control.start_stranger()
        self._steps = []
        self.failures = []

    def run(self):
        """Raises ControlFailure if the variant is broken by itself."""
        self._settle()
        self._run_step("status", self._status, 0)
        self._run_step("doctor", self._doctor, 0)
        self._run_step("observe", self._observe, 0)
        self._run_step("observe-tcp", lambda step: self._observe(step, "--tcp-only", rounds=3), 0)
        self._run_step("message", self._send_messages, 0)
        if self._variant.needs_consent:
            self._run_step("unconfirmed-join", self._join_without_consent, JOIN_CHECK_PACKETS)
        # The late nacks of this step would count toward the next one.
        self._run_step("always-ping", lambda step: self._observe(step, "--always-ping"), float("inf"))
        self._judge_steps()
        self._join()
        self._judge_steps()

    def _fail(self, step, text):
        self.failures.append(f"{step}: {text}")

    def _settle(self):
        self._trial.run_for(SETTLE_TICKS)

    def _run_step(self, name, action, max_lost_packets):
        trial_start, control_start = self._trial.mark(), self._control.mark()
        action(name)
        self._settle()
        control = self._control.measure(control_start)
        if control.problems() or control.exits:
            raise ControlFailure(f"the nodes report {[*control.problems(), *control.exits][0]}")
        self._steps.append(Step(name, self._trial.measure(trial_start), control, max_lost_packets))

    def _start(self, subcommand, *arguments):
        return Swimscope(self._trial, self._variant, subcommand, *arguments)

    def _check_warnings(self, step, process):
        for cause, text in process.warnings().items():
            if cause not in self._variant.findings:
                self._fail(step, f"Swimscope reports {cause}: {text}")

    def _check_no_udp(self, step, traffic):
        if traffic["packetsSent"]:
            self._fail(step, f"Swimscope sent {traffic['packetsSent']} UDP packets")

    def _doctor(self, step):
        process = self._start("doctor")
        process.wait_exit()
        _, report = process.wait_event("report")
        self._check_no_udp(step, report["traffic"])

    def _status(self, step):
        process = self._start("status")
        process.wait_exit()
        _, report = process.wait_event("report")
        self._check_warnings(step, process)
        self._check_no_udp(step, report["traffic"])
        alive = [verdict for verdict in report["verdicts"] if verdict["verdict"] == "alive"]
        if len(alive) != NODE_COUNT or not (report["ok"] or self._variant.findings):
            self._fail(step, f"Swimscope reports {len(alive)} alive nodes: {report['text']}")

    def _observe(self, step, *options, rounds=POLL_ROUNDS):
        process = self._start("status", "--watch", "1s", *options)
        process.wait(lambda e: e["event"] == "poll" and e["round"] >= rounds, f"{rounds} rounds")
        process.signal(signal.SIGINT)
        process.wait_exit()
        self._check_warnings(step, process)
        if "--always-ping" not in options:
            self._check_no_udp(step, process.events("traffic")[-1])

    def _send_messages(self, step):
        for transport, options in (("tcp", ()), ("udp", ("--udp",))):
            def is_delivered(tick):
                return f'NotifyMsg("{transport}")' in tick["callbacks"]

            seed = self._control.seed
            self._go_node.try_command("send", transport, seed.name, seed.address, transport)
            process = self._start("send", transport, *options)
            status = process.wait_exit()
            if not self._control.run_until(is_delivered, SETTLE_TICKS, any):
                continue
            if status != 0 and self._is_true_reason(str(process.seen(bool))):
                continue
            if status != 0 or not self._trial.run_until(is_delivered, TRIAL_TICKS, any):
                self._fail(step, f"the {transport} message did not arrive: {process.seen(bool)}")

    def _join_without_consent(self, step):
        process = self._start("join", "--name", STRANGER)
        _, state = process.wait(lambda e: e["event"] == "connection" and
                                e["state"] in ("joined", "refused"), "the outcome of the join")
        if state["state"] != "refused":
            self._fail(step, "Swimscope has joined without consent")
        self._trial.run_for(CONTROL_TICKS)
        process.kill()

    def _join(self):
        start = self._control.mark()
        expected = run_join(self._control, self._variant, GoJoiner(self._control, self._go_node))
        self._control.run_for(SETTLE_TICKS)
        control = self._control.measure(start)

        # Which nodes survive a crash is random, so the control then predicts no stage.
        if control.exits:
            expected = []
        joiner = SwimscopeJoiner(self._trial, self._variant)
        start = self._trial.mark()
        completed = run_join(self._trial, self._variant, joiner, expected)
        self._settle()
        trial = self._trial.measure(start)
        self._steps.append(Step("join", trial, control, None))

        explanations = joiner.process.explanations()
        print(f"join: the Go node completed {expected}\n"
              f"join: Swimscope completed {completed}, and reported {explanations}")
        if LISTED[0] in completed and not trial.exits:
            self._check_warnings("join", joiner.process)
            for stage in expected:
                if stage not in completed:
                    self._fail("join", f"only with the Go node, {stage}")
        elif not any(self._is_true_reason(text) for text in explanations):
            self._fail("join", f"Swimscope is no member, and gives no true reason: {explanations}")

    def _is_true_reason(self, text):
        return self._variant.reason and re.search(self._variant.reason, text)

    def _judge_steps(self):
        self._settle()
        for step in self._steps:
            self._trial.count_losses(step.trial)
            self._control.count_losses(step.control)
            print(f"{step.name}: trial {step.trial.describe()}\n"
                  f"{step.name}: control {step.control.describe()}")
            for failure in compare_effects(step, self._variant):
                self._fail(step.name, failure)
        self._steps.clear()


def compare_effects(step, variant):
    """Yields the harm that only the trial shows."""
    trial, control = step.trial, step.control
    # After the first crash, the number of further ones is random.
    allowed_exits = variant.max_exits if control.exits else 0
    if len(trial.exits) > allowed_exits:
        yield f"{len(trial.exits)} nodes exited instead of {allowed_exits}: {trial.exits}"
    # The survivors of a crash log its consequences.
    if trial.exits:
        return

    for (level, text), count in trial.problems().items():
        is_documented = (level, text) == FRAMING_ERROR and count <= step.max_framing_errors
        if (level, text) not in control.log and not is_documented:
            yield f"the nodes logged {count} times: [{level}] {text[:200]}"
    allowed = ROUTINE_CALLBACKS | REQUESTED_CALLBACKS.get(step.name, set())
    for callback, count in trial.callbacks.items():
        if callback not in allowed and callback not in control.callbacks:
            yield f"the nodes received {count} calls of {callback}"

    taken = f"Swimscope took {trial.lost_packets} of {trial.packet_count()} packets with broadcasts"
    if step.max_lost_packets is not None:
        if trial.lost_packets > control.lost_packets + step.max_lost_packets:
            yield f"{taken}, expected at most {step.max_lost_packets}"
    elif not control.exits and min(trial.packet_count(),
                                   control.packet_count()) >= MIN_PACKETS_FOR_SHARE:
        control_share = control.lost_packets / control.packet_count()
        if trial.lost_packets / trial.packet_count() > control_share + SHARE_MARGIN:
            yield f"{taken}, and the Go node {control.lost_packets} of {control.packet_count()}"
