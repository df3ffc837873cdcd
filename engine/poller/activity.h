#pragma once

#include <deque>
#include <functional>
#include <optional>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "engine/base/random.h"
#include "engine/io/exchange_id.h"
#include "engine/io/failure.h"
#include "engine/poller/command.h"
#include "engine/poller/event.h"
#include "engine/poller/fallback_nodes.h"
#include "engine/poller/fetch/view_budget.h"
#include "engine/poller/key_backoff.h"
#include "engine/poller/known_members.h"
#include "engine/poller/options.h"
#include "engine/poller/probe/indirect_probe_limiter.h"
#include "engine/poller/probe/pairing_policy.h"
#include "engine/poller/sender.h"
#include "engine/poller/traffic_budget.h"
#include "engine/wire/security.h"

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
              return contacts->canContact(address) && !keyBackoff.contains(address);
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
    KnownMembers knownMembers;
    ViewBudget viewBudget;
    LocalNodeSource localNode;
    FallbackNodes fallback;
    /// The members of Poller::pingFirst() that have not been pinged yet.
    std::deque<std::string> priorityTargets;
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

/// Base class for one task of the poller: polling, gossip sampling, connectivity measurement,
/// reverse probes or endpoint checks. The poller offers each input to its activities in turn until
/// a handler returns true. Activities are independent of each other. They recognize their replies
/// by ping sequence number, stream ID or DNS lookup ID, all of which are unique within a poller.
/// Replies that no activity is waiting for are ignored. The `now` argument never decreases between
/// calls. Calling expire() early or repeatedly is harmless. No handler throws.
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

    virtual bool handleAck(base::Instant, const base::Endpoint&, const wire::Ack&) { return false; }
    virtual bool handleNack(base::Instant, const base::Endpoint&, const wire::Nack&) {
        return false;
    }
    virtual bool handlePing(base::Instant, const base::Endpoint&, const wire::Ping&) {
        return false;
    }
    /// Handles an alive, suspect, dead or user message. `body` excludes the type byte and is valid
    /// only during the call. Messages arrive in packet order, so they may precede or follow the ack
    /// in the same packet.
    virtual bool handleGossip(base::Instant, const base::Endpoint&, wire::MessageType,
                              base::BytesView) {
        return false;
    }
    /// Handles a failure to send a UDP packet.
    virtual bool handleSendError(base::Instant, const base::Endpoint&, const io::NetworkError&) {
        return false;
    }

    virtual bool handleStreamOpened(base::Instant, io::ExchangeId) { return false; }
    virtual bool handleStreamData(base::Instant, io::ExchangeId, base::BytesView) { return false; }
    virtual bool handleStreamEnded(base::Instant, io::ExchangeId) { return false; }
    virtual bool handleStreamFailed(base::Instant, io::ExchangeId, const io::NetworkError&) {
        return false;
    }
    virtual bool handleHostResolved(base::Instant, io::ResolveId, std::span<const base::Endpoint>,
                                    const base::LocalizedText&) {
        return false;
    }

    /// Runs all timers that are due at `now`.
    virtual void expire(base::Instant) {}
    virtual std::optional<base::Instant> deadline() const { return std::nullopt; }

protected:
    PollerContext& context() { return m_context; }
    const PollerContext& context() const { return m_context; }

private:
    PollerContext& m_context;
};

}  // namespace swimscope::poller
