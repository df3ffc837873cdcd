#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "engine/diagnosis/cluster_status.h"
#include "engine/poller/command.h"
#include "engine/poller/event.h"

namespace swimscope::session {

/// Members that only Serf's own lists name. memberlist forgets an address within a minute, so
/// whoever comes later to a split sees names on its other side and has nowhere to ask. The agents
/// remember where those were, and tell who asks them.
class AddressLookup {
public:
    /// `seed` decides the numbers of our questions.
    explicit AddressLookup(std::uint64_t seed) : m_lastId(static_cast<std::uint32_t>(seed)) {}

    /// Sees who is gone without an address; true when there is anybody.
    bool update(const diagnosis::ClusterStatus& status);
    std::size_t count() const { return m_nextQuery.size(); }
    /// A member that may know: the one that answered last.
    void setResponder(const poller::MemberViewRef& view) { m_view = view; }
    /// Questions that are due: a few about each name, to whoever answered last. `replyAddress` is
    /// where we listen.
    std::vector<poller::SendAppQuery> takeDueQueries(base::Instant now,
                                                     const base::Endpoint& replyTo);
    /// Where somebody lost was, if that is what was heard.
    std::optional<poller::AddFormerMember> handleResponse(const poller::GossipReceived& gossip);

private:
    /// When each may be asked about again.
    std::map<std::string, base::Instant> m_nextQuery;
    poller::MemberViewRef m_view;
    std::uint32_t m_lastId;
};

}  // namespace swimscope::session
