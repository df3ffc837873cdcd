#include "engine/poller/probe/connectivity_participants.h"

#include <algorithm>

#include "engine/poller/probe/indirect_probe_limiter.h"

namespace swimscope::poller {

namespace {

constexpr unsigned kPingAttempts = 3;

}  // namespace

void ConnectivityParticipants::selectNodes(base::Instant now,
                                           const std::set<std::string>& nodeNames) {
    clear();
    for (const KnownMember& member : m_context.knownMembers.all()) {
        const bool selected = nodeNames.empty() || nodeNames.contains(std::string(member.name()));
        if (selected && m_context.knownMembers.canPing(member)) {
            m_members.push_back({std::string(member.name()), member.address(), std::nullopt});
        }
    }
    m_next = now;
}

void ConnectivityParticipants::clear() {
    m_members.clear();
    m_pending.clear();
    m_pingedCount = 0;
}

bool ConnectivityParticipants::isLive(std::size_t index) const {
    const KnownMember* member = m_context.knownMembers.find(m_members[index].name);
    return member != nullptr && member->isLive();
}

void ConnectivityParticipants::sendPing(base::Instant now, std::size_t index, unsigned attempt) {
    const std::uint32_t seqNo = m_context.sender.nextSeqNo();
    if (m_pending.add(seqNo, now + m_context.options.pingTimeout, {index, attempt, now})) {
        ++m_context.pings;
        m_context.sender.sendPing(m_members[index].address, seqNo, m_members[index].name);
    }
}

bool ConnectivityParticipants::handleAck(base::Instant now, const wire::Ack& ack) {
    const auto ping = m_pending.take(ack.seqNo);
    if (!ping) {
        return false;
    }
    Member& member = m_members[ping->index];
    member.rtt = now - ping->sentAt;
    return true;
}

void ConnectivityParticipants::expire(base::Instant now) {
    while (const auto lost = m_pending.takeDue(now)) {
        if (lost->attempt < kPingAttempts) {
            sendPing(now, lost->index, lost->attempt + 1);
        }
    }
    if (m_pingedCount < m_members.size() && now >= m_next) {
        sendPing(now, m_pingedCount++, 1);
        m_next = now + intervalForRate(m_context.options.linksPerSecond);
    }
}

std::optional<base::Instant> ConnectivityParticipants::deadline() const {
    const auto lost = m_pending.deadline();
    if (m_pingedCount == m_members.size()) {
        return lost;
    }
    return lost ? std::min(*lost, m_next) : m_next;
}

}  // namespace swimscope::poller
