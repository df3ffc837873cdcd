#pragma once

#include <cstdint>
#include <deque>
#include <functional>
#include <map>
#include <string>
#include <string_view>
#include <unordered_map>
#include <vector>

#include "engine/common/base/address.h"
#include "engine/common/base/endpoint_hash.h"
#include "engine/common/base/time.h"
#include "engine/monitor/poller/event.h"
#include "engine/monitor/poller/limits.h"
#include "engine/monitor/poller/member_view.h"

namespace swimscope::poller {

/// An address to poll and the name of the node expected there. The name is empty if unknown.
struct PollTarget {
    base::Endpoint address;
    std::string name;

    auto operator<=>(const PollTarget&) const = default;
};

/// Tracks the queued, pending and finished targets of one poll round. Performs no I/O. Each node
/// reported alive or suspect is polled once; an alternate address is tried only if the first one
/// fails. A late response overrides an earlier failure.
class PollRound {
public:
    using AddressFilter = std::function<bool(const base::Endpoint&)>;

    /// Listed nodes whose address `filter` rejects are excluded from the round. An empty filter
    /// accepts all addresses.
    PollRound(PollerCommandId id, std::uint64_t number, base::Instant startedAt,
              base::Duration interval = {}, AddressFilter filter = {});

    PollerCommandId id() const { return m_progress.id; }
    std::uint64_t number() const { return m_progress.round; }

    /// Queues a target. Returns false if the address is already known or the round is full.
    bool add(PollTarget target);
    /// Queues a node known from an earlier round. If its name is already pending, stores the
    /// address as an alternate.
    void addKnownNode(const PollTarget& target);
    /// Records a seed that could not be parsed or resolved.
    void addUnusable(std::string_view seed, const base::LocalizedText& reason);

    /// Takes the next queued target. Returns false if the queue is empty.
    bool takeNextTarget(PollTarget& out);
    /// Records a response, even from an unscheduled target, and queues the nodes that it lists.
    void recordResponse(const PollTarget& target, const MemberView& view);
    void recordFailure(const PollTarget& target, const base::LocalizedText& reason);
    /// Removes a target returned by next() from the round without polling it.
    void skipTarget(const PollTarget& target);

    /// Returns true once every target has responded or failed.
    bool isComplete() const {
        return m_waiting.empty() && m_progress.answered + m_progress.failed == m_progress.known;
    }
    /// Returns the current counts. The caller fills in `done` and `skipped`.
    PollProgress progress(base::Instant now) const;
    bool hasAnyResponse() const { return m_progress.answered > 0; }
    bool hasResponseFrom(const base::Endpoint& address) const;
    bool hasNodeResponded(const std::string& name) const;
    /// Returns true if this round neither queued the address nor received a response from the node.
    /// This can happen to a live node. A round finds its targets in the member lists that it
    /// fetches, so it can miss a node that is listed as live only in the node's own list.
    bool isNodeUnpolled(const std::string& name, const base::Endpoint& address) const;
    /// Returns a summary such as "3 of 3 members answered in 12 ms", followed by the failures.
    base::Phrase summary(base::Instant now) const;

private:
    enum class AddressState : std::uint8_t { Waiting, Requested, Responded, Failed, Unusable };
    struct NodeProgress {
        bool responded = false;
        bool pending = false;
        std::vector<base::Endpoint> alternateAddresses;
    };

    /// If a node responded at an address other than its advertised one, for example through a port
    /// forward or load balancer, queues the advertised address too. Advertised addresses may be
    /// unreachable from this host, so they are queued only after some node has responded at its
    /// advertised address.
    void queueAdvertisedAddress(const MemberView& view);
    void queueListedNode(const ViewRow& row);
    bool isFull() const { return m_progress.known >= kMaxHosts; }
    void countResponse(const PollTarget& target);

    PollProgress m_progress;
    AddressFilter m_filter;
    base::Instant m_startedAt;
    std::deque<PollTarget> m_waiting;
    std::unordered_map<base::Endpoint, AddressState, base::EndpointHash> m_addresses;
    std::unordered_map<std::string, NodeProgress> m_names;
    /// Member entries (by shared identity object) that this round has already considered for
    /// polling. Most entries recur in every node's member list and are skipped after the first
    /// time.
    std::unordered_map<const wire::Identity*, wire::IdentityRef> m_processedIdentities;
    /// True if any node responded at its advertised address.
    bool m_advertisedAddressReached = false;
    /// Advertised addresses of nodes that responded at a different address.
    std::vector<PollTarget> m_advertisedTargets;
    /// Failure reasons by target.
    std::map<std::string, base::LocalizedText> m_failures;
};

}  // namespace swimscope::poller
