#include <QApplication>
#include <QClipboard>
#include <QLabel>
#include <QPushButton>
#include <QTableWidget>
#include <QTextBrowser>
#include <QTimer>

#include "tests/gui/support/event_builder.h"
#include "tests/gui/support/scripted_session.h"
#include "tests/gui/support/test_program.h"
#include "tests/gui/support/window_fixture.h"

namespace swimscope::gui::test {

class LiveCaptureControllerTest : public QObject {
    Q_OBJECT

    using Kind = events::CaptureState::Kind;
    /// In a range for documentation, so no host has this address.
    static constexpr const char* kOtherHost = "203.0.113.7:7946";

    Script m_script;
    EventBuilder m_events;
    std::unique_ptr<WindowFixture> m_fixture;

    void flush() {
        m_script.records = m_events.take();
        m_fixture->cluster.drain();
    }
    void report(events::SessionEvent event) {
        m_events.add(std::move(event));
        flush();
    }
    /// Starts a session with an unknown program that has a node at each address.
    void start(const std::vector<const char*>& addresses, ConnectionSettings settings = {}) {
        settings.seeds = {addresses.front()};
        QCOMPARE(m_fixture->window->startSession(settings), QString());
        m_events.started("scope");
        for (const char* address : addresses) {
            swim::Member node = member(address);
            node.identity = swim::Identity::create({address, *base::Endpoint::parse(address)});
            m_events.joined(node);
        }
        flush();
        auto status =
            std::make_shared<diagnosis::ClusterStatus>(*m_fixture->bridge->findings().status());
        status->checks = {{diagnosis::Check::Kind::Product, diagnosis::Check::State::NotChecked,
                           base::verbatim("Untested: advice"), "broadcasts"}};
        report(events::StatusEvaluated{status});
    }
    QList<bool> listRequests() const {
        QList<bool> requests;
        for (const session::SessionCommand& command : m_script.commands) {
            if (const auto* capture = std::get_if<session::CaptureCommand>(&command)) {
                requests << capture->isEnabled;
            }
        }
        return requests;
    }
    bool isShown(const char* name) const { return m_fixture->find<QWidget>(name).isVisible(); }
    QString shownText(const char* name) const {
        return isShown(name) ? m_fixture->find<QLabel>(name).text() : QString();
    }
    QString offeredScope() const {
        return m_fixture->find<QWidget>("consoleCaptureButton").toolTip();
    }
    int countOffers() const {
        return static_cast<int>(std::ranges::count_if(
            m_fixture->window->findChildren<QAbstractButton*>(), [](const QAbstractButton* button) {
                return button->isVisible() && button->text() == "Capture messages";
            }));
    }
    void press(const char* name) {
        QVERIFY2(isShown(name), name);
        m_fixture->find<QAbstractButton>(name).click();
    }
    /// Triggers the action, answers its dialog with `button`, and returns the dialog's detail.
    QString answer(const char* button) {
        QString detail;
        QTimer::singleShot(0, this, [&] {
            detail = shownText("confirmDetail");
            press(button);
        });
        m_fixture->action("actionCapture").trigger();
        return detail;
    }

private Q_SLOTS:
    void init() {
        m_script = {};
        m_events = {};
        m_fixture = std::make_unique<WindowFixture>(
            [this](const ConnectionSettings&) -> std::unique_ptr<session::Session> {
                return std::make_unique<ScriptedSession>(m_script);
            });
        m_fixture->window->resize(1280, 900);
    }
    void cleanup() { m_fixture.reset(); }

    void startsWithOneClickIfAllNodesRunHere() {
        start({"127.0.0.1:7946", "127.0.0.2:7946"});
        QVERIFY(offeredScope().contains("all nodes"));
        QCOMPARE(countOffers(), 1);
        QVERIFY(listRequests().isEmpty());
        press("consoleCaptureButton");
        QCOMPARE(listRequests(), QList{true});

        report(events::CaptureState{.kind = Kind::Starting, .canStop = true});
        QCOMPARE(shownText("liveCaptureState"), "Starting the capture…");
        QCOMPARE(countOffers(), 0);
        report(events::CaptureState{
            .kind = Kind::Running, .canStop = true, .droppedCount = 7, .uncoveredNodes = {"n9"}});
        QCOMPARE(shownText("liveCaptureState"), "Capturing, 7 dropped");
        QVERIFY(m_fixture->bannerMessage("liveCaptureBanner").text.contains("n9"));
        QVERIFY(m_fixture->bridge->packets().capture() == PacketLogModel::Capture::Running);
        press("liveCaptureExtendButton");
        press("liveCaptureStop");
        QCOMPARE(listRequests(), (QList{true, true, false}));
        report(events::CaptureState{.kind = Kind::Stopping, .canStop = true});
        QCOMPARE(shownText("liveCaptureState"), "Stopping the capture…");
        QVERIFY(!isShown("liveCaptureStop"));

        report(events::CaptureState{.error = base::verbatim("tcpdump has ended")});
        QCOMPARE(m_fixture->bannerMessage("liveCaptureBanner").text, "tcpdump has ended");
        QVERIFY(!isShown("liveCaptureStop") && isShown("consoleCaptureButton"));
        m_events.addMessage({.id = 1, .time = kStart, .delivery = events::Delivery::BestEffort});
        flush();
        QCOMPARE(countOffers(), 0);
        auto& console = m_fixture->find<QTableView>("messageTable");
        console.selectRow(console.model()->rowCount() - 1);
        QCOMPARE(countOffers(), 1);
        QVERIFY(m_fixture->action("actionCapture").isEnabled());
    }

    void asksFirstIfSomeNodesRunElsewhere() {
        start({"127.0.0.1:7946", kOtherHost});
        QVERIFY(answer("confirmCancel").contains("1 of 2 nodes"));
        QVERIFY(listRequests().isEmpty() && !m_fixture->action("actionCapture").isChecked());
        answer("confirmDo");
        QCOMPARE(listRequests(), QList{true});
    }

    void offersTheCommandIfOnlyTheLocalNodeRunsHere() {
        start({kOtherHost});
        answer("confirmDo");
        QVERIFY(listRequests().isEmpty());
        QVERIFY(QApplication::clipboard()->text().startsWith("sudo tcpdump"));
    }

    void isNotOfferedInARemoteSession() {
        ConnectionSettings settings;
        settings.source = session::ViaSource{"ssh bastion"};
        settings.approveCommand();
        start({"127.0.0.1:7946"}, settings);
        QVERIFY(!m_fixture->action("actionCapture").isEnabled());
        QCOMPARE(countOffers(), 0);
        press("overviewShowLimits");
        QCOMPARE(shownText("overviewLimits0Detail"), "advice");
    }

    void theDemoHasNeitherTheActionNorTheCheck() {
        m_fixture.reset();
        m_fixture = std::make_unique<WindowFixture>();
        m_fixture->window->resize(1280, 900);
        QVERIFY(m_fixture->joinDemo() > 0);
        QVERIFY(!m_fixture->action("actionCapture").isEnabled() && !isShown("liveCaptureState"));
        QVERIFY(isShown("overviewChecks"));
        QVERIFY(!isShown("overviewShowLimits"));
    }

    void replacesTheJoinOfAnUnknownProgram() {
        start({"127.0.0.1:7946"});
        events::JoinPlan plan;
        plan.risks = {{.kind = events::JoinRisk::Kind::UnknownProgram, .text = {}}};
        events::ConnectionState state;
        state.mode = AccessMode::Join;
        state.kind = events::ConnectionState::Kind::Refused;
        state.plan = plan;
        report(state);
        m_script.commands.clear();
        press("joinCaptureButton");
        QVERIFY(QApplication::activeModalWidget() == nullptr);
        QVERIFY(std::get<session::SetModeCommand>(m_script.commands.at(0)).mode ==
                AccessMode::Observe);
        QCOMPARE(listRequests(), QList{true});
    }

    void statesItsLimitInsteadOfOfferingToExtend() {
        std::vector<std::string> addresses;
        for (std::size_t port = 1; port <= events::kMaxCapturedNodes + 1; ++port) {
            addresses.push_back("127.0.0.1:" + std::to_string(port));
        }
        std::vector<const char*> texts;
        std::ranges::transform(addresses, std::back_inserter(texts), &std::string::c_str);
        start(texts);
        QVERIFY(offeredScope().contains("at most 512 nodes"));
        report(
            events::CaptureState{.kind = Kind::Running, .canStop = true, .uncoveredNodes = {"n9"}});
        QVERIFY(m_fixture->bannerMessage("liveCaptureBanner").text.contains("at most 512 nodes"));
        QVERIFY(!isShown("liveCaptureExtendButton"));
    }

    void aRowOfTheSummaryFiltersTheConsole() {
        start({"127.0.0.1:7946"});
        events::MessageId id = 0;
        const auto addMessage = [&](std::string_view payload, std::size_t sent, bool isMeasured) {
            m_events.addMessage({.id = ++id,
                                 .time = kStart,
                                 .delivery = events::Delivery::BestEffort,
                                 .payload = base::toBytes(payload),
                                 .counts = {.sent = sent, .unknown = 6 - sent},
                                 .reach = isMeasured ? events::MessageReach::SomeNodes
                                                     : events::MessageReach::NoKnownMiss});
        };
        addMessage("{}", 3, true);
        addMessage("{}", 3, false);
        addMessage("{}", 2, true);
        addMessage("text", 3, true);
        const events::KindTraffic json{.kind = {"udp-json", base::verbatim("JSON")},
                                       .count = 3,
                                       .distribution = {{{3, 6}, 1}, {{2, 6}, 1}},
                                       .omittedCount = 1};
        // The summary remains after the capture.
        report(events::CaptureState{.traffic = {.kinds = {json}}});
        const auto& table = m_fixture->find<QTableWidget>("trafficTable");
        const auto click = [&table](const QString& label) {
            const QTableWidgetItem* cell = table.findItems(label, Qt::MatchExactly).at(0);
            QTest::mouseClick(table.viewport(), Qt::LeftButton, {},
                              table.visualItemRect(cell).center());
        };
        const ConsoleModel& console = m_fixture->bridge->console();
        QTRY_VERIFY(table.isVisible());
        click("JSON");
        QCOMPARE(console.rowCount(), 3);
        click("1 message was sent to 3 of 6 nodes");
        QCOMPARE(console.rowCount(), 1);
        QVERIFY(console.message(0)->id == 1);
        press("overviewTrafficHelp");
        QVERIFY(m_fixture->find<QTextBrowser>("helpText")
                    .toPlainText()
                    .left(600)
                    .contains("RetransmitMult"));
    }
};

}  // namespace swimscope::gui::test

using swimscope::gui::test::LiveCaptureControllerTest;
SWIMSCOPE_GUI_TEST(LiveCaptureControllerTest)
#include "live_capture_controller_test.moc"
