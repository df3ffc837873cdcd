#pragma once

#include <memory>

#include "engine/sim/frame/message_trace.h"

namespace swimscope::gui::test {

inline base::Instant instantFromSeconds(double seconds) {
    return base::Instant{
        std::chrono::duration_cast<base::Duration>(std::chrono::duration<double>(seconds))};
}

/// Builds a four-second trace of six nodes. Node 3 is isolated, so node 2 fails to ping it, tries
/// an indirect probe through node 4 and suspects it. The suspicion reaches node 1, and node 3 then
/// refutes it.
inline std::shared_ptr<sim::MessageTrace> suspicionAndRefutation() {
    using swim::State;
    auto trace = std::make_shared<sim::MessageTrace>();
    trace->revision = 1;
    trace->window = {instantFromSeconds(0), instantFromSeconds(5), 3};
    trace->until = instantFromSeconds(4);
    for (sim::HostId host = 1; host <= 6; ++host) {
        trace->stateChanges.push_back({instantFromSeconds(0), host, State::Alive, 1});
        trace->statusChanges.push_back(
            {instantFromSeconds(0), host,
             host == 3 ? sim::HostStatus::Isolated : sim::HostStatus::Running});
    }
    trace->statusChanges.push_back({instantFromSeconds(2.4), 3, sim::HostStatus::Running});
    trace->stateChanges.push_back({instantFromSeconds(2), 2, State::Suspect, 1});
    trace->stateChanges.push_back({instantFromSeconds(2.5), 1, State::Suspect, 1});
    trace->stateChanges.push_back({instantFromSeconds(2.8), 3, State::Alive, 2});
    trace->stateChanges.push_back({instantFromSeconds(3), 2, State::Alive, 2});
    trace->stateChanges.push_back({instantFromSeconds(3.5), 1, State::Alive, 2});
    const auto add = [&trace](sim::MessageKind kind, sim::HostId from, sim::HostId to, double sent,
                              std::optional<double> arrival) {
        sim::TraceMessage message;
        message.serial = arrival ? trace->messages.size() + 1 : 0;
        message.kind = kind;
        message.from = from;
        message.to = to;
        message.sent = instantFromSeconds(sent);
        message.lost = !arrival;
        message.size = 60;
        if (arrival) {
            message.arrival = instantFromSeconds(*arrival);
        }
        trace->messages.push_back(message);
        return &trace->messages.back();
    };
    auto* ping = add(sim::MessageKind::Ping, 2, 3, 1, {});
    ping->probeSeqNo = 88;
    ping->aboutSubject = true;
    auto* indirectPing = add(sim::MessageKind::IndirectPing, 2, 4, 1.5, 1.55);
    indirectPing->probeSeqNo = 89;
    indirectPing->aboutSubject = true;
    add(sim::MessageKind::Ping, 5, 6, 1.6, 1.66);
    add(sim::MessageKind::Gossip, 2, 1, 2.44, 2.5)->update = sim::TraceUpdate{State::Suspect, 1};
    add(sim::MessageKind::Alive, 3, 2, 2.94, 3)->update = sim::TraceUpdate{State::Alive, 2};
    return trace;
}

}  // namespace swimscope::gui::test
