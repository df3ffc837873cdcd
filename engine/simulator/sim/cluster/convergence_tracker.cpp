#include "engine/simulator/sim/cluster/convergence_tracker.h"

#include <variant>

#include "engine/simulator/sim/cluster/trace_hash.h"

namespace swimscope::sim {

void ConvergenceTracker::addHost() {
    m_lists.emplace_back();
}

void ConvergenceTracker::addParticipant(HostId host, const std::string& name, base::Instant now) {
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

void ConvergenceTracker::addConvergedParticipant(HostId host, const std::string& name) {
    ListDigest& list = m_lists[indexOf(host)];
    list.key = stableHash(name);
    list.participates = true;
    m_expected += list.key;
    ++m_participants;
}

void ConvergenceTracker::removeParticipant(HostId host, base::Instant now) {
    ListDigest& list = m_lists[indexOf(host)];
    if (!list.participates) {
        return;
    }
    list.participates = false;
    m_expected -= list.key;
    --m_participants;
    recount(now);
}

void ConvergenceTracker::markConverged(base::Instant now) {
    for (ListDigest& list : m_lists) {
        if (list.participates) {
            list.liveSum = m_expected;
        }
    }
    recount(now);
}

void ConvergenceTracker::recount(base::Instant now) {
    m_convergedCount = 0;
    for (const ListDigest& list : m_lists) {
        if (list.participates && list.liveSum == m_expected) {
            ++m_convergedCount;
        }
    }
    updateConvergedSince(now);
}

void ConvergenceTracker::updateConvergedSince(base::Instant now) {
    if (!isConverged()) {
        m_convergedSince.reset();
    } else if (!m_convergedSince) {
        m_convergedSince = now;
    }
}

void ConvergenceTracker::adjustDigest(HostId observer, std::uint64_t delta, base::Instant now) {
    ListDigest& list = m_lists[indexOf(observer)];
    if (list.participates && list.liveSum == m_expected) {
        --m_convergedCount;
    }
    list.liveSum += delta;
    if (list.participates && list.liveSum == m_expected) {
        ++m_convergedCount;
    }
    updateConvergedSince(now);
}

void ConvergenceTracker::handleEvent(HostId observer, base::Instant now, const swim::Event& event) {
    if (const auto* joined = std::get_if<swim::NodeJoined>(&event)) {
        adjustDigest(observer, stableHash(joined->member.name()), now);
    } else if (const auto* died = std::get_if<swim::NodeDied>(&event)) {
        adjustDigest(observer, 0 - stableHash(died->member.name()), now);
    } else if (const auto* left = std::get_if<swim::NodeLeft>(&event)) {
        adjustDigest(observer, 0 - stableHash(left->member.name()), now);
    }
}

}  // namespace swimscope::sim
