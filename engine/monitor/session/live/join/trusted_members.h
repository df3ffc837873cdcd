#pragma once

#include <cstdint>
#include <string_view>
#include <unordered_map>

#include "engine/monitor/session/live/join/known_nodes.h"

namespace swimscope::session {

/// The peers that the local member list has as alive or suspect, indexed by address. A member is
/// *trusted* unless the trust in its address has been withdrawn. All lookups take constant time.
class TrustedMembers {
public:
    /// Adds a node that has become alive, and restores the trust in its address.
    void add(const ListedNode& node);
    /// Removes a node that has died or left.
    void remove(std::string_view name, const base::Endpoint& address);
    /// Withdraws or restores the trust in the members at `address`. Does nothing if there is none.
    void setWithdrawn(const base::Endpoint& address, bool isWithdrawn);
    /// Records that the member at `advertised` sends its packets from `source`, as it does behind
    /// NAT or with several interfaces. The source is trusted for as long as that member is.
    void addSource(const base::Endpoint& source, const base::Endpoint& advertised);

    bool isTrusted(std::string_view name, const base::Endpoint& address) const;
    /// Returns true for the advertised address or the source address of a trusted member.
    bool isTrustedAddress(const base::Endpoint& address) const;
    /// Returns true for the IP of a member's advertised address or source address.
    bool hasHost(const base::IpAddress& ip) const;
    /// Returns true if a member runs the cluster's application, as opposed to Swimscope.
    bool hasApplicationNode() const { return m_applicationNodeCount > 0; }

private:
    struct Address {
        /// More than one while a replaced node is still suspect.
        std::uint32_t memberCount = 0;
        bool isWithdrawn = false;
    };

    bool isTrustedKey(std::size_t addressHash) const;

    /// Whether each member is a Swimscope node, by hashNode().
    std::unordered_map<std::size_t, bool> m_members;
    /// By hashAddress().
    std::unordered_map<std::size_t, Address> m_addresses;
    /// Maps the hash of a source to that of the advertised address. Cleared when it reaches
    /// kMaxKnownNodes entries.
    std::unordered_map<std::size_t, std::size_t> m_sources;
    /// The number of members by the hash of their IP address.
    std::unordered_map<std::size_t, std::uint32_t> m_hosts;
    /// Like `m_sources`, by the hash of the source's IP address.
    std::unordered_map<std::size_t, std::size_t> m_sourceHosts;
    std::size_t m_applicationNodeCount = 0;
};

}  // namespace swimscope::session
