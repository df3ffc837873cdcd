#include "gui/bridge/history_bridge.h"

#include <algorithm>
#include <utility>

#include "gui/models/common/engine_text.h"

namespace swimscope::gui {

namespace {

using recording::StoreReader;
using recording::TimeRange;

constexpr auto kHistoryRefreshInterval = std::chrono::seconds(2);
/// Loading a summary takes time for each node, so that of a large cluster is loaded less often
/// while nothing changes.
constexpr std::size_t kNodesPerSkippedRefresh = 500;
constexpr auto kProgressDelay = std::chrono::seconds(1);
constexpr auto kProgressInterval = std::chrono::milliseconds(100);
/// A summary is reloaded when its observed time has grown by this fraction, about half a pixel.
constexpr int kVisibleGrowthDivisor = 2000;

/// Returns true if `summary` no longer represents `wanted`.
bool isOutdated(const recording::Summary& summary, TimeRange wanted, base::WallTime lastChange) {
    const TimeRange loaded = summary.range;
    base::Duration observed{};
    for (const TimeRange& period : summary.observed) {
        observed += period.length();
    }
    const auto shift = std::max(std::chrono::abs(wanted.from - loaded.from),
                                std::chrono::abs(wanted.until - loaded.until));
    return shift > std::min(observed, wanted.length()) / kVisibleGrowthDivisor ||
           (loaded.until <= lastChange && loaded.until < wanted.until);
}

}  // namespace

base::Status HistoryBridge::Source::open() {
    if (!store) {
        auto opened = StoreReader::open(location, progress);
        if (!opened) {
            return opened.error();
        }
        store = *std::move(opened);
    }
    return {};
}

HistoryBridge::HistoryBridge(HistoryModel& model, QObject* parent)
    : QObject(parent),
      m_model(model),
      m_progress(std::make_shared<recording::LoadProgress>()),
      m_source(new Source{{}, m_progress}) {
    m_worker.setMaxThreadCount(1);
    m_timer.setInterval(kHistoryRefreshInterval);
    connect(&m_timer, &QTimer::timeout, this, &HistoryBridge::refreshIfDue);
    connect(&model, &HistoryModel::selectionChanged, this, &HistoryBridge::loadSummary);
    connect(&model, &HistoryModel::cursorChanged, this, &HistoryBridge::replay);
    connect(&m_progressTimer, &QTimer::timeout, this, [this] {
        m_progressTimer.setInterval(kProgressInterval);
        Q_EMIT loadProgressed(m_progress->percent);
    });
}

HistoryBridge::~HistoryBridge() {
    m_worker.clear();
    m_progress->isCanceled = true;
}

void HistoryBridge::cancel() {
    m_progress->isCanceled = true;
    m_worker.start([progress = m_progress] { progress->isCanceled = false; });
    endLoad();
}

bool HistoryBridge::isLoading() const {
    return m_infoRequest.isRunning || m_summaryRequest.isRunning || m_replayRequest.isRunning;
}

void HistoryBridge::endLoad() {
    if (m_progressTimer.isActive()) {
        m_progressTimer.stop();
        Q_EMIT loadEnded();
    }
}

void HistoryBridge::open(const std::string& location) {
    if (m_progressTimer.isActive()) {
        cancel();
    }
    auto source = std::make_shared<Source>(location, m_progress);
    // The worker closes the previous database, because closing blocks on I/O.
    m_worker.start([previous = std::exchange(m_source, std::move(source))] {});
    m_infoRequest = m_summaryRequest = m_replayRequest = m_stepRequest = {};
    m_pendingSteps = 0;
    m_canContinueReplay = false;
    m_lastChange = {};
    m_replayError = m_readError = {};
    m_model.clear();
    refresh();
}

const std::string& HistoryBridge::location() const {
    return m_source->location;
}

void HistoryBridge::setGrowing(bool isGrowing) {
    if (isGrowing) {
        m_timer.start();
    } else {
        m_timer.stop();
    }
}

template <typename Job, typename Done>
void HistoryBridge::submit(Request& request, void (HistoryBridge::*repeat)(), Job job, Done done) {
    request.isRepeated = std::exchange(request.isRunning, true);
    if (request.isRepeated) {
        return;
    }
    if (m_model.source() == HistoryModel::Source::File && !m_progressTimer.isActive()) {
        m_progress->percent = 0;
        m_progressTimer.start(kProgressDelay);
    }
    read(std::move(job), this,
         [this, &request, repeat, done = std::move(done),
          source = std::weak_ptr(m_source)](auto&& result) {
             if (source.lock() != m_source) {
                 return;
             }
             const bool isRepeated = std::exchange(request, {}).isRepeated;
             done(std::forward<decltype(result)>(result));
             if (!isLoading()) {
                 endLoad();
             }
             if (isRepeated) {
                 (this->*repeat)();
             }
         });
}

void HistoryBridge::refreshIfDue() {
    const recording::Summary& summary = *m_model.summary();
    ++m_skippedRefreshes;
    const bool hasNewChange = summary.range.until <= m_lastChange;
    if (hasNewChange || m_skippedRefreshes > summary.nodes.size() / kNodesPerSkippedRefresh) {
        m_skippedRefreshes = 0;
        refresh();
    }
}

void HistoryBridge::setSuspended(bool isSuspended) {
    m_isSuspended = isSuspended;
    refresh();
}

void HistoryBridge::refresh() {
    if (location().empty() || m_isSuspended) {
        return;
    }
    using Loaded = base::Result<std::pair<recording::RecordingInfo, HistoryModel::SummaryRef>>;
    const auto load = [outline = m_model.outline(),
                       lastChange = m_lastChange](StoreReader& store) -> Loaded {
        const auto info = store.readInfo();
        if (!info) {
            return info.error();
        }
        if (!info->extent || !isOutdated(*outline, *info->extent, lastChange)) {
            return std::pair(*info, outline);
        }
        auto loaded = store.readOutline(*info->extent);
        if (!loaded) {
            return loaded.error();
        }
        return std::pair(*info, std::make_shared<const recording::Summary>(*std::move(loaded)));
    };
    submit(m_infoRequest, &HistoryBridge::refresh, load, [this](Loaded loaded) {
        if (!loaded) {
            reportError(loaded.error().phrase());
            return;
        }
        m_model.setInfo(std::move(loaded->first), std::move(loaded->second));
        if (isOutdated(*m_model.summary(), m_model.range(), m_lastChange)) {
            loadSummary();
        }
    });
}

void HistoryBridge::loadSummary() {
    if (!m_model.isAvailable()) {
        return;
    }
    using Rtts = std::vector<recording::RttRollup>;
    using Loaded = base::Result<std::pair<HistoryModel::SummaryRef, Rtts>>;
    const std::optional<NodeName> node = m_model.focusedNode();
    // Selecting another node does not require a new summary.
    const auto load = [summary = m_model.summary(), range = m_model.range(), node,
                       lastChange = m_lastChange](StoreReader& store) mutable -> Loaded {
        if (isOutdated(*summary, range, lastChange)) {
            auto loaded = store.readSummary(range);
            if (!loaded) {
                return loaded.error();
            }
            summary = std::make_shared<const recording::Summary>(*std::move(loaded));
        }
        auto rtts = node ? store.readNodeRtt(node->wireBytes(), range) : base::Result<Rtts>(Rtts());
        return rtts ? Loaded(std::pair(summary, *std::move(rtts))) : rtts.error();
    };
    submit(m_summaryRequest, &HistoryBridge::loadSummary, load, [this, node](Loaded loaded) {
        if (!loaded) {
            reportError(loaded.error().phrase());
            return;
        }
        m_model.setSummary(std::move(loaded->first),
                           node == m_model.focusedNode() ? std::move(loaded->second) : Rtts());
    });
}

void HistoryBridge::replay() {
    if (!m_model.cursor()) {
        m_canContinueReplay = false;
        m_replayError = {};
        return;
    }
    const auto seek = [source = m_source.get(), time = *m_model.cursor(),
                       canContinue = m_canContinueReplay](StoreReader& store) {
        if (!canContinue) {
            source->replayer.emplace(store);
        }
        return source->replayer->seek(time);
    };
    submit(m_replayRequest, &HistoryBridge::replay, seek,
           [this](const base::Result<recording::ReplayStep>& step) {
               // The consumer may have gone live since the request.
               const bool continuesAbandonedReplay = step && !step->isReset && !m_canContinueReplay;
               if (!m_model.cursor() || continuesAbandonedReplay) {
                   return;
               }
               m_canContinueReplay = static_cast<bool>(step);
               m_replayError = step ? base::Phrase() : step.error().phrase();
               const recording::ReplayStep empty{true, {}};
               Q_EMIT replayed(step ? *step : empty);
           });
}

void HistoryBridge::step(bool forward) {
    m_pendingSteps += forward ? 1 : -1;
    takeStep();
}

void HistoryBridge::seekToEntry(const events::JournalEntry& entry) {
    if (!m_model.isAvailable()) {
        return;
    }
    read([entry](StoreReader& store) { return store.findVerdictTime(entry); }, this,
         [this, source = std::weak_ptr(m_source)](const base::Result<base::WallTime>& time) {
             if (source.lock() != m_source) {
                 return;
             }
             if (time) {
                 m_model.seek(*time);
             } else {
                 reportError(time.error().phrase());
             }
         });
}

void HistoryBridge::takeStep() {
    if (!m_model.isAvailable() || (m_pendingSteps > 0 && !m_model.cursor())) {
        m_pendingSteps = 0;
    }
    if (m_pendingSteps == 0) {
        return;
    }
    using Found = base::Result<std::optional<base::WallTime>>;
    const int steps = m_pendingSteps;
    const auto find = [steps, start = m_model.cursor().value_or(m_model.info().extent->until)](
                          StoreReader& store) {
        Found found = std::optional(start);
        for (int i = 0; i < std::abs(steps) && found && *found; ++i) {
            found = store.findAdjacentEvent(**found, steps > 0);
        }
        return found;
    };
    submit(m_stepRequest, &HistoryBridge::takeStep, find, [this, steps](const Found& found) {
        m_pendingSteps -= steps;
        if (!found) {
            reportError(found.error().phrase());
        } else if (*found || steps < 0) {
            m_model.seek(found->value_or(base::WallTime{}));
        } else {
            m_model.goLive();
        }
    });
}

void HistoryBridge::reportError(const base::Phrase& error) {
    if (m_readError != error) {
        m_readError = error;
        Q_EMIT failed(translatePhrase(error));
    }
}

}  // namespace swimscope::gui

#include "moc_history_bridge.cpp"
