#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "engine/diagnosis/analyzer.h"
#include "engine/events/event_record.h"
#include "engine/net/loop.h"
#include "engine/session/limits.h"
#include "engine/session/live/clock_jump_detector.h"
#include "engine/session/live/state_file.h"

namespace swimscope::session {

/// The record of a live cluster on the engine thread. News that come together are judged together;
/// what follows is told; and a file keeps who was known from one start to the next.
class LiveAnalyzer {
public:
    using EventHandler = std::function<void(events::SessionEvent)>;

    /// As LiveSettings::stateFile.
    LiveAnalyzer(net::Loop& loop, const std::string& file, EventHandler onEvent);

    void start();
    /// From the start on, as ClusterMonitor::tick: silence is no event, so what follows from it is
    /// looked for in a rhythm.
    void tick();
    /// `Event` is a watcher's or a node's.
    template <typename Event>
    void handle(base::Instant now, const Event& event) {
        if (m_analyzer.handle(syncClocks(now), event)) {
            m_changed = true;
            scheduleEvaluation();
        }
    }
    /// As Analyzer.
    void setLocalNode(std::string name) { m_analyzer.setLocalName(std::move(name)); }
    void removeLocalNode(std::string_view address) { m_analyzer.handleLocalLeave(address); }
    void setUdpReachable(bool reachable) { m_analyzer.setInboundUdpReachable(reachable); }
    void setLocalAddresses(const std::vector<base::IpAddress>& addresses) {
        m_analyzer.addLocalAddresses(addresses);
    }
    /// After start().
    void setUnackedLeaves(std::vector<diagnosis::UnconfirmedLeave> nodes) {
        m_analyzer.setUnconfirmedLeaves(std::move(nodes));
    }
    /// See Analyzer::acknowledge(). Reports the new status at once.
    bool acknowledge(const std::string& member, bool acknowledged);
    /// Tells now what follows from everything that was heard.
    void evaluate();
    /// The same, when anything was heard since.
    void evaluateIfChanged() { m_changed ? evaluate() : void(); }
    /// Of the last judgement; never nothing.
    const diagnosis::ClusterStatus& status() const { return *m_status; }
    /// The same for whoever reads it across a call that may judge anew.
    diagnosis::ClusterStatusRef sharedStatus() const { return m_status; }
    /// Nothing is asked any more: what is known now is the last word, and stands in the file.
    void close();

private:
    void scheduleEvaluation();
    /// Before anything is heard or judged; gives the instant at which that is.
    base::Instant syncClocks(base::Instant now);
    void restore();
    void save();

    net::Loop& m_loop;
    StateFile m_file;
    EventHandler m_report;
    diagnosis::Analyzer m_analyzer;
    diagnosis::ClusterStatusRef m_status;
    ClockJumpDetector m_clocks;
    /// The record's time never goes back, though events are handed on a little late.
    base::Instant m_now{};
    base::Instant m_lastSave{};
    /// By the last judgement.
    base::Duration m_evaluationTime{};
    /// Until news are judged: longer while they go on coming and nothing follows from them.
    base::Duration m_delay = kEvaluateDelay;
    bool m_changed = false;
    bool m_scheduled = false;
    bool m_closed = false;
    /// A file that can not be written is told about once.
    bool m_writeFailed = false;
    /// Expires with the record, for what is still planned then.
    std::shared_ptr<LiveAnalyzer*> m_alive = std::make_shared<LiveAnalyzer*>(this);
};

}  // namespace swimscope::session
