#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <vector>

#include "engine/io/state_machine.h"
#include "engine/poller/command.h"
#include "engine/poller/event.h"
#include "engine/poller/options.h"
#include "engine/wire/security.h"

namespace swimscope::poller {

/// Reads a cluster without joining it. It asks (empty push/pulls, pings, borrowed pings), listens,
/// and never announces, accuses, repeats or stores anything at a member: see Sender for how that is
/// made certain. A machine like a node: no clock, no sockets, no threads.
///
/// Its inbound streams are closed unread: nobody has a reason to dial somebody who is no member. A
/// ping that comes in is heard (see ReverseProbeReceived) and not answered.
class Poller final : public io::StateMachine {
public:
    struct Counters {
        std::uint64_t fetches = 0;
        std::uint64_t failed = 0;
        std::uint64_t pings = 0;
        std::uint64_t indirectProbes = 0;
        /// Gossip that rode on acks: each cost its teller one retransmission.
        std::uint64_t gossip = 0;
        std::uint64_t datagramsSent = 0;
        std::uint64_t bytesSent = 0;
        std::uint64_t bytesReceived = 0;
        std::uint64_t rejected = 0;

        bool operator==(const Counters&) const = default;
    };

    /// `seed` decides everything that chance decides, cipher nonces included: outside of
    /// simulations it must be unpredictable.
    Poller(PollerOptions options, wire::Security security, std::uint64_t seed);
    ~Poller() override;

    void command(base::Instant now, PollerCommandId id, PollerCommand command);
    /// The keys or what they are used for have changed; what is open goes on with the new ones.
    void setSecurity(wire::Security security);
    /// This computer has another address by now: where members can ping us.
    void setSelf(const base::Endpoint& self, std::optional<base::Endpoint> other);
    /// A node of ours beside this watcher: a round that comes to `at` takes the table from `read`
    /// instead of dialling. `read` is called in the middle of an input; empty: no such node any
    /// more.
    void setLocalNode(const base::Endpoint& address,
                      std::function<MemberViewRef(base::Instant)> read);
    void takeEvents(std::vector<PollerEvent>& out);
    /// Gossip is kept as it comes, for a node of ours beside this watcher. Each ack to us takes one
    /// of the few retransmissions of the news that rides on it, which that node must not miss.
    void setGossipCapture(bool enabled);
    /// All that has come since the last call.
    void takeGossip(std::vector<GossipMessage>& out);
    Counters counters() const;

    void datagram(base::Instant now, const base::Endpoint& from, base::BytesView bytes) override;
    void datagramFailed(base::Instant now, const base::Endpoint& to,
                        const io::NetworkError& error) override;
    void streamOpened(base::Instant now, io::ExchangeId id) override;
    void streamAccepted(base::Instant now, io::ExchangeId id, const base::Endpoint& from) override;
    void streamData(base::Instant now, io::ExchangeId id, base::BytesView bytes) override;
    void streamEnded(base::Instant now, io::ExchangeId id) override;
    void streamFailed(base::Instant now, io::ExchangeId id, const io::NetworkError& error) override;
    void resolved(base::Instant now, io::ResolveId id, std::span<const base::Endpoint> addresses,
                  const base::LocalizedText& reason) override;
    void expire(base::Instant now) override;
    std::optional<base::Instant> deadline() const override;
    void takeActions(std::vector<io::Action>& out) override;

private:
    struct Impl;
    std::unique_ptr<Impl> m_impl;
};

}  // namespace swimscope::poller
