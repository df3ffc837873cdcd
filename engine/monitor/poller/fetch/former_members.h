#pragma once

#include <map>
#include <span>
#include <string>

#include "engine/monitor/poller/command.h"
#include "engine/monitor/poller/known_members.h"

namespace swimscope::poller {

/// Tracks nodes that no longer appear in any member list. memberlist reaps dead nodes within a
/// minute. After that, polling a node's last address is the only way to notice that it has
/// recovered or was only partitioned. Keeps the newest kMaxFormerMembers nodes for
/// kFormerRetention.
class FormerMembers {
public:
    struct Record {
        base::Endpoint address;
        base::Instant since{};
        /// True if the last view that listed the node reported it alive or suspect.
        bool wasLive = false;
    };

    void add(base::Instant now, std::span<const KnownMember> reaped);
    /// Adds a node that is known from another source, because it has not appeared in any member
    /// list since polling began.
    void add(base::Instant now, const AddFormerMember& member);
    /// Removes nodes that are listed again or have expired.
    void prune(base::Instant now, const KnownMembers& knownMembers);
    const std::map<std::string, Record>& all() const { return m_all; }

private:
    void add(const std::string& name, Record former);

    std::map<std::string, Record> m_all;
};

}  // namespace swimscope::poller
