#include "engine/sim/cluster/agreement.h"

#include <variant>

#include "engine/sim/cluster/trace_hash.h"

namespace swimscope::sim {

void Agreement::addHost() {
    m_lists.emplace_back();
}

void Agreement::addParticipant(HostId host, const std::string& name, base::Instant now) {
    ListDigest& list = m_lists[indexOf(host)];
    list.key = stableHash(name);
    list.liveSum = 0;
    if (!list.participates) {
        list.participates = true;
        m_expected += list.key;
        ++m_participants;
    }
    recount(now);
}

void Agreement::addConvergedParticipant(HostId host, const std::string& name) {
    ListDigest& list = m_lists[indexOf(host)];
    list.key = stableHash(name);
    list.participates = true;
    m_expected += list.key;
    ++m_participants;
}

void Agreement::removeParticipant(HostId host, base::Instant now) {
    ListDigest& list = m_lists[indexOf(host)];
    if (!list.participates) {
        return;
    }
    list.participates = false;
    m_expected -= list.key;
    --m_participants;
    recount(now);
}

void Agreement::markConverged(base::Instant now) {
    for (ListDigest& list : m_lists) {
        list.liveSum = list.participates ? m_expected : list.liveSum;
    }
    recount(now);
}

void Agreement::recount(base::Instant now) {
    m_agreeing = 0;
    for (const ListDigest& list : m_lists) {
        m_agreeing += list.participates && list.liveSum == m_expected ? 1 : 0;
    }
    updateSince(now);
}

void Agreement::updateSince(base::Instant now) {
    if (!isConverged()) {
        m_since.reset();
    } else if (!m_since) {
        m_since = now;
    }
}

void Agreement::adjustDigest(HostId observer, std::uint64_t delta, base::Instant now) {
    ListDigest& list = m_lists[indexOf(observer)];
    const bool before = list.participates && list.liveSum == m_expected;
    list.liveSum += delta;
    const bool after = list.participates && list.liveSum == m_expected;
    m_agreeing += after ? 1 : 0;
    m_agreeing -= before ? 1 : 0;
    updateSince(now);
}

void Agreement::handleEvent(HostId observer, base::Instant now, const swim::Event& event) {
    if (const auto* joined = std::get_if<swim::Joined>(&event)) {
        adjustDigest(observer, stableHash(joined->member.name()), now);
    } else if (const auto* died = std::get_if<swim::Died>(&event)) {
        adjustDigest(observer, 0 - stableHash(died->member.name()), now);
    } else if (const auto* left = std::get_if<swim::Left>(&event)) {
        adjustDigest(observer, 0 - stableHash(left->member.name()), now);
    }
}

}  // namespace swimscope::sim
