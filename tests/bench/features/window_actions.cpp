/// Uses the main window with the real engine, and measures each action for features.py:
///
///   window_actions capture PATH FORMAT
///   window_actions frames CAPTURE_PATH
///   window_actions tables CAPTURE_PATH ENTRIES
///   window_actions recording PATH
///   window_actions cluster NODES SEED_ADDRESS...
///   window_actions histories FOLDER SEED_ADDRESS
///   window_actions editor RECORDS
///   window_actions effect SEED_ADDRESS
///   window_actions lab NODES

#include <QApplication>
#include <QElapsedTimer>
#include <QMenu>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QTableView>
#include <algorithm>
#include <format>
#include <functional>

#include "engine/common/base/check.h"
#include "engine/common/platform/process.h"
#include "engine/monitor/capture/pcap/frame_log.h"
#include "engine/monitor/recording/report/report.h"
#include "gui/app/controllers/task_dialog.h"
#include "gui/pages/cluster/cluster_page.h"
#include "gui/pages/console/console_pane.h"
#include "gui/pages/console/message_composer.h"
#include "gui/pages/nodes/node_table_view.h"
#include "gui/pages/nodes/nodes_pane.h"
#include "gui/pages/packets/packets_page.h"
#include "gui/pages/payload/field_plot_dialog.h"
#include "gui/widgets/style/theme.h"
#include "gui/widgets/tables/filter_bar.h"
#include "tests/bench/features/meter.h"
#include "tests/gui/support/window_fixture.h"

namespace {

using namespace swimscope;
using namespace swimscope::gui;
using namespace std::chrono_literals;

class WindowActions {
public:
    WindowActions() { m_window.resize(1440, 900); }

    void useCapture(const QString& path, const QString& format);
    void useFrames(const QString& path);
    void useFullTables(const QString& path, int entries);
    void useRecording(const QString& path);
    void useCluster(int nodes, const QStringList& seeds);
    void useHistories(const QString& folder, const QString& seed);
    void useEditor(int records);
    void useEffect(const QString& seed);
    void useLab(int nodes);

private:
    using Condition = std::function<bool()>;

    bool isBusy() const;
    /// Runs `action` and the event loop until `isDone` holds and the window is idle. Returns the
    /// longest CPU time of one iteration, which other load does not affect.
    base::Duration run(const std::function<void()>& action, const Condition& isDone = {});
    void measure(const std::string& name, const std::function<void()>& action,
                 const Condition& isDone = {}) {
        const bench::Meter meter;
        meter.report(name, run(action, isDone));
    }
    void measureFilter(const std::string& table, Page& page, const QString& expression);
    void measureExport(const std::string& table, const TablePage& page);
    void usePackets();
    void useConsole(const QString& path);
    void start(const ConnectionSettings& settings) {
        base::check(m_window.startSession(settings).isEmpty());
    }
    void observe(const QStringList& seeds);
    /// Returns a condition that holds `duration` from now.
    static Condition after(std::chrono::milliseconds duration) {
        return [deadline = QDeadlineTimer(duration)] { return deadline.hasExpired(); };
    }

    gui::test::WindowFixture m_fixture{gui::test::WindowFixture::RealTime{}};
    MainWindow& m_window = *m_fixture.window;
    SessionBridge& m_bridge = *m_fixture.bridge;
    SessionPages& m_pages = m_fixture.find<SessionPages>("sessionPages");
    QTemporaryDir m_output;
};

bool WindowActions::isBusy() const {
    const bool isReading = m_bridge.captureBridge().state() == CaptureBridge::State::Reading;
    if (isReading || m_bridge.hasPendingWork() || m_bridge.decoding().isLoading()) {
        return true;
    }
    return m_bridge.console().isSearching() || m_bridge.packets().isSearching() ||
           m_window.findChild<TaskDialog*>() != nullptr;
}

base::Duration WindowActions::run(const std::function<void()>& action, const Condition& isDone) {
    base::Duration longest{};
    const auto iterate = [&longest](const auto& work) {
        const base::Duration before = platform::threadCpuTime();
        work();
        QApplication::sendPostedEvents(nullptr, QEvent::DeferredDelete);
        longest = std::max(longest, platform::threadCpuTime() - before);
    };
    iterate(action);
    // The last iterations run the work that the window has deferred, such as a repaint.
    constexpr auto kQuietTime = 150ms;
    const QDeadlineTimer timeout(3min);
    for (QDeadlineTimer quiet(kQuietTime);;) {
        base::check(!timeout.hasExpired());
        if (isBusy() || (isDone && !isDone())) {
            quiet.setRemainingTime(kQuietTime);
        } else if (quiet.hasExpired()) {
            return longest;
        }
        QTimer wakeUp;
        wakeUp.start(kQuietTime);
        iterate([] { QApplication::processEvents(QEventLoop::WaitForMoreEvents); });
    }
}

void WindowActions::measureFilter(const std::string& table, Page& page, const QString& expression) {
    FilterBar& bar = *page.traits().filterBar;
    measure(std::format("{}: filter `{}`", table, expression.toStdString()),
            [&] { bar.setText(expression); });
    run([&] { bar.setText({}); });
}

void WindowActions::measureExport(const std::string& table, const TablePage& page) {
    measure(table + ": export", [&] {
        const auto save = [rows = page.exportRows(TablePage::RowScope::Visible),
                           path = m_output.filePath("table.csv")](const auto&) {
            return saveTable(rows, path);
        };
        TaskDialog::start(m_window, {}, {}, save, [] {});
    });
}

void WindowActions::usePackets() {
    measure("Packets: show", [&] { m_window.showTab(Tab::Packets); });
    for (const char* expression : {"absent", "missing", "type:user from:n3"}) {
        measureFilter("Packets", m_pages.packets(), expression);
    }
    measure("Packets: select", [&] { m_fixture.find<QTableView>("packetTable").selectRow(22); });
    measureExport("Packets", m_pages.packets());
}

void WindowActions::useConsole(const QString& path) {
    run([&] { m_window.showTab(Tab::Cluster); });
    ConsolePane& console = m_pages.messages();
    for (const QString& expression :
         QStringList{"absent", "missing", "from:n3", "field." + path + ">90"}) {
        measureFilter("Console", console, expression);
    }
    measure("Console: select", [&] { console.selectMessage(m_bridge.console().rowCount() / 2); });
    const payload::FieldPath field = *payload::FieldPath::parse(path.toStdString());
    measure("Console: add a column", [&] {
        m_bridge.decoding().setColumnShown(payload::PayloadRole::Message, field, /*isShown=*/true);
    });
    measure("Console: sort",
            [&] { console.table().sortByColumn(ConsoleRow::ColumnCount, Qt::DescendingOrder); });
    measureExport("Console", console);
    measure(
        "Console: plot a field",
        [&] { (new FieldPlotDialog(m_bridge.console(), field, &console))->show(); }, after(1s));
}

ConnectionSettings makeCaptureSettings(const QString& path) {
    ConnectionSettings settings;
    settings.source = session::FileSource{path.toStdString()};
    settings.isCapture = true;
    settings.keys = {base::toBytes(std::string_view("0123456789abcdef"))};
    return settings;
}

void WindowActions::useCapture(const QString& path, const QString& format) {
    ConnectionSettings settings = makeCaptureSettings(path);
    if (format == "protobuf") {
        settings.protoPaths = {path.toStdString() + ".proto"};
        settings.protoTypes = {"State"};
    }
    measure("Open", [&] { start(settings); });
    base::check(m_bridge.console().hasMessages());
    usePackets();
    useConsole("readings.temp");
}

/// Keeps the frames of a file as a live capture does, which needs privileges.
struct FrameCollector final : capture::PayloadSink {
    void handlePayload(const capture::TransportPayload&) override {}
    void handleFrame(const capture::CapturedFrame& frame, const base::Endpoint& from,
                     const base::Endpoint& to) override {
        log.setNodes({from});
        log.add(frame, from, to);
    }
    bool handleProgress(const capture::ReadProgress&) override { return true; }

    capture::FrameLog log;
};

void WindowActions::useFrames(const QString& path) {
    FrameCollector frames;
    base::check(capture::readPcap(path.toStdString(), frames) && !frames.log.isEmpty());
    measure("Save capture", [&] {
        const auto save = [saved = std::make_shared<const capture::SavedFrames>(frames.log.copy()),
                           file = m_output.filePath("copy.pcap").toStdString()](const auto&) {
            saved->write(file).value();
            return QString();
        };
        TaskDialog::start(m_window, {}, {}, save, [] {});
    });
}

void WindowActions::useFullTables(const QString& path, int entries) {
    run([&] { start(makeCaptureSettings(path)); });
    run([&] { m_window.showTab(Tab::Packets); });
    for (const char* expression : {"absent", "missing", "type:ping from:n3"}) {
        measureFilter("Packets", m_pages.packets(), expression);
    }
    std::vector<events::FeedRecord> records;
    for (int i = 0; i < entries; ++i) {
        const base::WallTime time(i * 1s);
        records.push_back(
            {base::Instant(i * 1s), time,
             events::JournalEntry{.time = time,
                                  .kind = events::JournalKind::Suspected,
                                  .nodes = {std::format("payment-service-{}", i % 500)},
                                  .text = base::phrase("suspected by {0}", std::to_string(i))}});
    }
    run([&] { m_window.showTab(Tab::Cluster); });
    run([&] { m_bridge.console().apply(records); });
    for (const char* expression : {"absent", "missing", "node:payment-service-7"}) {
        measureFilter("Console", m_pages.messages(), expression);
    }
}

void WindowActions::useRecording(const QString& path) {
    ConnectionSettings settings;
    settings.source = session::FileSource{path.toStdString()};
    measure("Open", [&] { start(settings); }, [&] { return m_bridge.nodes().rowCount() > 0; });
    const recording::TimeRange extent = *m_bridge.history().info().extent;
    measure("Seek",
            [&] { m_bridge.history().seek(extent.from + (extent.until - extent.from) / 2); });
    measure("Previous event", [&] { m_fixture.action("actionPreviousEvent").trigger(); });
    measureFilter("Console", m_pages.messages(), "absent");
    measure("Timeline: show", [&] { m_window.showTab(Tab::Timeline); });
    measure("Compare: show", [&] { m_window.showTab(Tab::Compare); });
    measure("Export", [&] {
        const auto save = [&](const auto& progress) {
            const auto store = recording::StoreReader::open(path.toStdString(), progress);
            const std::string copy = m_output.filePath("copy.swimscope").toStdString();
            base::check(store && (*store)->exportRange(extent, copy, {}));
            return QString();
        };
        TaskDialog::start(m_window, {}, {}, save, [] {});
    });
    measure("Export report", [&] {
        const auto save = [&](const auto& progress) {
            const auto store = recording::StoreReader::open(path.toStdString(), progress).value();
            const std::string html = recording::renderReport(store->readInfo().value(),
                                                             store->readSummary(extent).value());
            recording::saveReport(m_output.filePath("report.html").toStdString(), html).value();
            return QString();
        };
        TaskDialog::start(m_window, {}, {}, save, [] {});
    });
}

void WindowActions::observe(const QStringList& seeds) {
    ConnectionSettings settings;
    settings.mode = AccessMode::Observe;
    for (const QString& seed : seeds) {
        settings.seeds.push_back(seed.toStdString());
    }
    start(settings);
}

void WindowActions::useCluster(int nodes, const QStringList& seeds) {
    measure(
        "Connect", [&] { observe(seeds); }, [&] { return m_bridge.nodes().rowCount() == nodes; });
    measure("Observe for 10 s", [] {}, after(10s));
    measure("Nodes: show the map", [&] { m_fixture.action("actionShowMap").trigger(); });
    measure("Nodes: show the table", [&] { m_fixture.action("actionShowNodes").trigger(); });
    for (const char* expression : {"absent", "tag.zone:z1 state:alive"}) {
        measureFilter("Nodes", m_pages.nodes(), expression);
    }
    auto& table = *m_pages.nodes().findChild<NodeTableView*>();
    measure("Nodes: sort", [&] { table.sortByColumn(0, Qt::DescendingOrder); });
    measure("Nodes: select", [&] { m_window.selectNode(m_bridge.nodes().nodeNames().last()); });
    measureExport("Nodes", m_pages.nodes());
    measure("Timeline: show", [&] { m_window.showTab(Tab::Timeline); });
    measure("Compare: states", [&] { m_window.showTab(Tab::Compare); });
    measureExport("Compare", m_pages.compare());
    using enum ComparePage::View;
    measure("Compare: links", [&] { m_pages.compare().setView(Links); });
    measure("Compare: metadata", [&] { m_pages.compare().setView(Metadata); });
    measure("Compare: application state", [&] { m_pages.compare().setView(ApplicationState); });
}

void WindowActions::useHistories(const QString& folder, const QString& seed) {
    m_bridge.recorder().setFolder(folder);
    measure(
        "Connect", [&] { observe({seed}); },
        [&] { return m_bridge.recorder().state().isPersistent; });
    auto& menu = m_fixture.find<QMenu>("historiesMenu");
    measure(
        "List the saved histories", [&] { menu.popup({}); },
        [&] { return menu.actions().front()->isEnabled(); });
    menu.close();
}

void WindowActions::useEditor(int records) {
    run([&] { base::check(m_fixture.startDemo().isEmpty()); },
        [&] { return m_fixture.aliveCount() > 1; });
    run([&] { m_fixture.action("actionMessage").trigger(); });
    QStringList lines;
    for (int i = 0; i < records; ++i) {
        lines << QStringLiteral(R"({"room": "payment-service-%1", "temp": %1})").arg(i);
    }
    const QString text = "msgpack([\n" + lines.join(",\n") + "\n])";
    auto& editor = m_fixture.find<QPlainTextEdit>("payloadText");
    measure("Editor: paste", [&] { editor.insertPlainText(text); });
    measure("Editor: type a character", [&] { editor.insertPlainText(" "); });
}

void WindowActions::useEffect(const QString& seed) {
    run([&] { observe({seed}); }, after(5s));
    run([&] { m_fixture.action("actionShowMessages").trigger(); });
    run([&] {
        m_pages.messages().composer().setTarget("node-00001");
        m_fixture.find<QPlainTextEdit>("payloadText").insertPlainText("change");
    });
    run([&] { m_fixture.find<QPushButton>("sendButton").click(); }, after(1s));
    measure(
        "Check effect", [&] { m_fixture.find<QPushButton>("checkEffectButton").click(); },
        [&] { return m_fixture.find<QPushButton>("checkAgainButton").isEnabled(); });
    base::check(m_fixture.find<QPlainTextEdit>("effectResult").toPlainText().contains(": changed"));
}

void WindowActions::useLab(int nodes) {
    const LabArguments lab{.nodes = nodes, .seed = {}, .file = {}};
    measure("Lab: open", [&] { base::check(m_window.lab().open(lab).isEmpty()); });
    measure("Lab: run for 5 s", [] {}, after(5s));
}

}  // namespace

int main(int argc, char** argv) {
    const QApplication application(argc, argv);
    const QStringList arguments = QApplication::arguments().mid(1);
    base::check(arguments.size() >= 2);
    ThemeNotifier::instance().apply(ThemeChoice::Light);
    WindowActions actions;
    QApplication::processEvents();
    const QString& kind = arguments[0];
    if (kind == "capture") {
        actions.useCapture(arguments[1], arguments.value(2));
    } else if (kind == "frames") {
        actions.useFrames(arguments[1]);
    } else if (kind == "tables") {
        actions.useFullTables(arguments[1], arguments.value(2).toInt());
    } else if (kind == "recording") {
        actions.useRecording(arguments[1]);
    } else if (kind == "cluster") {
        actions.useCluster(arguments[1].toInt(), arguments.mid(2));
    } else if (kind == "histories") {
        actions.useHistories(arguments[1], arguments.value(2));
    } else if (kind == "editor") {
        actions.useEditor(arguments[1].toInt());
    } else if (kind == "effect") {
        actions.useEffect(arguments[1]);
    } else {
        actions.useLab(arguments[1].toInt());
    }
}
