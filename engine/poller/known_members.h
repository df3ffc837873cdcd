#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "engine/base/address.h"
#include "engine/base/allow_list.h"
#include "engine/poller/limits.h"
#include "engine/poller/member_view.h"

namespace swimscope::poller {

/// Somebody whom a view names.
struct KnownMember {
    /// The newest one.
    wire::IdentityRef identity;
    std::uint32_t incarnation = 0;
    /// Current views that name it at all, and that call it alive or suspect.
    std::uint32_t listedCount = 0;
    std::uint32_t liveCount = 0;
    /// Whether the last view that named it called it alive or suspect.
    bool wasLive = false;
    /// As KnownMembers::isOutsideSubnets.
    bool outsideSubnets = false;
    /// Its own, or the default one.
    std::uint16_t port = 0;

    std::string_view name() const { return identity->name(); }
    base::Endpoint address() const { return {identity->address().ip, port}; }
    bool isLive() const { return liveCount > 0; }
};

/// Everybody whom the current views name, in order of name, at most kMaxHosts. The current view of
/// an observer is the last one that was learnt and not forgotten. References stay good until the
/// next learn() or forget().
class KnownMembers {
public:
    /// `defaultPort` stands in for rows that name no port, as it does in memberlist.
    explicit KnownMembers(std::uint16_t defaultPort) : m_defaultPort(defaultPort) {}

    /// Replaces the observer's view, and one of the same address whose observer was not known.
    void addView(const MemberViewRef& view);
    /// What this observer said counts no longer: it can not be reached any more.
    void removeView(std::string_view observer);

    /// Everybody in the network of a seed may be asked, and outside of them `strangers` hosts or,
    /// where tables name more, none.
    void addSeedSubnet(const base::IpAddress& seed);
    void setOutsideHostLimit(std::size_t limit) { m_maxOutsideHosts = limit; }
    bool canPoll(const base::Endpoint& address) const;
    bool canPoll(const KnownMember& member) const {
        return m_outsideCount <= m_maxOutsideHosts || !member.outsideSubnets;
    }
    bool isOutsideSubnets(const base::Endpoint& address) const;
    /// Living members that may not be asked.
    std::size_t skippedCount() const {
        return m_outsideCount <= m_maxOutsideHosts ? 0 : m_liveOutsideCount;
    }

    /// Members behind dskit's transport (Loki, Mimir, Tempo, Cortex) speak over TCP only: they take
    /// no datagrams, and a stream begins with a byte of that transport. Whom the table of such a
    /// member names is another one.
    bool tcpOnly(const base::Endpoint& address) const { return m_tcpOnly.contains(address); }
    void setTcpOnly(const base::Endpoint& address, bool only);
    /// May be pinged by datagram.
    bool canPing(const KnownMember& member) const {
        return member.isLive() && canPoll(member) && !tcpOnly(member.address());
    }

    /// Who is named no more since the last call; at most kMaxFormer.
    std::vector<KnownMember> takeReaped() { return std::exchange(m_reaped, {}); }

    std::span<const KnownMember> all() const { return m_all; }
    const KnownMember* find(std::string_view name) const;
    /// Who is said to be at an address; a living one before others, then by name.
    const KnownMember* findByAddress(const base::Endpoint& address) const;
    /// The first one behind `name` that may be pinged, in order of name, round and round; nothing
    /// when there is none. For rounds: begin with "", go on with the name that came.
    const KnownMember* nextPingable(std::string_view name) const;
    std::size_t liveCount() const { return m_liveCount; }
    /// Grows whenever somebody comes, goes, moves or changes between living and not.
    std::uint64_t version() const { return m_version; }

    /// The current view of an observer.
    MemberViewRef findView(std::string_view observer) const;

private:
    struct StoredView {
        MemberViewRef view;
        /// There was room for everybody whom it names.
        bool complete = true;
    };

    void replace(const std::string& key, const MemberViewRef& view);
    void drop(std::string_view key);
    void updateCounts(const MemberView& view, bool added);
    bool mergeMembers(const MemberView& view);
    void removeUnlisted();
    void countOutsideHosts();

    std::uint16_t m_defaultPort;
    std::vector<KnownMember> m_all;
    std::vector<KnownMember> m_reaped;
    /// By observer, or by the address asked where nobody knows who answered.
    std::map<std::string, StoredView, std::less<>> m_views;
    std::size_t m_liveCount = 0;
    bool m_hasUnlisted = false;
    std::uint64_t m_version = 0;
    std::set<base::Endpoint> m_tcpOnly;
    std::vector<base::Cidr> m_networks;
    std::size_t m_outsideCount = 0;
    std::size_t m_liveOutsideCount = 0;
    /// Of m_version when they were counted: a member that falls silent changes no address.
    std::optional<std::uint64_t> m_outsideCountVersion;
    std::size_t m_maxOutsideHosts = kMaxHosts;
};

/// A row's belief makes whom it names worth asking.
inline bool isLiveState(ReportedState state) {
    return state == ReportedState::Alive || state == ReportedState::Suspect;
}

}  // namespace swimscope::poller
