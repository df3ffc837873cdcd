#pragma once

#include <functional>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "engine/common/base/address.h"
#include "engine/common/base/time.h"
#include "engine/monitor/diagnosis/state/prune_criteria.h"
#include "engine/monitor/poller/event.h"

namespace swimscope::diagnosis {

/// Records which node names have responded at each address. A change of name indicates a restart
/// under a new name, two hosts with one address, a load balancer or swapped addresses. Also
/// records the addresses that each node uses in gossip and in reverse probes.
class AddressHistory {
public:
    /// A period in which one name responded at an address, until another name did.
    struct Period {
        std::string name;
        base::Instant from{};
        base::Instant last{};
        /// True if the node advertises this address.
        bool isAdvertised = false;
        /// The address that the node advertises instead. Nullopt if it advertises this address, or
        /// if it has left and no longer lists itself.
        std::optional<base::Endpoint> otherAddress = {};
    };
    /// Oldest first, at most kMaxAddressPeriods and never empty.
    using Periods = std::vector<Period>;
    /// A node's latest alive message in gossip.
    struct Announcement {
        base::Endpoint address;
        std::uint32_t incarnation = 0;
        std::string sender;
        base::Instant at{};
    };
    /// The pings that a node sent to this host on request.
    struct ReverseProbes {
        poller::ReverseProbeReceived last;
        /// Number of consecutive pings with the same sender name, source IP address and advertised
        /// address.
        std::size_t repeats = 0;
        /// Number of pings that the process had sent by `firstAt`, without those that Swimscope
        /// requested. Derived from the sequence number.
        std::uint64_t earlierPings = 0;
        base::Instant firstAt{};
    };
    template <typename Value>
    using ByName = std::map<std::string, Value, std::less<>>;

    void handleView(const poller::MemberView& view);
    /// Records the node that a protocol check has confirmed. Returns false if there is none.
    bool handleCheck(base::Instant now, const poller::EndpointCheckResult& check);
    void handleGossip(base::Instant now, const poller::GossipReceived& gossip);
    void handleReverseProbe(base::Instant now, const poller::ReverseProbeReceived& probe);
    void prune(const PruneCriteria& criteria);
    /// Discards the unidentified addresses for which `isPolled` returns false.
    void pruneUnidentified(const std::function<bool(const base::Endpoint&)>& isPolled);

    const std::map<base::Endpoint, Periods>& periods() const { return m_periods; }
    /// Returns the time of the first member list from each address at which no name has been acked.
    const std::map<base::Endpoint, base::Instant>& unidentified() const { return m_unidentified; }
    const ByName<Announcement>& announcements() const { return m_announcements; }
    const ByName<ReverseProbes>& reverseProbes() const { return m_reverseProbes; }
    /// Returns the latest period at `address`, or null if no identified node has responded there.
    const Period* findLastPeriod(const base::Endpoint& address) const;
    /// Returns true if a node responded at `address` again after a different node had responded
    /// there.
    bool isShared(const base::Endpoint& address) const;
    /// Returns the name that last responded at `address`, or an empty string if none was
    /// identified.
    std::string_view lastResponderName(const base::Endpoint& address) const;

private:
    void recordName(const poller::MemberView& view, const std::string& name);
    /// Returns the extended or new period, or null if too many addresses are tracked.
    Period* recordResponse(base::Instant at, const base::Endpoint& address,
                           const std::string& name);

    /// Each map has at most kMaxTracked entries.
    std::map<base::Endpoint, Periods> m_periods;
    std::map<base::Endpoint, base::Instant> m_unidentified;
    ByName<Announcement> m_announcements;
    ByName<ReverseProbes> m_reverseProbes;
};

}  // namespace swimscope::diagnosis
