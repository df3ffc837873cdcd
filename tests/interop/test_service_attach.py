"""Sessions that attach to `swimscope-node serve`."""

import os
import signal
import socket
import stat
from pathlib import Path

from support.cli_runs import CliRun
from support.harness import TIMEOUT, JsonProcess, built
from support.incident_case import IncidentCase
from support.service import Service, cluster_table


class AttachTest(IncidentCase):
    PLACES = ("loopback",)

    def setUp(self):
        self.peers = self.agents()
        self.socket = str(Path(self.scratch, "service.sock"))
        self.host = self.network.address()
        self.service = self.start_service()

    def start_service(self):
        service = Service(self.host, self.scratch, f'socket = "{self.socket}"\n' +
                          cluster_table("lab", [self.peers[0].address]))
        service.wait_log("cluster lab: Connected")
        return service

    def attach(self, *more):
        node = built("SWIMSCOPE_NODE", "swimscope-node")
        return JsonProcess("attached session",
                           [node, "status", "--attach", "lab", "--socket", self.socket, "--json",
                            "--watch", "1s", *more], None,
                           {"PATH": f"{Path(node).parent}:{os.environ['PATH']}"})

    def test_sessions_follow_the_service_across_a_restart(self):
        self.peers[2].kill()
        self.service.wait_log("dead")
        sessions = [self.attach(), self.attach("--via", "env")]
        for session in sessions:
            self.wait_cause(session, "dead", "c")

        marks = [session.mark() for session in sessions]
        self.service.signal(signal.SIGTERM)
        self.assertEqual(self.service.wait_exit(), 0)
        self.assertFalse(os.path.exists(self.socket))
        self.start_service()
        for session, mark in zip(sessions, marks, strict=True):
            session.wait_event("connection", since=mark, state="reconnecting")
            session.wait_event("connection", since=mark, state="observing")
        self.peers[1].rpc("leave")
        for session in sessions:
            session.wait_event("verdict", node="b", state="left")

    def test_a_single_run_reports_an_outage(self):
        for peer in self.peers:
            peer.kill()
        self.service.wait_log("Connection lost")
        self.service.wait_log("critical dead")
        run = CliRun("status", more=["--attach", "lab", "--socket", self.socket])
        self.assertNotEqual(run.status, 0)
        self.assertIs(run.report["healthy"], False)
        self.assertTrue(run.of("finding"))

    def test_a_session_above_the_limit_gets_an_error(self):
        for _ in range(16):
            self.attach().wait_event("verdict", node="a")
        refused = CliRun("status", more=["--attach", "lab", "--socket", self.socket])
        self.assertEqual(refused.status, 3)
        self.assertIn("limit of 16 sessions", refused.errors)

    def test_invalid_requests_are_rejected(self):
        self.assertEqual(stat.S_IMODE(os.stat(self.socket).st_mode), 0o660)
        for request in (b"\xff" * 100, b"\0\0\0\1x", b"GET / HTTP/1.1\r\n\r\n"):
            with socket.socket(socket.AF_UNIX) as client:
                client.settimeout(TIMEOUT)
                client.connect(self.socket)
                client.sendall(request)
                with client.makefile("rb") as reply:
                    self.assertTrue(reply.read().startswith(b"swimscope-stream "))
        unknown = CliRun("status", more=["--attach", "other", "--socket", self.socket])
        self.assertEqual(unknown.status, 3)
        self.assertIn('named "other". Its clusters: lab', unknown.errors)
        known = CliRun("status", more=["--attach", "lab", "--socket", self.socket])
        self.assertEqual({row["node"] for row in known.of("verdict")}, {"a", "b", "c"})
