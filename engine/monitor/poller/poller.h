#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <vector>

#include "engine/common/io/state_machine.h"
#include "engine/monitor/poller/boundary_event.h"
#include "engine/monitor/poller/command.h"
#include "engine/monitor/poller/event.h"
#include "engine/monitor/poller/options.h"
#include "engine/monitor/poller/saved_nodes.h"
#include "engine/node/wire/security.h"

namespace swimscope::poller {

/// Observes a cluster without joining it. The poller sends empty push/pulls, pings and indirect
/// probes but never changes membership state; Sender enforces this. Like the node, it is a state
/// machine without a clock, sockets or threads. Inbound TCP connections are closed unread, since
/// the poller is not a member. Inbound pings that the poller requested are recorded (see
/// ReverseProbeReceived) but not acked, so that the member's nack reveals its probe timeout.
class Poller final : public io::StateMachine {
public:
    struct Counters {
        std::uint64_t fetches = 0;
        std::uint64_t failed = 0;
        std::uint64_t pings = 0;
        std::uint64_t indirectProbes = 0;
        /// Number of piggybacked gossip messages received. Each one used up a retransmission that
        /// its sender would otherwise have sent to a member.
        std::uint64_t gossip = 0;
        std::uint64_t datagramsSent = 0;
        std::uint64_t bytesSent = 0;
        std::uint64_t bytesReceived = 0;
        std::uint64_t rejected = 0;
        /// `bytesSent` and `bytesReceived` plus the estimated IP, TCP and UDP headers.
        std::uint64_t wireBytesSent = 0;
        std::uint64_t wireBytesReceived = 0;

        bool operator==(const Counters&) const = default;
    };

    /// `seed` determines all random choices.
    Poller(PollerOptions options, wire::Security security, std::uint64_t seed);
    ~Poller() override;

    void submitCommand(base::Instant now, PollerCommandId id, PollerCommand command);
    /// Replaces the keys and security settings. Open connections continue with the new settings.
    void setSecurity(wire::Security security);
    /// Returns the settings that decode responses; see PeerSecurity::forResponses().
    const wire::Security& responseSecurity() const;
    /// Restricts plaintext as if an encrypted member list had arrived; see PeerSecurity. Does
    /// nothing without a key.
    void restrictPlaintext();
    /// Replaces the saved nodes and returns the previous ones. Their pending polls become ordinary
    /// polls, which a new PollCluster command cancels.
    SavedNodes replaceSavedNodes(SavedNodes nodes);
    /// Restricts the poller to one cluster; see ClusterBoundary. A list that is not adopted adds no
    /// member and emits a BoundaryEvent instead of FetchSucceeded.
    void restrictToOneCluster(ClusterFacts facts);
    std::vector<BoundaryEvent> takeBoundaryEvents();
    /// Returns true if `seed`, in the form "[NAME/]HOST[:PORT]", stands for `address`. A host name
    /// stands for the result of its last lookup by FetchMembers or PollCluster.
    bool isAddressOf(std::string_view seed, const base::Endpoint& address) const;
    /// Replaces PollerOptions::bytesPerSecond.
    void setRateLimit(base::Instant now, double bytesPerSecond);
    /// Pings each of these members once, ahead of its turn, and emits PingCompleted. Replaces the
    /// previous list. The pings take the place of those of SampleGossip. Without that command, they
    /// have the rate PollerOptions::samplesPerSecond. StopPolling clears the list.
    void pingFirst(base::Instant now, const std::vector<std::string>& names);
    /// Sets whether polls, endpoint checks and SampleGossip may use UDP (default: true). Without
    /// UDP, the RTT is measured over TCP. False also stops the running ping series, link samples
    /// and reverse probes. A command whose purpose is to send UDP still does so.
    void setUdpAllowed(bool isAllowed);
    /// Updates the addresses at which members can ping this host.
    void setLocalAddresses(const base::Endpoint& self, std::optional<base::Endpoint> other);
    /// Registers the local node. Poll rounds call `read` instead of connecting to `address`. `read`
    /// is called while an input is being processed. Pass an empty function to unregister.
    void setLocalNode(const base::Endpoint& address,
                      std::function<MemberViewRef(base::Instant)> read);
    void takeEvents(std::vector<PollerEvent>& out);
    /// Enables buffering of raw gossip so that it can be forwarded to the local node. A member
    /// retransmits a broadcast only a few times, and a copy piggybacked on an ack to the poller
    /// counts as one of them. Without forwarding, the local node could miss the broadcast.
    void setGossipCapture(bool enabled);
    /// Moves the gossip buffered since the last call into `out`.
    void takeGossip(std::vector<GossipMessage>& out);
    Counters counters() const;
    io::ContactPolicy& contacts();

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
