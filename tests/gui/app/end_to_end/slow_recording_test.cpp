#include <QProgressDialog>
#include <QPushButton>
#include <atomic>

#include "engine/monitor/recording/session_writer.h"
#include "tests/gui/support/test_program.h"
#include "tests/gui/support/window_fixture.h"
#include "tests/support/status_entry.h"

using namespace swimscope::gui;
using namespace swimscope::gui::test;

/// Tests the progress dialog, which appears after a file has been loading for a second.
class SlowRecordingTest : public QObject {
    Q_OBJECT

    /// Writes a recording whose replay takes much longer than a second.
    static void writeSlowRecording(const std::string& path) {
        using namespace swimscope;
        const swimscope::base::WallTime now = std::chrono::system_clock::now();
        recording::SegmentEncoder encoder(/*includePayloads=*/false);
        swimscope::base::Bytes bytes;
        encoder.encode({{}, now, recording::Keyframe{}}, bytes);
        diagnosis::ClusterStatus status;
        const auto evaluation = swimscope::base::Ref<diagnosis::NodeEvaluation>::make();
        for (int i = 10'000; i < 30'000; ++i) {
            status.members.append({wire::Identity::create({std::to_string(i)}), evaluation});
        }
        const recording::Entry entry{{}, now, swimscope::test::makeStatusEvent(status)};
        encoder.encode(entry, bytes);
        // An unchanged status takes a few bytes, but decoding it visits every member. Many copies
        // therefore make a small file that is slow to replay.
        swimscope::base::Bytes unchanged;
        encoder.encode(entry, unchanged);
        for (int i = 0; i < 100'000; ++i) {
            bytes.insert(bytes.end(), unchanged.begin(), unchanged.end());
        }
        const auto store = *recording::StoreWriter::open(path, {}, /*hasPayloads=*/false);
        store->beginSegment(now);
        store->append(bytes);
        store->summarize({0, {}, now, swimscope::test::makeStatusEvent()});
    }

private Q_SLOTS:
    void showsProgressAndCanBeCanceled() {
        const QTemporaryDir folder;
        WindowFixture fixture;
        ConnectionSettings settings;
        settings.source =
            swimscope::session::FileSource{folder.filePath("slow.swimscope").toStdString()};
        writeSlowRecording(settings.file()->path);
        const auto findDialog = [&fixture] {
            return fixture.window->findChild<QProgressDialog*>();
        };
        QCOMPARE(fixture.window->startSession(settings), QString());
        QTRY_VERIFY(findDialog() && findDialog()->isVisible() &&
                    findDialog()->windowTitle() == "Open recording");
        findDialog()->findChild<QPushButton*>()->click();
        QTRY_VERIFY(!findDialog() && !fixture.bridge->historyBridge().replayError().empty());
        QCOMPARE(fixture.bridge->historyBridge().replayError().english(), "Loading was canceled");

        // Destroying the bridge cancels the reads too.
        HistoryModel model;
        auto reader = std::make_unique<HistoryBridge>(model);
        reader->open(settings.file()->path);
        std::atomic<bool> hasStarted = false;
        std::string error;
        reader->read(
            [&](swimscope::recording::StoreReader& store) {
                hasStarted = true;
                auto step =
                    swimscope::recording::Replayer(store).seek(swimscope::base::WallTime::max());
                error = step ? "" : step.error().english();
                return step;
            },
            this, [](const auto&) {});
        QTRY_VERIFY(hasStarted);
        reader.reset();
        QCOMPARE(error, "Loading was canceled");
    }
};

SWIMSCOPE_GUI_TEST(SlowRecordingTest)
#include "slow_recording_test.moc"
