"""Usage: write_image.py TREE VERSION ARCHIVE

Writes an OCI image archive with one layer, which contains TREE, a user and its writable folders.
"""
import gzip
import hashlib
import io
import json
import sys
import tarfile
from datetime import datetime, timezone

USER = 65532
STATE = "/var/lib/swimscope"
MEDIA_TYPE = "application/vnd.oci.image."
SETTINGS = {
    # Kubernetes can verify runAsNonRoot only for a numeric user.
    "User": f"{USER}:{USER}",
    "Env": ["PATH=/bin", f"HOME={STATE}", f"STATE_DIRECTORY={STATE}"],
    # The volume stays writable in a container with a read-only root.
    "Volumes": {STATE: {}},
    "WorkingDir": STATE,
    # There is no entry point, because --via appends "sh" to the command.
    "Cmd": ["swimscope-node", "--help"],
}


def add_entry(archive, name, data=b"", **attributes):
    entry = tarfile.TarInfo(name.lstrip("/"))
    entry.size = len(data)
    for key, value in attributes.items():
        setattr(entry, key, value)
    archive.addfile(entry, io.BytesIO(data))


def reset_owner(entry):
    entry.uid = entry.gid = 0
    entry.uname = entry.gname = ""
    return entry


def make_layer(tree):
    data = io.BytesIO()
    with tarfile.open(fileobj=data, mode="w") as layer:
        layer.add(tree, ".", filter=reset_owner)
        for folder in ("/etc", "/var", "/var/lib"):
            add_entry(layer, folder, type=tarfile.DIRTYPE, mode=0o755)
        add_entry(layer, "/tmp", type=tarfile.DIRTYPE, mode=0o1777)
        add_entry(layer, STATE, type=tarfile.DIRTYPE, mode=0o755, uid=USER, gid=USER)
        add_entry(layer, "/etc/passwd", f"swimscope:x:{USER}:{USER}::{STATE}:/bin/sh\n".encode())
        add_entry(layer, "/etc/group", f"swimscope:x:{USER}:\n".encode())
    return data.getvalue()


def digest(data):
    return "sha256:" + hashlib.sha256(data).hexdigest()


def blob_path(descriptor):
    return "blobs/" + descriptor["digest"].replace(":", "/")


def add_blob(archive, kind, data):
    descriptor = {"mediaType": MEDIA_TYPE + kind, "digest": digest(data), "size": len(data)}
    add_entry(archive, blob_path(descriptor), data)
    return descriptor


def encode(value):
    return json.dumps(value).encode()


def main(tree, version, path):
    # The host name prevents a runtime from pulling an unrelated image from a public registry.
    name = f"localhost/swimscope:{version}"
    files = make_layer(tree)
    with tarfile.open(path, "w") as archive:
        layer = add_blob(archive, "layer.v1.tar+gzip", gzip.compress(files))
        config = add_blob(archive, "config.v1+json", encode({
            "created": datetime.now(timezone.utc).isoformat(timespec="seconds"),
            "architecture": "amd64", "os": "linux", "config": SETTINGS,
            "rootfs": {"type": "layers", "diff_ids": [digest(files)]}}))
        manifest = add_blob(archive, "manifest.v1+json", encode({
            "schemaVersion": 2, "mediaType": MEDIA_TYPE + "manifest.v1+json",
            "config": config, "layers": [layer]}))
        manifest["annotations"] = {"org.opencontainers.image.ref.name": version,
                                   "io.containerd.image.name": name}
        add_entry(archive, "index.json", encode({"schemaVersion": 2, "manifests": [manifest]}))
        add_entry(archive, "oci-layout", encode({"imageLayoutVersion": "1.0.0"}))
        # Docker's classic image store reads this file instead of index.json.
        add_entry(archive, "manifest.json", encode([
            {"Config": blob_path(config), "RepoTags": [name], "Layers": [blob_path(layer)]}]))


if __name__ == "__main__":
    main(*sys.argv[1:])
