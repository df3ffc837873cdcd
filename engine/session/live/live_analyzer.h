#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <string>

#include "engine/diagnosis/analyzer.h"
#include "engine/events/event_record.h"
#include "engine/net/loop.h"
#include "engine/session/limits.h"
#include "engine/session/live/clock_jump_detector.h"
#include "engine/session/live/state_file.h"

namespace swimscope::session {

/// Drives the Analyzer of a live cluster on the engine thread. It batches events into evaluations,
/// reports the results and persists the known members in the state file.
class LiveAnalyzer {
public:
    using EventHandler = std::function<void(events::SessionEvent)>;

    /// `file` is the path of the state file; see LiveSettings::stateFile.
    LiveAnalyzer(net::Loop& loop, const std::string& file, EventHandler onEvent);

    void start();
    /// Re-evaluates periodically, because a missing response produces no event. Called from
    /// ClusterMonitor::tick().
    void tick();
    /// Passes an event from the poller or the local node to the analyzer.
    template <typename Event>
    void handle(base::Instant now, const Event& event) {
        if (const auto input = diagnosis::toInput(event)) {
            apply(now, *input);
        }
    }
    /// Passes an input to the analyzer and schedules an evaluation if one is required.
    void apply(const diagnosis::Input& input) { apply(m_loop.now(), input); }
    bool isUdpUnavailable() const { return m_analyzer.isUdpUnavailable(); }
    /// Applies diagnosis::NodeAcknowledged and reports the new status at once. Returns false if the
    /// node is not dead or, when clearing, not acknowledged.
    bool acknowledge(const std::string& member, bool acknowledged);
    /// Evaluates all events received so far and reports the results immediately.
    void evaluate();
    /// Calls evaluate() if an event has arrived since the last evaluation.
    void evaluateIfChanged() { m_changed ? evaluate() : void(); }
    /// Returns the status from the last evaluation. It is empty before the first one.
    const diagnosis::ClusterStatus& status() const { return *m_status; }
    /// Returns the status as a shared pointer, which stays valid across calls that may re-evaluate.
    diagnosis::ClusterStatusRef sharedStatus() const { return m_status; }
    /// Runs a final evaluation, writes the state file and stops evaluating.
    void close();

private:
    void apply(base::Instant now, const diagnosis::Input& input);
    void scheduleEvaluation();
    /// Checks for suspend and wall clock jumps, and returns the analyzer's current time. Called
    /// before each event and evaluation.
    base::Instant syncClocks(base::Instant now);
    void restore();
    void save();

    net::Loop& m_loop;
    StateFile m_file;
    EventHandler m_report;
    diagnosis::Analyzer m_analyzer;
    diagnosis::ClusterStatusRef m_status;
    ClockJumpDetector m_clocks;
    /// The analyzer's time. It never decreases, although events can arrive slightly late.
    base::Instant m_now{};
    base::Instant m_lastSave{};
    /// CPU time used by the last evaluation.
    base::Duration m_evaluationTime{};
    /// Delay before the next evaluation. It grows while new events cause no changes.
    base::Duration m_delay = kEvaluateDelay;
    bool m_changed = false;
    bool m_scheduled = false;
    bool m_closed = false;
    /// Ensures that a write error is reported only once.
    bool m_writeFailed = false;
    /// Lifetime guard for timers that fire after this object is destroyed.
    std::shared_ptr<LiveAnalyzer*> m_alive = std::make_shared<LiveAnalyzer*>(this);
};

}  // namespace swimscope::session
