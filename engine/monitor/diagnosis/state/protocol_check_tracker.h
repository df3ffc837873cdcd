#pragma once

#include <map>
#include <memory>
#include <set>

#include "engine/monitor/poller/event.h"

namespace swimscope::diagnosis {

/// Stores the endpoint check of each address that accepts connections but returns no member list. A
/// result expires when the address returns a member list or stops accepting connections.
class ProtocolCheckTracker {
public:
    struct Entry {
        /// Null until a check has finished.
        std::shared_ptr<const poller::EndpointCheckResult> result;
        /// True if a poll has failed in a new way since the last check.
        bool needsCheck = true;
        std::set<poller::FetchError> errors;
    };

    void handleView(const poller::MemberView& view) { m_entries.erase(view.address); }
    void handleFetchFailure(const poller::FetchFailed& failure);
    /// Returns true if the result was stored.
    bool handleCheck(const poller::EndpointChecked& checked);

    /// Returns null if polls of the address do not call for a check.
    const Entry* find(const base::Endpoint& address) const;

private:
    /// At most kMaxTracked entries.
    std::map<base::Endpoint, Entry> m_entries;
};

}  // namespace swimscope::diagnosis
