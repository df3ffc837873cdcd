#pragma once

#include <QObject>
#include <QThreadPool>
#include <QTimer>
#include <memory>
#include <optional>
#include <string>

#include "engine/monitor/recording/replayer.h"
#include "engine/monitor/recording/store/store_reader.h"
#include "gui/bridge/background_task.h"
#include "gui/models/history/history_model.h"

namespace swimscope::gui {

/// Connects a recording to a HistoryModel. It loads the summaries and replays to the cursor on a
/// worker thread. At most one request of each kind is queued, and later ones are merged. GUI thread
/// only.
class HistoryBridge final : public QObject {
    Q_OBJECT

public:
    explicit HistoryBridge(HistoryModel& model, QObject* parent = nullptr);
    /// Cancels the running request, so that no recording can delay the exit.
    ~HistoryBridge() override;

    /// Switches to the database at `location`. An empty location clears the model.
    void open(const std::string& location);
    const std::string& location() const;
    /// Calls refresh() periodically while `isGrowing` is true.
    void setGrowing(bool isGrowing);
    /// While suspended, refresh() does nothing.
    void setSuspended(bool isSuspended);
    /// Loads what was recorded since the last call.
    void refresh();
    /// Makes refresh() reload the summaries until they include `time`. Otherwise they are reloaded
    /// only when they have grown by a visible amount.
    void noteChange(base::WallTime time) { m_lastChange = time; }
    /// Moves the cursor to the next or previous event. After the last event, it goes live.
    void step(bool forward);
    /// Moves the cursor to the first instant at which the pages show what `entry` reports.
    void seekToEntry(const events::JournalEntry& entry);
    /// Returns true while a summary, a replay or a step is being read.
    bool isLoading() const;
    /// Makes the running and queued reads fail with an error.
    void cancel();
    /// Returns why the instant at the cursor cannot be replayed, or an empty phrase.
    const base::Phrase& replayError() const { return m_replayError; }

    /// Runs `job` with the recording's reader on the worker thread, and passes its result to `done`
    /// on the GUI thread unless `context` has been destroyed. `job` returns a base::Result or a
    /// base::Status, and may create its own recording::Replayer. If the recording cannot be opened,
    /// `done` receives that error.
    template <typename Job, typename Done>
    void read(Job job, QObject* context, Done done) {
        using Result = std::invoke_result_t<Job&, recording::StoreReader&>;
        runInBackground(
            m_worker,
            [source = m_source, job = std::move(job)]() mutable {
                const base::Status opened = source->open();
                return opened ? job(*source->store) : Result(opened.error());
            },
            *context, std::move(done));
    }

Q_SIGNALS:
    /// Emitted with the events that lead to the cursor. After an error, `step` is an empty reset.
    void replayed(const recording::ReplayStep& step);
    /// Emitted when a summary cannot be read, unless the previous error was the same.
    void failed(const QString& message);
    /// Emitted periodically once a file has been loading for a second. `percent` is 0 if unknown.
    void loadProgressed(int percent);
    /// Emitted when the loading of a file has ended for any reason.
    void loadEnded();

private:
    /// One database. Only the worker thread uses the reader and the replayer.
    struct Source {
        base::Status open();

        const std::string location;
        const std::shared_ptr<recording::LoadProgress> progress;
        std::unique_ptr<recording::StoreReader> store{};
        std::optional<recording::Replayer> replayer{};
    };
    /// The state of one kind of request.
    struct Request {
        bool isRunning = false;
        /// True if the request was made again while it was running.
        bool isRepeated = false;
    };

    /// Like read(), but drops the result if the database has changed. If `request` is running
    /// already, `repeat` is called after it instead.
    template <typename Job, typename Done>
    void submit(Request& request, void (HistoryBridge::*repeat)(), Job job, Done done);
    void endLoad();
    void refreshIfDue();
    void loadSummary();
    void replay();
    void takeStep();
    void reportError(const base::Phrase& error);

    HistoryModel& m_model;
    const std::shared_ptr<recording::LoadProgress> m_progress;
    std::shared_ptr<Source> m_source;
    Request m_infoRequest;
    Request m_summaryRequest;
    Request m_replayRequest;
    Request m_stepRequest;
    /// Number of steps that remain to be taken. Negative values step backward.
    int m_pendingSteps = 0;
    /// True if the consumer has received all steps of the replayer since its last reset.
    bool m_canContinueReplay = false;
    bool m_isSuspended = false;
    base::WallTime m_lastChange{};
    std::size_t m_skippedRefreshes = 0;
    base::Phrase m_replayError;
    base::Phrase m_readError;
    QTimer m_timer;
    /// Runs while a file is loading.
    QTimer m_progressTimer;
    /// Has one thread, so jobs run in order.
    QThreadPool m_worker;
};

}  // namespace swimscope::gui
