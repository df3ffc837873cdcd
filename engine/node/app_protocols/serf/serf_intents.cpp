#include "engine/node/app_protocols/serf/serf_intents.h"

#include "engine/node/app_protocols/limits.h"
#include "engine/node/app_protocols/serf/serf_codec.h"

namespace swimscope::app_protocols {

namespace {

constexpr swim::BroadcastQueue::Ticket kLeaveTicket = 1;
// Timeout for broadcasting the leave intent, and the delay that follows to let it propagate
// (protocol.md 8.5).
constexpr base::Duration kLeaveBroadcastTimeout = std::chrono::seconds(5);
constexpr base::Duration kLeavePropagateDelay = std::chrono::seconds(1);

}  // namespace

void SerfIntents::handleEvent(base::Instant now, const swim::Event& event) {
    m_now = now;
    if (const auto* joined = std::get_if<swim::NodeJoined>(&event)) {
        m_members.handleJoined(now, std::string(joined->member.name()));
    } else if (const auto* batch = std::get_if<swim::NodeJoinBatch>(&event)) {
        for (const swim::Member& member : batch->members) {
            m_members.handleJoined(now, std::string(member.name()));
        }
    } else if (const auto* died = std::get_if<swim::NodeDied>(&event)) {
        m_members.handleDeadOrLeft(std::string(died->member.name()));
    } else if (const auto* left = std::get_if<swim::NodeLeft>(&event)) {
        m_members.handleDeadOrLeft(std::string(left->member.name()));
    } else if (const auto* reaped = std::get_if<swim::NodeReaped>(&event)) {
        m_members.handleReaped(now, reaped->name);
    } else if (const auto* taken = std::get_if<swim::NameTaken>(&event)) {
        handleNameTaken(taken->holder != base::Endpoint{});
    } else if (const auto* exchange = std::get_if<swim::PushPullDone>(&event);
               exchange != nullptr && exchange->initiated && exchange->join) {
        broadcastJoinIntent();
    }
}

void SerfIntents::handleNameTaken(bool isTaken) {
    if (isTaken && m_leave == LeaveState::NotLeaving) {
        m_leave = LeaveState::NameConflict;
    } else if (!isTaken && m_leave == LeaveState::NameConflict) {
        m_leave = LeaveState::NotLeaving;
        broadcastJoinIntent();
    }
}

void SerfIntents::applyIntentAction(SerfMembers::IntentAction action, base::BytesView message) {
    switch (action) {
        case SerfMembers::IntentAction::Ignore:
            return;
        case SerfMembers::IntentAction::Rebroadcast:
            m_broadcasts.queue(RebroadcastQueue::Kind::Intents, base::toBytes(message));
            return;
        case SerfMembers::IntentAction::Refute:
            broadcastJoinIntent();
            return;
    }
}

bool SerfIntents::handleLeave(base::BytesView bytes) {
    const auto intent = decodeSerfLeave(bytes.subspan(1));
    if (intent) {
        m_clock.witness(intent->ltime);
        applyIntentAction(m_members.handleLeaveIntent(m_now, *intent), bytes);
    }
    return static_cast<bool>(intent);
}

bool SerfIntents::handleJoin(base::BytesView bytes) {
    const auto intent = decodeSerfJoin(bytes.subspan(1));
    if (intent) {
        m_clock.witness(intent->ltime);
        applyIntentAction(m_members.handleJoinIntent(m_now, *intent), bytes);
    }
    return static_cast<bool>(intent);
}

void SerfIntents::broadcastJoinIntent() {
    // Do not send a join intent while leaving or while another node uses the same name. Intents
    // identify a node only by name, so peers would apply the intent to that other node and cancel
    // any graceful leave that it has started.
    if (m_leave != LeaveState::NotLeaving) {
        return;
    }
    const SerfJoin intent{m_clock.now(), m_nodeName};
    m_clock.witness(intent.ltime);
    m_members.handleJoinIntent(m_now, intent);
    m_broadcasts.queue(RebroadcastQueue::Kind::Intents, encode(intent));
}

// Creates the leave intent once, so that the gossiped copy and the direct copies have the same
// Lamport time. Different times would cause endless gossip in Serf before 0.9.3. Those versions do
// not store the time of a second intent for a member that is leaving or has left, so they treat it
// as new and rebroadcast it on every receipt.
void SerfIntents::sendLeaveIntent() {
    const SerfLeave leave{m_clock.fetchAndIncrement(), m_nodeName, false};
    m_members.markSelfLeaving(leave.ltime);
    const base::Bytes intent = encode(leave);
    m_broadcasts.queue(RebroadcastQueue::Kind::Intents, intent, kLeaveTicket);
    // Send the intent directly to the members, so that it arrives before the next push/pull. An
    // agent that first sees the intent's Lamport time in a push/pull records that time as a join.
    // The agent then ignores the leave intent, because the intent is not newer.
    std::size_t byStream = kTcpLeaveIntents;
    for (std::string& name : m_members.livePeers(kMaxDirectLeaveIntents)) {
        if (byStream > 0) {
            --byStream;
            m_output.commands.emplace_back(swim::SendReliable{name, intent});
        }
        m_output.commands.emplace_back(swim::SendBestEffort{std::move(name), intent});
    }
}

bool SerfIntents::beginLeave(base::Instant now, bool hasReachablePeers) {
    m_now = now;
    if (m_leave != LeaveState::NotLeaving && m_leave != LeaveState::NameConflict) {
        return isReadyToLeave();
    }
    if (m_leave == LeaveState::NameConflict || !(hasReachablePeers || m_members.hasLivePeers())) {
        m_leave = LeaveState::Ready;
        return true;
    }
    sendLeaveIntent();
    m_leave = LeaveState::Broadcasting;
    m_leaveUntil = now + kLeaveBroadcastTimeout;
    return false;
}

std::optional<base::Instant> SerfIntents::deadline() const {
    switch (m_leave) {
        case LeaveState::NotLeaving:
        case LeaveState::NameConflict:
        case LeaveState::Ready:
            return std::nullopt;
        case LeaveState::Broadcasting:
            return m_leaveBroadcastDone || !m_output.commands.empty() ? m_now : m_leaveUntil;
        case LeaveState::Pausing:
            return m_leaveUntil;
    }
    return std::nullopt;
}

void SerfIntents::expire(base::Instant now) {
    m_now = now;
    if (m_leave == LeaveState::Broadcasting && (m_leaveBroadcastDone || now >= m_leaveUntil)) {
        m_leave = LeaveState::Pausing;
        m_leaveUntil = now + kLeavePropagateDelay;
    } else if (m_leave == LeaveState::Pausing && now >= m_leaveUntil) {
        m_leave = LeaveState::Ready;
    }
}

void SerfIntents::checkLeaveBroadcast() {
    if (!m_leaveBroadcastDone) {
        m_leaveBroadcastDone = m_broadcasts.isFinished(kLeaveTicket);
    }
}

void SerfIntents::writeState(SerfPushPull& state) {
    state.ltime = m_clock.now();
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
}

void SerfIntents::mergeState(const SerfPushPull& state) {
    m_clock.advanceTo(state.ltime);
    std::map<std::string, std::uint64_t> notLeft = state.statusLTimes;
    for (const std::string& name : state.leftMembers) {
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
}

}  // namespace swimscope::app_protocols
