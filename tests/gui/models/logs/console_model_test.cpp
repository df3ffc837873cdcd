#include "gui/models/logs/console_model.h"

#include <QAbstractItemModelTester>
#include <QtTest>

#include "tests/gui/support/event_builder.h"
#include "tests/gui/support/test_program.h"

using namespace swimscope::gui;
using namespace swimscope::gui::test;

class ConsoleModelTest : public QObject {
    Q_OBJECT

    EventLogModel m_events;
    MessageLogModel m_messages;
    ConsoleModel m_console{m_events, m_messages};

    void apply(EventBuilder& builder) {
        const auto records = builder.take();
        m_events.apply(records);
        m_messages.apply(records);
    }
    QString column(int which) const { return rows(m_console, {which}).join('|'); }
    void setFilter(const QString& text) {
        m_events.setFilter(text);
        m_messages.setFilter(text);
    }

private Q_SLOTS:
    void init() {
        m_events.clear();
        m_messages.clear();
        m_events.setRoutineVisible(false);
        setFilter({});
    }

    void listsEachRowOnceInOrderOfTime() {
        const QAbstractItemModelTester tester(&m_console);
        EventBuilder builder;
        builder.joined("a").after(1).message("b", "x").after(1).left("c").after(1).sent(1, "d",
                                                                                        "y");
        apply(builder);
        QCOMPARE(column(ConsoleModel::Node), "a|b|c|d");
        const QPersistentModelIndex result = m_console.index(3, ConsoleModel::Note);
        setFilter("call:NotifyLeave | dir:out");
        apply(builder.recipients(1, {.sent = 1}));
        QCOMPARE(column(ConsoleModel::Node), "c|d");
        QCOMPARE(result.data().toString(), "1 sent");

        const ExportTable table = m_console.exportRows({0, 1});
        QCOMPARE(table.row(0)[table.fields.indexOf("node")].toString(), "c");
        QCOMPARE(table.row(1)[table.fields.indexOf("text")].toString(), "y");
        QVERIFY(!table.row(0)[table.fields.indexOf("to")].isValid());
    }

    void pingsDisplaceNeitherMessagesNorNodeEvents() {
        EventBuilder builder;
        apply(builder.joined("a").message("b", "x"));
        for (int i = 1; i <= EventLogModel::kMaxRows; ++i) {
            builder.after(1).probeAcked("a", 1);
            if (i % 1000 == 0) {
                apply(builder);
            }
        }
        QCOMPARE(column(ConsoleModel::Node), "a|b");
        m_events.setRoutineVisible(true);
        QCOMPARE(m_console.index(2, ConsoleModel::Call).data().toString(), "NotifyPingComplete");
    }

    void keepsTheEventsBetweenDiscardedMessages() {
        EventBuilder builder;
        apply(builder.message("old", "x").after(1).joined("a").after(1).message("old", "x"));
        for (int i = 0; i < MessageLogModel::kMaxRows; ++i) {
            builder.message("b", "x");
        }
        apply(builder);
        QVERIFY(column(ConsoleModel::Node).startsWith("a|b|b"));
    }

    void showsWhatAnUpdateChangedOnce() {
        using swimscope::diagnosis::Change;
        const auto node = [](const char* meta) {
            return member("a", swimscope::swim::State::Alive, 1, meta);
        };
        EventBuilder builder;
        builder.addSwimEvent(swimscope::swim::NodeUpdated{node(R"({"v":"2","z":"a"})"),
                                                          node(R"({"v":"1","z":"a"})").identity});
        apply(builder.add(Change{Change::Kind::TagsChanged, builder.instant(), "a", {}, {}}));
        QCOMPARE(column(ConsoleModel::Detail), "Changed v from 1 to 2");
        QCOMPARE(column(ConsoleModel::Call), "NotifyUpdate");
    }

    void namesCallsOnlyInJoinMode() {
        using namespace swimscope::events;
        EventBuilder builder;
        for (const auto mode :
             {swimscope::events::AccessMode::Join, swimscope::events::AccessMode::Observe}) {
            ConnectionState state;
            state.mode = mode;
            builder.add(state).sent(1, "a", "x").sent(2, "a", "x", Delivery::BestEffort);
        }
        swimscope::app_protocols::AppMessage sample;
        sample.bytes = {'x'};
        sample.isSample = true;
        apply(builder.addAppEvent(sample));
        QCOMPARE(column(ConsoleModel::Call), "SendReliable|SendBestEffort|||");
        QVERIFY(column(ConsoleModel::Note).endsWith("Sample: a node may miss it"));
    }

    void showsLineBreaksOfAPayload() {
        apply(EventBuilder().sent(1, "a", "one\ntwo\n"));
        QCOMPARE(column(ConsoleModel::Detail), "one\\ntwo\\n");
    }
};

SWIMSCOPE_GUI_TEST(ConsoleModelTest)
#include "console_model_test.moc"
