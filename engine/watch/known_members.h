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
#include "engine/watch/limits.h"
#include "engine/watch/view.h"

namespace swimscope::watch {

/// Somebody whom a view names.
struct KnownMember {
    /// The newest one.
    wire::IdentityRef identity;
    std::uint32_t incarnation = 0;
    /// Current views that name it at all, and that call it alive or suspect.
    std::uint32_t namedIn = 0;
    std::uint32_t livingIn = 0;
    /// Whether the last view that named it called it alive or suspect.
    bool livedLast = false;
    /// As KnownMembers::isStranger.
    bool stranger = false;
    /// Its own, or the default one.
    std::uint16_t port = 0;

    std::string_view name() const { return identity->name(); }
    base::Endpoint address() const { return {identity->address().ip, port}; }
    bool living() const { return livingIn > 0; }
};

/// Everybody whom the current views name, in order of name, at most kMaxHosts. The current view of
/// an observer is the last one that was learnt and not forgotten. References stay good until the
/// next learn() or forget().
class KnownMembers {
public:
    /// `defaultPort` stands in for rows that name no port, as it does in memberlist.
    explicit KnownMembers(std::uint16_t defaultPort) : m_defaultPort(defaultPort) {}

    /// Replaces the observer's view, and one of the same address whose observer was not known.
    void learn(const ViewRef& view);
    /// What this observer said counts no longer: it can not be reached any more.
    void forget(std::string_view observer);

    /// Everybody in the network of a seed may be asked, and outside of them `strangers` hosts or,
    /// where tables name more, none.
    void allowNetworkOf(const base::IpAddress& seed);
    void allowStrangers(std::size_t most) { m_mostStrangers = most; }
    bool mayBeAsked(const base::Endpoint& place) const;
    bool mayBeAsked(const KnownMember& contact) const {
        return m_strangers <= m_mostStrangers || !contact.stranger;
    }
    bool isStranger(const base::Endpoint& place) const;
    /// Living members that may not be asked.
    std::size_t leftAlone() const { return m_strangers <= m_mostStrangers ? 0 : m_livingStrangers; }

    /// Members behind dskit's transport (Loki, Mimir, Tempo, Cortex) speak over TCP only: they take
    /// no datagrams, and a stream begins with a byte of that transport. Whom the table of such a
    /// member names is another one.
    bool tcpOnly(const base::Endpoint& place) const { return m_tcpOnly.contains(place); }
    void setTcpOnly(const base::Endpoint& place, bool only);
    /// May be pinged by datagram.
    bool mayBePinged(const KnownMember& contact) const {
        return contact.living() && mayBeAsked(contact) && !tcpOnly(contact.address());
    }

    /// Who is named no more since the last call; at most kMaxFormer.
    std::vector<KnownMember> takeForgotten() { return std::exchange(m_forgotten, {}); }

    std::span<const KnownMember> all() const { return m_all; }
    const KnownMember* find(std::string_view name) const;
    /// Who is said to be at an address; a living one before others, then by name.
    const KnownMember* at(const base::Endpoint& address) const;
    /// The first one behind `name` that may be pinged, in order of name, round and round; nothing
    /// when there is none. For rounds: begin with "", go on with the name that came.
    const KnownMember* pingableAfter(std::string_view name) const;
    std::size_t living() const { return m_living; }
    /// Grows whenever somebody comes, goes, moves or changes between living and not.
    std::uint64_t version() const { return m_version; }

    /// The current view of an observer.
    ViewRef viewOf(std::string_view observer) const;

private:
    struct Current {
        ViewRef view;
        /// There was room for everybody whom it names.
        bool whole = true;
    };

    void replace(const std::string& key, const ViewRef& view);
    void drop(std::string_view key);
    void count(const View& view, bool added);
    bool meet(const View& view);
    void forgetTheUnnamed();
    void countStrangers();

    std::uint16_t m_defaultPort;
    std::vector<KnownMember> m_all;
    std::vector<KnownMember> m_forgotten;
    /// By observer, or by the address asked where nobody knows who answered.
    std::map<std::string, Current, std::less<>> m_views;
    std::size_t m_living = 0;
    bool m_someUnnamed = false;
    std::uint64_t m_version = 0;
    std::set<base::Endpoint> m_tcpOnly;
    std::vector<base::Cidr> m_networks;
    std::size_t m_strangers = 0;
    std::size_t m_livingStrangers = 0;
    /// Of m_version when they were counted: a member that falls silent changes no address.
    std::optional<std::uint64_t> m_strangersAt;
    std::size_t m_mostStrangers = kMaxHosts;
};

/// A row's belief makes whom it names worth asking.
inline bool livingBelief(Belief belief) {
    return belief == Belief::Alive || belief == Belief::Suspect;
}

}  // namespace swimscope::watch
