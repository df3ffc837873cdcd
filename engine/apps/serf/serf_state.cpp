#include <map>
#include <utility>

#include "engine/apps/consul/consul_event.h"
#include "engine/apps/limits.h"
#include "engine/apps/serf/serf_codec.h"
#include "engine/apps/serf/serf_protocol.h"
#include "engine/apps/serf/serf_state_codec.h"

/// Serf's push/pull state exchange (protocol.md 8.3).
namespace swimscope::apps {

base::Bytes SerfProtocol::localState(bool) {
    SerfPushPull state;
    state.ltime = m_clock.now();
    state.eventLTime = m_eventClock.now();
    state.queryLTime = m_queryClock.now();
    if (m_leave == LeaveState::NotLeaving && m_members.statusLTime(m_nodeName) > 0) {
        state.statusLTimes[m_nodeName] = m_members.statusLTime(m_nodeName);
    }
    // Include the members that left, so that peers that missed the leave intent do not mark them as
    // failed. A Serf receiver creates a leave intent for each of them at the listed Lamport time
    // plus 1. Subtract 1, so that the created intent has the original time.
    for (const auto& [name, ltime] : m_members.leftMembers(m_now, kMaxLeftMembersSent)) {
        state.leftMembers.push_back(name);
        state.statusLTimes[name] = ltime - 1;
    }
    return encode(state);
}

void SerfProtocol::mergeRemoteState(base::BytesView bytes, bool join) {
    const auto state = decodeSerfPushPull(bytes);
    if (!state) {
        return;
    }
    for (auto [clock, remoteTime] :
         {std::pair(&m_clock, state->ltime), std::pair(&m_eventClock, state->eventLTime),
          std::pair(&m_queryClock, state->queryLTime)}) {
        clock->witness(remoteTime > 0 ? remoteTime - 1 : 0);
    }
    std::map<std::string, std::uint64_t> notLeft = state->statusLTimes;
    for (const std::string& name : state->leftMembers) {
        const auto known = notLeft.find(name);
        const SerfLeave intent{(known == notLeft.end() ? 0 : known->second) + 1, name, false};
        notLeft.erase(name);
        if (m_members.status(name) == SerfStatus::Left) {
            continue;
        }
        m_clock.witness(intent.ltime);
        // Serf's push/pull state lists the members that left, and the receiver derives a leave
        // intent for each with the listed Lamport time plus 1. Do not rebroadcast such a derived
        // intent. Peers would store its time, and every following push/pull would derive a still
        // newer intent, without end.
        if (m_members.handleLeaveIntent(m_now, intent) == SerfMembers::IntentAction::Refute) {
            broadcastJoinIntent();
        }
    }
    for (const auto& [name, ltime] : notLeft) {
        m_clock.witness(ltime);
        m_members.handleJoinIntent(m_now, {ltime, name});
    }
    for (const auto& slot : state->events) {
        for (const SerfSlotEvent& event : slot ? slot->events : std::vector<SerfSlotEvent>{}) {
            if (event.name.size() + event.payload.size() > kMaxUserEventBytes) {
                continue;
            }
            if (recordUserEvent({slot->ltime, event.name, event.payload, false})) {
                m_deferred.events.emplace_back(
                    decodeConsulEvent({event.name, event.payload, slot->ltime, false, 0, join}));
            }
        }
    }
}

}  // namespace swimscope::apps
