#include <QSignalSpy>
#include <QtTest>
#include <algorithm>
#include <mutex>

#include "gui/bridge/session_bridge.h"
#include "tests/gui/support/console_rows.h"
#include "tests/gui/support/event_builder.h"
#include "tests/gui/support/scripted_session.h"
#include "tests/gui/support/test_program.h"

using namespace swimscope::gui;
using swimscope::gui::test::EventBuilder;
using swimscope::gui::test::kTimeoutMs;
using swimscope::gui::test::Script;
using swimscope::gui::test::ScriptedSession;
namespace events = swimscope::events;
namespace session = swimscope::session;
namespace swim = swimscope::swim;

/// Tests a burst of more events than the GUI can apply in one event loop iteration.
class SessionFloodTest : public QObject {
    Q_OBJECT

    static constexpr int kMessages = 10000;
    static constexpr int kMembers = 2000;
    Script m_script;
    std::unique_ptr<SessionBridge> m_bridge;

    int messageCount() const {
        return static_cast<int>(test::listMessages(m_bridge->console(), ConsoleRow::Kind).size());
    }

private Q_SLOTS:
    void init() {
        EventBuilder builder;
        builder.started("scope");
        for (int i = 0; i < kMembers; ++i) {
            builder.joined("member-" + std::to_string(i));
        }
        for (int i = 0; i < kMessages; ++i) {
            builder.after(1).message("web-1", "hello");
        }
        m_script = {builder.take(), builder.add(events::SessionEnded{}).take()};
        m_bridge = std::make_unique<SessionBridge>();
        m_bridge->setSessionFactory(
            [this](const ConnectionSettings&)
                -> swimscope::base::Result<std::unique_ptr<session::Session>> {
                return std::unique_ptr<session::Session>(
                    std::make_unique<ScriptedSession>(m_script));
            });
        ConnectionSettings settings;
        settings.name = "scope";
        settings.mode = AccessMode::Join;
        settings.seeds = {"127.0.0.1:7946"};
        QCOMPARE(m_bridge->start(settings), QString());
    }
    void cleanup() { m_bridge.reset(); }

    void yieldsToEventLoopAfterEachSlice() {
        QSignalSpy updated(m_bridge.get(), &SessionBridge::updated);
        QSignalSpy messageInserts(&m_bridge->console(), &QAbstractItemModel::rowsInserted);
        QSignalSpy memberInserts(&m_bridge->nodes(), &QAbstractItemModel::layoutChanged);
        int turns = 0;
        connect(m_bridge.get(), &SessionBridge::updated, this, [&] {
            // A call that is queued now must run before the bridge applies the next batch of
            // events. This shows that the event loop stays responsive.
            QMetaObject::invokeMethod(
                this, [&, slices = updated.count()] { turns += updated.count() == slices ? 1 : 0; },
                Qt::QueuedConnection);
        });
        QTRY_COMPARE_WITH_TIMEOUT(messageCount(), kMessages, kTimeoutMs);
        QCoreApplication::processEvents();
        const int slices = (kMessages + kMembers) / static_cast<int>(FeedBuffer::kBatchSize) + 1;
        QCOMPARE(updated.count(), slices);
        QCOMPARE(turns, slices);
        QVERIFY(messageInserts.count() <= slices);
        QVERIFY(memberInserts.count() <= slices);
        QCOMPARE(m_bridge->nodes().totalCount(), kMembers);
    }

    void leavesBeforeBacklogIsApplied() {
        QSignalSpy destroyed(m_bridge.get(), &SessionBridge::sessionDestroyed);
        QSignalSpy stopped(m_bridge.get(), &SessionBridge::stopped);
        int countAtStop = kMessages;
        const auto stop = [&] {
            if (!m_script.left) {
                countAtStop = messageCount();
                m_bridge->stop();
            }
        };
        // Simulates a click or signal that arrives during the flood.
        connect(m_bridge.get(), &SessionBridge::updated, this, stop, Qt::QueuedConnection);
        QTRY_COMPARE_WITH_TIMEOUT(stopped.count(), 1, kTimeoutMs);
        QVERIFY(m_script.left);
        QVERIFY2(countAtStop < kMessages, qPrintable(QString::number(countAtStop)));
        QCOMPARE(destroyed.count(), 1);
        // All events are still delivered after the stop.
        QCOMPARE(messageCount(), kMessages);
        QCOMPARE(m_bridge->status().phase(), SessionStatus::Phase::Ended);
    }

    void newSessionDiscardsBacklog() {
        QSignalSpy updated(m_bridge.get(), &SessionBridge::updated);
        QSignalSpy started(m_bridge.get(), &SessionBridge::started);
        m_bridge->processSessionEvents();
        QCOMPARE(updated.count(), 1);
        QVERIFY(messageCount() < kMessages);
        ConnectionSettings next;
        next.name = "second";
        next.seeds = {"127.0.0.1:7946"};
        QCOMPARE(m_bridge->start(next), QString());
        QTRY_COMPARE_WITH_TIMEOUT(started.count(), 1, kTimeoutMs);
        QVERIFY(m_bridge->isRunning());
        QCOMPARE(messageCount(), 0);
        QCOMPARE(m_bridge->nodes().totalCount(), 0);
    }
};

SWIMSCOPE_GUI_TEST(SessionFloodTest)
#include "session_flood_test.moc"
