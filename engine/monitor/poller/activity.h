#pragma once

#include <deque>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "engine/common/base/random.h"
#include "engine/common/io/task.h"
#include "engine/monitor/poller/command.h"
#include "engine/monitor/poller/event.h"
#include "engine/monitor/poller/fetch/cluster_boundary.h"
#include "engine/monitor/poller/fetch/view_budget.h"
#include "engine/monitor/poller/key_backoff.h"
#include "engine/monitor/poller/known_members.h"
#include "engine/monitor/poller/options.h"
#include "engine/monitor/poller/probe/indirect_probe_limiter.h"
#include "engine/monitor/poller/probe/pairing_policy.h"
#include "engine/monitor/poller/saved_nodes.h"
#include "engine/monitor/poller/sender.h"
#include "engine/monitor/poller/traffic_budget.h"
#include "engine/monitor/poller/waiter_table.h"
#include "engine/node/wire/security.h"

namespace swimscope::poller {

/// Access to the local node, whose member list the poller can read without a TCP connection.
struct LocalNodeSource {
    base::Endpoint address;
    /// Returns the local member list as if fetched from `address`, or null if it is unavailable.
    /// The function is empty if there is no local node.
    std::function<MemberViewRef(base::Instant)> read = {};
};

/// State shared by the poller's activities, such as polling, gossip sampling and connectivity
/// measurement. Outlives the activities.
struct PollerContext {
    PollerContext(PollerOptions initialOptions, wire::Security initialSecurity, std::uint64_t seed)
        : options(std::move(initialOptions)),
          security(std::move(initialSecurity)),
          random(seed),
          contacts(options.contacts ? options.contacts : std::make_shared<io::ContactPolicy>()),
          sender(peerSecurity, *contacts, random.next(), options.nonceSource),
          knownMembers(options.defaultPort, [this](const base::Endpoint& address) {
              return contacts->canContact(address) && !keyBackoff.contains(address) &&
                     !boundary.isOutside(address);
          }) {
        knownMembers.setAllTcpOnly(options.tcpOnly);
        allowOwnAddresses();
    }
    PollerContext(const PollerContext&) = delete;
    PollerContext& operator=(const PollerContext&) = delete;

    /// Allows the poller's addresses as the targets of reverse probes.
    void allowOwnAddresses() {
        for (const auto& address : {options.self, options.otherSelf}) {
            if (address) {
                contacts->addSeed(*address);
            }
        }
    }
    /// Returns true if a plaintext response from the node `name` at `address` counts. An empty name
    /// stands for the member listed at the address.
    bool canTrustPlaintext(const base::Endpoint& address, std::string_view name = {}) const {
        if (!peerSecurity.isPlaintextRestricted()) {
            return true;
        }
        const KnownMember* member =
            name.empty() ? knownMembers.findByAddress(address) : knownMembers.find(name);
        return member && knownMembers.isAliveInEncryptedView(member->name(), address);
    }
    /// Returns the time of the current input.
    base::Instant now() const { return waiters.now(); }
    /// Sends a UDP ping whose ack arrives in `inbox`. Returns the sequence number.
    std::uint32_t sendPing(Inbox& inbox, const base::Endpoint& to, std::string_view node) {
        const std::uint32_t seqNo = sender.nextSeqNo();
        inbox.expect(AckKey{seqNo});
        ++pings;
        sender.sendPing(to, seqNo, node);
        return seqNo;
    }
    /// Asks `helper` to ping this host with a target name that starts with `prefix`. That ping
    /// arrives in `inbox`. Returns the sequence number of the request. Requires `options.self`.
    std::uint32_t requestReversePing(Inbox& inbox, const base::Endpoint& helper,
                                     std::string_view prefix) {
        const std::uint32_t seqNo = sender.nextSeqNo();
        const std::string target = std::string(prefix) + std::to_string(seqNo);
        inbox.expect(PingKey{target});
        ++indirectProbes;
        sender.sendIndirectPing(helper, seqNo, options.localAddressFor(helper), target);
        return seqNo;
    }
    /// Returns false if the ping of `helper` would reach another port of this host.
    bool canRequestReversePing(const base::Endpoint& helper) const {
        const KnownMember* member = knownMembers.findByAddress(helper);
        return !member || !member->identity->versions().ignoresPorts();
    }
    /// Appends an event to the poller's output queue.
    void emitEvent(PollerEvent event) { events.push_back(std::move(event)); }
    /// Emits the final result of a command. An activity calls this exactly once for each command it
    /// accepted.
    void completeCommand(PollerCommandId id, bool ok, base::LocalizedText text) {
        emitEvent(PollerResult{id, /*final=*/true, ok, std::move(text)});
    }

    /// The options passed at construction. Only `options.self`, the poller's own address, changes
    /// afterward.
    PollerOptions options;
    /// Label and encryption keys. The keys may change while polling.
    wire::Security security;
    PeerSecurity peerSecurity{security};
    KeyBackoff keyBackoff;
    base::Random random;
    const std::shared_ptr<io::ContactPolicy> contacts;
    Sender sender;
    WaiterTable waiters;
    KnownMembers knownMembers;
    ViewBudget viewBudget;
    LocalNodeSource localNode;
    SavedNodes savedNodes;
    ClusterBoundary boundary{localNode.address};
    std::vector<BoundaryEvent> boundaryEvents;
    /// Called after `knownMembers` has adopted a list. May be empty.
    std::function<void(const MemberView&)> onListAdopted;
    /// The addresses of the last successful lookup of each host name and port of a poll.
    std::map<std::pair<std::string, std::uint16_t>, std::vector<base::Endpoint>> resolvedHosts;
    /// The members of Poller::pingFirst() that have not been pinged yet.
    std::deque<std::string> priorityTargets;
    /// See Poller::setUdpAllowed().
    bool isUdpAllowed = true;
    /// Activities wait for TrafficBudget::availableAt() before they start a request.
    TrafficBudget budget{options.bytesPerSecond};
    /// Bytes of the user's messages that await sending. They are not charged to the budget, because
    /// a large message would otherwise stop all polls.
    std::size_t exemptBytes = 0;
    /// Estimated traffic of one poll, based on the last response.
    std::size_t bytesPerFetch = 0;
    IndirectProbeLimiter probeLimiter{options, budget};
    PairingPolicy pairing{*this};
    std::vector<PollerEvent> events;
    // Counters, incremented by the activity that performs the operation.
    std::uint64_t fetches = 0;
    std::uint64_t failed = 0;
    std::uint64_t pings = 0;
    std::uint64_t indirectProbes = 0;
    std::uint64_t gossip = 0;
    std::uint64_t rejected = 0;
};

/// Returns the earlier of two deadlines, or nullopt if neither is set.
inline std::optional<base::Instant> earlierOf(std::optional<base::Instant> a,
                                              std::optional<base::Instant> b) {
    return !a || (b && *b < *a) ? b : a;
}

/// Base class for one feature of the poller, such as polling or gossip sampling. An activity
/// accepts commands and decides when to contact which node. Each conversation with a node is an
/// io::Task, which receives its replies and timeouts from the WaiterTable.
///
/// The poller offers each command and gossip message to its activities in turn until a handler
/// returns true. The `now` argument never decreases. No handler throws.
class Activity {
public:
    explicit Activity(PollerContext& context) : m_context(context) {}
    virtual ~Activity() = default;
    Activity(const Activity&) = delete;
    Activity& operator=(const Activity&) = delete;

    /// Returns true if this activity accepts the command. The result may be emitted later.
    virtual bool handleCommand(base::Instant now, PollerCommandId id,
                               const PollerCommand& command) = 0;
    /// Cancels all work in progress and completes the pending commands.
    virtual void stop(base::Instant now) = 0;

    /// Handles an alive, suspect, dead or user message. `body` excludes the type byte and is valid
    /// only during the call. Messages arrive in packet order, so they may precede or follow the ack
    /// in the same packet.
    virtual bool handleGossip(base::Instant, const base::Endpoint&, wire::MessageType,
                              base::BytesView) {
        return false;
    }

    /// Starts the work that is due at `now`. An early or repeated call is harmless.
    virtual void expire(base::Instant) {}
    virtual std::optional<base::Instant> deadline() const { return std::nullopt; }

protected:
    PollerContext& context() { return m_context; }
    const PollerContext& context() const { return m_context; }

private:
    PollerContext& m_context;
};

}  // namespace swimscope::poller
