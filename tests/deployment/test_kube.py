"""`swimscope-node status --kube` against Serf pods on a real kubelet."""

import itertools
import json
import os
import pty
import select
import shutil
import signal
import subprocess
import time

from commands import NODE, SandboxCase, run, try_run
from images import WITH_SHELL, WITHOUT_SHELL
from kube_cluster import HOST_IP, Namespace, start_cluster
from support.harness import TIMEOUT, JsonProcess, assert_stays, wait_until

EXIT_FINDING = 1
EXIT_ERROR = 3
EXIT_INCONCLUSIVE = 4
# Age at which a pod must have joined, and the interval at which the pods are listed.
JOIN_SECONDS = 60
REFRESH_SECONDS = 10
READ_ONLY = {"readOnlyRootFilesystem": True, "runAsUser": 10001}
RESTRICTED = {**READ_ONLY, "runAsNonRoot": True, "allowPrivilegeEscalation": False,
              "capabilities": {"drop": ["ALL"]}, "seccompProfile": {"type": "RuntimeDefault"}}

_namespace_numbers = itertools.count()


def setUpModule():
    start_cluster()
    UnjoinedPodTest.start_pods()


def alive_nodes(report):
    """Maps each node whose last verdict is "alive" to its pod."""
    last = {event["node"]: event for event in report["verdicts"]}
    return {node: event.get("pod") for node, event in last.items() if event["verdict"] == "alive"}


def pods_check(report):
    checks = report["checks"]
    return next(check["text"] for check in checks if check["name"] == "pods")


class KubeCase(SandboxCase):
    def make_namespace(self, pods, image=WITH_SHELL, **ports):
        namespace = Namespace(f"test-{next(_namespace_numbers)}", **ports)
        self.addCleanup(namespace.delete_pods)
        for pod in pods:
            namespace.add_pod(pod, image)
        return namespace

    def status(self, target, *options, expected_status=0):
        """Returns the report of one run."""
        done = try_run(NODE, "status", "--json", "--kube", target, *options)
        self.assertEqual(done.returncode, expected_status, done.stdout[-3000:] + done.stderr)
        return json.loads(done.stdout)

    def assert_shows(self, pods, target, *options):
        self.assertEqual(alive_nodes(self.status(target, *options)),
                         {f"node-{pod}": pod for pod in pods})

    def assert_error(self, pattern, target, *options, env=None):
        started = time.monotonic()
        done = try_run(NODE, "status", "--kube", target, *options, env=env)
        self.record(f"error after {time.monotonic() - started:.1f} s")
        self.assertEqual(done.returncode, EXIT_ERROR, done.stdout + done.stderr)
        self.assertRegex(done.stderr, pattern)


class TargetTest(KubeCase):
    def test_each_kind_finds_the_pods_and_the_named_port(self):
        namespace = self.make_namespace(["a", "b"], port=8301, port_name="serflan-tcp")
        self.assert_shows(["a", "b"], namespace.service, "--upload")
        self.assert_shows(["a", "b"], f"{namespace.name}/statefulset/gossip", "--upload")
        self.assertEqual(alive_nodes(self.status(f"{namespace.name}/pod/b", "--upload")),
                         {"node-a": None, "node-b": "b"})

    def test_explicit_port_in_the_namespace_of_the_context(self):
        namespace = self.make_namespace(["a"], port=7000)
        run("kubectl", "config", "set-context", "other", "--cluster=test", "--user=admin",
            f"--namespace={namespace.name}")
        self.assert_shows(["a"], "svc/gossip:7000", "--kube-context", "other", "--upload")

    def test_a_member_that_is_not_a_selected_pod_is_only_a_check(self):
        namespace = self.make_namespace(["a"])
        namespace.add_pod("outside", app="other")
        report = self.status(namespace.service, "--upload")
        self.assertEqual(alive_nodes(report), {"node-a": "a", "node-outside": None})
        self.assertEqual(report["findings"], [])
        self.assertIn("node-outside", pods_check(report))


class AccessTest(KubeCase):
    def test_a_pod_with_a_shell_needs_one_upload(self):
        namespace = self.make_namespace(["a"])
        self.assert_error("--upload", namespace.service)
        self.assertEqual(namespace.uploads("a"), [])
        self.assert_shows(["a"], namespace.service, "--upload")
        self.assertTrue(namespace.uploads("a"))
        self.assert_shows(["a"], namespace.service)
        self.assertEqual(namespace.debug_containers(), [])

    def test_pods_without_a_shell_need_one_debug_container(self):
        namespace = self.make_namespace(["b", "c"], WITHOUT_SHELL)
        self.assert_error("--kube-debug", namespace.service, "--upload")
        self.assertEqual(namespace.debug_containers(), [])
        self.assert_shows(["b", "c"], namespace.service, "--kube-debug")
        # The container is reused even if its pod is no longer the first in the list.
        namespace.add_pod("a", WITHOUT_SHELL)
        self.assert_shows(["a", "b", "c"], namespace.service, "--kube-debug")
        self.assert_shows(["a", "b", "c"], namespace.service)
        self.assertEqual([image for _, image in namespace.debug_containers()], ["busybox"])

    def test_a_pod_with_a_shell_is_preferred_to_a_debug_container(self):
        namespace = self.make_namespace(["a"], WITHOUT_SHELL)
        namespace.add_pod("b", WITH_SHELL)
        self.assert_shows(["a", "b"], namespace.service, "--upload", "--kube-debug")
        self.assertEqual(namespace.debug_containers(), [])

    def test_a_read_only_root_with_a_volume_needs_no_debug_container(self):
        namespace = self.make_namespace([])
        namespace.add_pod("a", security=READ_ONLY, volume="/srv/chunks")
        self.assert_shows(["a"], namespace.service, "--upload")
        self.assertRegex(namespace.uploads("a")[0], "^/srv/chunks/")
        self.assertEqual(namespace.debug_containers(), [])

    def test_a_read_only_root_without_a_volume_needs_a_debug_container(self):
        namespace = self.make_namespace([])
        namespace.add_pod("a", security=READ_ONLY)
        self.assert_error("--kube-debug", namespace.service, "--upload")
        self.assert_shows(["a"], namespace.service, "--kube-debug", "--kube-image", WITH_SHELL)
        self.assertEqual(namespace.debug_containers(), [("a", WITH_SHELL)])

    def test_the_restricted_pod_security_standard_admits_the_debug_container(self):
        namespace = self.make_namespace([])
        namespace.kubectl("label", "namespace", namespace.name,
                          "pod-security.kubernetes.io/enforce=restricted")
        namespace.add_pod("a", WITHOUT_SHELL, security=RESTRICTED)
        with self.assertRaisesRegex(AssertionError, "violates PodSecurity"):
            namespace.kubectl("debug", "a", "--image=busybox")
        self.assert_shows(["a"], namespace.service, "--kube-debug")


class QuestionTest(KubeCase):
    QUESTION = "[y/N]"

    def answer(self, namespace, reply, expected_status, questions=1, before_reply=lambda: None):
        """Runs `status` on a terminal and answers its questions. Returns the output."""
        terminal, device = pty.openpty()
        self.addCleanup(os.close, terminal)
        child = subprocess.Popen(["setsid", "--ctty", NODE, "status", "--kube", namespace.service],
                                 stdin=device, stdout=device, stderr=device)
        self.addCleanup(child.wait)
        self.addCleanup(child.kill)
        os.close(device)
        output = ""
        answered = 0
        while select.select([terminal], [], [], TIMEOUT)[0]:
            try:
                output += os.read(terminal, 4096).decode(errors="replace")
            except OSError:  # The child has closed the terminal.
                break
            if output.count(self.QUESTION) > answered:
                if answered == 0:
                    before_reply()
                os.write(terminal, f"{reply}\n".encode())
                answered += 1
        self.assertEqual(answered, questions, output)
        self.assertEqual(child.wait(TIMEOUT), expected_status, output)
        return output

    def test_asks_once_before_an_upload(self):
        namespace = self.make_namespace(["a"])
        self.answer(namespace, "n", EXIT_ERROR)
        self.assertEqual(namespace.uploads("a"), [])
        self.assertIn("node-a", self.answer(namespace, "y", 0))

    def test_asks_once_before_adding_a_debug_container(self):
        namespace = self.make_namespace(["a"], WITHOUT_SHELL)
        self.assertRegex(self.answer(namespace, "", EXIT_ERROR), r"cannot\s+(be\s+)?remove")
        self.assertEqual(namespace.debug_containers(), [])
        self.assertIn("node-a", self.answer(namespace, "y", 0))

    def test_an_approval_stays_with_the_named_pod(self):
        namespace = self.make_namespace(["b"], WITHOUT_SHELL)
        self.answer(namespace, "y", 0, before_reply=lambda: namespace.add_pod("a", WITHOUT_SHELL))
        self.assertEqual(namespace.debug_containers(), [("b", "busybox")])

    def test_asks_again_if_the_named_pod_is_gone(self):
        namespace = self.make_namespace(["a"], WITHOUT_SHELL)

        def replace_pod():
            namespace.add_pod("b", WITHOUT_SHELL, join=False)
            namespace.kubectl("delete", "pod", "a")

        output = self.answer(namespace, "y", 0, questions=2, before_reply=replace_pod)
        self.assertRegex(output, f"Pod a has ended.* to pod {namespace.name}/b")


class WatchTest(KubeCase):
    def watch(self, namespace, option):
        watch = JsonProcess("watch", [NODE, "status", "--json", "--watch", "1s", "--kube",
                                      namespace.service, option], HOST_IP)
        watch.wait_event("status", healthy=True)
        return watch

    def test_a_new_pod_gets_its_name(self):
        namespace = self.make_namespace(["a"])
        watch = self.watch(namespace, "--upload")
        namespace.add_pod("b")
        watch.wait_event("verdict", node="node-b", pod="b")

    def test_moves_to_another_pod_with_a_shell(self):
        namespace = self.make_namespace(["a", "b"])
        watch = self.watch(namespace, "--upload")
        used, = filter(namespace.uploads, ["a", "b"])
        namespace.kubectl("delete", "pod", used)
        remaining, = namespace.pods()
        watch.wait_event("memberList", since=watch.mark(), observer=f"node-{remaining}")
        self.assertTrue(namespace.uploads(remaining))
        self.assertEqual(namespace.debug_containers(), [])

    def test_a_failure_during_a_connection_gap_has_an_estimated_start(self):
        namespace = self.make_namespace(["a", "b", "c"])
        watch = self.watch(namespace, "--upload")
        watch.signal(signal.SIGSTOP)
        namespace.kubectl("delete", "pod", "a", "--now")
        for pod in namespace.pods().values():
            members = (NODE, "members", "--json", pod["status"]["podIP"])
            wait_until(lambda: [len(view["members"]) for view in
                                json.loads(try_run(*members).stdout)["memberLists"]] == [2],
                       "node-a is reaped", 120)
        watch.signal(signal.SIGCONT)
        finding = watch.wait_event("finding", cause="dead")[1]
        self.assertTrue(finding["sinceBefore"], finding)

    def test_a_debug_container_ends_with_its_pod_and_is_not_added_again(self):
        namespace = self.make_namespace(["a", "b"], WITHOUT_SHELL)
        watch = self.watch(namespace, "--kube-debug")
        (used, _), = namespace.debug_containers()
        mark = watch.mark()
        # A container that ignores SIGTERM would block the deletion for the whole grace period.
        namespace.kubectl("delete", "pod", used, "--timeout=20s")
        watch.wait(lambda entry: "--kube-debug" in str(entry), "the missing permission", since=mark)
        assert_stays(lambda: watch.running() and not namespace.debug_containers(),
                     "the session waits and adds no container", REFRESH_SECONDS + 2)


class ErrorTest(KubeCase):
    def test_missing_kubectl(self):
        os.symlink(shutil.which("sh"), f"{self.scratch}/sh")
        self.assert_error("Cannot .*kubectl", "svc/gossip", env={"PATH": self.scratch})

    def test_missing_context_object_or_pods(self):
        namespace = self.make_namespace([])
        self.assert_error("context.*typo", namespace.service, "--kube-context", "typo")
        self.assert_error("typo.*not found", f"{namespace.name}/svc/typo")
        self.assert_error("not found.*NAMESPACE/", "svc/gossip")
        self.assert_error("(?i)no running pod", namespace.service)

    def test_each_denied_permission_is_named(self):
        namespace = self.make_namespace(["a"], WITHOUT_SHELL)
        arguments = (namespace.service, "--kube-context", "developer", "--kube-debug")
        for verbs, resource in (("get", "services"), ("get,list", "pods"), ("create", "pods/exec"),
                                ("patch", "pods/ephemeralcontainers")):
            self.assert_error(f'cannot \\w+ resource "{resource}"', *arguments)
            namespace.permit(verbs, resource)
        self.assert_shows(["a"], *arguments)

    def test_an_image_that_cannot_be_pulled(self):
        namespace = self.make_namespace(["a"], WITHOUT_SHELL)
        image = "registry.test/missing:1"
        for _ in range(2):
            self.assert_error(f"(?i)pull.*{image}", namespace.service, "--kube-debug",
                              "--kube-image", image)
        self.assertEqual(namespace.debug_containers(), [("a", image)])
        self.assert_shows(["a"], namespace.service, "--kube-debug")


class UnjoinedPodTest(KubeCase):
    @classmethod
    def start_pods(cls):
        """Called before all tests, so that the pods age while other tests run."""
        cls.alone = cls.start_namespace("alone", "$(IP)")
        cls.not_listening = cls.start_namespace("not-listening", "127.0.0.1")
        cls.several = cls.start_namespace("several", "$(IP)")
        cls.several.add_pod("d", join=False, bind="127.0.0.1")
        cls.isolated = cls.start_namespace("isolated", "$(IP)")
        cls.isolated.isolate("a")
        cls.started = time.monotonic()

    @staticmethod
    def start_namespace(name, bind):
        """The unjoined pod "a" is the first in the list, so it must not define the cluster."""
        namespace = Namespace(name)
        namespace.add_pod("b")
        namespace.add_pod("c")
        namespace.add_pod("a", join=False, bind=bind)
        return namespace

    def assert_one_warning(self, namespace, title):
        self.addCleanup(namespace.delete_pods)
        wait_until(lambda: time.monotonic() > self.started + JOIN_SECONDS, "the pods are old enough",
                   2 * JOIN_SECONDS)
        report = self.status(namespace.service, "--upload", expected_status=EXIT_FINDING)
        findings = {finding["id"]: finding for finding in report["findings"]}
        self.assertEqual([(finding["cause"], finding["severity"]) for finding in findings.values()],
                         [("pod-not-joined", "warning")])
        self.assertRegex(findings.popitem()[1]["text"], f"^{title}$")

    def test_a_pod_that_is_alone_is_one_warning(self):
        self.assert_one_warning(self.alone, "Pod not joined: a")

    def test_a_pod_that_does_not_listen_is_one_warning(self):
        self.assert_one_warning(self.not_listening, "Pod not joined: a")

    def test_several_pods_share_one_warning(self):
        self.assert_one_warning(self.several, "2 pods not joined: (a and d|d and a)")

    def test_an_isolated_engine_pod_is_the_only_suspect(self):
        self.addCleanup(self.isolated.delete_pods)
        wait_until(lambda: time.monotonic() > self.started + JOIN_SECONDS, "the pods are old enough",
                   2 * JOIN_SECONDS)
        self.status(f"{self.isolated.name}/pod/a", "--upload")
        # Without --upload, the engine can run only in the pod that already has it.
        for options, cause, check in (((), "connection-lost", "runs in pod a"),
                                      (("--upload",), "pod-not-joined", "checked from pod b")):
            report = self.status(self.isolated.service, *options, expected_status=EXIT_FINDING)
            findings = {finding["id"]: finding for finding in report["findings"]}
            active = [(finding["cause"], finding["nodes"]) for finding in findings.values()
                      if finding["state"] == "active"]
            self.assertEqual(active, [(cause, ["a"])], findings)
            self.assertIn(check, pods_check(report))

    def test_an_isolated_former_member_does_not_make_its_peers_dead(self):
        namespace = self.make_namespace(["a", "b", "c"])
        self.status(f"{namespace.name}/pod/a", "--upload")
        namespace.isolate("a")
        wait_until(lambda: namespace.kubectl("exec", "a", "--", "serf", "members").count("failed") == 2,
                   "node-a has lost its peers", 120)
        report = self.status(namespace.service, expected_status=EXIT_FINDING)
        self.assertEqual({finding["cause"] for finding in report["findings"]},
                         {"connection-lost"})
        self.assertNotIn("dead", [event["verdict"] for event in report["verdicts"]])

    def test_new_pods_are_no_warning(self):
        namespace = self.make_namespace(["a", "b"])
        # The upload comes first, so that the new pods do not age during it.
        self.status(namespace.service, "--upload")
        namespace.add_pod("c", join=False)
        namespace.add_pod("d", join=False, bind="127.0.0.1")
        report = self.status(namespace.service, expected_status=EXIT_INCONCLUSIVE)
        self.assertEqual((report["status"], report["findings"]), ("converging", []))
        self.assertIn("less than a minute ago: c and d", pods_check(report))
