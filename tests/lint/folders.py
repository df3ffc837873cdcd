"""The order of the folders inside the two largest layers. Their READMEs describe the stages."""

from source_tree import LAYER_FOLDERS, Violation

# A file may include its own folder and the folders before it. "" is the top level of the layer.
FOLDER_ORDER = {
    "engine/monitor/diagnosis/": ["status/", "input/", "ping/", "product/", "state/", "evidence/",
                          "rules/", "findings/", "summary/", ""],
    "engine/monitor/session/": ["settings/", "host/", "agent/", "demo/", "outbox/", "live/monitor/",
                        "live/join/", "live/", "remote/", ""],
}
# Constants and plain values that every folder may include.
SHARED_HEADERS = {"engine/monitor/diagnosis/limits.h", "engine/monitor/diagnosis/thresholds.h",
                  "engine/monitor/diagnosis/rule_list.inc", "engine/monitor/session/limits.h",
                  "engine/monitor/session/command.h"}
# These sources read the properties that a Rule declares. Their headers do not need the rules.
RULE_READERS = {"engine/monitor/diagnosis/status/cause_code.cpp", "engine/monitor/diagnosis/product/product.cpp",
                "engine/monitor/diagnosis/product/product_list.cpp"}


def _rank(layer, path):
    """Returns the position of the file's folder, or None if the folder is not listed."""
    name = path.removeprefix(layer)
    for position, folder in enumerate(FOLDER_ORDER[layer]):
        if name.startswith(folder) and (folder or "/" not in name):
            return position
    return None


def folder_order(tree):
    """Inside diagnosis and session, a folder includes only the folders before it."""
    for source in tree.engine():
        layer = LAYER_FOLDERS.get(source.layer)
        if layer not in FOLDER_ORDER:
            continue
        own = 0 if source.path in SHARED_HEADERS else _rank(layer, source.path)
        if own is None:
            yield Violation(source.path, 1, "add the folder to FOLDER_ORDER and to the README")
            continue
        for include in source.includes:
            if not include.target.startswith(layer) or include.target in SHARED_HEADERS:
                continue
            if source.path in RULE_READERS and include.target.startswith(layer + "rules/"):
                continue
            if (_rank(layer, include.target) or 0) > own:
                yield Violation(source.path, include.line,
                                f"{include.target} is in a later folder; see {layer}README.md")
