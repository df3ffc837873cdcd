"""A Kubernetes cluster of one host, with etcd, the API server, containerd and the kubelet.

It has no scheduler, controllers or DNS, so the tests create each pod themselves.
"""

import json
from pathlib import Path

from commands import Daemon, run, try_run, write_file
from images import PAUSE, WITH_SHELL, import_images
from support.harness import wait_until

HOST_IP = "10.99.0.1"
STATE = Path("/var/lib/kubernetes")
# Maps each user to its group. A user has a context of the same name, and "admin" is the current one.
USERS = {"admin": "system:masters", "developer": "developers"}
GRACE_PERIOD = 300


def _set_up_network():
    run("ip", "-batch", "-", text=f"""
        link add host type bridge
        address add {HOST_IP}/24 dev host
        link set host up
        route add default dev host""")
    # No DNS server listens there, so an image pull fails at once.
    Path("/etc/resolv.conf").unlink(missing_ok=True)
    write_file("/etc/resolv.conf", "nameserver 127.0.0.1\n")
    run("rm", "-rf", "/etc/cni")
    write_file("/etc/cni/net.d/pods.conflist", json.dumps({
        "cniVersion": "0.4.0", "name": "pods",
        "plugins": [{"type": "bridge", "isGateway": True,
                     "ipam": {"type": "host-local", "subnet": "10.88.0.0/24",
                              "routes": [{"dst": "0.0.0.0/0"}]}}]}))


def _write_kubeconfig():
    server = {"server": f"https://{HOST_IP}:6443", "insecure-skip-tls-verify": True}
    return write_file(Path.home() / ".kube/config", json.dumps({
        "apiVersion": "v1", "kind": "Config", "current-context": "admin",
        "clusters": [{"name": "test", "cluster": server}],
        "users": [{"name": user, "user": {"token": user}} for user in USERS],
        "contexts": [{"name": user, "context": {"cluster": "test", "user": user}} for user in USERS]}))


def _start_api_server():
    tokens = write_file(STATE / "tokens", "".join(
        f"{user},{user},{user},{group}\n" for user, group in USERS.items()))
    key = write_file(STATE / "accounts.key", run("openssl", "genrsa", "2048"))
    Daemon("etcd", f"--data-dir={STATE}/etcd")
    server = Daemon(
        "kube-apiserver", "--etcd-servers=http://127.0.0.1:2379", f"--cert-dir={STATE}/certificates",
        f"--advertise-address={HOST_IP}", f"--token-auth-file={tokens}", "--authorization-mode=RBAC",
        f"--service-account-key-file={key}", f"--service-account-signing-key-file={key}",
        "--service-account-issuer=test", "--service-cluster-ip-range=10.96.0.0/24",
        "--kubelet-preferred-address-types=InternalIP",
        "--disable-admission-plugins=ServiceAccount,TaintNodesByCondition")
    server.wait_until(lambda: try_run("kubectl", "get", "--raw", "/readyz").returncode == 0)


def _start_containerd():
    config = write_file(STATE / "containerd.toml", f"""
        version = 2
        [plugins."io.containerd.grpc.v1.cri"]
        sandbox_image = "{PAUSE}"
        restrict_oom_score_adj = true  # for hosts without CAP_SYS_RESOURCE
        disable_apparmor = true
        disable_hugetlb_controller = true
        cni.bin_dir = "/run/tools/debian/usr/lib/cni"
        """)
    Daemon("containerd", "-c", config).wait_until(lambda: try_run("ctr", "version").returncode == 0)


def _start_kubelet(kubeconfig):
    config = write_file(STATE / "kubelet.json", json.dumps({
        "apiVersion": "kubelet.config.k8s.io/v1beta1", "kind": "KubeletConfiguration",
        "authentication": {"anonymous": {"enabled": True}, "webhook": {"enabled": False}},
        "authorization": {"mode": "AlwaysAllow"},
        "cgroupDriver": "cgroupfs", "cgroupsPerQOS": False, "enforceNodeAllocatable": [],
        "failSwapOn": False, "oomScoreAdj": 0, "maxOpenFiles": 4096,
        "makeIPTablesUtilChains": False, "volumePluginDir": f"{STATE}/plugins",
        "evictionHard": {"memory.available": "1Mi"}, "imageGCHighThresholdPercent": 100,
        "localStorageCapacityIsolation": False}))
    kubelet = Daemon("kubelet", f"--config={config}", f"--kubeconfig={kubeconfig}",
                     f"--node-ip={HOST_IP}", "--hostname-override=host")
    kubelet.wait_until(lambda: "Ready" in run("kubectl", "get", "nodes").split())


def start_cluster():
    _set_up_network()
    kubeconfig = _write_kubeconfig()
    _start_containerd()
    import_images()
    _start_api_server()
    _start_kubelet(kubeconfig)


class Namespace:
    """Contains Serf pods, and a Service and a StatefulSet named "gossip" that select them."""

    def __init__(self, name, port=7946, port_name="peers"):
        self.name = name
        self.service = f"{name}/svc/gossip"
        # Gossip address of the first pod.
        self.seed = None
        self._port = port
        self._ports = {"http": 8080, port_name: port}
        labels = {"app": "gossip"}
        self.kubectl("create", "namespace", name)
        self._create("v1", "Service", {"name": "gossip"}, {
            "clusterIP": "None", "selector": labels,
            "ports": [{"name": key, "port": value} for key, value in self._ports.items()]})
        self._create("apps/v1", "StatefulSet", {"name": "gossip"}, {
            "selector": {"matchLabels": labels},
            "template": {"metadata": {"labels": labels},
                         "spec": {"containers": [self._container(WITH_SHELL)]}}})

    def kubectl(self, *arguments, text=""):
        return run("kubectl", "-n", self.name, *arguments, text=text)

    def _create(self, version, kind, metadata, spec):
        self.kubectl("create", "--validate=false", "-f", "-", text=json.dumps(
            {"apiVersion": version, "kind": kind, "metadata": metadata, "spec": spec}))

    def _container(self, image):
        return {"name": "serf", "image": image,
                "ports": [{"name": key, "containerPort": value} for key, value in self._ports.items()],
                "env": [{"name": "IP", "valueFrom": {"fieldRef": {"fieldPath": "status.podIP"}}}]}

    def add_pod(self, name, image=WITH_SHELL, *, app="gossip", join=True, bind="$(IP)",
                security=None, volume=None):
        """Starts a pod with the node "node-NAME". `security` is the securityContext of its
        container, and `volume` is the path of a writable volume."""
        command = ["serf", "agent", f"-node=node-{name}", f"-bind={bind}:{self._port}"]
        if join and self.seed:
            command.append(f"-join={self.seed}")
        container = {**self._container(image), "command": command, "securityContext": security,
                     "volumeMounts": [{"name": "data", "mountPath": volume}] if volume else []}
        self._create("v1", "Pod", {"name": name, "labels": {"app": app}}, {
            "nodeName": "host", "terminationGracePeriodSeconds": GRACE_PERIOD,
            "containers": [container], "volumes": [{"name": "data", "emptyDir": {}}]})
        self.kubectl("wait", "--for=condition=Ready", "--timeout=50s", f"pod/{name}")
        # Serf prints this line after its join.
        wait_until(lambda: "Log data will now stream" in self.kubectl("logs", name), f"{name} runs")
        self.seed = self.seed or f"{self.pods()[name]['status']['podIP']}:{self._port}"

    def pods(self):
        items = json.loads(self.kubectl("get", "pods", "-o", "json"))["items"]
        return {pod["metadata"]["name"]: pod for pod in items}

    def debug_containers(self):
        """Returns (pod, image) for each ephemeral container."""
        return [(name, container["image"]) for name, pod in self.pods().items()
                for container in pod["spec"].get("ephemeralContainers", [])]

    def uploads(self, pod):
        """Returns the files and folders that Swimscope has created in a pod with a shell."""
        return self.kubectl("exec", pod, "--", "find", "/", "(", "-path", "/proc", "-o", "-path",
                            "/sys", ")", "-prune", "-o", "-name", "*swimscope*", "-print").split()

    def isolate(self, pod):
        """Drops all packets that reach a pod from outside, as a wrong network policy does."""
        process = run("pgrep", "-f", f"^serf agent -node=node-{pod} -bind={self.pods()[pod]['status']['podIP']}:")
        run("nsenter", "-n", "-t", process.strip(), "nft",
            "add table ip f; add chain ip f in { type filter hook input priority 0; }; "
            "add rule ip f in iifname eth0 drop")

    def permit(self, verbs, resources):
        """Grants a permission to the user "developer"."""
        role = resources.replace("/", "-")
        self.kubectl("create", "role", role, f"--verb={verbs}", f"--resource={resources}")
        self.kubectl("create", "rolebinding", role, f"--role={role}", "--user=developer")

    def delete_pods(self):
        self.kubectl("delete", "pods", "--all", "--now", "--wait=false")
