#pragma once

#include <map>
#include <span>
#include <string>

#include "engine/watch/known_members.h"

namespace swimscope::watch {

/// Members whom no table names any more. memberlist forgets its dead within a minute, but a host
/// that comes back, or one that never went, is found only by whoever still asks. They are kept for
/// kFormerKept, the newest kMaxFormer of them.
class FormerMembers {
public:
    struct Former {
        base::Endpoint address;
        base::Instant since{};
        /// The last view that named it called it alive or suspect.
        bool lived = false;
    };

    void add(base::Instant now, std::span<const KnownMember> forgotten);
    /// Somebody whom no table has named since we look.
    void add(base::Instant now, const std::string& name, const base::Endpoint& address);
    /// Drops whoever is named again or has been away too long.
    void tidy(base::Instant now, const KnownMembers& contacts);
    const std::map<std::string, Former>& all() const { return m_all; }

private:
    void add(const std::string& name, Former former);

    std::map<std::string, Former> m_all;
};

}  // namespace swimscope::watch
