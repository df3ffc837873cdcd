#pragma once

#include <memory>
#include <optional>
#include <string>

#include "engine/monitor/diagnosis/analyzer.h"
#include "engine/monitor/session/limits.h"
#include "engine/monitor/session/outbox/event_outbox.h"

namespace swimscope::session {

/// Drives the Analyzer of a live cluster. It records the inputs, batches them into evaluations and
/// reports the results.
class LiveAnalyzer {
public:
    /// `application` is the value of LiveSettings::app.
    LiveAnalyzer(base::Instant now, std::string_view application, const Environment& environment,
                 EventOutbox& outbox);

    /// Restores `history` and evaluates.
    void start(base::Instant now, const diagnosis::HistoryRestored& history);
    /// Re-evaluates periodically, because a missing response produces no event. Called from
    /// ClusterMonitor::tick().
    void tick(base::Instant now);
    /// Stops the analyzer's clock, so that no data becomes stale and no timeout expires.
    void pause(base::Instant now);
    /// Accepts events again after pause(). Evaluations resume with endRound(), because the earlier
    /// data is stale and the new data is incomplete until then.
    void beginCatchUp(base::Instant now);
    /// Ends a catch-up after a poll round. `isPaused` is true if no further round follows.
    void endRound(base::Instant now, bool isPaused);
    /// Passes an event from the poller or the local node to the analyzer, except during a pause.
    template <typename Event>
    void handle(base::Instant now, const Event& event) {
        if (const auto input = diagnosis::toInput(event); input && m_phase != Phase::Paused) {
            apply(now, *input);
        }
    }
    /// Passes an input to the analyzer and schedules an evaluation if one is required.
    void apply(base::Instant now, const diagnosis::Input& input);
    /// See the functions of diagnosis::Analyzer.
    poller::MemberViewRef decodeState(poller::MemberViewRef view) {
        return m_analyzer.decodeState(std::move(view));
    }
    const diagnosis::Product& product() const { return m_analyzer.product(); }
    bool isRegisteredInstance(const poller::MemberView& view) const {
        return m_analyzer.isRegisteredInstance(view);
    }
    bool isUdpUnavailable() const { return m_analyzer.isUdpUnavailable(); }
    base::Duration probeTimeout() const { return m_analyzer.probeTimeout(); }
    bool checkInvariants() const { return m_analyzer.checkInvariants(); }
    /// Applies diagnosis::Acknowledged and reports the new status at once. Returns false if the
    /// subject is no active finding or dead node or, when clearing, not acknowledged.
    bool acknowledge(base::Instant now, const std::string& subject, bool acknowledged);
    /// Evaluates all events received so far and reports the results immediately.
    void evaluate(base::Instant now);
    /// Calls evaluate() if an event has arrived since the last evaluation.
    void evaluateIfChanged(base::Instant now) {
        if (m_changed) {
            evaluate(now);
        }
    }
    /// Returns when evaluate() must be called, or nullopt if no evaluation is scheduled.
    std::optional<base::Instant> deadline() const { return m_deadline; }
    /// Returns the status from the last evaluation. It is empty before the first one.
    const diagnosis::ClusterStatus& status() const { return *m_status; }
    /// While held, inputs are applied but not evaluated. Releasing the hold evaluates them.
    void setHeld(base::Instant now, bool isHeld);
    /// Runs a final evaluation, and ignores later inputs.
    void close(base::Instant now);
    /// Reports the leave of the local node in the final status. Does nothing before close().
    void reportFinalLeave(base::Instant now);
    bool isClosed() const { return m_phase == Phase::Closed || m_phase == Phase::Abandoned; }

private:
    /// Abandoned is Closed during a catch-up, whose incomplete data must never be evaluated.
    enum class Phase : std::uint8_t { Running, Paused, CatchingUp, Closed, Abandoned };

    /// Adds the input to the recording and applies it. Returns true if an evaluation is required.
    bool recordAndApply(base::Instant now, const diagnosis::Input& input);
    void scheduleEvaluation(base::Instant now, bool isRoutine);
    /// Checks for suspend and wall clock jumps, and returns the analyzer's current time. Called
    /// before each event and evaluation.
    base::Instant syncClocks(base::Instant now);

    const Environment& m_environment;
    EventOutbox& m_outbox;
    diagnosis::Analyzer m_analyzer;
    diagnosis::ClusterStatusRef m_status;
    ClockJumpDetector m_clocks;
    /// The analyzer's time. It never decreases, although events can arrive slightly late.
    base::Instant m_now{};
    /// The session's time. Unlike m_now, it advances during a pause.
    base::Instant m_sessionTime{};
    /// Delay before the next evaluation. It grows while new events cause no changes.
    base::Duration m_delay = kEvaluateDelay;
    std::optional<base::Instant> m_deadline;
    bool m_changed = false;
    Phase m_phase = Phase::Running;
    bool m_isHeld = false;
    /// The CPU time of the last evaluation.
    base::Duration m_evaluationTime{};
};

}  // namespace swimscope::session
