#pragma once

#include <map>
#include <span>
#include <string>

#include "engine/poller/known_members.h"

namespace swimscope::poller {

/// Members whom no table names any more. memberlist forgets its dead within a minute, but a host
/// that comes back, or one that never went, is found only by whoever still asks. They are kept for
/// kFormerRetention, the newest kMaxFormer of them.
class FormerMembers {
public:
    struct Record {
        base::Endpoint address;
        base::Instant since{};
        /// The last view that named it called it alive or suspect.
        bool wasLive = false;
    };

    void add(base::Instant now, std::span<const KnownMember> reaped);
    /// Somebody whom no table has named since we look.
    void add(base::Instant now, const std::string& name, const base::Endpoint& address);
    /// Drops whoever is named again or has been away too long.
    void prune(base::Instant now, const KnownMembers& knownMembers);
    const std::map<std::string, Record>& all() const { return m_all; }

private:
    void add(const std::string& name, Record former);

    std::map<std::string, Record> m_all;
};

}  // namespace swimscope::poller
