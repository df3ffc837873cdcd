#include "gui/models/logs/event_log_model.h"

#include <QAbstractItemModelTester>
#include <QSignalSpy>
#include <QtTest>

#include "tests/gui/support/event_builder.h"
#include "tests/gui/support/status_builder.h"
#include "tests/gui/support/summary_builder.h"
#include "tests/gui/support/test_program.h"
#include "tests/gui/support/times.h"

using namespace swimscope::gui;
using swimscope::gui::test::EventBuilder;
using swimscope::gui::test::kStart;
using swimscope::gui::test::rows;
namespace diagnosis = swimscope::diagnosis;
namespace events = swimscope::events;
namespace swim = swimscope::swim;

class EventLogModelTest : public QObject {
    Q_OBJECT

    std::unique_ptr<EventLogModel> m_model;
    std::unique_ptr<QAbstractItemModelTester> m_tester;

    QStringList log() { return rows(*m_model, {EventLogModel::Kind, EventLogModel::Node}); }
    void applyEvents(EventBuilder& events) { m_model->apply(events.take()); }

private Q_SLOTS:
    void initTestCase() { QLocale::setDefault(QLocale(QLocale::English, QLocale::UnitedStates)); }
    void init() {
        m_tester.reset();
        m_model = std::make_unique<EventLogModel>();
        m_tester = std::make_unique<QAbstractItemModelTester>(
            m_model.get(), QAbstractItemModelTester::FailureReportingMode::QtTest);
    }

    void appendsABatchAtOnce() {
        QSignalSpy inserted(m_model.get(), &QAbstractItemModel::rowsInserted);
        EventBuilder events;
        applyEvents(events.joined("a").joined("b").probeAcked("a", 1).left("b"));
        QCOMPARE(log(), (QStringList{"join a", "join b", "leave b"}));
        QCOMPARE(inserted.count(), 1);
        applyEvents(events.probeAcked("a", 1));
        QCOMPARE(inserted.count(), 1);
    }

    void providesDelegateRoles() {
        EventBuilder events;
        applyEvents(events.after(250).died("a"));
        const QModelIndex cell = m_model->index(0, EventLogModel::Detail);
        QCOMPARE(cell.data(EventLogModel::SeverityRole).toInt(),
                 int(EventLogModel::Severity::Warning));
        QCOMPARE(cell.data(EventLogModel::MembersRole).value<NodeNames>(), NodeNames{"a"});
        QCOMPARE(cell.data(EventLogModel::TimeRole).value<swimscope::base::WallTime>(),
                 kStart + 250ms);
        QCOMPARE(cell.data(EventLogModel::StateRole).toInt(), int(swim::State::Dead));
        QVERIFY(m_model->index(0, EventLogModel::Time).data().toString().endsWith(":05.250"));
    }

    void exportsRawValues() {
        EventBuilder events;
        applyEvents(events.after(250).died("a").left("b"));
        const ExportTable table = m_model->exportRows({1, 0});
        m_model->clear();
        QCOMPARE(table.count, 2);
        const QVariantList cells = table.row(1);
        const auto cell = [&](const char* field) {
            return cells[table.fields.indexOf(QLatin1String(field))];
        };
        QCOMPARE(cell("at"), makeTimeCell(kStart + 250ms));
        QCOMPARE(cell("severity").toString(), QStringLiteral("warning"));
        QCOMPARE(cell("node").toString(), QStringLiteral("a"));
        QCOMPARE(cell("state").toString(), QStringLiteral("dead"));
        QVERIFY(!cell("count").isValid());
    }

    void cellFilterTextMatchesItsLine() {
        EventBuilder events;
        for (int i = 0; i < 3; ++i) {
            events.addSwimEvent(
                swim::PeerInputRejected{{}, swimscope::base::phrase("no matching key")});
        }
        applyEvents(events.joined("a"));
        QCOMPARE(m_model->rowCount(), 2);
        for (int column = 0; column < EventLogModel::ColumnCount; ++column) {
            const QString text =
                m_model->index(0, column).data(EventLogModel::FilterRole).toString();
            QCOMPARE(m_model->setFilter(text).message, QString());
            QVERIFY2(m_model->rowCount() > 0, qPrintable(text));
            m_model->setFilter({});
        }
    }

    void escapesMarkupInToolTips() {
        EventBuilder events;
        applyEvents(events.suspected("<b>a</b>", "<img src=x>").joined("\xff"));
        for (int column = 0; column < EventLogModel::ColumnCount; ++column) {
            const QString tip = m_model->index(0, column).data(Qt::ToolTipRole).toString();
            QVERIFY2(!tip.contains("<img") && !tip.contains("<b>"), qPrintable(tip));
        }
        QCOMPARE(m_model->index(1, 0).data(EventLogModel::MembersRole).value<NodeNames>(),
                 NodeNames{"\xff"});
    }

    void attributesLocalProbes() {
        EventBuilder events;
        applyEvents(events.started("me").suspected("a", "me"));
        QCOMPARE(rows(*m_model, {EventLogModel::Note}), (QStringList{"local probe"}));
    }

    void filtersAllColumnsIgnoringCase() {
        EventBuilder events;
        applyEvents(events.joined("web-1").joined("db-1").suspected("web-1", "db-1"));
        m_model->setFilter("SUSPECT");
        QCOMPARE(log(), QStringList{"suspect web-1"});
        m_model->setFilter("gossip from db");
        QCOMPARE(log(), QStringList{"suspect web-1"});
        applyEvents(events.died("web-1").left("other"));
        QCOMPARE(log(), (QStringList{"suspect web-1", "dead web-1"}));
        QCOMPARE(m_model->totalCount(), 5);
        m_model->setFilter("");
        QCOMPARE(m_model->rowCount(), 5);
    }

    void usesOccurrenceTimeForChanges() {
        EventBuilder events;
        const auto happened = events.instant();
        events.after(60000);
        applyEvents(events.add(diagnosis::Change{diagnosis::Change::Kind::Died, happened, "a",
                                                 diagnosis::Severity::Warning,
                                                 swimscope::base::phrase("node unreachable")}));
        QCOMPARE(log(), QStringList{"dead a"});
        const QModelIndex cell = m_model->index(0, EventLogModel::Detail);
        QCOMPARE(cell.data(EventLogModel::TimeRole).value<swimscope::base::WallTime>(), kStart);
        QCOMPARE(cell.data().toString(), QStringLiteral("Node unreachable"));
        QCOMPARE(cell.data(EventLogModel::StateRole).toInt(), int(swim::State::Dead));
    }

    void sortsBatchByOccurrenceTime() {
        EventBuilder events;
        const auto first = events.instant();
        events.after(5000);
        const auto second = events.instant();
        events.after(5000);
        const auto died = [](const char* node, swimscope::base::Instant at) {
            return diagnosis::Change{diagnosis::Change::Kind::Died, at, node,
                                     diagnosis::Severity::Warning,
                                     swimscope::base::phrase("node unreachable")};
        };
        applyEvents(events.add(died("later", second)).add(died("sooner", first)));
        QCOMPARE(log(), (QStringList{"dead sooner", "dead later"}));
    }

    void insertsLateChangesInOrder() {
        EventBuilder events;
        applyEvents(events.joined("a"));
        const auto happened = events.after(1000).instant();
        const auto refused =
            swim::PeerInputRejected{{}, swimscope::base::phrase("no matching key")};
        applyEvents(events.after(1000).joined("b").addSwimEvent(refused));
        const QPersistentModelIndex second = m_model->index(1, 0);
        diagnosis::Change died{diagnosis::Change::Kind::Died, happened, "c",
                               diagnosis::Severity::Warning,
                               swimscope::base::phrase("node unreachable")};
        applyEvents(events.after(1000).addSwimEvent(refused).add(died).joined("d"));
        QCOMPARE(log(), (QStringList{"join a", "dead c", "join b", "rejected ", "join d"}));
        QCOMPARE(second.row(), 2);
        const QString detail = m_model->index(3, EventLogModel::Detail).data().toString();
        QVERIFY2(detail.contains("(2 times"), qPrintable(detail));
    }

    void addsTheEarlierHistoryOnceAndFollowsTheRange() {
        using swimscope::gui::test::SummaryBuilder;
        using Kind = diagnosis::Change::Kind;
        HistoryModel history;
        SummaryBuilder()
            .change(Kind::Died, "a", 10)
            .change(Kind::Restarted, "a", 30)
            .change(Kind::Died, "b", 500)
            .finding(diagnosis::CauseCode::Dead, "a", diagnosis::Severity::Warning, 20, 40)
            .load(history);
        EventBuilder events;
        events.after((SummaryBuilder::at(500) - kStart) / 1ms);
        applyEvents(events.add(diagnosis::Change{Kind::Died, events.instant(), "b", {}, {}}));
        QVERIFY(!m_model->recordedUntil());
        for (int i = 0; i < 2; ++i) {
            m_model->setHistory(history);
            QCOMPARE(m_model->recordedUntil().value(), SummaryBuilder::at(40));
            QCOMPARE(log(),
                     (QStringList{"dead a", "finding a", "restart a", "resolved a", "dead b"}));
        }
        history.setRange({SummaryBuilder::at(25), SummaryBuilder::at(100)});
        m_model->setHistory(history);
        QCOMPARE(log(), (QStringList{"restart a", "resolved a"}));
    }

    void listsNodesOfFinding() {
        EventBuilder events;
        const auto split =
            swimscope::gui::test::StatusBuilder().reaped({"db-1", "db-2"}).acknowledged().event();
        applyEvents(events.joined("c").add(split));
        const QModelIndex cell = m_model->index(1, EventLogModel::Node);
        QCOMPARE(cell.data().toString(), QStringLiteral("db-1, db-2"));
        QCOMPARE(cell.data(EventLogModel::MembersRole).value<NodeNames>(),
                 (NodeNames{"db-1", "db-2"}));
        m_model->setFilter(cell.data(EventLogModel::FilterRole).toString());
        QCOMPARE(log(), QStringList{"finding db-1, db-2"});
        m_model->setFilter("node:db-2");
        QCOMPARE(log(), QStringList{"finding db-1, db-2"});
    }

    void deduplicatesLocalAndClusterStateChanges() {
        EventBuilder events;
        const auto change = [&](const char* node) {
            return diagnosis::Change{diagnosis::Change::Kind::Died, events.instant(), node,
                                     diagnosis::Severity::Warning,
                                     swimscope::base::phrase("node unreachable")};
        };
        applyEvents(events.died("a").after(2000).add(change("a")).add(change("b")));
        QCOMPARE(log(), (QStringList{"dead a", "dead b"}));
        applyEvents(events.after(60000).add(change("a")));
        QCOMPARE(m_model->rowCount(), 3);
    }

    void showsConfirmationsThatShortenASuspicion() {
        EventBuilder events;
        applyEvents(events.suspected("a", "b", 24000).confirmed("a", "c", 4000));
        QCOMPARE(log(), (QStringList{"suspect a", "confirm a"}));
    }

    void hidesRoutinePushPullsByDefault() {
        EventBuilder events;
        swim::PushPullDone exchange;
        exchange.initiated = true;
        events.addSwimEvent(exchange);
        exchange.join = true;
        applyEvents(events.addSwimEvent(exchange));
        QCOMPARE(m_model->rowCount(), 1);
        m_model->setRoutineVisible(true);
        QCOMPARE(m_model->rowCount(), 2);
    }

    void hidesAPollThatFailsAgainWithTheSameError() {
        using namespace swimscope::poller;
        EventBuilder events;
        FetchFailed failure;
        for (const FetchError error :
             {FetchError::TimedOut, FetchError::TimedOut, FetchError::Refused}) {
            failure.error = error;
            // Within a minute, the lines would be merged.
            applyEvents(events.after(120'000).add(PollerEvent{failure}));
        }
        QCOMPARE(m_model->rowCount(), 2);
        m_model->setRoutineVisible(true);
        QCOMPARE(m_model->rowCount(), 3);
    }

    void doesNotWarnThatANodeRefusesPollsAfterItsLeave() {
        using namespace swimscope::poller;
        FetchFailed failure;
        failure.address = {swimscope::base::IpAddress::v4(10, 0, 0, 7), 7946};
        failure.error = FetchError::Refused;
        const swimscope::swim::Member member{
            swimscope::swim::Identity::create({"a", failure.address})};
        applyEvents(EventBuilder()
                        .addSwimEvent(swimscope::swim::NodeLeft{member})
                        .add(PollerEvent{failure}));
        QCOMPARE(rows(*m_model, {EventLogModel::Detail}), QStringList{"Left gracefully"});
    }

    void listsATagChangeOnce() {
        EventBuilder events;
        applyEvents(events.updated("a", "x").add(
            diagnosis::Change{diagnosis::Change::Kind::TagsChanged, events.instant(), "a",
                              diagnosis::Severity::Info, swimscope::base::phrase("tags updated")}));
        QCOMPARE(rows(*m_model, {EventLogModel::Detail}), QStringList{"Tags updated"});
    }

    void hidesGroupsExceptTheirWarnings() {
        applyEvents(EventBuilder().joined("a").died("b").probeFailed("a"));
        m_model->setGroupVisible(EventLogModel::Findings, false);
        QCOMPARE(m_model->rowCount(), 3);
        m_model->setGroupVisible(EventLogModel::Members, false);
        QCOMPARE(log(), QStringList{"dead b"});
    }

    void dropsOldestLinesAtLimit() {
        m_tester.reset();
        EventBuilder events;
        for (int i = 0; i < EventLogModel::kMaxRows; ++i) {
            events.left(i % 2 == 0 ? "even" : "odd");
        }
        applyEvents(events);
        m_model->setFilter("odd");
        QCOMPARE(m_model->rowCount(), EventLogModel::kMaxRows / 2);
        QSignalSpy removed(m_model.get(), &QAbstractItemModel::rowsRemoved);
        applyEvents(events.joined("odd-1").joined("new"));
        QCOMPARE(removed.count(), 1);
        QCOMPARE(m_model->totalCount(), EventLogModel::kMaxRows);
        QCOMPARE(m_model->rowCount(), EventLogModel::kMaxRows / 2);
        QCOMPARE(log().last(), QStringLiteral("join odd-1"));
        QCOMPARE(log().first(), QStringLiteral("leave odd"));
        m_model->setFilter("");
        QCOMPARE(m_model->index(m_model->rowCount() - 1, EventLogModel::Node).data().toString(),
                 QStringLiteral("new"));
    }

    void mergesRepeatedRejections() {
        EventBuilder events;
        const auto refuse = [&](std::uint8_t host, const char* reason) {
            swimscope::swim::PeerInputRejected event;
            event.from = {swimscope::base::IpAddress::v4(10, 0, 0, host), 7946};
            event.reason = swimscope::base::verbatim(reason);
            events.addSwimEvent(event);
        };
        for (int i = 0; i < 1000; ++i) {
            refuse(1, "bad checksum");
        }
        refuse(2, "bad checksum");
        applyEvents(events);
        QCOMPARE(m_model->rowCount(), 2);
        QSignalSpy changed(m_model.get(), &QAbstractItemModel::dataChanged);
        refuse(1, "bad checksum");
        refuse(1, "bad checksum");
        applyEvents(events);
        QCOMPARE(m_model->rowCount(), 2);
        QCOMPARE(changed.count(), 1);
        const QString detail = m_model->index(0, EventLogModel::Detail).data().toString();
        QVERIFY2(detail.contains("bad checksum (1,002 times"), qPrintable(detail));
        events.after(61000);
        refuse(1, "bad checksum");
        applyEvents(events);
        QCOMPARE(m_model->rowCount(), 3);
        QCOMPARE(m_model->index(2, EventLogModel::Detail).data().toString(),
                 QStringLiteral("bad checksum"));
    }

    void mergesExcessSourcesIntoOneLine() {
        EventBuilder events;
        for (std::uint8_t host = 1; host <= 200; ++host) {
            swimscope::swim::PeerInputRejected event;
            event.from = {swimscope::base::IpAddress::v4(10, 0, 0, host), 7946};
            event.reason = swimscope::base::verbatim("bad checksum");
            events.addSwimEvent(event);
        }
        applyEvents(events);
        QCOMPARE(m_model->rowCount(), int(EventLogModel::kMaxRepeatGroups) + 1);
        const QModelIndex last = m_model->index(m_model->rowCount() - 1, EventLogModel::Detail);
        QVERIFY2(last.data().toString().contains("(150 times"), qPrintable(last.data().toString()));
    }

    void clears() {
        EventBuilder events;
        applyEvents(events.joined("a"));
        m_model->clear();
        QCOMPARE(m_model->rowCount(), 0);
        QCOMPARE(m_model->totalCount(), 0);
    }

    void namesThePeerAtAnUnambiguousAddress() {
        const swim::PushPullDone join{.peer = swimscope::gui::test::member("a").identity->address(),
                                      .initiated = true,
                                      .join = true};
        EventBuilder events;
        applyEvents(events.addSwimEvent(join));
        applyEvents(events.joined("a"));
        applyEvents(events.addSwimEvent(join));
        // The builder gives all nodes the same address.
        applyEvents(events.joined("b"));
        applyEvents(events.addSwimEvent(join));
        m_model->setFilter("source:10.0.0.1:7946");
        QCOMPARE(rows(*m_model, {EventLogModel::Note}), (QStringList{"a", "a", "10.0.0.1:7946"}));
        QVERIFY(rows(*m_model, {EventLogModel::Detail}).first().contains("with a completed"));
    }
};

SWIMSCOPE_GUI_TEST(EventLogModelTest)
#include "event_log_model_test.moc"
