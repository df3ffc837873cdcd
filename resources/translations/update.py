"""Updates the translation files from the sources: update.py LUPDATE ROOT [--check].

lupdate extracts the GUI strings and tests/lint the engine strings. New strings are added as
unfinished, obsolete ones are removed, and existing translations keep their order. The English file
has only plural forms. With --check, nothing is written, and an outdated file or an unfinished
translation is an error."""

import subprocess
import sys
import tempfile
import xml.etree.ElementTree as xml
from collections import namedtuple
from pathlib import Path
from xml.sax.saxutils import escape

# Number of plural forms per language.
FORMS = {"zh_CN": 1, "en": 2}
HEAD = '<?xml version="1.0" encoding="utf-8"?>\n<!DOCTYPE TS>\n<TS version="2.1" language="{}">\n'

Key = namedtuple("Key", "source comment")
Message = namedtuple("Message", "plural forms")


def main(arguments):
    lupdate, root, check = arguments[0], Path(arguments[1]), "--check" in arguments[2:]
    sys.path.insert(0, str(root / "tests/lint"))
    wanted = engine_texts(root)
    wanted.update(gui_texts(lupdate, root))
    faults = 0
    for language in FORMS:
        file = root / f"resources/translations/swimscope_{language}.ts"
        before = file.read_text(encoding="utf-8")
        merged = merge(parse(file), wanted, language)
        after = written(merged, language)
        faults += report(file.name, merged, changed=after != before)
        if not check:
            file.write_text(after, encoding="utf-8")
    return 1 if check and faults else 0


def report(name, contexts, changed):
    """Prints the problems of one file and returns their number."""
    open_texts = [f"{context}: {key.source}" for context, messages in contexts.items()
                  for key, message in messages.items() if not all(message.forms)]
    for text in open_texts:
        print(f"{name}: not translated: {text}")
    if changed:
        print(f"{name}: outdated; build the target update_translations")
    return len(open_texts) + changed


def engine_texts(root):
    from source_tree import Tree
    from translations import CONTEXT, PLACEHOLDER_ONLY, engine_templates
    messages = {Key(key, ""): plural for _, _, key, plural in engine_templates(Tree(root))
                if key != PLACEHOLDER_ONLY}
    return {CONTEXT: messages}


def gui_texts(lupdate, root):
    """{context: {key: is plural}} of all tr() in gui/."""
    sources = sorted(path for ending in ("cpp", "h") for path in (root / "gui").rglob(f"*.{ending}"))
    with tempfile.TemporaryDirectory() as folder:
        found = Path(folder, "found.ts")
        run = subprocess.run(
            [lupdate, "-silent", "-locations", "none", *map(str, sources), "-ts", str(found)],
            capture_output=True, text=True, check=False)
        if run.returncode != 0 or not found.exists():
            sys.exit(f"{lupdate} failed: {run.stderr}")
        contexts = parse(found)
    wanted = {}
    for context, messages in contexts.items():
        # lupdate qualifies some classes with their namespace, but the GUI uses the unqualified
        # name.
        bare = wanted.setdefault(context.rsplit(":", 1)[-1], {})
        for key, message in messages.items():
            bare[key] = message.plural
    return wanted


def parse(file):
    """{context: {key: message}} in the order of the file."""
    contexts = {}
    for context in xml.parse(file).getroot().iter("context"):
        messages = contexts.setdefault(context.findtext("name"), {})
        for message in context.iter("message"):
            translation = message.find("translation")
            forms = [form.text or "" for form in translation.iter("numerusform")]
            if translation.get("type") is not None:
                forms = []
            elif not forms:
                forms = [translation.text or ""]
            key = Key(message.findtext("source") or "", message.findtext("comment") or "")
            messages[key] = Message(message.get("numerus") == "yes", tuple(forms))
    return contexts


def merge(known, wanted, language):
    """Returns the `wanted` messages with the translations and the order of `known`."""
    order = [name for name in known if name in wanted] + [
        name for name in wanted if name not in known]
    merged = {}
    for name in order:
        before, now = known.get(name, {}), wanted[name]
        keys = [key for key in before if key in now] + [key for key in now if key not in before]
        messages = {key: translated(before.get(key), now[key], language) for key in keys
                    if language != "en" or is_english_plural(name, now[key])}
        if messages:
            merged[name] = messages
    return merged


def is_english_plural(context, plural):
    # Engine strings have both English forms in the source.
    return plural and context != "Engine"


def translated(known, plural, language):
    count = FORMS[language] if plural else 1
    fits = known is not None and known.plural == plural and len(known.forms) == count
    return Message(plural, known.forms if fits else ("",) * count)


def written(contexts, language):
    lines = []
    for name, messages in contexts.items():
        lines += ["    <context>", f"        <name>{name}</name>"]
        for key, message in messages.items():
            lines += message_lines(key, message)
        lines.append("    </context>")
    return HEAD.format(language) + "\n".join(lines) + "\n</TS>\n"


def message_lines(key, message):
    numerus = ' numerus="yes"' if message.plural else ""
    unfinished = "" if all(message.forms) else ' type="unfinished"'
    lines = [f"        <message{numerus}>", f"            <source>{text(key.source)}</source>"]
    if key.comment:
        lines.append(f"            <comment>{text(key.comment)}</comment>")
    if not message.plural:
        lines.append(f"            <translation{unfinished}>{text(message.forms[0])}</translation>")
    else:
        lines.append(f"            <translation{unfinished}>")
        lines += [f"                <numerusform>{text(form)}</numerusform>"
                  for form in message.forms]
        lines.append("            </translation>")
    return lines + ["        </message>"]


def text(plain):
    return escape(plain, {'"': "&quot;", "'": "&apos;"})


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
