// Uses one window as a monitor, as a messaging tool and for teaching, with one home folder and
// across a restart. Only saved settings may pass from one use to the next.

#include <QAbstractButton>
#include <QApplication>
#include <QComboBox>
#include <QDialog>
#include <QLabel>
#include <QLineEdit>
#include <QListWidget>
#include <QMenu>
#include <QMenuBar>
#include <QPlainTextEdit>
#include <QScrollBar>
#include <QTableView>
#include <QTimer>
#include <optional>

#include "gui/app/controllers/connection_controller.h"
#include "gui/lab/lab_window.h"
#include "gui/pages/console/console_pane.h"
#include "gui/pages/console/recipient_field.h"
#include "gui/pages/inspector/inspector.h"
#include "gui/pages/nodes/node_table_view.h"
#include "gui/widgets/style/theme.h"
#include "gui/widgets/tables/filter_bar.h"
#include "tests/gui/support/console_rows.h"
#include "tests/gui/support/event_builder.h"
#include "tests/gui/support/member_view_builder.h"
#include "tests/gui/support/scripted_session.h"
#include "tests/gui/support/test_program.h"
#include "tests/gui/support/window_fixture.h"

using namespace swimscope::gui;
using namespace swimscope::gui::test;

class ThreeUsesEndToEndTest : public QObject {
    Q_OBJECT

    /// The value of each control, by the path of object names.
    using Controls = QMap<QString, QString>;

    std::optional<QTemporaryDir> m_historyFolder;
    Script m_script;
    std::unique_ptr<WindowFixture> m_app;
    /// The controls at the start of the first use.
    Controls m_initial;

    SessionBridge& bridge() const { return *m_app->bridge; }
    SessionPages& pages() const { return m_app->find<SessionPages>("sessionPages"); }
    void click(const char* button) { m_app->find<QAbstractButton>(button).click(); }

    /// Calls `open`, and clicks `button` if a modal dialog appears.
    void confirm(const char* button, const std::function<void()>& open) {
        QTimer timer;
        connect(&timer, &QTimer::timeout, this, [button] {
            if (const QWidget* dialog = QApplication::activeModalWidget()) {
                dialog->findChild<QAbstractButton*>(button)->click();
            }
        });
        timer.start(0);
        open();
        m_app->advance();
    }
    void goToStartPage() {
        confirm("confirmDo", [this] { m_app->action("actionStartPage").trigger(); });
        QVERIFY(!bridge().isRunning());
    }
    void openWindow() {
        m_app->open();
        bridge().recorder().setFolder(m_historyFolder->path());
        m_app->window->resize(1280, 720);
    }
    void observe() {
        m_app->find<QLineEdit>("welcomeSeed")
            .setText(QString::fromStdString(m_app->cluster.seed()));
        click("welcomeObserve");
        m_app->advance();
        QCOMPARE(m_app->aliveCount(), 5);
    }

    void reconnect() {
        auto& connections = *m_app->window->findChild<ConnectionController*>();
        connections.reconnect(connections.clusterProfile().settings);
        m_app->advance();
        m_app->advance();
    }
    void setMode(AccessMode mode) {
        confirm("confirmDo", [this, mode] {
            click(mode == AccessMode::Join ? "modeSwitch1" : "modeSwitch0");
            m_app->advance();
        });
    }
    qsizetype countMessages(const char* text) const {
        return listMessages(bridge().console()).filter(text).size();
    }
    QString recipients() const {
        return m_app->find<QWidget>("recipientText").accessibleDescription();
    }
    void sendToFilter(const char* filter, const char* payload) {
        m_app->find<RecipientField>("recipientField")
            .setEntries({{RecipientField::Entry::Kind::Filter, filter}});
        m_app->find<QPlainTextEdit>("payloadText").setPlainText(payload);
        click("sendButton");
        m_app->advance();
    }
    void chooseSavedMessageItem(const char* text) {
        auto& menu = m_app->find<QMenu>("savedMessageMenu");
        Q_EMIT menu.aboutToShow();
        for (QAction* item : menu.actions()) {
            if (item->text().startsWith(text)) {
                item->trigger();
                return;
            }
        }
        QFAIL(text);
    }

    Controls readControls() const {
        Controls controls;
        const auto add = [&controls](const QObject* control, const QVariant& value) {
            controls[control->parent()->objectName() + '/' + control->objectName()] +=
                value.toString();
        };
        for (const QLineEdit* field : pages().findChildren<QLineEdit*>()) {
            add(field, field->text());
        }
        for (const char* name :
             {"compareView0", "disagreementsOnly", "timelineRange0", "payloadOptionsButton"}) {
            const auto& button = m_app->find<QAbstractButton>(name);
            add(&button, button.isChecked());
        }
        for (const char* name : {"showNodes", "showFindings", "showRoutine", "actionPausePolling",
                                 "actionAlwaysPing", "actionProjector"}) {
            add(&m_app->action(name), m_app->action(name).isChecked());
        }
        for (const char* name : {"nodeName", "overviewTitle", "filterField", "sendButton"}) {
            controls[QStringLiteral("font of ") + name] =
                QString::number(m_app->find<QWidget>(name).font().pointSizeF(), 'f', 1);
        }
        controls["payload"] = m_app->find<QPlainTextEdit>("payloadText").toPlainText();
        controls["recipients"] = m_app->find<QWidget>("recipientText").accessibleDescription();
        controls["inspector"] = pages().inspector().currentView().objectName();
        controls["page"] = pages().currentPage().objectName();
        controls["pause"] = m_app->find<QAbstractButton>("packetPause").text();
        controls["is replaying"] = QString::number(bridge().status().clock().isReplaying());
        return controls;
    }

    /// Changes everything that a user can change without saving it.
    void leaveTraces() {
        m_app->window->showTab(Tab::Packets);
        m_app->advance();
        m_app->find<QTableView>("packetTable").selectRow(0);
        click("packetPause");
        for (FilterBar* filter : pages().findChildren<FilterBar*>()) {
            filter->setText("trace");
        }
        m_app->window->selectNode(m_app->peer());
        m_app->find<QPlainTextEdit>("payloadText").setPlainText("draft");
        for (const char* button :
             {"compareView2", "disagreementsOnly", "timelineRange1", "payloadOptionsButton"}) {
            click(button);
        }
        for (const char* action :
             {"showNodes", "showRoutine", "actionAlwaysPing", "actionPausePolling", "actionPlay"}) {
            m_app->action(action).trigger();
        }
        m_app->advance();
    }

    void verifyNoTraces() {
        QStringList changed;
        const Controls controls = readControls();
        for (const auto& [name, value] : controls.asKeyValueRange()) {
            if (value != m_initial.value(name)) {
                changed << name + ": " + value;
            }
        }
        QCOMPARE(changed.join(", "), QString());
        QVERIFY(!listMessages(bridge().console()).join(' ').contains("hello"));
        m_app->window->showTab(Tab::Packets);
        m_app->advance(std::chrono::seconds(20));
        const QScrollBar& packets = *m_app->find<QTableView>("packetTable").verticalScrollBar();
        QTRY_COMPARE(packets.value(), packets.maximum());
        m_app->window->showTab(Tab::Cluster);
    }

    void observeJoinAndSend() {
        observe();
        m_initial = readControls();
        m_app->find<NodeTableView>("nodeTable").setColumnShown(NodeTableModel::Address, false);
        confirm("confirmDo", [this] {
            click("modeSwitch1");
            m_app->advance();
        });
        QVERIFY(bridge().status().isMember());
        m_app->window->selectNode("db-1");
        m_app->find<QPlainTextEdit>("payloadText").setPlainText("hello");
        QTimer::singleShot(0, this, [this] {
            m_app->find<QLineEdit>("messageName").setText("greeting");
            QTest::keyClick(&m_app->find<QLineEdit>("messageName"), Qt::Key_Return);
        });
        chooseSavedMessageItem("Save message");
        click("sendButton");
        m_app->advance();
        QVERIFY(listMessages(bridge().console()).join(' ').contains("hello"));
        leaveTraces();
    }

    void startNewCluster() {
        goToStartPage();
        confirm("newClusterStart", [this] { click("welcomeCreate"); });
        QCOMPARE(bridge().nodes().totalCount(), 1);
        QCOMPARE(bridge().history().summary()->nodes.size(), 1u);
        verifyNoTraces();
        leaveTraces();
    }

    void runDemoOnProjector() {
        goToStartPage();
        click("welcomeDemo");
        m_app->advance();
        QCOMPARE(m_app->aliveCount(), kDemoMembers);
        verifyNoTraces();
        const auto& title = m_app->find<QWidget>("overviewTitle");
        const double size = title.font().pointSizeF();
        auto& options = m_app->find<QPushButton>("payloadOptionsButton");
        options.setChecked(true);
        const auto& typeByte = m_app->find<QWidget>("payloadTypeByte");
        const int typeByteWidth = typeByte.maximumWidth();
        m_app->action("actionProjector").trigger();
        m_app->advance();
        QVERIFY(!options.isChecked());
        QCOMPARE(typeByte.maximumWidth(), typeByteWidth * 3 / 2);
        QCOMPARE(m_app->find<QWidget>("savedMessagesButton").height(), options.height());
        QCOMPARE(qRound(100 * title.font().pointSizeF() / size), 150);
        m_app->action("actionShowMap").trigger();
        const auto& console = m_app->window->findChild<ConsolePane*>()->table();
        QVERIFY(!console.isVisible());
        m_app->window->showTab(Tab::Compare);
        QVERIFY(m_app->action("projectorShowCluster").isVisible());
        m_app->action("projectorShowCluster").trigger();
        QVERIFY(m_app->find<QWidget>("mapView").isVisible());
        QVERIFY(m_app->action("exitProjector").isVisible());
        m_app->action("exitProjector").trigger();
        m_app->advance();
        QVERIFY(console.isVisible());
        m_app->action("actionShowNodes").trigger();
        verifyNoTraces();
    }

    void openLessonAndQuitInProjectorMode() {
        click("learnButton");
        LabWindow& lab = *m_app->window->lab().window();
        lab.findChild<QAbstractButton*>("contentsLesson1")->click();
        lab.setProjectorMode(true);
        lab.close();
        verifyNoTraces();
        leaveTraces();
        m_app->action("actionProjector").trigger();
        m_app->window->close();
        m_app->advance();
        QVERIFY(!m_app->window->isVisible());
        m_app->close();
    }

    void restartAndObserve() {
        openWindow();
        QVERIFY(!m_app->window->isFullScreen() && m_app->window->menuBar()->isVisible());
        QCOMPARE(&theme(), &Theme::light());
        QCOMPARE(m_app->find<QListWidget>("recentList").count(), 2);
        const auto& recents = m_app->window->findChild<ConnectionController*>()->recents();
        QVERIFY(recents.list(2).first().settings.startsCluster());
        QCOMPARE(recents.list(2).last().details.nodeCount, 5);
        m_app->cluster.reset({});
        observe();
        verifyNoTraces();
        QVERIFY(m_app->find<QTableView>("nodeTable").isVisible());
        QVERIFY(m_app->find<QTableView>("nodeTable").isColumnHidden(NodeTableModel::Address));
    }

    void sendSavedMessageAndReconnect() {
        chooseSavedMessageItem("greeting");
        QCOMPARE(recipients(), "db-1");
        m_app->advance();
        QCOMPARE(countMessages("hello"), 0);
        click("sendButton");
        m_app->advance();
        confirm("confirmDo", [this] { m_app->action("actionDisconnect").trigger(); });
        reconnect();
        QCOMPARE(countMessages("hello"), 1);
        reconnect();
        QCOMPARE(countMessages("hello"), 1);
        QCOMPARE(recipients(), "db-1");
    }

private Q_SLOTS:
    void init() {
        ThemeNotifier::instance().apply(ThemeChoice::Light);
        m_historyFolder.emplace();
        m_app = std::make_unique<WindowFixture>(WindowFixture::Closed{});
        openWindow();
    }
    void cleanup() { m_app.reset(); }

    void carriesOnlySavedSettingsFromUseToUse() {
        using Test = ThreeUsesEndToEndTest;
        for (const auto use : {&Test::observeJoinAndSend, &Test::startNewCluster,
                               &Test::runDemoOnProjector, &Test::openLessonAndQuitInProjectorMode,
                               &Test::restartAndObserve, &Test::sendSavedMessageAndReconnect}) {
            (this->*use)();
            QVERIFY(!QTest::currentTestFailed());
        }
    }

    void filtersAndSendsByATagAsTheTableShowsIt() {
        observe();
        FilterBar& filter = *m_app->find<QWidget>("nodesView").findChild<FilterBar*>();
        filter.setText("zone=a");
        QTRY_COMPARE(bridge().nodes().rowCount(), 2);
        filter.setText({});
        QTRY_COMPARE(bridge().nodes().rowCount(), 5);

        sendToFilter("zone=a", "reload");
        QCOMPARE(listMessages(bridge().console(), ConsoleRow::Note).last(), "Sent to 2 of 2");
    }

    void keepsADeadNodeOnTopUntilItsIncidentIsAcknowledged() {
        observe();
        m_app->cluster.kill("web-2");
        m_app->advance(std::chrono::minutes(7));
        QCOMPARE(bridge().nodes().findRow("web-2"), 0);

        sendToFilter("name~web-2", "drain");
        QVERIFY(listMessages(bridge().console(), ConsoleRow::Note).last().contains("is dead"));

        // No member list has the node any longer, so the acknowledgment removes its row.
        click("headlineAcknowledge");
        m_app->advance();
        QCOMPARE(bridge().nodes().findRow("web-2"), -1);
    }

    void clearsRecipientsAndMessagesForANewClusterAtTheSameAddress() {
        observe();
        sendToFilter("name~db-1", "hello");
        QCOMPARE(countMessages("hello"), 1);
        m_app->window->selectNode("db-1");
        const QString nodeView = pages().inspector().currentView().objectName();
        bridge().setSessionFactory(
            [this](const ConnectionSettings&) -> std::unique_ptr<swimscope::session::Session> {
                EventBuilder script;
                script.started("scope").joined("other");
                script.add(swimscope::poller::PollerEvent(swimscope::poller::FetchSucceeded{
                    MemberViewBuilder("other").add("other").build(script.instant())}));
                m_script = {script.take(), {}};
                return std::make_unique<ScriptedSession>(m_script);
            });
        reconnect();
        QVERIFY(bridge().nodes().record("other"));
        QCOMPARE(recipients(), "");
        QCOMPARE(countMessages("hello"), 0);
        QVERIFY(pages().inspector().currentView().objectName() != nodeView);
    }

    void keepsADraftedQueryAcrossModesAndReconnections() {
        m_app->cluster.reset({.isSerf = true});
        observe();
        setMode(AccessMode::Join);
        auto& delivery = m_app->find<QComboBox>("delivery");
        delivery.setCurrentText("Query");
        m_app->find<RecipientField>("recipientField").setRecipients({"db-1"});
        m_app->find<QLineEdit>("eventName").setText("restart");
        setMode(AccessMode::Observe);
        setMode(AccessMode::Join);
        confirm("confirmDo", [this] { m_app->action("actionDisconnect").trigger(); });
        reconnect();
        setMode(AccessMode::Join);
        QCOMPARE(delivery.currentText(), "Query");
        QCOMPARE(recipients(), "db-1");
        QVERIFY(m_app->find<QAbstractButton>("sendButton").isEnabled());
    }
};

SWIMSCOPE_GUI_TEST(ThreeUsesEndToEndTest)

#include "three_uses_end_to_end_test.moc"
