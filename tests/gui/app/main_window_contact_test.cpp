#include <QApplication>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QToolButton>
#include <functional>

#include "gui/app/main_window.h"
#include "gui/views/confirm_dialog.h"
#include "gui/views/safety_strip.h"
#include "gui/views/view_rail.h"
#include "tests/gui/support/addresses.h"
#include "tests/gui/support/reports.h"
#include "tests/gui/support/tables.h"
#include "tests/gui/support/test_program.h"
#include "tests/gui/support/window_fixture.h"

using namespace swimscope::gui;
using namespace swimscope::gui::test;

class MainWindowContactTest : public QObject {
    Q_OBJECT

    using Kind = swimscope::observe::ContactState::Kind;

    std::unique_ptr<WindowFixture> m_it;
    std::unique_ptr<SessionBridge> m_somebody;

    void whenAsked(std::function<void(QWidget&)> act) {
        QTimer::singleShot(0, this,
                           [act = std::move(act)] { act(*QApplication::activeModalWidget()); });
    }
    static void press(QWidget& parent, const char* button) {
        parent.findChild<QAbstractButton*>(QLatin1String(button))->click();
    }
    /// Joins, after typing the name where it has to be typed.
    static void agree(QWidget& question) {
        if (auto* name = question.findChild<QLineEdit*>("confirmTyped")) {
            name->setText("prod-eu");
        }
        press(question, "confirmDo");
    }
    ClusterProfile saveMember(bool production) {
        ClusterProfile profile;
        profile.name = "prod-eu";
        profile.production = production;
        profile.settings.contact = ContactLevel::Join;
        profile.settings.name = "scope";
        profile.settings.bind = anyPort(21);
        profile.settings.timing = "local";
        m_it->profiles->save(profile);
        return profile;
    }
    void startAlone(bool production) {
        whenAsked(agree);
        m_it->window->startProfile(saveMember(production).id, {});
        QTRY_COMPARE_WITH_TIMEOUT(m_it->bridge->status().phase(), SessionStatus::Phase::Joined,
                                  kCeiling);
    }

    Kind kind() const { return m_it->bridge->status().contactState().kind; }
    /// A member that anybody runs, and whom it joins.
    void runSomebody(const QStringList& seeds) {
        ConnectionSettings theirs;
        theirs.name = "somebody";
        theirs.bind = anyPort(24);
        theirs.timing = "local";
        theirs.seeds = seeds;
        m_somebody = std::make_unique<SessionBridge>();
        QCOMPARE(m_somebody->start(theirs), QString());
        QTRY_VERIFY_WITH_TIMEOUT(!m_somebody->status().address().isEmpty(), kCeiling);
    }
    void startWithSomebody(bool production) {
        startAlone(production);
        runSomebody({m_it->bridge->status().address()});
        QTRY_COMPARE_WITH_TIMEOUT(kind(), Kind::Joined, kCeiling);
        QTRY_COMPARE_WITH_TIMEOUT(m_it->alive(), 2, kCeiling);
    }
    void type(const char* line) {
        m_it->window->setConsoleShown(true);
        auto& input = m_it->find<QLineEdit>("consoleInput");
        input.setText(QLatin1String(line));
        QTest::keyClick(&input, Qt::Key_Return);
    }

private Q_SLOTS:
    void init() { m_it = std::make_unique<WindowFixture>(); }
    void cleanup() {
        m_it.reset();
        m_somebody.reset();
    }

    void readsStraightFromTheWelcomeScreen() {
        auto& seed = m_it->find<QLineEdit>("welcomeSeed");
        QTest::keyClicks(&seed, "host:99999");
        QTest::keyClick(&seed, Qt::Key_Return);
        QVERIFY(!m_it->bridge->isRunning());
        QVERIFY(m_it->find<QLabel>("welcomeProblem").isVisible());
        seed.clear();
        QTest::keyClicks(&seed, closedAddress(22));
        QTest::keyClick(&seed, Qt::Key_Return);
        QVERIFY(m_it->bridge->isRunning());
        QCOMPARE(m_it->find<QLabel>("stripWord").text(), QStringLiteral("PEEK"));
    }

    void lockedMessagesOfAReaderLeadToJoining() {
        ConnectionSettings settings;
        settings.contact = ContactLevel::Peek;
        settings.seeds = QStringList{closedAddress(22)};
        QCOMPARE(m_it->window->startSession(settings), QString());
        m_it->window->showView(ViewRail::Messages);
        auto& way = m_it->find<QPushButton>("unlockButton");
        QVERIFY(way.isVisible());
        QVERIFY(!way.accessibleDescription().isEmpty());
        bool opened = false;
        whenAsked([&opened](QWidget& dialog) {
            opened = qobject_cast<ConfirmDialog*>(&dialog) != nullptr;
            static_cast<QDialog&>(dialog).reject();
        });
        way.click();
        QVERIFY(opened);
    }

    void offersNoMeasurementWhereNoDatagramsAreTaken() {
        ConnectionSettings settings;
        settings.contact = ContactLevel::Peek;
        settings.seeds = QStringList{closedAddress(22)};
        QCOMPARE(m_it->window->startSession(settings), QString());
        const auto& measure = m_it->find<QPushButton>("measureLinks");
        QTRY_VERIFY_WITH_TIMEOUT(measure.isEnabled(), kCeiling);
        Story story;
        auto view = *Table("loki-1").holds("loki-1").answer(story.instant());
        view.tcpOnly = true;
        story.add(swimscope::watch::Event(swimscope::watch::Answered{
            std::make_shared<const swimscope::watch::View>(std::move(view))}));
        m_it->bridge->status().apply(story.take());
        QVERIFY(!measure.isEnabled());
        QVERIFY2(measure.toolTip().contains("TCP"), qPrintable(measure.toolTip()));
    }

    void aProfileThatJoinsIsAskedAboutHoweverItIsStarted() {
        const QString profile = saveMember(true).id;
        bool typed = false;
        whenAsked([&typed](QWidget& dialog) {
            typed = dialog.findChild<QLineEdit*>("confirmTyped") != nullptr;
            press(dialog, "confirmCancel");
        });
        m_it->window->startProfile(profile, {});
        QVERIFY(typed);
        QVERIFY(!m_it->bridge->isRunning());
    }

    void theLastChosenLevelHolds() {
        const auto level = [this] { return m_it->bridge->status().contactState().level; };
        startAlone(false);
        m_it->action("actionContactPeek").trigger();
        m_it->action("actionContactTap").trigger();
        QTRY_COMPARE_WITH_TIMEOUT(level(), ContactLevel::Tap, kCeiling);
    }

    void joiningIsTakenBackBeforeTheWindowHearsOfIt() {
        const auto level = [this] { return m_it->bridge->status().contactState().level; };
        ConnectionSettings settings;
        settings.contact = ContactLevel::Peek;
        settings.name = "scope";
        settings.bind = anyPort(23);
        settings.timing = "local";
        settings.seeds = QStringList{closedAddress(22)};
        QCOMPARE(m_it->window->startSession(settings), QString());
        whenAsked(agree);
        m_it->action("actionContactJoin").trigger();
        QCOMPARE(level(), ContactLevel::Peek);
        m_it->action("actionContactPeek").trigger();
        QTRY_VERIFY_WITH_TIMEOUT(
            rows(m_it->bridge->events(), {1, 2}).contains(QLatin1String("leave scope")), kCeiling);
        QTRY_COMPARE_WITH_TIMEOUT(level(), ContactLevel::Peek, kCeiling);
    }

    /// Nobody can ping us where we say that we are.
    void whoeverWasRefusedCanJoinAllTheSame() {
        runSomebody({});
        ConnectionSettings settings;
        settings.contact = ContactLevel::Join;
        settings.name = "scope";
        settings.bind = anyPort(23);
        settings.advertise = closedAddress(25);
        settings.timing = "local";
        settings.seeds = QStringList{m_somebody->status().address()};
        QCOMPARE(m_it->window->startSession(settings), QString());
        QTRY_COMPARE_WITH_TIMEOUT(kind(), Kind::Refused, kCeiling);
        QVERIFY(m_somebody->nodes().record("scope") == nullptr);
        QCOMPARE(m_it->find<QLabel>("stripWord").text(), QStringLiteral("REFUSED"));
        QCOMPARE(m_it->find<QLabel>("statusWho").text(), QStringLiteral("not a member"));
        QString asked;
        whenAsked([&asked](QWidget& question) {
            for (const QLabel* label : question.findChildren<QLabel*>()) {
                asked += label->text();
            }
            agree(question);
        });
        m_it->action("actionContactJoin").trigger();
        QVERIFY2(asked.contains("would accuse us"), qPrintable(asked));
        QTRY_VERIFY_WITH_TIMEOUT(m_somebody->nodes().record("scope") != nullptr, kCeiling);
    }

    void whereNobodyWouldHearItNothingIsAskedAndTheReasonIsSaid() {
        startAlone(false);
        QTRY_COMPARE_WITH_TIMEOUT(kind(), Kind::Alone, kCeiling);
        press(m_it->find<SafetyStrip>("safetyStrip"), "sendingPill");
        m_it->window->showView(ViewRail::Messages);
        m_it->find<QAbstractButton>("toEveryone").click();
        const auto& send = m_it->find<QPushButton>("sendButton");
        QVERIFY(!send.isEnabled());
        QVERIFY2(send.toolTip().contains("Nobody else"), qPrintable(send.toolTip()));
        type("broadcast hello");
        QCOMPARE(QApplication::activeModalWidget(), nullptr);
        QCOMPARE(m_it->bridge->messages().rowCount(), 0);
    }

    void sendingToProductionIsAllowedByADecision() {
        startWithSomebody(true);
        auto& strip = m_it->find<SafetyStrip>("safetyStrip");
        whenAsked([](QWidget& dialog) { press(dialog, "confirmCancel"); });
        press(strip, "sendingPill");
        QVERIFY(!strip.isSendingAllowed());
        whenAsked([](QWidget& dialog) { press(dialog, "confirmDo"); });
        press(*m_it->window, "unlockButton");
        QVERIFY(strip.isSendingAllowed());
    }

    void aTypedBroadcastIsAskedAboutToo() {
        startWithSomebody(false);
        press(m_it->find<SafetyStrip>("safetyStrip"), "sendingPill");
        whenAsked([](QWidget& dialog) { press(dialog, "confirmCancel"); });
        type("broadcast hello");
        QCOMPARE(m_it->bridge->messages().rowCount(), 0);
        whenAsked([](QWidget& dialog) { press(dialog, "confirmDo"); });
        type("broadcast hello");
        QTRY_COMPARE_WITH_TIMEOUT(m_it->bridge->messages().rowCount(), 1, kCeiling);
    }
};

SWIMSCOPE_GUI_TEST(MainWindowContactTest)
#include "main_window_contact_test.moc"
