#include <QApplication>
#include <QClipboard>
#include <QFileDialog>
#include <QHeaderView>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QLineEdit>
#include <QTimer>
#include <QToolButton>

#include "gui/app/window/main_window.h"
#include "gui/pages/nodes/node_table_view.h"
#include "gui/pages/nodes/nodes_pane.h"
#include "gui/widgets/style/theme.h"
#include "gui/widgets/style/zoom.h"
#include "gui/widgets/tables/column_fitter.h"
#include "tests/gui/support/event_builder.h"
#include "tests/gui/support/images.h"
#include "tests/gui/support/member_view_builder.h"
#include "tests/gui/support/test_program.h"
#include "tests/gui/support/window_fixture.h"

using namespace swimscope::gui;
using namespace swimscope::gui::test;

class MainWindowActionsTest : public QObject {
    Q_OBJECT

    std::unique_ptr<WindowFixture> m_fixture;

private Q_SLOTS:
    void init() { m_fixture = std::make_unique<WindowFixture>(); }
    void cleanup() {
        m_fixture.reset();
        ThemeNotifier::instance().setDarkDesktopDetector({});
        Zoom::instance().setPercent(100);
        ThemeNotifier::instance().apply(ThemeChoice::Light);
    }

    void nodeTableAndRowMenuOpenDetails() {
        m_fixture->window->resize(1280, 800);
        QCOMPARE(m_fixture->joinDemo(), kDemoMembers);
        const auto& details = m_fixture->find<QWidget>("nodeDetails");
        m_fixture->action("actionInspector").trigger();
        m_fixture->find<NodeTableView>("nodeTable").selectRow(0);
        QVERIFY(!details.isVisible());
        QTest::keyClick(&m_fixture->find<NodeTableView>("nodeTable"), Qt::Key_Return);
        QVERIFY(details.isVisible());
        m_fixture->action("actionInspector").trigger();
        QVERIFY(!details.isVisible());
        m_fixture->action("actionShowDetails").trigger();
        QVERIFY(details.isVisible());
    }

    void restoresAppearance() {
        m_fixture->window->resize(1280, 800);
        QCOMPARE(m_fixture->startDemo(), QString());
        auto& nodeTable = m_fixture->find<NodeTableView>("nodeTable");
        auto* header = nodeTable.horizontalHeader();
        nodeTable.findChild<ColumnFitter*>()->setPinnedColumns({NodeTableModel::Name});
        header->resizeSection(NodeTableModel::Name, 222);
        nodeTable.setColumnShown(NodeTableModel::Rtt, false);
        m_fixture->action("actionThemeDark").trigger();
        // Use a width that fits the smallest test screen (800 pixels). A larger window would be
        // shrunk when its geometry is restored.
        m_fixture->window->resize(780, 600);
        m_fixture->bridge->stop();
        m_fixture->advance();
        QCOMPARE(m_fixture->bridge->status().phase(), SessionStatus::Phase::Ended);
        QVERIFY(m_fixture->window->close());
        m_fixture->close();
        QCOMPARE(QSettings().value("theme").toString(), QStringLiteral("dark"));
        m_fixture->open();
        QCOMPARE(m_fixture->window->size(), QSize(780, 600));
        header = m_fixture->find<NodeTableView>("nodeTable").horizontalHeader();
        QCOMPARE(header->sectionSize(NodeTableModel::Name), 222);
        QVERIFY(header->isSectionHidden(NodeTableModel::Rtt));
        m_fixture->window->resize(1280, 800);
        QCOMPARE(m_fixture->startDemo(), QString());
        QVERIFY(!m_fixture->find<QWidget>("nodeDetails").isVisible());
    }

    void neverWritesKeysToTheSettings() {
        ConnectionSettings settings;
        settings.keys = {swimscope::base::Bytes(32, 'k')};
        settings.bind = SimulatedCluster::spareAddress(1).toStdString();
        SessionBridge peer;
        m_fixture->cluster.attach(peer);
        QCOMPARE(peer.start(settings), QString());
        settings.mode = AccessMode::ObserveTcp;
        settings.seeds = {std::exchange(settings.bind, {})};
        QCOMPARE(m_fixture->window->startSession(settings), QString());
        m_fixture->advance();
        QVERIFY(m_fixture->bridge->status().hasReachedCluster());
        m_fixture->bridge->stop();
        m_fixture->advance();
        QCOMPARE(m_fixture->bridge->status().phase(), SessionStatus::Phase::Ended);
        m_fixture->window->close();
        QSettings stored;
        stored.sync();
        QFile file(stored.fileName());
        QVERIFY(file.open(QIODevice::ReadOnly));
        const QByteArray bytes = file.readAll();
        QVERIFY(bytes.contains(SimulatedCluster::spareAddress(1).toLatin1()));
        QVERIFY(!bytes.contains(QByteArray(32, 'k')));
        QVERIFY(!bytes.contains(QByteArray(32, 'k').toBase64()));
    }

    void repeatedCloseWaitsForLeave() {
        QCOMPARE(m_fixture->joinDemo(), kDemoMembers);
        auto* leaveTicker = m_fixture->window->findChild<QTimer*>("leaveTicker");
        QVERIFY(leaveTicker != nullptr);
        m_fixture->window->close();
        // Simulate one second of the leave. A second close request must still keep the window open
        // until the leave completes.
        QMetaObject::invokeMethod(leaveTicker, "timeout");
        m_fixture->window->close();
        QVERIFY(m_fixture->window->isVisible());
        m_fixture->advance();
        QVERIFY(!m_fixture->window->isVisible());
    }

    void leavesGracefullyBeforeClosing() {
        QCOMPARE(m_fixture->joinDemo(), kDemoMembers);
        m_fixture->window->close();
        QVERIFY(m_fixture->window->isVisible());
        QCOMPARE(m_fixture->bridge->status().phase(), SessionStatus::Phase::Leaving);
        m_fixture->advance();
        QVERIFY(!m_fixture->window->isVisible());
    }

    void copiesRows() {
        m_fixture->window->resize(1280, 800);
        QCOMPARE(m_fixture->joinDemo(), kDemoMembers);
        m_fixture->window->selectNode(m_fixture->peer());
        m_fixture->action("actionCopyRows").trigger();
        QVERIFY(QApplication::clipboard()->text().contains(m_fixture->peer().escaped()));
        m_fixture->action("actionCopyJson").trigger();
        QVERIFY(QApplication::clipboard()->text().startsWith("["));
    }

    void exportsVisibleRows() {
        QVERIFY(!m_fixture->action("actionExportRows").isEnabled());
        QCOMPARE(m_fixture->joinDemo(), kDemoMembers);
        m_fixture->find<NodesPane>("nodesView").setFilter("name:" + m_fixture->peer().escaped());
        const QTemporaryDir directory;
        const QString path = directory.filePath("peers.json");
        QTimer::singleShot(0, m_fixture->window.get(), [&] {
            auto* dialog = qobject_cast<QFileDialog*>(QApplication::activeModalWidget());
            QVERIFY(dialog != nullptr);
            dialog->selectFile(path);
            QMetaObject::invokeMethod(dialog, "accept");
        });
        m_fixture->action("actionExportRows").trigger();
        // The file is renamed to this path when it is complete.
        QTRY_VERIFY_WITH_TIMEOUT(QFile::exists(path), kTimeoutMs);
        QFile file(path);
        QVERIFY(file.open(QIODevice::ReadOnly));
        const QJsonArray rows = QJsonDocument::fromJson(file.readAll()).array();
        QCOMPARE(rows.size(), 1);
        QCOMPARE(rows[0].toObject()["node"].toString(), m_fixture->peer().escaped());
        // The next export starts in the same directory.
        QString folder;
        QString name;
        QTimer::singleShot(0, m_fixture->window.get(), [&] {
            auto* dialog = qobject_cast<QFileDialog*>(QApplication::activeModalWidget());
            folder = dialog->directory().path();
            name = QFileInfo(dialog->selectedFiles().value(0)).fileName();
            dialog->reject();
        });
        m_fixture->action("actionExportRows").trigger();
        QCOMPARE(QDir(folder).canonicalPath(), QDir(directory.path()).canonicalPath());
        QCOMPARE(name, "Demo-cluster-nodes-" + QDate::currentDate().toString(Qt::ISODate) + ".csv");
    }

    void exportsThePageAsAnImage() {
        QVERIFY(!m_fixture->action("actionExportImage").isEnabled());
        QCOMPARE(m_fixture->startDemo(), QString());
        const QTemporaryDir directory;
        const QString path = directory.filePath("nodes.png");
        QTimer::singleShot(0, m_fixture->window.get(), [&] {
            auto* dialog = qobject_cast<QFileDialog*>(QApplication::activeModalWidget());
            dialog->selectFile(path);
            QMetaObject::invokeMethod(dialog, "accept");
        });
        m_fixture->action("actionExportImage").trigger();
        QTRY_VERIFY_WITH_TIMEOUT(!QImage(path).isNull(), kTimeoutMs);
    }

    void showsANodeThatTheFilterHides() {
        QCOMPARE(m_fixture->joinDemo(), kDemoMembers);
        m_fixture->find<NodesPane>("nodesView").setFilter("name:no-such-node");
        QCOMPARE(m_fixture->bridge->nodes().rowCount(), 0);
        m_fixture->window->selectNode(m_fixture->peer());
        m_fixture->action("actionShowInNodes").trigger();
        QCOMPARE(m_fixture->find<NodeTableView>("nodeTable").selectedNode(), m_fixture->peer());
        QVERIFY(m_fixture->bridge->nodes().findRow(m_fixture->peer()) >= 0);
    }

    void opensARecordingWithAnyName() {
        const QTemporaryDir directory;
        const auto open = [&](const QString& name) {
            QTimer::singleShot(0, m_fixture->window.get(), [&] {
                auto* dialog = qobject_cast<QFileDialog*>(QApplication::activeModalWidget());
                dialog->selectFile(directory.filePath(name));
                QMetaObject::invokeMethod(dialog, "accept");
            });
            m_fixture->action("actionOpen").trigger();
        };
        SessionBridge& bridge = *m_fixture->bridge;
        QCOMPARE(m_fixture->startDemo(), QString());
        m_fixture->advance();
        QVERIFY(bridge.history().isAvailable());
        // The name does not reveal the type of the file.
        bridge.historyBridge().read(
            [file = directory.filePath("incident").toStdString(),
             range = *bridge.history().info().extent](swimscope::recording::StoreReader& store) {
                return store.exportRange(range, file);
            },
            this, [&](const swimscope::base::Status&) { open("incident"); });
        QTRY_COMPARE_WITH_TIMEOUT(bridge.history().source(), HistoryModel::Source::File,
                                  kTimeoutMs);
    }

    void stepsThroughTheNodes() {
        QCOMPARE(m_fixture->joinDemo(), kDemoMembers);
        auto& table = m_fixture->find<NodeTableView>("nodeTable");
        auto& nodes = m_fixture->bridge->nodes();
        const auto nameAt = [&](int row) {
            return nodes.index(row, 0).data(NodeTableModel::NodeNameRole).value<NodeName>();
        };
        m_fixture->window->selectNode(nameAt(0));
        m_fixture->action("actionNextNode").trigger();
        QCOMPARE(table.selectedNode(), nameAt(1));
        m_fixture->action("actionPreviousNode").trigger();
        m_fixture->action("actionPreviousNode").trigger();
        QCOMPARE(table.selectedNode(), nameAt(0));
    }

    void followsDesktopThemeChanges() {
        bool dark = false;
        ThemeNotifier::instance().setDarkDesktopDetector([&] { return dark; });
        m_fixture->action("actionThemeSystem").trigger();
        QVERIFY(!theme().isDark);
        const auto desktopChanges = [&](bool toDark) {
            dark = toDark;
            QEvent change(QEvent::ThemeChange);
            QCoreApplication::sendEvent(m_fixture->window.get(), &change);
        };
        desktopChanges(true);
        QVERIFY(theme().isDark);
        QCOMPARE(QApplication::palette(), Theme::dark().palette());
        desktopChanges(false);
        QVERIFY(!theme().isDark);
        m_fixture->action("actionThemeLight").trigger();
        desktopChanges(true);
        QVERIFY(!theme().isDark);
        m_fixture->action("actionThemeSystem").trigger();
        QVERIFY(theme().isDark);
    }

    void themeDetectionKeepsPalette() {
        m_fixture->action("actionThemeDark").trigger();
        QEvent change(QEvent::ThemeChange);
        QCoreApplication::sendEvent(m_fixture->window.get(), &change);
        QVERIFY(theme().isDark);
        QCOMPARE(QApplication::palette(), Theme::dark().palette());
    }

    void zoomsAndPersistsZoom() {
        const double body = QApplication::font().pointSizeF();
        m_fixture->action("actionZoomIn").trigger();
        m_fixture->action("actionZoomIn").trigger();
        m_fixture->action("actionZoomOut").trigger();
        QCOMPARE(Zoom::instance().percent(), 110);
        QVERIFY(qAbs(QApplication::font().pointSizeF() - body * 1.1) < 0.01);
        QVERIFY(m_fixture->window->close());
        m_fixture->close();
        Zoom::instance().setPercent(100);
        m_fixture->open();
        QCOMPARE(Zoom::instance().percent(), 110);
        m_fixture->action("actionZoomReset").trigger();
        QVERIFY(qAbs(QApplication::font().pointSizeF() - body) < 0.01);
    }

    void choosesThemes() {
        m_fixture->action("actionThemeDark").trigger();
        QVERIFY(theme().isDark);
        QVERIFY(m_fixture->action("actionThemeDark").isChecked());
        m_fixture->action("actionThemeLight").trigger();
        QVERIFY(!theme().isDark);
    }

    void offersToRestartInAnotherLanguage() {
        const QSignalSpy restarts(m_fixture->window.get(), &MainWindow::restartRequested);
        const auto choose = [this](const char* action, QDialog::DialogCode answer) {
            QTimer::singleShot(0, this, [answer] {
                auto* dialog = qobject_cast<QDialog*>(QApplication::activeModalWidget());
                QVERIFY(dialog != nullptr);
                const QString cancel = dialog->findChild<QAbstractButton*>("confirmCancel")->text();
                dialog->done(answer);
                QCOMPARE(cancel, "稍后 / Later");
            });
            m_fixture->action(action).trigger();
        };
        choose("actionLanguageChinese", QDialog::Rejected);
        QCOMPARE(QSettings().value("language").toString(), QStringLiteral("zh_CN"));
        QCOMPARE(m_fixture->action("actionQuit").text(), QStringLiteral("&Quit"));
        // The current language needs no restart.
        m_fixture->action("actionLanguageEnglish").trigger();
        QCOMPARE(restarts.count(), 0);
        choose("actionLanguageChinese", QDialog::Accepted);
        QCOMPARE(restarts.count(), 1);
    }
};

SWIMSCOPE_GUI_TEST(MainWindowActionsTest)
#include "main_window_actions_test.moc"
