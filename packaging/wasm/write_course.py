"""Usage: write_course.py OUTPUT_DIRECTORY [LESSON_FILE ...]

Fills the template resources/course/index.html for each language. packaging/course runs this script."""

import base64
import json
import re
import subprocess
import sys
from pathlib import Path
from xml.etree import ElementTree

from module import HERE, ROOT, ZIG_PREFIX, build_module

# The slowest units come first, so that they compile in parallel with the rest.
LAYERS = ("simulator/lab", "simulator/sim", "node/swim", "simulator/course", "node/wire", "common/base",
          "node/app_protocols", "common/json", "common/io", "common/msgpack", "payload")
LANGUAGES = ("en", "zh_CN")
MAX_PAGE_BYTES = 3_000_000
TEMPLATE = ROOT / "resources/course/index.html"
CLI = ROOT / "build/dev/bin/swimscope-node"
PLACEHOLDER = re.compile(r'<link rel="stylesheet" href="(?P<style>[^"]+)">'
                         r'|<script src="(?P<script>[^"]+)"></script>'
                         r"|\{\{(?P<value>language|data)\}\}")
AES_192_KEY = re.compile(r"[^#]*\b(gossip-key|key\s+(add|use|remove))\b[^#]*\b[0-9a-fA-F]{48}\b")
ZIG_LIBRARY = ZIG_PREFIX / "lib/zig"
LICENSES = {
    "Swimscope": ROOT / "LICENSE",
    "Zig's standard library and nlohmann/json": HERE / "mit-notices.txt",
    "wasi-libc": ZIG_LIBRARY / "libc/wasi/LICENSE",
    "wasi-libc: cloudlibc": ZIG_LIBRARY / "libc/wasi/libc-bottom-half/cloudlibc/LICENSE",
    "wasi-libc: musl": ZIG_LIBRARY / "libc/wasi/libc-top-half/musl/COPYRIGHT",
    "libc++ and libc++abi": ZIG_LIBRARY / "libcxx/LICENSE.TXT",
}


def read_custom_lesson(path):
    """Returns the text of a lesson. Exits unless the lesson is valid and its assertions hold."""
    try:
        source = path.read_bytes().decode("utf-8-sig")
    except UnicodeDecodeError as error:
        line = error.object.count(b"\n", 0, error.start) + 1
        sys.exit(f"Invalid lesson {path}, line {line}: expected UTF-8")
    # The native CLI accepts these keys, so the error would otherwise appear only in the browser.
    for line, text in enumerate(source.split("\n"), start=1):
        if AES_192_KEY.match(text):
            sys.exit(f"Invalid lesson {path}, line {line}: expected a key of 16 or 32 bytes, "
                     "because the course has no AES-192")
    run = subprocess.run([CLI, "simulate", "--script", path], capture_output=True, encoding="utf-8")
    if run.returncode != 0:
        sys.exit(f"Invalid lesson {path}:\n{run.stdout}{run.stderr}".rstrip())
    return source


def read_lessons(custom_paths):
    """The IDs are those of the GUI's LessonLibrary."""
    sources = {path.stem.partition("-")[2]: path.read_text("utf-8")
               for path in sorted((ROOT / "resources/demos").glob("*.demo"))}
    for path in custom_paths:
        lesson_id = f"custom/{path.stem}"
        if lesson_id in sources:
            sys.exit(f"Cannot add {path}: another lesson has the same file name")
        sources[lesson_id] = read_custom_lesson(path)
    return [{"id": lesson_id, "source": source} for lesson_id, source in sources.items()]


def read_messages(language, module):
    """Returns the translations of the phrases in the module. Chinese has only one plural form."""
    catalog = ElementTree.parse(ROOT / f"resources/translations/swimscope_{language}.ts")
    messages = {}
    for message in catalog.iterfind("context[name='Engine']/message"):
        key = message.findtext("source")
        if key.encode() + b"\0" in module:
            messages[key] = message.findtext("translation/numerusform") or message.findtext("translation")
    return messages


def fill_template(values):
    def replace(match):
        if match["value"]:
            return values[match["value"]]
        tag = match.lastgroup
        path = TEMPLATE.parent / match[tag]
        text = path.read_text("utf-8")
        if re.search(f"</{tag}|<!--", text, re.IGNORECASE):
            sys.exit(f"Cannot inline {path}: it contains </{tag} or <!--")
        return f"<{tag}>\n{text}</{tag}>"

    # A single pass leaves placeholders in the inserted text unchanged.
    return PLACEHOLDER.sub(replace, TEMPLATE.read_text("utf-8"))


def format_licenses():
    notices = "\n".join(f"==== {name} ====\n\n{path.read_text('utf-8')}" for name, path in LICENSES.items())
    return f"<!--\nLicenses of the software in this file\n\n{notices}-->\n"


def main(output, *custom_paths):
    lessons = read_lessons(custom_paths)
    output.mkdir(parents=True, exist_ok=True)
    module = build_module(HERE / "main.cpp", LAYERS)
    pages = {}
    for language in LANGUAGES:
        data = {"language": "", "wasm": base64.b64encode(module).decode(), "messages": {}, "lessons": lessons}
        if language != "en":
            data.update(language=language, messages=read_messages(language, module))
        text = fill_template({"language": language.replace("_", "-"),
                              "data": json.dumps(data, ensure_ascii=False).replace("<", "\\u003c")})
        page = (text + format_licenses()).encode()
        path = output / f"swimscope-course-{language}.html"
        if len(page) > MAX_PAGE_BYTES:
            sys.exit(f"Cannot write {path}: it has {len(page):,} bytes, and the limit is {MAX_PAGE_BYTES:,}")
        pages[path] = page
    for path, page in pages.items():
        path.write_bytes(page)
        print(f"Wrote {path} ({len(page) / 1e6:.1f} MB)")


if __name__ == "__main__":
    try:
        main(*map(Path, sys.argv[1:]))
    except OSError as error:
        sys.exit(f"Cannot build the course: {error}")
