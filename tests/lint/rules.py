"""The lint rules. Each rule is a function that takes a Tree and yields violations."""

import re

from advice import concise_advice
from citations import citations, names_in_documents
from dense_statements import no_dense_statements
from folders import folder_order
from source_tree import Violation, find_layer
from terms import chinese_terms
from translations import cli_wordings, engine_translations, gui_translations, options_in_messages

# The direct dependencies of each engine layer, each of which precedes it.
DEPENDENCIES = {
    "platform": "",
    "base": "platform",
    "json": "base",
    "msgpack": "base",
    "logging": "base",
    "io": "base",
    "net": "io",
    "payload": "json msgpack",
    "wire": "msgpack",
    "swim": "wire io",
    "app_protocols": "swim payload",
    "library": "swim net",
    # The examples are separate programs that use only the installed headers.
    "examples": "",
    "poller": "wire io",
    "diagnosis": "poller app_protocols",
    "products": "diagnosis",
    "events": "diagnosis",
    "filter": "events",
    "capture": "events",
    "recording": "events",
    "session": "capture recording net logging",
    "sim": "app_protocols",
    "lab": "sim",
    "course": "lab",
    "options": "session filter",
    "service": "session",
    "cli": "options service lab products",
}
# The layers that each engine layer may include.
LAYERS = {}
for _layer, _direct in DEPENDENCIES.items():
    LAYERS[_layer] = set(_direct.split()).union(*(LAYERS[name] for name in _direct.split()))

# Models and views may include the engine's value types, but nothing stateful.
VALUE_LAYERS = {"base", "json", "diagnosis", "events", "filter", "app_protocols", "payload"}
VALUE_HEADERS = {"engine/node/swim/member.h", "engine/node/swim/event.h", "engine/node/swim/counters.h",
               "engine/monitor/poller/member_view.h", "engine/monitor/poller/event.h",
               "engine/monitor/capture/packet.h", "engine/monitor/capture/packet_description.h",
               "engine/monitor/capture/packet_kind.h", "engine/monitor/capture/file/capture_step.h",
               "engine/monitor/recording/cluster_nodes.h",
               "engine/monitor/recording/summary.h", "engine/monitor/recording/timeline/incident_bands.h",
               "engine/monitor/recording/timeline/lane_layout.h",
               "engine/monitor/recording/timeline/leader_periods.h",
               "engine/monitor/recording/timeline/recorded_incident.h",
               "engine/monitor/recording/timeline/state_periods.h",
               "engine/monitor/recording/timeline/wall_time_scale.h",
               "engine/monitor/recording/recording_settings.h", "engine/monitor/session/settings/live_settings.h",
               "engine/monitor/session/settings/setting_table.h",
               "engine/monitor/session/settings/setting_values.h",
               "engine/monitor/session/agent/agent_description.h"}
STATEFUL_HEADERS = {"engine/monitor/events/feed_queue.h", "engine/monitor/diagnosis/analyzer.h",
                    "engine/monitor/diagnosis/rules/solver.h"}

# The lab shows simulated nodes, which are no session.
FRONT_ENDS = re.compile(r"gui/(?!lab/)|engine/programs/(cli|service)/")
INTERNAL_EVENT_HEADERS = re.compile(
    r"engine/monitor/events/(event_\w+|feed_builder|journal_(limiter|text|writer))\.h")
# The only types of these layers that a front end may name: commands, and parts of feed values.
FRONT_END_TYPES = {
    "swim": "CommandId Counters DurationStats Member PayloadLimits State Versions".split(),
    "poller": ("CheckEndpoint CheckScope FetchMembers MemberView MemberViewRef PollCluster "
               "PollScope PollerCommand SampleGossip StopPolling UndecodedPart ViewRow").split(),
    "app_protocols": "MemberRole PayloadFormat SerfQuery SerfStatus SerfType Tags UserEvent UserQuery".split(),
}
PROTOCOL_TYPE = re.compile(rf"\b({'|'.join(FRONT_END_TYPES)})::([A-Z]\w*)")
INTERNAL_EVENTS = re.compile(
    r"\b(?:events::(?:EventRecord|SessionEvent|SessionNotice|StatusEvaluated)|inspectEvent"
    r"|PingClassifier)\b")

GUI_LAYERS = {
    "models": {"models"},
    "widgets": {"widgets", "models"},
    "pages": {"pages", "widgets", "models"},
    "lab": {"lab", "widgets", "models"},
    "bridge": {"bridge", "models"},
    "app": {"app", "lab", "pages", "widgets", "bridge", "models"},
}

# The layers that may include each third-party library. The GUI may also include GUI_LIBRARIES.
LIBRARIES = {
    r"asio(\.hpp|/)": {"net", "session", "service", "cli"},
    r"boost/beast/": {"session", "service"},
    r"toml\+\+/": {"service"},
    r"yaml\.h": {"session"},
    r"ares\.h": {"net"},
    r"snappy\.h": {"wire"},
    r"openssl/": {"base", "wire", "session"},
    r"(zlib|zconf)\.h": {"base"},
    r"google/protobuf/|.*\.pb\.h$": {"payload", "app_protocols", "products", "recording", "session"},
    r"sqlite3\.h": {"recording"},
    r"zstd\.h": {"payload", "recording"},
    r"pcap/": {"capture"},
    r"histedit\.h": {"cli"},
    r"CLI/": {"options", "cli"},
    r"(spdlog|fmt)/": {"logging"},
    r"cxxabi\.h": {"session"},
    r"nlohmann/": {"json"},
    r"swimscope/": {"examples"},
}

GUI_LIBRARIES = re.compile(r"Q[A-Z]\w*$|Qt\w*(/|$)|qt6keychain/")
# No header of the C++ standard library has a file extension or a directory.
STANDARD_HEADER = re.compile(r"[a-z_]+$")
# Asio and headers such as <csignal> also declare POSIX functions, so includes alone prove nothing.
SYSTEM_CALL = re.compile(r"(?<![\w>)])::[a-z_]\w*(?=\s*\()"
                         r"|\b(?:pthread_\w+|sig(?:action|procmask|set_t)|clock_gettime)\b")
SYSTEM_EXCEPTIONS = (
    # This example shows how to add a node to an existing epoll loop.
    "engine/node/library/examples/custom_loop/",
)

THREADED_LAYERS = {"platform", "logging", "session", "service", "cli", "library", "examples"}
THREAD_HEADERS = {"thread", "mutex", "shared_mutex", "condition_variable", "future", "semaphore",
                  "latch", "barrier", "stop_token"}
THREAD_EXCEPTIONS = re.compile(
    r"engine/\w+/(base/redactor|base/rewording|events/feed_queue|capture/packet_queue"
    r"|capture/pcap/frame_log|recording/store/history_folder|net/loop|net/shared_clock)\.(h|cpp)$")
# Matches any use of a clock that can lead to now(). Naming its time_point type is allowed.
CLOCK_READ = re.compile(
    r"\b(?:steady|system|high_resolution)_clock\b"
    r"(?!\s*[,>;]|::(?:time_point|duration|to_time_t|from_time_t)\b)"
    r"|\busing\s+\w+\s*=\s*(?:std::chrono::)?(?:steady|system|high_resolution)_clock\b(?!::)"
    r"|\b(?:clock_gettime|gettimeofday|ftime)\b"
    r"|(?<![\w.>])(?:std::|::)?(?:time\s*\(\s*(?:nullptr|NULL|0|&)|clock\s*\(\s*\))")
SYSTEM_CLOCK_TYPE = re.compile(r"\bsystem_clock\b(?!::now\(\))")

ORDERED_LAYERS = {"swim", "poller", "sim", "lab"}

STATEMENT_EXPRESSION = re.compile(r"[?:]\s*void\(\)|\breturn\s+Q_EMIT\b")
# A statement that starts with a condition. The condition contains no assignment or open bracket.
CONDITIONAL_STATEMENT = re.compile(
    r"(?<=[;{}]\n) +(?! )(?:[\w!.:&|*>\s-]|[=!<>]=|<(?!<)|\([^()]*\))+"
    r"\?(?:[^;{}]|\{[^;{}]*\})*\);")

COLOR = re.compile(
    r'"[^"\n]*#(?:[0-9a-fA-F]{8}|[0-9a-fA-F]{6}|[0-9a-fA-F]{3,4})\b'
    r"|\bqRgba?\s*\(|\bQColor\s*[({]\s*[^)}\s]|\bQColor\s+\w+\s*[({]\s*(?:\d|\"|u\"|Qt::)")

STOCK_DIALOG = re.compile(r"\bQ(?:MessageBox|InputDialog|ErrorMessage|DialogButtonBox|Wizard)\b")
CHANGE_EVENT = re.compile(r"\bchangeEvent\b")
OPENED_BY_ASIO = re.compile(r"\basync_accept\b|\.accept\(|\.open\([^,;]*\b(?:protocol|v4|v6)\(\)")
CONNECTED_BY_ASIO = re.compile(r"\basync_connect\b")

# The ways to write a file, or to change its mode, that bypass base::writeFile().
OWN_FILE_WRITE = re.compile(
    r"\b(?:QSaveFile|QImageWriter|QPdfWriter|ofstream|fstream|setFileName|setPermissions|copy_file"
    r"|fopen|freopen|QFile::copy|platform::(?:writeFile|FileReplacement))\b(?!>\n)"
    r"|(?<!const )\bQSettings\b(?!::|>\n)"
    r"|(?<![bB]uffer)(?:\.|->)open\([^;]*\b(?:WriteOnly|ReadWrite|Append|NewOnly)\b"
    r"|(?i:image|pixmap|grab)\w*(?:\(\))?(?:\.|->)save\((?!&)")
FILE_WRITERS = {
    "engine/common/base/output_file.cpp": "platform::writeFile",
    # Opens only the null device.
    "engine/programs/cli/terminal/line_editor.cpp": "fopen",
    # SQLite writes the temporary file.
    "engine/monitor/recording/store/export.cpp": "platform::FileReplacement",
    "gui/models/storage/files.cpp": "setPermissions",
    # Only reads.
    "gui/models/storage/settings_file.cpp": "QSettings",
}
# A device as the value of an output option, or as the argument of a function that writes a path.
WRITTEN_DEVICE = re.compile(
    r"(?:--(?:log-file|output|record|screenshot)\b|\"-o\"|\bhistory\.folder\b"
    r"|\b(?:configure|exportRange|exportFile|(?:write|save|create)[A-Z]\w*|symlink\w*|link"
    r"|create_symlink)\()[^;\n>]*/dev/(?!shm/)")

# Concatenated so that this file does not violate the rule.
# The English, template or phrase of a message, compared with that of a newly made one or searched.
COMPARED_TEXT = re.compile(
    r"[=!]=\s*[\w:]+\((?:[^;=&|{]|\{\})*\)(?:\.text)?\.(?:english|englishTemplate|phrase|key)\(\)"
    r"|[=!]=\s*(?:base::)?(?:phrase|tr)\("
    r"|[=!]=\s*[\w.>()-]*\benglish\(\)"
    r"|\benglish\(\)(?:\s*[=!]=|\.(?:find|starts_with|ends_with|contains)\()")
UNFINISHED_MARKS = ["TO" + "DO", "FIX" + "ME", "XX" + "X", "HA" + "CK"]
SKIP_CALLS = ["GTEST" + "_SKIP", "Q" + "SKIP", "DISABLED" + r"_\w+"]
UNFINISHED = re.compile(r"\b(" + "|".join(UNFINISHED_MARKS) + r")\b")
SKIPPED = re.compile(r"\b(" + "|".join(SKIP_CALLS) + r")\b")
SHARED_HOST = re.compile(r'"127\.0\.0\.\d+:0\b')
# This test only parses the address and opens no socket.
SHARED_HOST_EXCEPTIONS = re.compile(r"tests/engine/monitor/session/settings/settings_test\.cpp$")
REALTIME_SUITES = re.compile(r"set\(realtime_suites([^)]*)\)")
REALTIME_HEADER = re.compile(r"tests/support/loopback_address\.h|asio/io_context\.hpp"
                             r"|engine/\w+/(net/loop|net/sockets|platform/child_process"
                             r"|session/demo/demo_cluster|cli/terminal/async_stream)\.h")
TEST_SUITE = re.compile(r"^TEST(?:_F|_P)?\((\w+),", re.MULTILINE)
# The harness polls external programs, and the soak test paces its faults. Both have a timeout.
SLEEP_EXCEPTIONS = re.compile(
    r"tests/(interop/(support/harness|soak)|bench/\w+)\.py$|tests/lint/")
SLEEP = re.compile(
    r"\bsleep_(?:for|until)\b|\b(?:u|nano|m|q)?[sS]leep\s*\(|\btime\.sleep\b|\bqWait\s*\(")


def layers(tree):
    """An engine source includes only its own layer and the layers below it."""
    for source in tree.engine():
        if source.layer not in LAYERS:
            yield Violation(source.path, 1, "add the folder to PARTS and to DEPENDENCIES")
            continue
        allowed = LAYERS[source.layer] | {source.layer, ""}
        for include in source.includes:
            if include.target.startswith("gui/") or find_layer(include.target) not in allowed:
                yield Violation(source.path, include.line,
                                f"layer {source.layer} may not include {include.target}")


def gui_layers(tree):
    """Models include engine value types, views include models, and only the bridge includes the
    session. The lab runs the simulator by itself."""
    for source in tree.gui():
        for include in source.includes:
            if not _gui_may_include(source.layer, include.target):
                yield Violation(source.path, include.line,
                                f"gui/{source.layer} may not include {include.target}")


def product_boundary(tree):
    """Outside engine/products, only a program's main.cpp includes the list of products. No code there
    compares a value with the name of one product."""
    names = {source.path.split("/")[2] for source in tree.engine()
             if source.layer == "products" and source.path.count("/") > 2}
    literal = r'(?:\w+\()?"(?:%s)"' % "|".join(sorted(names | {"grafana", "loki", "mimir", "tempo"}))
    comparison = re.compile(rf"[=!]=\s*{literal}|{literal}\)?\s*[=!]=|\.find\({literal}", re.I)
    for source in tree.engine() + tree.gui():
        if source.path.startswith("engine/products/"):
            continue
        for include in source.includes:
            is_list = source.name == "main.cpp" and include.target == "engine/products/products.h"
            if include.target.startswith("engine/products/") and not is_list:
                yield Violation(source.path, include.line,
                                f"call diagnosis::knownProducts() instead of including {include.target}")
        for number, line in enumerate(source.text.splitlines(), 1):
            if comparison.search(line):
                yield Violation(source.path, number, "test a trait of the product, not its name")


def front_ends_read_the_feed(tree):
    """The GUI, the CLI and the service receive only the values of engine/monitor/events/feed.h."""
    for source in [*tree.engine(), *tree.gui()]:
        if not FRONT_ENDS.match(source.path):
            continue
        for include in source.includes:
            if INTERNAL_EVENT_HEADERS.match(include.target):
                yield Violation(source.path, include.line, "internal header; read the feed")
        for line, match in source.matches(PROTOCOL_TYPE, source.code):
            if match[2] not in FRONT_END_TYPES[match[1]]:
                yield Violation(source.path, line, f"{match[0]} is internal; read the feed")
        for line, match in source.matches(INTERNAL_EVENTS, source.code):
            yield Violation(source.path, line, f"{match[0]} is internal; read the feed")


def no_causes_in_tracker(tree):
    """The finding tracker reads the declared properties of rules, and names no cause."""
    for source in tree.engine():
        if source.path.startswith("engine/monitor/diagnosis/findings/finding_"):
            for line, _ in source.matches(re.compile(r"\bCauseCode::\w"), source.code):
                yield Violation(source.path, line, "declare a property in Rule")


def collectors_only_add(tree):
    """A collector of evidence does not change or remove the symptoms and facts of another."""
    edit = re.compile(r"\berase(?:_if)?\((?:m_)?evidence\.|\b(?:facts|cluster)\.remove\("
                      r"|evidence\.symptoms\.(?:erase|clear|pop_back)\b"
                      r"|(?<!const )\b(?:Symptom|auto)& \w+ : (?:m_)?evidence\.symptoms\b")
    for source in tree.engine():
        if (source.layer in ("diagnosis", "products")
                and source.path != "engine/monitor/diagnosis/evidence/reconciliation.cpp"):
            for line, _ in source.matches(edit, source.code):
                yield Violation(source.path, line, "change evidence only in reconcileEvidence()")


def full_include_paths(tree):
    """A project header is included by its path from the root, which shows its layer."""
    generated = re.compile(r"(\.moc|\.pb\.h)$|(^|/)(ui_|moc_|qrc_)")
    for source in tree.engine() + tree.gui():
        for include in source.includes:
            from_root = include.target.startswith(("engine/", "gui/"))
            if include.quoted and not from_root and not generated.search(include.target):
                yield Violation(source.path, include.line,
                                f'include "{include.target}" by its path from the root')


def libraries(tree):
    """A third-party library is included only by the layers listed in LIBRARIES."""
    for source in tree.engine():
        for include in source.includes:
            for pattern, allowed in LIBRARIES.items():
                if re.match(pattern, include.target) and source.layer not in allowed:
                    yield Violation(source.path, include.line,
                                    f"layer {source.layer} may not include {include.target}")


def system_headers_in_platform(tree):
    """Only engine/common/platform uses the operating system directly. Other sources include only the
    project, the C++ standard library and the libraries in LIBRARIES or GUI_LIBRARIES."""
    for source in tree.engine() + tree.gui():
        if source.path.startswith(("engine/common/platform/", *SYSTEM_EXCEPTIONS)):
            continue
        for include in source.includes:
            if not include.quoted and not _is_portable_header(include.target):
                yield Violation(source.path, include.line,
                                f"<{include.target}> belongs in engine/common/platform, or in LIBRARIES "
                                "if it is a portable library")
        for line, match in source.matches(SYSTEM_CALL, source.code):
            yield Violation(source.path, line, f"{match[0]} belongs in engine/common/platform")


def qt_free_engine(tree):
    """The engine does not depend on Qt, so it can run on a server or in a fuzzer."""
    qt_header = re.compile(r"^(Q[A-Z]\w*|Qt\w*/.*|Qt[A-Z]\w*|q[a-z]+\.h)$")
    for source in tree.engine():
        for include in source.includes:
            if qt_header.match(include.target):
                yield Violation(source.path, include.line, f"Qt header {include.target} in engine/")


def no_threads_below_session(tree):
    """Only THREADED_LAYERS and THREAD_EXCEPTIONS use threads and locks."""
    for source in _single_threaded(tree):
        for include in source.includes:
            if not include.quoted and include.target in THREAD_HEADERS:
                yield Violation(source.path, include.line, f"<{include.target}> below session")


def no_clocks_below_session(tree):
    """The lower layers receive the time as an Instant, so that the simulator controls it."""
    for source in _single_threaded(tree):
        for line, match in source.matches(CLOCK_READ, source.code):
            yield Violation(source.path, line, f"clock read '{match[0].strip()}' below session")


def one_wall_time_type(tree):
    """The period of system_clock depends on the standard library, so the clock is only read."""
    for source in tree.engine() + tree.gui() + tree.tests():
        if source.is_cpp:
            for line, _ in source.matches(SYSTEM_CLOCK_TYPE, source.code):
                yield Violation(source.path, line,
                                "use base::WallTime, and system_clock only as system_clock::now()")


def ordered_iteration(tree):
    """Deterministic layers never iterate in hash order, so that a seed reproduces a run."""
    for source in tree.engine():
        if source.layer not in ORDERED_LAYERS:
            continue
        names = _unordered_names(source, tree)
        for line, name in _walked_names(source):
            if name in names:
                yield Violation(source.path, line, f"iteration over the unordered '{name}'")


def colors_in_theme(tree):
    """Colors come from the theme, which keeps light and dark mode consistent."""
    for source in tree.gui():
        if source.stem == "theme":
            continue
        for line, match in source.matches(COLOR, source.without_comments):
            yield Violation(source.path, line, f"color literal {match[0].strip()} outside theme")


def no_change_event_overrides(tree):
    """Widgets handle font and theme changes through the shared helpers, not changeEvent()."""
    for source in tree.gui():
        for line, _ in source.matches(CHANGE_EVENT, source.code):
            yield Violation(source.path, line,
                            "use onWidgetEvents() of gui/widgets/widget_events.h")


def no_stock_dialogs(tree):
    """Qt's ready-made dialogs lack the window's headings, margins and primary button."""
    for source in tree.gui():
        for line, match in source.matches(STOCK_DIALOG, source.code):
            yield Violation(source.path, line,
                            f"use ConfirmDialog or makeButton() instead of {match[0]}")


def close_on_exec_sockets(tree):
    """Sockets opened by Asio lack close-on-exec, so child processes would keep the port open."""
    for source in tree.engine():
        if source.layer == "examples":
            continue
        found = list(source.matches(OPENED_BY_ASIO, source.code))
        if "openSocket(" not in source.code:
            found += source.matches(CONNECTED_BY_ASIO, source.code)
        for line, _ in found:
            yield Violation(source.path, line, "open it with engine/common/net/open_socket.h")


def one_file_writer(tree):
    """Whole files are written by base::writeFile(), which keeps the old file after a failure."""
    for source in tree.engine() + tree.gui():
        if source.layer in ("platform", "examples"):
            continue
        for line, match in source.matches(OWN_FILE_WRITE, source.code):
            if match[0] != FILE_WRITERS.get(source.path):
                yield Violation(source.path, line,
                                f"use writeFile() or SettingsFile instead of '{match[0]}'")


def no_devices_as_test_output(tree):
    """A test that runs as root could change or replace a device that it passes as an output."""
    for source in tree.tests():
        if not source.path.startswith("tests/lint/"):
            for line, _ in source.matches(WRITTEN_DEVICE, source.text):
                yield Violation(source.path, line, "use a pipe or a socket in a scratch folder")


def no_work_markers(tree):
    """Unfinished work belongs in the issue tracker, not in source comments."""
    for source in tree.sources:
        for line, match in source.matches(UNFINISHED, source.text):
            yield Violation(source.path, line, f"unfinished-work marker: {match[0]}")


def no_decisions_by_text(tree):
    """Text is only for people. Code decides by an error code or another typed value."""
    for source in tree.engine() + tree.gui():
        for line, _ in source.matches(COMPARED_TEXT, source.without_comments):
            yield Violation(source.path, line, "decide by a code, not by the text of a message")


def plain_statements(tree):
    """A statement is not written as an expression."""
    for source in tree.sources:
        if not source.is_cpp:
            continue
        for line, match in source.matches(STATEMENT_EXPRESSION, source.code):
            yield Violation(source.path, line, f"use a plain statement instead of '{match[0]}'")
        for line, match in source.matches(CONDITIONAL_STATEMENT, source.code):
            if match[0].count("(") == match[0].count(")") and "return" not in match[0]:
                yield Violation(source.path, line, "use an if statement instead of '?:'")


def no_skipped_tests(tree):
    """C++ tests are never skipped or disabled."""
    for source in tree.tests():
        for line, match in source.matches(SKIPPED, source.code):
            yield Violation(source.path, line, f"skipped test: {match[0]}")


def no_sleeping_tests(tree):
    """A test waits for an event with a timeout instead of sleeping."""
    for source in tree.tests():
        if SLEEP_EXCEPTIONS.match(source.path):
            continue
        for line, match in source.matches(SLEEP, source.code):
            yield Violation(source.path, line, f"sleep in a test: {match[0].strip()}")


def unique_test_addresses(tree):
    """Tests bind their own loopback address, because another test could reuse a port on a shared
    one."""
    for source in tree.tests():
        if source.is_cpp and not SHARED_HOST_EXCEPTIONS.match(source.path):
            for line, _ in source.matches(SHARED_HOST, source.without_comments):
                yield Violation(source.path, line, "use anyPort() of tests/support/loopback_address.h")


def realtime_labels(tree):
    """Each engine test suite that depends on real time is listed for the CTest label "realtime",
    and each listed suite exists."""
    path = "tests/CMakeLists.txt"
    listing = REALTIME_SUITES.search(tree.by_path[path].text) if path in tree.by_path else None
    listed = set(listing[1].split()) if listing else set()
    existing = set()
    for source in tree.tests():
        if not source.path.startswith("tests/engine/"):
            continue
        layer = find_layer(source.path.removeprefix("tests/"))
        suites = {f"{layer}.{match[1]}": line
                  for line, match in source.matches(TEST_SUITE, source.code)}
        existing.update(suites)
        if _uses_real_time(source, tree):
            for suite in suites.keys() - listed:
                yield Violation(source.path, suites[suite], f"add {suite} to realtime_suites in {path}")
    for suite in listed - existing:
        yield Violation(path, 1, f"realtime_suites has the unknown suite {suite}")


def _uses_real_time(source, tree):
    """Returns whether a test source or one of its fixtures uses threads, sockets or processes."""
    for include in source.includes:
        if include.target in THREAD_HEADERS or REALTIME_HEADER.match(include.target):
            return True
        is_fixture = include.target.startswith("tests/") and include.target in tree.by_path
        if is_fixture and _uses_real_time(tree.by_path[include.target], tree):
            return True
    return False


def _is_portable_header(target):
    return any(re.match(pattern, target)
               for pattern in (STANDARD_HEADER, GUI_LIBRARIES, *LIBRARIES))


def _gui_may_include(layer, target):
    included = find_layer(target)
    if layer == "app" or not included:
        return True
    if target.startswith("gui/"):
        return included in GUI_LAYERS.get(layer, {layer})
    if layer == "lab" and included in ("lab", "sim"):
        return True
    if layer == "bridge":
        return included not in ("cli", "options")
    return target in VALUE_HEADERS or (included in VALUE_LAYERS and target not in STATEFUL_HEADERS)


def _single_threaded(tree):
    for source in tree.engine():
        if source.layer not in THREADED_LAYERS and not THREAD_EXCEPTIONS.match(source.path):
            yield source


def _unordered_names(source, tree):
    """Returns the variables, members and functions of an unordered type that are visible in
    `source`."""
    visible = [source] + [tree.by_path[include.target] for include in source.includes
                          if include.target in tree.by_path]
    names = set()
    for seen in visible:
        names |= _declared(seen.code, r"\bunordered_(?:multi)?(?:map|set)\s*(?=<)")
    aliases = {name for seen in visible for name in re.findall(
        r"\busing\s+(\w+)\s*=\s*(?:std::)?unordered_", seen.code)}
    for alias in aliases:
        for seen in visible:
            names |= set(re.findall(rf"\b{alias}\b\s*[&*]?\s*(\w+)", seen.code))
    return names


def _declared(code, pattern):
    """Returns the identifiers declared with a template type that matches `pattern`."""
    names = set()
    for match in re.finditer(pattern, code):
        depth, end = 0, match.end()
        while end < len(code):
            depth += {"<": 1, ">": -1}.get(code[end], 0)
            end += 1
            if depth == 0:
                break
        name = re.match(r"\s*(?:const\b)?\s*[&*]?\s*(\w+)", code[end:])
        if name:
            names.add(name[1])
    return names


def _walked_names(source):
    """Yields (line, name) for each container that a range-for, an iterator or a view traverses."""
    range_for = re.compile(r"\bfor\s*\((?:[^;(){}]|\([^()]*\)|\{[^{}]*\})*?"
                           r"[^:]:(?!:)\s*([^;{}\n]+)\)")
    for line, match in source.matches(range_for, source.code):
        name = re.search(r"(\w+)\s*(?:\(\s*\))?\s*\)*\s*$", match[1])
        if name:
            yield line, name[1]
    iterator = re.compile(r"\b(\w+)\s*(?:\(\s*\))?\s*(?:\.|->)\s*c?begin\s*\(\s*\)"
                          r"|\b(?:std|std::ranges)::c?begin\s*\(\s*(?:\w+(?:\.|->))*(\w+)\s*\)")
    view = re.compile(r"\b(\w+)\s*(?:\(\s*\))?\s*\|\s*std::(?:views|ranges)::"
                      r"|\bviews::\w+\s*\(\s*(?:\w+(?:\.|->))*(\w+)")
    for pattern in (iterator, view):
        for line, match in source.matches(pattern, source.code):
            yield line, match[1] or match[2]


RULES = [layers, folder_order, gui_layers, product_boundary, front_ends_read_the_feed,
         no_causes_in_tracker, collectors_only_add,
         full_include_paths, libraries, system_headers_in_platform,
         qt_free_engine, no_threads_below_session, one_wall_time_type,
         no_clocks_below_session, ordered_iteration, colors_in_theme,
         no_change_event_overrides, close_on_exec_sockets, no_work_markers, plain_statements,
         no_skipped_tests, no_sleeping_tests, unique_test_addresses, realtime_labels,
         citations, names_in_documents, engine_translations, gui_translations, chinese_terms,
         options_in_messages, cli_wordings, no_dense_statements, concise_advice,
         one_file_writer, no_devices_as_test_output, no_stock_dialogs, no_decisions_by_text]
