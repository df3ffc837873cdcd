#include "engine/monitor/diagnosis/state/address_history.h"

#include <algorithm>
#include <set>

#include "engine/monitor/diagnosis/limits.h"
#include "engine/monitor/poller/doctor/check_analysis.h"

namespace swimscope::diagnosis {

void AddressHistory::handleView(const poller::MemberView& view) {
    if (!view.observer.empty()) {
        recordName(view, view.observer);
        return;
    }
    // A push/pull response does not name its sender, so the poller identifies the sender by pinging
    // the address before and after the fetch. That was inconclusive here, so record each name that
    // acked one of those pings.
    for (const std::string& name : {view.nameBefore, view.nameAfter}) {
        if (!name.empty()) {
            recordName(view, name);
        }
    }
    const bool isNameUnknown = view.expectedName.empty() && !m_periods.contains(view.address);
    if (!view.partial && isNameUnknown && canTrack(m_unidentified, view.address)) {
        m_unidentified.try_emplace(view.address, view.receivedAt);
    }
}

AddressHistory::Period* AddressHistory::recordResponse(base::Instant at,
                                                       const base::Endpoint& address,
                                                       const std::string& name) {
    m_unidentified.erase(address);
    if (!canTrack(m_periods, address)) {
        return nullptr;
    }
    Periods& periods = m_periods[address];
    if (periods.empty() || periods.back().name != name) {
        if (periods.size() >= kMaxAddressPeriods) {
            periods.erase(periods.begin());
        }
        periods.push_back({name, at, at});
    }
    periods.back().last = at;
    periods.back().otherAddress.reset();
    return &periods.back();
}

void AddressHistory::recordName(const poller::MemberView& view, const std::string& name) {
    Period* period = recordResponse(view.receivedAt, view.address, name);
    if (!period) {
        return;
    }
    const poller::ViewRow* selfRow = view.find(name);
    period->isAdvertised = selfRow && selfRow->identity->address() == view.address;
    if (selfRow && !period->isAdvertised) {
        period->otherAddress = selfRow->identity->address();
    }
}

bool AddressHistory::handleCheck(base::Instant now, const poller::EndpointCheckResult& check) {
    // The user can run the other checks on a node of any cluster.
    if (check.scope != poller::CheckScope::Protocol || !poller::isExpectedNodeConfirmed(check)) {
        return false;
    }
    if (Period* period = recordResponse(now, check.address, check.expectedName)) {
        period->isAdvertised = true;
    }
    return true;
}

void AddressHistory::handleGossip(base::Instant now, const poller::GossipReceived& gossip) {
    if (gossip.kind == poller::GossipKind::Alive && canTrack(m_announcements, gossip.node)) {
        m_announcements[gossip.node] = {gossip.address, gossip.incarnation, gossip.sender, now};
    }
}

void AddressHistory::handleReverseProbe(base::Instant now,
                                        const poller::ReverseProbeReceived& probe) {
    if (!canTrack(m_reverseProbes, probe.node)) {
        return;
    }
    const std::uint64_t earlierPings =
        probe.seqNo - std::min<std::uint64_t>(probe.seqNo, probe.requestCount);
    ReverseProbes& known =
        m_reverseProbes.try_emplace(probe.node, ReverseProbes{probe, 0, earlierPings, now})
            .first->second;
    const bool isRepeat = known.last.advertisedName == probe.advertisedName &&
                          known.last.advertisedAddress == probe.advertisedAddress &&
                          known.last.source.ip == probe.source.ip;
    known.repeats = isRepeat ? known.repeats + 1 : 1;
    known.last = probe;
}

void AddressHistory::prune(const PruneCriteria& criteria) {
    std::erase_if(m_periods, [&criteria](const auto& entry) {
        return criteria.matches(entry.second.back().name, entry.second.back().last);
    });
    std::erase_if(m_announcements, [&criteria](const auto& entry) {
        return criteria.matches(entry.first, entry.second.at);
    });
    std::erase_if(m_reverseProbes,
                  [&criteria](const auto& entry) { return criteria.isDeparted(entry.first); });
}

void AddressHistory::pruneUnidentified(const std::function<bool(const base::Endpoint&)>& isPolled) {
    std::erase_if(m_unidentified,
                  [&isPolled](const auto& entry) { return !isPolled(entry.first); });
}

const AddressHistory::Period* AddressHistory::findLastPeriod(const base::Endpoint& address) const {
    const auto known = m_periods.find(address);
    return known == m_periods.end() ? nullptr : &known->second.back();
}

bool AddressHistory::isShared(const base::Endpoint& address) const {
    const auto known = m_periods.find(address);
    if (known == m_periods.end()) {
        return false;
    }
    std::set<std::string_view> names;
    for (const Period& period : known->second) {
        names.insert(period.name);
    }
    return names.size() < known->second.size();
}

std::string_view AddressHistory::lastResponderName(const base::Endpoint& address) const {
    const Period* last = findLastPeriod(address);
    return last ? std::string_view(last->name) : std::string_view();
}

}  // namespace swimscope::diagnosis
