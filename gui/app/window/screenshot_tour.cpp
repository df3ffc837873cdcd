#include "gui/app/window/screenshot_tour.h"

#include <QCursor>
#include <QEventLoop>
#include <QTemporaryDir>
#include <QTextStream>
#include <QTimer>
#include <cstdio>
#include <utility>

#include "engine/common/base/redactor.h"
#include "gui/app/window/main_window.h"
#include "gui/bridge/session_bridge.h"
#include "gui/lab/lab_window.h"
#include "gui/models/common/text_format.h"
#include "gui/models/connection/key_store.h"
#include "gui/models/connection/profile_store.h"
#include "gui/models/storage/files.h"
#include "gui/pages/connect/connection_dialog.h"
#include "gui/widgets/image_export.h"
#include "gui/widgets/style/theme.h"

namespace swimscope::gui {
namespace {

/// File name of each page's screenshot, indexed by Tab.
constexpr const char* kPageFiles[] = {"cluster", "timeline", "compare", "packets"};
static_assert(std::size(kPageFiles) == kTabs.size());

constexpr int kEventLines = 20;
constexpr std::chrono::milliseconds kRetryInterval{500};
/// Limits the wait for the killed node to become suspect. After that, screenshots are taken anyway.
constexpr int kMaxRetries = 40;

void saveTourFile(const QString& path, const QByteArray& bytes) {
    if (const QString error = writeFile(path, bytes); !error.isEmpty()) {
        std::fprintf(stderr, "swimscope: %s\n", qPrintable(error));
    }
}

void saveScreenshot(QWidget& widget, const QString& path) {
    saveTourFile(path, encodePng(widget.grab().toImage()));
}

/// Runs the event loop for `milliseconds`, then flushes pending layout and paint events before a
/// screenshot.
void processEventsFor(int milliseconds = 0) {
    QEventLoop loop;
    QTimer::singleShot(milliseconds, &loop, &QEventLoop::quit);
    loop.exec();
    for (int i = 0; i < 5; ++i) {
        QCoreApplication::sendPostedEvents();
        QCoreApplication::processEvents();
    }
}

QString formatField(const QString& name, const QString& value) {
    return name.leftJustified(14) + value + QLatin1Char('\n');
}

QString formatMilliseconds(std::optional<base::Duration> rtt) {
    return rtt ? QString::number(base::toMilliseconds(*rtt), 'f', 3) : TextFormat::placeholder();
}

QString formatMembers(const NodeTableModel& nodes) {
    QString text;
    for (const NodeName& name : nodes.nodeNames()) {
        const NodeRecord* record = nodes.record(name);
        const RttSummary rtt = summarizeRtt(record->rtt);
        text += QStringLiteral(
                    "  %1 %2 %3 incarnation %4  rtt min %5 median %6 peak %7 ms, %8 samples, loss "
                    "%9 %\n")
                    .arg(name.escaped().leftJustified(16), record->addressText().leftJustified(22),
                         QString::fromLatin1(memberStateName(record->state())).leftJustified(8))
                    .arg(record->status.incarnation())
                    .arg(formatMilliseconds(rtt.min), formatMilliseconds(rtt.median),
                         formatMilliseconds(rtt.peak))
                    .arg(rtt.samples)
                    .arg(record->lossPercent() ? QString::number(*record->lossPercent(), 'f', 1)
                                               : TextFormat::placeholder());
    }
    return text;
}

QString formatLastRows(const QAbstractItemModel& model, int rows) {
    QString text;
    for (int row = qMax(0, model.rowCount() - rows); row < model.rowCount(); ++row) {
        QStringList cells;
        for (int column = 0; column < model.columnCount(); ++column) {
            cells << model.index(row, column).data().toString();
        }
        text += QStringLiteral("  ") + cells.join(QStringLiteral("  ")) + QLatin1Char('\n');
    }
    return text;
}

}  // namespace

ScreenshotTour::ScreenshotTour(MainWindow& window, SessionBridge& bridge, const QString& directory,
                               int seconds, QObject* parent)
    : QObject(parent),
      m_window(window),
      m_bridge(bridge),
      m_directory(directory),
      m_seconds(seconds) {}

void ScreenshotTour::captureWelcomeScreen(MainWindow& window, const QString& directory) {
    const ThemeChoice before = ThemeNotifier::instance().choice();
    QDir().mkpath(directory);
    for (const char* theme : {"light", "dark"}) {
        ThemeNotifier::instance().apply(parseThemeChoice(QLatin1String(theme)));
        processEventsFor();
        saveScreenshot(window, QDir(directory).filePath(
                                   QStringLiteral("welcome-%1.png").arg(QLatin1String(theme))));
    }
    ThemeNotifier::instance().apply(before);
}

void ScreenshotTour::start() {
    m_directory.mkpath(QStringLiteral("."));
    QTimer::singleShot(m_seconds * 500, this, &ScreenshotTour::runScenario);
    QTimer::singleShot(m_seconds * 1000, this, &ScreenshotTour::captureAll);
}

void ScreenshotTour::runScenario() {
    // A remote session captures packets only after the Packets page has been opened.
    m_window.showTab(Tab::Packets);
    session::DemoCluster* demo = m_bridge.demoCluster();
    // Send nothing to a real cluster.
    if (demo == nullptr) {
        return;
    }
    const std::vector<session::DemoNode> nodes = demo->nodes();
    const NodeName peer(nodes.front().name);
    if (demo->kill(nodes.back().name)) {
        m_killedNode = NodeName(nodes.back().name);
    }
    m_bridge.send({{peer}, QByteArrayLiteral("{\"cmd\":\"flush\",\"cache\":\"sessions\"}")});
    m_bridge.send(
        {{peer}, QByteArrayLiteral("\x01\x02\x2a\xff\x10"), events::Delivery::BestEffort});
    m_bridge.ping(peer);
    m_bridge.send({{}, QByteArrayLiteral("deploy v42"), events::Delivery::Broadcast});
}

void ScreenshotTour::captureAll() {
    const NodeTableModel& nodes = m_bridge.nodes();
    const int unhealthy =
        nodes.countByState(MemberState::Suspect) + nodes.countByState(MemberState::Dead);
    if (m_killedNode && unhealthy == 0 && m_retries < kMaxRetries) {
        ++m_retries;
        QTimer::singleShot(kRetryInterval, this, &ScreenshotTour::captureAll);
        return;
    }
    if (m_killedNode) {
        m_window.selectNode(m_killedNode);
    }
    const ThemeChoice before = ThemeNotifier::instance().choice();
    captureTheme(QStringLiteral("light"));
    captureTheme(QStringLiteral("dark"));
    ThemeNotifier::instance().apply(before);
    finish();
}

void ScreenshotTour::captureTheme(const QString& theme) {
    ThemeNotifier::instance().apply(parseThemeChoice(theme));
    if (LabWindow* lab = m_window.lab().window()) {
        processEventsFor();
        saveScreenshot(*lab, m_directory.filePath(QStringLiteral("lab-%1.png").arg(theme)));
        return;
    }
    // Move the mouse pointer away, because the table stops sorting while the pointer is over it.
    // Activate the window, because an inactive window shows the selection in a muted color.
    QCursor::setPos(0, 0);
    m_window.activateWindow();
    processEventsFor();
    for (std::size_t page = 0; page < std::size(kPageFiles); ++page) {
        m_window.showTab(kTabs[page]);
        capture(QStringLiteral("%1-%2").arg(QLatin1String(kPageFiles[page]), theme));
    }
    m_window.showTab(Tab::Cluster);
    // Use an empty profile store, so that the user's profiles do not appear in screenshots.
    const QTemporaryDir empty;
    ProfileStore profiles(empty.path());
    KeyStore keyStore(makeKeyring());
    ConnectionDialog dialog(profiles, keyStore, &m_window);
    dialog.show();
    processEventsFor();
    saveScreenshot(dialog, m_directory.filePath(QStringLiteral("connection-%1.png").arg(theme)));
}

void ScreenshotTour::capture(const QString& name) {
    m_window.tick();
    processEventsFor();
    saveScreenshot(m_window, m_directory.filePath(name + QStringLiteral(".png")));
}

QString ScreenshotTour::summary(SessionBridge& bridge) {
    const NodeTableModel& nodes = bridge.nodes();
    const SessionStatus& status = bridge.status();
    QString text =
        formatField(QStringLiteral("local node"),
                    escapeOrEmpty(status.nodeName()) + QStringLiteral(" at ") + status.address());
    text += formatField(QStringLiteral("application"), status.cluster().application);
    text +=
        formatField(QStringLiteral("encrypted"),
                    status.cluster().isEncrypted ? QStringLiteral("yes") : QStringLiteral("no"));
    text += formatField(QStringLiteral("health score"),
                        QString::number(status.metrics().healthScore()));
    text += formatField(
        QStringLiteral("bytes/s"),
        QStringLiteral("in %1, out %2")
            .arg(status.metrics().trafficRate(status.clock().liveTime()).in, 0, 'f', 1)
            .arg(status.metrics().trafficRate(status.clock().liveTime()).out, 0, 'f', 1));
    text += formatField(QStringLiteral("dropped"),
                        QString::number(status.metrics().droppedEventCount()));
    text += formatField(QStringLiteral("rejected"),
                        QString::number(status.metrics().rejectedPacketCount()));
    QStringList states;
    for (const MemberState state : kMemberStates) {
        states << QStringLiteral("%1 %2")
                      .arg(nodes.countByState(state))
                      .arg(QLatin1String(memberStateName(state)));
    }
    text += formatField(QStringLiteral("states"), states.join(QStringLiteral(", ")));
    text += QStringLiteral("\nmembers\n") + formatMembers(nodes);
    text += QStringLiteral("\nconsole (most recent, %1 total)\n").arg(bridge.console().rowCount()) +
            formatLastRows(bridge.console(), kEventLines);
    return QString::fromStdString(base::maskKnownKeys(text.toStdString()));
}

void ScreenshotTour::finish() {
    saveTourFile(m_directory.filePath(QStringLiteral("summary.txt")), summary(m_bridge).toUtf8());
    std::printf("%s\n", qPrintable(m_directory.absolutePath()));
    std::fflush(stdout);
    m_window.close();
}

}  // namespace swimscope::gui

#include "moc_screenshot_tour.cpp"
