"""Tests every lint rule on small synthetic trees, with valid and invalid input."""

import tempfile
import unittest
from pathlib import Path

import rules
import terms
import translations
from source_tree import LAYER_FOLDERS, Tree


def in_engine(path):
    """Returns the full form of a path that starts with its layer."""
    layer, rest = path.split("/", 1)
    return LAYER_FOLDERS[layer] + rest


class RuleTest(unittest.TestCase):
    def found(self, rule, files):
        """Returns the paths that violate `rule` in a tree given as {path: text}."""
        with tempfile.TemporaryDirectory() as root:
            for path, text in files.items():
                file = Path(root, path)
                file.parent.mkdir(parents=True, exist_ok=True)
                file.write_text(text, encoding="utf-8")
            return [violation.path for violation in rule(Tree(root))]

    def assertViolates(self, rule, path, text):
        self.assertEqual(self.found(rule, {path: text}), [path], text)

    def assertPasses(self, rule, path, text):
        self.assertEqual(self.found(rule, {path: text}), [], text)


class IncludeRules(RuleTest):
    def test_upward_include_is_rejected(self):
        invalid = [("base/a.h", "engine/node/wire/b.h"), ("wire/a.h", "engine/node/swim/b.h"),
                 ("net/a.cpp", "engine/node/swim/b.h"), ("sim/a.cpp", "engine/common/net/b.h"),
                 ("poller/a.h", "engine/node/swim/b.h"), ("session/a.h", "gui/app/b.h"),
                 ("diagnosis/a.h", "engine/monitor/events/b.h"), ("diagnosis/a.h", "engine/simulator/sim/b.h"),
                 ("swim/a.h", "engine/unknown/b.h"), ("payload/a.h", "engine/node/wire/b.h")]
        for path, target in invalid:
            self.assertViolates(rules.layers, in_engine(path), f'#include "{target}"\n')

    def test_layer_must_be_in_its_part(self):
        for path in ["engine/swim/a.h", "engine/monitor/swim/a.h", "engine/node/a.h"]:
            self.assertViolates(rules.layers, path, "")

    def test_folder_includes_only_earlier_folders(self):
        for layer, path, target, isValid in [
                ("session", "live/join/a.h", "live/monitor/raft/b.h", True),
                ("session", "live/monitor/a.h", "live/join/b.h", False),
                ("session", "live/join/a.h", "live/b.h", False),
                ("session", "settings/a.h", "command.h", True),
                ("session", "settings/a.h", "session.h", False),
                ("session", "command.h", "live/b.h", False),
                ("session", "unlisted/a.h", "limits.h", False),
                ("diagnosis", "analyzer.cpp", "summary/b.h", True),
                ("diagnosis", "status/cause_code.cpp", "rules/registry.h", True),
                ("diagnosis", "status/cause_code.h", "rules/registry.h", False)]:
            source, text = LAYER_FOLDERS[layer] + path, f'#include "{LAYER_FOLDERS[layer]}{target}"\n'
            if isValid:
                self.assertPasses(rules.folder_order, source, text)
            else:
                self.assertViolates(rules.folder_order, source, text)

    def test_simulator_cannot_include_the_monitor(self):
        self.assertViolates(rules.layers, "engine/simulator/sim/a.h", '#include "engine/monitor/diagnosis/b.h"\n')

    def test_downward_include_is_allowed(self):
        for path, target in [("swim/a.h", "engine/node/wire/b.h"), ("swim/a.h", "engine/node/swim/b.h"),
                             ("diagnosis/a.h", "engine/monitor/poller/b.h"),
                             ("events/a.h", "engine/monitor/diagnosis/b.h"),
                             ("sim/a.h", "engine/node/swim/b.h"), ("sim/a.h", "engine/node/app_protocols/b.h"),
                             ("cli/main.cpp", "engine/monitor/session/b.h"), ("base/a.h", "vector")]:
            self.assertPasses(rules.layers, in_engine(path), f'#include "{target}"\n')

    def test_generic_code_knows_no_single_product(self):
        product = {"engine/products/serf/a.h": '#include "engine/products/serf/b.h"\n'}
        for text, expected in [('#include "engine/products/products.h"\n', ["gui/app/a.cpp"]),
                               ('#include "engine/products/serf/a.h"\n', ["gui/app/a.cpp"]),
                               ('if (app == "serf") {}\n', ["gui/app/a.cpp"]),
                               ('return name != QLatin1String("Serf");\n', ["gui/app/a.cpp"])]:
            self.assertEqual(
                self.found(rules.product_boundary, product | {"gui/app/a.cpp": text}), expected)
        self.assertEqual(self.found(rules.product_boundary, product | {
            "gui/app/main.cpp": '#include "engine/products/products.h"\n'}), [])
        self.assertViolates(rules.product_boundary, "engine/programs/cli/main.cpp",
                            '#include "engine/products/serf/a.h"\n')
        self.assertViolates(rules.layers, "engine/monitor/session/a.h",
                            '#include "engine/products/products.h"\n')

    def test_finding_tracker_names_no_cause(self):
        text = "bool isDead = cause == CauseCode::Dead;\n"
        self.assertViolates(rules.no_causes_in_tracker, "engine/monitor/diagnosis/findings/finding_a.h", text)
        self.assertPasses(rules.no_causes_in_tracker, "engine/monitor/diagnosis/rules/a.cpp", text)

    def test_collectors_only_add(self):
        folder = "engine/monitor/diagnosis/evidence/"
        for text in ["std::erase_if(evidence.symptoms, f);\n", "node.facts.remove(fact);\n",
                     "for (Symptom& symptom : m_evidence.symptoms) {}\n"]:
            self.assertViolates(rules.collectors_only_add, folder + "a.cpp", text)
            self.assertPasses(rules.collectors_only_add, folder + "reconciliation.cpp", text)
        self.assertPasses(rules.collectors_only_add, folder + "a.cpp",
                          "for (const Symptom& symptom : evidence.symptoms) {}\n")

    def test_front_ends_use_no_internal_event(self):
        for text in ['#include "engine/monitor/events/event_record.h"\n', "f<swim::NodeDied>(record);\n",
                     "f<poller::NewEvent>(record);\n"]:
            for path in ["gui/models/a.cpp", "engine/programs/cli/a.cpp", "engine/programs/service/a.h"]:
                self.assertViolates(rules.front_ends_read_the_feed, path, text)
            self.assertPasses(rules.front_ends_read_the_feed, "engine/monitor/session/a.cpp", text)

    def test_commented_include_is_ignored(self):
        self.assertPasses(rules.layers, "engine/common/base/a.h",
                          '// #include "engine/node/wire/b.h"\n/*\n#include "engine/node/wire/b.h"\n*/\n')

    def test_forbidden_gui_includes(self):
        for layer, target in [("models", "engine/monitor/session/session.h"), ("models", "gui/pages/v.h"),
                             ("models", "engine/node/swim/node.h"),
                             ("models", "engine/monitor/events/feed_queue.h"),
                             ("models", "engine/monitor/diagnosis/rules/solver.h"),
                             ("pages", "engine/monitor/session/session.h"), ("pages", "gui/bridge/b.h"),
                             ("bridge", "gui/pages/v.h"), ("bridge", "engine/programs/cli/printer.h")]:
            self.assertViolates(rules.gui_layers, f"gui/{layer}/a.cpp", f'#include "{target}"\n')

    def test_allowed_gui_includes(self):
        for layer, target in [("models", "engine/monitor/events/feed.h"),
                             ("models", "engine/node/swim/event.h"),
                             ("models", "engine/monitor/diagnosis/status/finding.h"),
                             ("pages", "gui/models/m.h"), ("bridge", "engine/monitor/session/session.h"),
                             ("bridge", "gui/models/m.h"), ("app", "gui/bridge/b.h"),
                             ("pages", "QWidget")]:
            self.assertPasses(rules.gui_layers, f"gui/{layer}/a.cpp", f'#include "{target}"\n')

    def test_includes_use_full_paths(self):
        self.assertViolates(rules.full_include_paths, "engine/node/swim/a.cpp", '#include "member.h"\n')
        self.assertPasses(rules.full_include_paths, "engine/node/swim/a.cpp", '#include "engine/node/swim/b.h"\n')
        self.assertPasses(rules.full_include_paths, "gui/pages/a.cpp", '#include "a.moc"\n')

    def test_libraries_are_restricted_to_their_layers(self):
        for path, target in [("swim/a.cpp", "asio.hpp"), ("swim/a.cpp", "ares.h"),
                             ("net/a.cpp", "openssl/evp.h"), ("swim/a.cpp", "zlib.h"),
                             ("poller/a.cpp", "envelope.pb.h"), ("session/a.cpp", "CLI/CLI.hpp")]:
            self.assertViolates(rules.libraries, in_engine(path), f"#include <{target}>\n")
        self.assertPasses(rules.libraries, "engine/common/net/a.cpp", "#include <asio/ip/udp.hpp>\n")

    def test_system_headers_are_restricted_to_platform(self):
        for target in ["unistd.h", "sys/socket.h", "linux/netlink.h", "stdio.h", "windows.h",
                       "bits/stdc++.h", "unlisted/library.hpp"]:
            text = f"#include <{target}>\n"
            for path in ["engine/common/net/a.cpp", "engine/common/base/a.h", "gui/app/platform/a.cpp"]:
                self.assertViolates(rules.system_headers_in_platform, path, text)
            self.assertPasses(rules.system_headers_in_platform, "engine/common/platform/a.cpp", text)

    def test_system_calls_are_restricted_to_platform(self):
        for text in ["::close(fd);", "if (::getpid() != pid) {}", "sigaction(1, &a, nullptr);",
                     "pthread_sigmask(how, &set, nullptr);"]:
            self.assertViolates(rules.system_headers_in_platform, "engine/common/net/a.cpp", text)

    def test_portable_code_passes(self):
        for text in ["#include <string_view>", "#include <asio/post.hpp>", "#include <QtGlobal>",
                     "#include <QString>", "socket.close();", "std::signal(SIGINT, handler);",
                     "std::numeric_limits<int>::max();", "// ::close(fd)"]:
            self.assertPasses(rules.system_headers_in_platform, "gui/app/a.cpp", text)

    def test_the_engine_is_free_of_qt(self):
        for target in ["QString", "QtCore/QString", "qglobal.h", "QtGlobal"]:
            self.assertViolates(rules.qt_free_engine, "engine/monitor/session/a.h", f"#include <{target}>\n")
        self.assertPasses(rules.qt_free_engine, "engine/common/base/a.h", "#include <queue>\n")
        self.assertPasses(rules.qt_free_engine, "gui/pages/a.h", "#include <QString>\n")


class DeterminismRules(RuleTest):
    def test_no_thread_header_below_session(self):
        for header in sorted(rules.THREAD_HEADERS):
            self.assertViolates(rules.no_threads_below_session, "engine/record/a.cpp",
                             f"#include <{header}>\n")

    def test_threaded_layers_may_use_threads(self):
        for path in ["session/a.cpp", "events/feed_queue.h", "net/loop.cpp", "cli/main.cpp"]:
            self.assertPasses(rules.no_threads_below_session, in_engine(path),
                              "#include <mutex>\n")

    def test_no_clock_read_below_session(self):
        for text in ["auto t = std::chrono::steady_clock::now();", "clock_gettime(id, &spec);",
                     "auto t = std::time(nullptr);", "auto t = time(0);", "std::clock();",
                     "using C = std::chrono::system_clock;"]:
            self.assertViolates(rules.no_clocks_below_session, "engine/node/swim/a.cpp", text)

    def test_clock_types_and_comments_are_allowed(self):
        for text in ["// steady_clock is read above", 'log("system_clock");', "row.time(0);",
                     "Instant time() const;", "std::chrono::system_clock::time_point wall;",
                     "using std::chrono::system_clock;"]:
            self.assertPasses(rules.no_clocks_below_session, "engine/node/swim/a.cpp", text)

    def test_system_clock_is_only_read(self):
        for text in ["system_clock::time_point wall;", "using std::chrono::system_clock;",
                     "duration_cast<system_clock::duration>(age);"]:
            self.assertViolates(rules.one_wall_time_type, "gui/app/a.cpp", text)
        self.assertPasses(rules.one_wall_time_type, "engine/monitor/session/a.cpp",
                          "base::WallTime now = std::chrono::system_clock::now();")

    def test_unordered_iteration_is_rejected(self):
        declared = "std::unordered_map<std::string, std::vector<int>> m_rows;\n"
        for walk in ["for (const auto& [name, row] : m_rows) {}", "auto it = m_rows.begin();",
                     "for (auto& row : this->m_rows) {}", "std::ranges::begin(m_rows);",
                     "auto names = m_rows | std::views::keys;", "std::views::take(this->m_rows, 3);"]:
            self.assertViolates(rules.ordered_iteration, "engine/node/swim/a.cpp", declared + walk)

    def test_iteration_is_detected_through_header_and_alias(self):
        header = "using Index = std::unordered_set<int>;\nclass A { Index m_index; };\n"
        source = '#include "engine/simulator/sim/a.h"\nvoid f() { for (int i : m_index) {} }\n'
        self.assertEqual(self.found(rules.ordered_iteration,
                                    {"engine/simulator/sim/a.h": header, "engine/simulator/sim/a.cpp": source}),
                         ["engine/simulator/sim/a.cpp"])

    def test_lookups_and_ordered_iteration_pass(self):
        for text in ["std::unordered_map<int, int> m;\nauto it = m.find(1);",
                     "std::unordered_map<int, int> m;\nfor (auto& row : rows) {}",
                     "std::map<int, int> m;\nfor (auto& row : m) {}"]:
            self.assertPasses(rules.ordered_iteration, "engine/node/swim/a.cpp", text)
        self.assertPasses(rules.ordered_iteration, "engine/node/wire/a.cpp",
                          "std::unordered_set<int> m;\nfor (int i : m) {}")


class FileRules(RuleTest):
    def test_color_literals_are_rejected_outside_the_theme(self):
        for text in ['auto c = "#1a2B3c";', "QColor(12, 13, 14);", 'QColor red("red");',
                     'sheet = "color: #fff;";', "qRgb(1, 2, 3);", "QColor{Qt::red};"]:
            self.assertViolates(rules.colors_in_theme, "gui/pages/a.cpp", text)
        self.assertPasses(rules.colors_in_theme, "gui/widgets/style/theme.cpp", 'QColor("#123456");')

    def test_color_variables_pass(self):
        for text in ["QColor stateColor(State state);", "QColor colour;", "QColor();",
                     "// like #123456", "value<QColor>(x);", 'tr("#%1");']:
            self.assertPasses(rules.colors_in_theme, "gui/pages/a.cpp", text)

    def test_change_event_override_is_rejected(self):
        self.assertViolates(rules.no_change_event_overrides, "gui/pages/a.h",
                         "void changeEvent(QEvent* event) override;")
        self.assertPasses(rules.no_change_event_overrides, "gui/pages/a.cpp",
                          "onWidgetEvents(*this, {QEvent::FontChange}, fit);")

    def test_stock_dialog_is_rejected(self):
        for text in ["QMessageBox::warning(this, title, error);", "QInputDialog dialog(this);",
                     "new QDialogButtonBox(this);"]:
            self.assertViolates(rules.no_stock_dialogs, "gui/pages/a.cpp", text)
        self.assertPasses(rules.no_stock_dialogs, "gui/pages/a.cpp",
                          "ConfirmDialog::showError(*this, title, error);")

    def test_no_socket_is_opened_by_asio(self):
        for text in ["socket.open(to.protocol());", "socket.open(tcp::v4(), error);",
                     "acceptor.async_accept(then);", "socket.async_connect(to, then);"]:
            self.assertViolates(rules.close_on_exec_sockets, "engine/common/net/a.cpp", text)
        self.assertPasses(rules.close_on_exec_sockets, "engine/common/net/a.cpp",
                          "openSocket(socket, to.protocol()); socket.async_connect(to, then);")

    def test_files_are_written_by_one_function(self):
        for text in ["QSaveFile file(path);", "std::ofstream(path) << text;", "image.save(path);",
                     "widget.grab().save(path);", "file.open(QIODevice::WriteOnly);",
                     "QSettings().setValue(key, 1);", "platform::writeFile(path, text, mode);"]:
            self.assertViolates(rules.one_file_writer, "gui/pages/a.cpp", text)
        for text in ["#include <fstream>\n", "buffer.open(QIODevice::WriteOnly);", "painter.save();",
                     'image.save(&buffer, "PNG");', "const QSettings settings(file, format);",
                     "std::ifstream(path) >> text;", "writeFile(path, bytes);"]:
            self.assertPasses(rules.one_file_writer, "gui/pages/a.cpp", text)

    def test_devices_are_not_outputs_of_tests(self):
        for text in ['configure({0, "/dev/null"});', 'run({"--log-file=/dev/null"});',
                     'report({file, "-o", "/dev/full"});', 'writeFile("/dev/full", text);']:
            self.assertViolates(rules.no_devices_as_test_output, "tests/engine/a_test.cpp", text)
        for text in ['readError("/dev/zero");', '::open("/dev/full", O_WRONLY);']:
            self.assertPasses(rules.no_devices_as_test_output, "tests/engine/a_test.cpp", text)

    def test_work_markers_are_rejected(self):
        for mark in ["TO" + "DO", "FIX" + "ME"]:
            self.assertViolates(rules.no_work_markers, "engine/node/swim/a.cpp", f"// {mark}: later")
            self.assertViolates(rules.no_work_markers, "packaging/run", f"#!/bin/bash\n# {mark}\n")
        self.assertPasses(rules.no_work_markers, "engine/node/swim/a.cpp", "// All done.")

    def test_decisions_by_text_are_rejected(self):
        rule, path = rules.no_decisions_by_text, "engine/monitor/session/a.cpp"
        for text in ("error == storage::makeLockedError(path).text.phrase()",
                     "std::string_view(text.key()) == describeEdit({}).key()",
                     "a.english() == b", "b != a.text.english()",
                     'text != base::phrase("Locked")', 'text.english().starts_with("Cannot")'):
            self.assertViolates(rules.no_decisions_by_text, path, f"return {text};")
        self.assertPasses(rule, path, "return before.text == after.text && key == event.key();")

    def test_statements_are_not_written_as_expressions(self):
        for text in ["a ? f() : void();", "a ? void() : f();", "return Q_EMIT done();"]:
            self.assertViolates(rules.plain_statements, "gui/pages/a.cpp", text)
        self.assertPasses(rules.plain_statements, "gui/pages/a.cpp", "std::function<void()> f;")
        self.assertViolates(rules.plain_statements, "gui/pages/a.cpp", "{\n    a() ? b() : c(1);\n}")
        for text in ["x = a ? b() : c();", "return a ? b() : c();", "f(a ? b() : c());"]:
            self.assertPasses(rules.plain_statements, "gui/pages/a.cpp", "{\n    " + text)

    def test_dense_statements(self):
        def body(text):
            return f"void f() {{\n    {text}\n}}\n"

        for text in ["if (a) { return g(); }", "x = c ? y : x;", "m.x = c ? m.x : y;",
                     "g(a ? b : (c ? d : e));", "if (a && (b || c) && d) {}",
                     "g([&] { return a || b || c || d; });", "if (std::exchange(a, true)) {}",
                     "x = a && ++b > 1;"]:
            self.assertViolates(rules.no_dense_statements, "engine/node/swim/a.cpp", body(text))
        for text in ["g([](int x) { return h(x); });", "x = c ? y : z;", "g(a ? b : c, d ? e : f);",
                     "g(a && b && c, d || e);", "for (int i = 0; a && i < n; ++i) {}",
                     "x = a && b && any([&] { return c || d; });"]:
            self.assertPasses(rules.no_dense_statements, "engine/node/swim/a.cpp", body(text))

    def test_skipped_tests(self):
        for text in ["GTEST" + "_SKIP();", "Q" + 'SKIP("no");', "TEST(A, DISABLED" + "_b) {}"]:
            self.assertViolates(rules.no_skipped_tests, "tests/gui/pages/a_test.cpp", text)

    def test_sleeping_tests(self):
        for text in ["std::this_thread::sleep_for(d);", "usleep(3);", "QTest::qWait(50);",
                     "QThread::msleep(3);"]:
            self.assertViolates(rules.no_sleeping_tests, "tests/gui/pages/a_test.cpp", text)
        self.assertViolates(rules.no_sleeping_tests, "tests/interop/test_serf.py", "time.sleep(1)\n")
        self.assertPasses(rules.no_sleeping_tests, "tests/interop/support/harness.py",
                          "time.sleep(1)\n")
        self.assertPasses(rules.no_sleeping_tests, "tests/gui/pages/a_test.cpp",
                          "QTRY_VERIFY(done); QTest::qWaitFor(ready);")

    def test_shared_loopback_address_is_rejected(self):
        self.assertViolates(rules.unique_test_addresses, "tests/engine/a_test.cpp", 'bind = "127.0.0.1:0";')
        self.assertPasses(rules.unique_test_addresses, "tests/engine/a_test.cpp", "bind = anyPort();")

    def test_realtime_suite_must_be_listed(self):
        test, cmake = "tests/engine/common/net/a_test.cpp", "tests/CMakeLists.txt"
        files = {test: '#include "tests/support/a.h"\nTEST_F(Sockets, Bind) {}\n',
                 "tests/support/a.h": "#include <thread>\n"}
        for listed, expected in [("net.Sockets", []), ("cli.Sockets", [test, cmake]), ("", [test])]:
            listing = {cmake: f"set(realtime_suites {listed})\n"}
            self.assertEqual(self.found(rules.realtime_labels, files | listing), expected)
        self.assertViolates(rules.realtime_labels, test, "#include <future>\nTEST(Loop, Runs) {}\n")
        self.assertPasses(rules.realtime_labels, test, "#include <vector>\nTEST(Codec, Reads) {}\n")


class CitationRule(RuleTest):
    """Every citation resolves."""

    # Concatenated so that this file does not cite a missing document.
    GUIDE = "guide." + "md"
    TEXT = "# Guide\n\n## 1. Terms\n\n### 1.2 Long terms: a list\n\n## 3 Ends\n"

    def violations(self, text, path="engine/node/swim/a.h"):
        return self.found(rules.citations, {f"engine/{self.GUIDE}": self.TEXT, path: text})

    def test_valid_citations_pass(self):
        for text in ["{0} 1.2", "({0} 1.2, 3)", "{0} sections 1 to 3", "engine/{0}", "`{0}` 1.2.",
                     "{0}\n/// 1.2). Not 7.7", "{0}, 9 times", "$folder/other.{0}"]:
            self.assertEqual(self.violations("/// " + text.format(self.GUIDE)), [], text)

    def test_invalid_citations_are_rejected(self):
        self.assertViolates(rules.citations, "engine/node/swim/a.h", f"// see {self.GUIDE}")
        for text in ["{0} 1.3", "({0} 1.2, 4)", "{0} sections 1 to 4", "{0} 1.2 and 1.3",
                     "{0}\n/// 2.1", "gui/{0}", "other{0}"]:
            self.assertEqual(self.violations("/// " + text.format(self.GUIDE)),
                             ["engine/node/swim/a.h"], text)

    def test_ambiguous_document_name_is_rejected(self):
        files = {f"{top}/{self.GUIDE}": self.TEXT for top in ("engine", "gui")}
        self.assertEqual(self.found(rules.citations,
                                    {**files, "tests/a.h": f"// {self.GUIDE} 1.2",
                                     "gui/a.h": f"// {self.GUIDE} 1.2"}), ["tests/a.h"])

    def test_document_names_must_exist(self):
        source = {"engine/node/swim/node_table.h": "class NodeTable { void tick(); };"}
        page = "docs/internals/architecture." + "md"
        for name in ["NodeTable", "NodeTable::tick", "node_table", "node_table.h",
                     "swim/node_table", "engine/node/swim/", "engine/node/swim/node_*.h", "--live", "x = 1",
                     "build/dev"]:
            self.assertEqual(self.found(rules.names_in_documents, {**source, page: f"`{name}`"}), [],
                             name)
        for name in ["NodeList", "NodeTable::see", "node_list", "node_list.h", "swim/node_list",
                     "engine/monitor/poller/"]:
            self.assertEqual(self.found(rules.names_in_documents, {**source, page: f"`{name}`"}),
                             [page], name)
        self.assertViolates(rules.names_in_documents, page, "`Gone`")

    def test_links_must_resolve(self):
        path = "engine/node/swim/page." + "md"
        for link in ["../../{0}", "../../{0}#12-long-terms-a-list", "#top", "https://example.org/x"]:
            text = f"# Top\n[x]({link.format(self.GUIDE)})\n"
            self.assertEqual(self.violations(text, path), [], link)
        for link in ["../gone.png", "../../{0}#gone", "#gone"]:
            text = f"# Top\n[x]({link.format(self.GUIDE)})\n"
            self.assertEqual(self.violations(text, path), [path], link)


class TranslationRule(RuleTest):
    """Every engine string has a Chinese translation, and no translation is obsolete."""

    SOURCE = ('auto a = phrase("{0} is "  // by\n "dead", name);\n'
            'auto b = counted(names.size(), "{0} \\"row\\"", "{0} \\"rows\\"");\n'
            'auto c = phrase("{0}", name);\n')
    DEAD = "<message><source>{0} is dead</source><translation>{0} x</translation></message>"
    ROWS = ('<message numerus="yes"><source>{0} "rows"</source><translation>'
            "<numerusform>{0} y</numerusform></translation></message>")

    def violations(self, messages, source=SOURCE):
        chinese = f"<TS><context><name>Engine</name>{messages}</context></TS>"
        return self.found(rules.engine_translations, {"engine/monitor/poller/a.cpp": source,
                                                    translations.CHINESE: chinese})

    def test_complete_translation_passes(self):
        self.assertEqual(self.violations(self.DEAD + self.ROWS), [])

    def test_missing_translation_is_rejected(self):
        self.assertViolates(rules.engine_translations, "engine/monitor/poller/a.cpp", 'phrase("it runs");')
        self.assertEqual(self.violations(self.DEAD), ["engine/monitor/poller/a.cpp"])

    def test_faulty_chinese_is_rejected(self):
        for faulty in [self.DEAD.replace("{0} x", "x"), self.DEAD.replace("{0} x", "{0} {1}"),
                       self.DEAD.replace("<translation>", '<translation type="unfinished">'),
                       self.DEAD.replace("<message>", '<message numerus="yes">')]:
            self.assertEqual(self.violations(faulty + self.ROWS), ["engine/monitor/poller/a.cpp"], faulty)

    def test_obsolete_translation_is_rejected(self):
        self.assertEqual(self.violations(self.DEAD + self.ROWS, source='phrase("{0} is dead")'),
                         [translations.CHINESE])

    def test_message_with_a_bare_option_is_rejected(self):
        rule, path = rules.options_in_messages, "engine/monitor/session/a.cpp"
        self.assertViolates(rules.options_in_messages, path, 'phrase("Set --key.");')
        self.assertViolates(rule, "gui/pages/a.cpp", 'tr("Set the key (CLI: --key).");')
        self.assertViolates(rule, path, 'phrase("Select Forget (CLI: acknowledge).");')
        self.assertPasses(rule, path, 'phrase("Set the key.");')

    def test_cli_wording_without_a_template_is_rejected(self):
        rule, path = rules.cli_wordings, translations.CLI_WORDING
        row = 'Row rows[] = {{"Set the key.", "Set --key."}};'
        self.assertViolates(rules.cli_wordings, path, row + 'phrase("Set a key.");')
        self.assertViolates(rule, path, row + 'phrase("Set the key. Retry.");')
        self.assertViolates(rule, path, 'Row rows[] = {{"Key", "Key {0}"}}; phrase("Key");')
        self.assertPasses(rule, path, row + 'phrase("Set the key.");')

    def test_missing_context_is_rejected(self):
        self.assertViolates(rules.gui_translations, "gui/lab/a.cpp",
                         "struct Terms { Q_DECLARE_TR_FUNCTIONS(Other) };")


class AdviceRule(RuleTest):
    def test_advice_is_short_and_begins_with_the_action(self):
        path = "engine/products/a/a.cpp"
        for text in ("{0} is down. Restart it.", "Restart {0}. Wait. Retry.", "{0} Wait. Retry.",
                     "Restart these nodes."):
            self.assertViolates(rules.concise_advice, path, f'f.advice(phrase("{text}"));')
        self.assertPasses(rules.concise_advice, path, 'f.advice(phrase("Restart {0}. Wait."));')


class GlossaryRule(RuleTest):
    """Each term has one Chinese translation in the GUI and the lessons."""

    GLOSSARY = "| English | Chinese |\n|---|---|\n| helper, helpers | 协助节点 |\n"

    def violations(self, path, text):
        return self.found(rules.chinese_terms, {terms.GLOSSARY: self.GLOSSARY, path: text})

    def test_wrong_term_is_rejected(self):
        ts = ("<TS><context><message><source>two helpers</source>"
              "<translation>两个{}</translation></message></context></TS>")
        self.assertEqual(self.violations(terms.CHINESE, ts.format("帮手")), [terms.CHINESE])
        for valid in ["协助节点", " helpers"]:
            self.assertEqual(self.violations(terms.CHINESE, ts.format(valid)), [])

    def test_lessons_are_checked(self):
        lesson = "resources/demos/a.demo"
        lines = "choice a helper\nchoice[zh_CN] {}\n"
        self.assertEqual(self.violations(lesson, lines.format("一个帮手")), [lesson])
        self.assertEqual(self.violations(lesson, lines.format("一个协助节点")), [])

    def test_a_term_with_two_rows_is_rejected(self):
        self.assertViolates(rules.chinese_terms, terms.GLOSSARY,
                         self.GLOSSARY + "| helper | 帮手 |\n")

    def test_missing_glossary_passes(self):
        self.assertPasses(rules.chinese_terms, "resources/demos/a.demo", "choice[zh_CN] x\n")


class Coverage(unittest.TestCase):
    def test_every_rule_has_a_test(self):
        text = Path(__file__).read_text(encoding="utf-8")
        for rule in rules.RULES:
            self.assertRegex(text, rf"assertViolates\(\s*rules\.{rule.__name__}\b")


if __name__ == "__main__":
    unittest.main()
