#include "engine/monitor/poller/fetch/poll_round.h"

#include <algorithm>
#include <utility>

#include "engine/common/base/check.h"
#include "engine/common/base/format.h"
#include "engine/monitor/poller/known_members.h"
#include "engine/monitor/poller/limits.h"

namespace swimscope::poller {

namespace {

/// Maximum number of fallback addresses stored per node name.
constexpr std::size_t kMaxAlternateAddresses = 3;
/// Maximum number of failures listed in a summary.
constexpr std::size_t kMaxListedFailures = 3;
constexpr std::size_t kMaxProcessedIdentities = 8 * kMaxHosts;

std::string formatTarget(const PollTarget& target) {
    return target.name.empty() ? target.address.toString()
                               : target.name + " (" + target.address.toString() + ")";
}

}  // namespace

PollRound::PollRound(PollerCommandId id, std::uint64_t number, base::Instant startedAt,
                     base::Duration interval, AddressFilter filter)
    : m_filter(std::move(filter)), m_startedAt(startedAt) {
    m_progress.id = id;
    m_progress.round = number;
    m_progress.interval = interval;
}

bool PollRound::add(PollTarget target) {
    if (isFull() || !m_addresses.emplace(target.address, AddressState::Waiting).second) {
        return false;
    }
    if (!target.name.empty()) {
        m_names[target.name].pending = true;
    }
    ++m_progress.known;
    m_waiting.push_back(std::move(target));
    return true;
}

void PollRound::addKnownNode(const PollTarget& target) {
    const auto named = m_names.find(target.name);
    if (named == m_names.end() || !named->second.pending) {
        add(target);
    } else if (named->second.alternateAddresses.size() < kMaxAlternateAddresses) {
        named->second.alternateAddresses.push_back(target.address);
    }
}

void PollRound::addUnusable(std::string_view seed, const base::LocalizedText& reason) {
    ++m_progress.known;
    ++m_progress.requested;
    ++m_progress.failed;
    m_failures.emplace(seed, reason);
}

bool PollRound::takeNextTarget(PollTarget& out) {
    if (m_waiting.empty()) {
        return false;
    }
    out = std::move(m_waiting.front());
    m_waiting.pop_front();
    m_addresses[out.address] = AddressState::Requested;
    ++m_progress.requested;
    return true;
}

void PollRound::recordResponse(const PollTarget& target, const MemberView& view) {
    countResponse(target);
    // Mark the responding node as polled only if the address is its own. If it responded at an
    // address that is listed for another node, its own address still has to be polled.
    if (!view.observer.empty() &&
        (view.expectedName.empty() || view.expectedName == view.observer)) {
        m_names[view.observer].responded = true;
    }
    if (!target.name.empty()) {
        m_names[target.name].pending = false;
    }
    for (const ViewRow& row : view.rows) {
        if (isFull()) {
            break;
        }
        if (!isLiveState(row.state) || row.name().empty()) {
            continue;
        }
        const bool isFilteredOut = m_filter && !m_filter(row.identity->address());
        if (isFilteredOut || m_processedIdentities.contains(row.identity.get())) {
            continue;
        }
        if (m_processedIdentities.size() < kMaxProcessedIdentities) {
            m_processedIdentities.emplace(row.identity.get(), row.identity);
        }
        queueListedNode(row);
    }
    queueAdvertisedAddress(view);
}

void PollRound::queueAdvertisedAddress(const MemberView& view) {
    const ViewRow* selfRow = view.find(view.observer);
    if (selfRow && selfRow->identity->address().isSameAddress(view.address)) {
        m_advertisedAddressReached = true;
    } else if (selfRow) {
        m_advertisedTargets.push_back({selfRow->identity->address(), view.observer});
    }
    if (m_advertisedAddressReached) {
        for (const PollTarget& target : std::exchange(m_advertisedTargets, {})) {
            add(target);
        }
    }
}

void PollRound::countResponse(const PollTarget& target) {
    const auto [entry, isNew] = m_addresses.emplace(target.address, AddressState::Requested);
    if (isNew) {
        ++m_progress.known;
        ++m_progress.requested;
    }
    if (entry->second == AddressState::Failed) {
        --m_progress.failed;
        m_failures.erase(formatTarget(target));
        entry->second = AddressState::Requested;
    }
    if (entry->second == AddressState::Requested) {
        ++m_progress.answered;
        entry->second = AddressState::Responded;
    }
}

bool PollRound::isNodeUnpolled(const std::string& name, const base::Endpoint& address) const {
    return !m_addresses.contains(address) && !hasNodeResponded(name);
}

bool PollRound::hasNodeResponded(const std::string& name) const {
    const auto known = m_names.find(name);
    return known != m_names.end() && known->second.responded;
}

bool PollRound::hasResponseFrom(const base::Endpoint& address) const {
    const auto found = m_addresses.find(address);
    return found != m_addresses.end() && found->second == AddressState::Responded;
}

void PollRound::queueListedNode(const ViewRow& row) {
    const base::Endpoint address = row.identity->address();
    if (isFull() || m_addresses.contains(address)) {
        return;
    }
    NodeProgress& known = m_names[std::string(row.name())];
    if (known.responded) {
        return;
    }
    if (!known.pending) {
        add({address, std::string(row.name())});
    } else if (known.alternateAddresses.size() < kMaxAlternateAddresses) {
        known.alternateAddresses.push_back(address);
    }
}

void PollRound::recordFailure(const PollTarget& target, const base::LocalizedText& reason) {
    const auto entry = m_addresses.find(target.address);
    if (entry == m_addresses.end() || entry->second != AddressState::Requested) {
        return;
    }
    entry->second = AddressState::Failed;
    ++m_progress.failed;
    m_failures.insert_or_assign(formatTarget(target), reason);
    const auto named = m_names.find(target.name);
    if (target.name.empty() || named == m_names.end()) {
        return;
    }
    named->second.pending = false;
    while (!named->second.responded && !named->second.alternateAddresses.empty()) {
        const base::Endpoint other = named->second.alternateAddresses.front();
        named->second.alternateAddresses.erase(named->second.alternateAddresses.begin());
        if (add({other, target.name})) {
            return;
        }
    }
}

void PollRound::skipTarget(const PollTarget& target) {
    m_addresses[target.address] = AddressState::Unusable;
    --m_progress.known;
    --m_progress.requested;
    m_names[target.name].pending = false;
}

PollProgress PollRound::progress(base::Instant now) const {
    base::check(m_progress.answered + m_progress.failed <= m_progress.known);
    PollProgress progress = m_progress;
    progress.elapsed = now - m_startedAt;
    return progress;
}

base::Phrase PollRound::summary(base::Instant now) const {
    const base::Phrase head =
        hasAnyResponse() ? base::phrase("{0} of {1} nodes responded in {2}", m_progress.answered,
                                        m_progress.known, base::formatDuration(now - m_startedAt))
                         : base::phrase("No node responded");
    base::Phrase failures;
    std::size_t listed = 0;
    for (const auto& [name, reason] : m_failures) {
        ++listed;
        if (listed > kMaxListedFailures) {
            failures =
                base::phrase("{0}; and {1} more", failures, m_failures.size() - kMaxListedFailures);
            break;
        }
        const base::Phrase failure = base::phrase("{0}: {1}", name, reason);
        failures = failures.empty() ? failure : base::phrase("{0}; {1}", failures, failure);
    }
    return failures.empty() ? head : base::phrase("{0}: {1}", head, failures);
}

}  // namespace swimscope::poller
