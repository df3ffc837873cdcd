#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "engine/common/base/address.h"
#include "engine/common/base/allow_list.h"
#include "engine/monitor/poller/limits.h"
#include "engine/monitor/poller/member_view.h"

namespace swimscope::poller {

/// A node listed in at least one member view.
struct KnownMember {
    /// The most recent identity reported for the node.
    wire::IdentityRef identity;
    std::uint32_t incarnation = 0;
    /// Number of polled nodes whose latest member list contains this node, and number whose list
    /// reports it alive or suspect.
    std::uint32_t listedCount = 0;
    std::uint32_t liveCount = 0;
    /// Whether the last view that listed the node reported it alive or suspect.
    bool wasLive = false;
    /// Cached result of KnownMembers::isOutsideSubnets().
    bool outsideSubnets = false;
    /// The advertised port, or the default port if none is advertised.
    std::uint16_t port = 0;
    /// Whether `identity` and `incarnation` come from an encrypted list.
    bool isAuthenticated = false;
    /// Number of stored lists that confirm `incarnation`. Without any, a lower one replaces it.
    std::uint32_t incarnationCount = 0;

    std::string_view name() const { return identity->name(); }
    base::Endpoint address() const { return {identity->address().ip, port}; }
    bool isLive() const { return liveCount > 0; }
};

/// Union of the nodes in the fetched member lists, sorted by name and limited to kMaxHosts. Only
/// the latest list of each polled node (observer) counts, until it is removed. References stay
/// valid until the next list is added or removed.
class KnownMembers {
public:
    using AddressFilter = std::function<bool(const base::Endpoint&)>;

    /// `defaultPort` is used for rows without a port, as in memberlist. `pingFilter`, if set,
    /// returns false for an address that must not be pinged.
    explicit KnownMembers(std::uint16_t defaultPort, AddressFilter pingFilter = {})
        : m_defaultPort(defaultPort), m_pingFilter(std::move(pingFilter)) {}

    /// Stores a fetched member list in place of the previous list from the same node. Also removes
    /// any list that was fetched from the same address before its sender was identified.
    void addView(const MemberViewRef& view);
    /// Removes the stored member list of the node `observer`, which has become unreachable.
    void removeView(std::string_view observer);
    /// Removes the member lists that were received before `time`.
    void removeViewsBefore(base::Instant time);

    /// Allows polling of all hosts in the seed's subnet. Hosts outside the seeds' subnets are
    /// polled only while their number does not exceed the limit from setOutsideHostLimit().
    void addSeedSubnet(const base::IpAddress& seed);
    void setOutsideHostLimit(std::size_t limit) { m_maxOutsideHosts = limit; }
    bool canPoll(const base::Endpoint& address) const;
    bool canPoll(const KnownMember& member) const {
        return m_outsideCount <= m_maxOutsideHosts || !member.outsideSubnets;
    }
    bool isOutsideSubnets(const base::Endpoint& address) const;
    /// Returns the number of live members that are not polled because they are outside the seeds'
    /// subnets and the limit on such hosts is exceeded.
    std::size_t skippedMemberCount() const {
        return m_outsideCount <= m_maxOutsideHosts ? 0 : m_liveOutsideCount;
    }

    /// Returns true if the address uses dskit's TCP-only transport (Loki, Mimir, Tempo, Cortex),
    /// which accepts no UDP and starts each stream with a type byte. All nodes listed by such a
    /// node are assumed to be TCP-only as well.
    bool isTcpOnly(const base::Endpoint& address) const {
        return m_areAllTcpOnly || m_tcpOnly.contains(address);
    }
    void setAllTcpOnly(bool only) { m_areAllTcpOnly = only; }
    void setTcpOnly(const base::Endpoint& address, bool only);
    /// Returns true if the member may be pinged over UDP.
    bool canPing(const KnownMember& member) const {
        return member.isLive() && canPoll(member) && canPing(member.address());
    }
    bool canPing(const base::Endpoint& address) const {
        if (!canPoll(address) || isTcpOnly(address)) {
            return false;
        }
        return !m_pingFilter || m_pingFilter(address);
    }

    /// Returns the members that have disappeared from all views since the last call, at most
    /// kMaxFormerMembers.
    std::vector<KnownMember> takeReapedMembers() { return std::exchange(m_reaped, {}); }

    std::span<const KnownMember> all() const { return m_all; }
    const KnownMember* find(std::string_view name) const;
    /// Returns the member listed at `address`, or null. Prefers live members, then the first by
    /// name.
    const KnownMember* findByAddress(const base::Endpoint& address) const;
    /// Returns the next pingable member after `name` in name order, wrapping around, or null if
    /// there is none. Pass "" to start a round-robin iteration.
    const KnownMember* nextPingable(std::string_view name) const;
    std::size_t liveCount() const { return m_liveCount; }
    /// Returns a counter that increases when a member is added or removed, or changes its address
    /// or liveness.
    std::uint64_t revision() const { return m_version; }

    /// Returns the latest member list fetched from the node `observer`, or null if none is stored.
    MemberViewRef findView(std::string_view observer) const;
    /// Calls `visit` with each stored member list.
    void forEachView(const std::function<void(const MemberView&)>& visit) const;
    /// Returns true if an encrypted member list from another node has `name` alive at `address`.
    bool isAliveInEncryptedView(std::string_view name, const base::Endpoint& address) const;

private:
    struct StoredView {
        MemberViewRef view;
        /// True if all nodes in the view fit within kMaxHosts.
        bool complete = true;
    };

    void replaceView(const std::string& key, const MemberViewRef& view);
    void eraseView(std::string_view key);
    void updateCounts(const MemberView& view, bool added);
    bool mergeMembers(const MemberView& view);
    void removeUnlisted();
    void countOutsideHosts();

    std::uint16_t m_defaultPort;
    AddressFilter m_pingFilter;
    std::vector<KnownMember> m_all;
    std::vector<KnownMember> m_reaped;
    /// The latest member list of each polled node. Keyed by the node's name, or by the polled
    /// address if the node could not be identified.
    std::map<std::string, StoredView, std::less<>> m_views;
    std::size_t m_liveCount = 0;
    bool m_hasUnlisted = false;
    std::uint64_t m_version = 0;
    std::set<base::Endpoint> m_tcpOnly;
    bool m_areAllTcpOnly = false;
    std::vector<base::Cidr> m_networks;
    std::size_t m_outsideCount = 0;
    std::size_t m_liveOutsideCount = 0;
    /// Value of m_version when the hosts outside the seeds' subnets were last counted. Avoids
    /// recounting an unchanged member set.
    std::optional<std::uint64_t> m_outsideCountVersion;
    std::size_t m_maxOutsideHosts = kMaxHosts;
};

}  // namespace swimscope::poller
