#include "engine/monitor/diagnosis/state/protocol_check_tracker.h"

#include "engine/monitor/diagnosis/limits.h"

namespace swimscope::diagnosis {

void ProtocolCheckTracker::handleFetchFailure(const poller::FetchFailed& failure) {
    using enum poller::FetchError;
    const poller::FetchError error = failure.error;
    const bool isUnanswered = error == Closed || error == Unresponsive;
    const bool isUnreadable = error == KeyMismatch || error == InvalidResponse;
    if (isUnanswered || isUnreadable) {
        if (m_entries.size() >= kMaxTracked) {
            m_entries.clear();
        }
        Entry& entry = m_entries[failure.address];
        entry.needsCheck |= entry.errors.insert(error).second;
    } else if (error != Skipped) {
        m_entries.erase(failure.address);
    }
}

bool ProtocolCheckTracker::handleCheck(const poller::EndpointChecked& checked) {
    const auto entry = m_entries.find(checked.result->address);
    if (entry == m_entries.end()) {
        return false;
    }
    entry->second.result = checked.result;
    entry->second.needsCheck = false;
    return true;
}

const ProtocolCheckTracker::Entry* ProtocolCheckTracker::find(const base::Endpoint& address) const {
    const auto entry = m_entries.find(address);
    return entry == m_entries.end() ? nullptr : &entry->second;
}

}  // namespace swimscope::diagnosis
