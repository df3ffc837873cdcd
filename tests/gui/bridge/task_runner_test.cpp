#include "gui/bridge/task_runner.h"

#include <QDeadlineTimer>
#include <QElapsedTimer>
#include <QTest>
#include <algorithm>
#include <atomic>
#include <ctime>
#include <memory>
#include <thread>
#include <vector>

#include "gui/models/member_views/member_views_model.h"
#include "tests/gui/support/member_view_builder.h"
#include "tests/gui/support/test_program.h"

using namespace swimscope::gui;

namespace {

/// Returns this thread's CPU time in microseconds, which is unaffected by system load.
std::clock_t threadCpuTime() {
    timespec time{};
    clock_gettime(CLOCK_THREAD_CPUTIME_ID, &time);
    return static_cast<std::clock_t>(time.tv_sec * 1000000 + time.tv_nsec / 1000);
}

/// Builds `observers` views of `members` nodes that share identities, as in the engine. Every tenth
/// observer reports every seventh member dead.
std::vector<swimscope::events::EventRecord> makeLargeCluster(int observers, int members) {
    auto status = std::make_shared<swimscope::diagnosis::ClusterStatus>();
    std::vector<swimscope::wire::IdentityRef> records;
    for (int i = 0; i < members; ++i) {
        auto record = swimscope::wire::Identity::create(
            QStringLiteral("node-%1").arg(i, 5, 10, QLatin1Char('0')).toStdString(), {}, {}, {});
        records.push_back(std::move(record));
    }
    test::EventBuilder builder;
    for (int i = 0; i < observers; ++i) {
        auto view = std::make_shared<swimscope::poller::MemberView>();
        view->observer = records[static_cast<std::size_t>(i)]->name();
        for (int row = 0; row < members; ++row) {
            const bool dead = i % 10 == 0 && row % 7 == 0;
            view->rows.edit().push_back(
                {records[static_cast<std::size_t>(row)], 1,
                 dead ? swimscope::wire::NodeState::Dead : swimscope::wire::NodeState::Alive});
        }
        view->requestedAt = view->receivedAt = builder.instant();
        status->matrix.updateView(std::move(view));
    }
    for (const std::string_view name : status->matrix.members()) {
        swimscope::diagnosis::NodeEvaluation member;
        const auto row = static_cast<std::size_t>(status->members.size());
        const swimscope::diagnosis::Tally tally = status->matrix.tally(row);
        member.nodeVerdict.verdict = swimscope::diagnosis::Verdict::Alive;
        member.observerCount = tally.total();
        member.agreeingObserverCount = tally.alive;
        status->members.append({swimscope::wire::Identity::create({name}), std::move(member)});
    }
    status->matrix.computeSummaries();
    builder.add(swimscope::events::StatusUpdated{std::move(status)});
    return builder.take();
}

}  // namespace

class TaskRunnerTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void runsTasksInOrderOnWorkerThread() {
        TaskRunner runner;
        const auto here = std::this_thread::get_id();
        auto jobs = std::make_shared<std::vector<int>>();
        std::vector<int> done;
        std::atomic<bool> elsewhere = true;
        for (int i = 0; i < 5; ++i) {
            runner.run(
                [jobs, i, here, &elsewhere] {
                    jobs->push_back(i);
                    elsewhere = elsewhere && std::this_thread::get_id() != here;
                },
                [&done, i, here] {
                    QCOMPARE(std::this_thread::get_id() == here, true);
                    done.push_back(i);
                });
        }
        QTRY_COMPARE_WITH_TIMEOUT(done.size(), std::size_t{5}, 30000);
        const std::vector<int> order{0, 1, 2, 3, 4};
        QVERIFY(*jobs == order);
        QVERIFY(done == order);
        QVERIFY(elsewhere);
    }

    /// Prints how long the GUI thread was blocked, but asserts only that the model received all
    /// views.
    void processesLargeClusterInBackground() {
        MemberViewsModel model;
        TaskRunner runner;
        model.setTaskExecutor(runner.executor());
        const auto reports = makeLargeCluster(100, 5000);
        double longest = 0;
        double longestWork = 0;
        QElapsedTimer gap;
        std::clock_t work = 0;
        const auto start = [&] {
            gap.start();
            work = threadCpuTime();
        };
        const auto turn = [&] {
            QCoreApplication::processEvents();
            longest = std::max(longest, static_cast<double>(gap.nsecsElapsed()) / 1e6);
            longestWork = std::max(longestWork, static_cast<double>(threadCpuTime() - work) / 1e3);
            start();
        };
        start();
        model.apply(reports);
        model.startPendingBuild();
        QDeadlineTimer deadline(60000);
        while (model.columnCount() < 100 && !deadline.hasExpired()) {
            turn();
        }
        QCOMPARE(model.columnCount(), 100);
        QCOMPARE(model.rowCount(), 5000);
        QCOMPARE(model.snapshot().disputedRowCount, 715);
        qInfo("100 views of 5,000 nodes: longest event loop iteration %.2f ms, %.2f ms of work",
              longest, longestWork);
    }

    void dropsCallbacksAfterDestruction() {
        auto runner = std::make_unique<TaskRunner>();
        int done = 0;
        const TaskExecutor tasks = runner->executor();
        tasks([] {}, [&done] { ++done; });
        runner.reset();
        QCoreApplication::processEvents();
        QCOMPARE(done, 0);
    }
};

SWIMSCOPE_GUI_TEST(TaskRunnerTest)
#include "task_runner_test.moc"
