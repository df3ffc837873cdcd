#include "tests/gui/support/churning_cluster.h"
#include "tests/gui/support/test_program.h"
#include "tests/support/allocated_bytes.h"

/// Measures the memory use after a simulated day with a new node name every 5 seconds.
class NameChurnDayTest : public QObject {
    Q_OBJECT

    struct Result {
        /// In MB. `models` excludes `console`. That log and the digests in `models` take most of
        /// a day to reach their maximum lengths, so only the engine is compared with half a day.
        double engine = 0;
        double models = 0;
        double console = 0;
        std::string miscountedChange;
    };

    static double measureFreedMegabytes(const std::function<void()>& release) {
        const auto before = static_cast<double>(swimscope::test::allocatedBytes());
        release();
        return (before - static_cast<double>(swimscope::test::allocatedBytes())) / 1e6;
    }

    /// Each part is measured by destroying it, which excludes the simulator.
    static Result simulate(std::chrono::seconds duration) {
        swimscope::gui::test::ChurningCluster churn;
        churn.run(duration);
        Result result;
        result.miscountedChange = churn.findMiscountedChange();
        const int lines = churn.models->console.totalCount();
        result.console = measureFreedMegabytes([&] { churn.models->console.clear(); });
        result.models = measureFreedMegabytes([&] { churn.models.reset(); });
        result.engine = measureFreedMegabytes([&] {
            churn.recorded.kill();
            churn.recorded.hosts.clear();
        });
        qInfo("After %.1f h: engine %.1f MB, GUI models %.1f MB, Console %.1f MB (%d lines)",
              static_cast<double>(duration.count()) / 3600, result.engine, result.models,
              result.console, lines);
        return result;
    }

private Q_SLOTS:
    void memoryUseLevelsOff() {
        std::chrono::seconds duration(qEnvironmentVariableIntValue("SWIMSCOPE_SOAK_SECONDS"));
        if (duration.count() == 0) {
            duration = std::chrono::hours(24);
        }
        const Result half = simulate(duration / 2);
        const Result whole = simulate(duration);
        QCOMPARE(QString::fromStdString(whole.miscountedChange), QString());
        QVERIFY(whole.engine < 100);
        QVERIFY(whole.models + whole.console < 300);
        QVERIFY(whole.engine < half.engine + 2);
    }
};

SWIMSCOPE_GUI_TEST(NameChurnDayTest)
#include "name_churn_day_test.moc"
