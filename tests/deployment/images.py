"""Builds container images from the programs of this host, because the sandbox cannot pull any."""

import hashlib
import json
import re
import shutil
import tempfile
from pathlib import Path

from commands import run, write_file

BUSYBOX = "docker.io/library/busybox:latest"
PAUSE = "registry.test/pause:1"
WITH_SHELL = "registry.test/serf:shell"
WITHOUT_SHELL = "registry.test/serf:distroless"


def _add_busybox(root):
    shutil.copy(shutil.which("busybox"), root / "bin")
    for applet in set(run("busybox", "--list").split()) - {"busybox"}:
        (root / "bin" / applet).symlink_to("busybox")


def _add_serf(root):
    serf = shutil.which("serf")
    run("install", "-D", serf, root / "usr/bin/serf")
    run("cp", "--dereference", "--parents", *re.findall(r"/\S+", run("ldd", serf)), root)


def _import_image(name, contents, command):
    with tempfile.TemporaryDirectory() as temporary:
        folder = Path(temporary)
        root = folder / "root"
        for path, mode in (("bin", "755"), ("root", "755"), ("tmp", "1777")):
            run("install", "-d", "-m", mode, root / path)
        for add in contents:
            add(root)
        run("tar", "-C", root, "-cf", folder / "layer.tar", ".")
        digest = hashlib.sha256((folder / "layer.tar").read_bytes()).hexdigest()
        write_file(folder / "config.json", json.dumps({
            "architecture": run("dpkg", "--print-architecture").strip(), "os": "linux",
            "config": {"Env": ["PATH=/bin:/usr/bin"], "Cmd": command},
            "rootfs": {"type": "layers", "diff_ids": ["sha256:" + digest]}}))
        write_file(folder / "manifest.json", json.dumps(
            [{"Config": "config.json", "RepoTags": [name], "Layers": ["layer.tar"]}]))
        archive = folder / "image.tar"
        run("tar", "-C", folder, "-cf", archive, "layer.tar", "config.json", "manifest.json")
        run("ctr", "-n", "k8s.io", "images", "import", archive)


def import_images():
    _import_image(PAUSE, [_add_busybox], ["sleep", "86400"])
    _import_image(BUSYBOX, [_add_busybox], ["sh"])
    _import_image(WITH_SHELL, [_add_serf, _add_busybox], ["serf"])
    _import_image(WITHOUT_SHELL, [_add_serf], ["serf"])
