#pragma once

#include <cstdint>
#include <functional>
#include <limits>
#include <memory>
#include <optional>

#include "engine/common/base/address.h"
#include "engine/common/base/time.h"
#include "engine/common/io/contact_policy.h"
#include "engine/monitor/poller/limits.h"
#include "engine/node/wire/cipher.h"

namespace swimscope::poller {

struct MemberView;

/// Poller settings, mainly limits on the load placed on the cluster and this host. Rates are upper
/// bounds.
struct PollerOptions {
    std::uint16_t defaultPort = 7946;
    /// True if all nodes are known to use dskit's transport, so that polls never try another.
    bool tcpOnly = false;
    /// Address at which members can ping this host. If unset, commands that ask members to do so
    /// (reverse probes) fail.
    std::optional<base::Endpoint> self;
    /// Address of this host in the other IP family, on a dual-stack host.
    std::optional<base::Endpoint> otherSelf;
    /// Returns the local address in the same IP family as `member`, falling back to `self`.
    /// Requires `self` to be set.
    const base::Endpoint& localAddressFor(const base::Endpoint& member) const {
        return otherSelf && self->ip.isV4() != member.ip.isV4() ? *otherSelf : *self;
    }
    /// Timeout for connecting, and separately for receiving the complete response (memberlist's
    /// TCPTimeout).
    base::Duration streamTimeout = std::chrono::seconds(10);
    base::Duration pingTimeout = std::chrono::seconds(1);
    /// Minimum time between two fetches from the same host.
    base::Duration minInterval = std::chrono::milliseconds(500);
    /// Maximum number of concurrent fetches, not counting idle ones.
    std::size_t maxConcurrentFetches = 16;
    double fetchesPerSecond = 200;
    /// Limit on the bytes per second that polls and probes send and receive; see TrafficBudget.
    double bytesPerSecond = std::numeric_limits<double>::infinity();
    /// Maximum number of hosts to poll outside the seeds' subnets (/24 for IPv4, /120 for IPv6). If
    /// the member lists contain more such hosts, none of them is polled. Member lists are
    /// untrusted, and a forged list could otherwise make the poller scan arbitrary networks.
    std::size_t maxOutsideHosts = kMaxHosts;
    /// Default number of pings per second for gossip sampling, across all members. The rate is low
    /// because each broadcast that is piggybacked on an ack uses up one of its limited
    /// retransmissions.
    double samplesPerSecond = 4;
    double maxSamplesPerSecond = 50;
    /// Maximum rate of those pings over TCP. memberlist logs a debug line for each connection. With
    /// the two connections of a poll every five seconds, the total is one per second.
    double tcpSamplesPerSecond = 0.6;
    /// Minimum time between two such pings to a member, unless an ack was missed recently.
    base::Duration sampleSpacing = std::chrono::seconds(2);
    /// Maximum indirect probe requests per second, per helper and in total.
    double linksPerHelper = 1;
    double linksPerSecond = 50;
    /// Maximum rate of the routine probes of SampleLinks. At one poll in five seconds, each poll
    /// can then test all links of a node in a cluster of eight.
    double linkSamplesPerSecond = 1.5;
    /// Replaces `linksPerHelper` for SampleLinks and ScanLinks, whose probes come in short bursts.
    double scanLinksPerHelper = 5;
    /// Returns true if the response shows a program whose nodes relay broadcasts. May be empty.
    std::function<bool(const MemberView&)> relaysBroadcasts;
    /// Decides which addresses are contacted. If null, the poller uses a policy without seeds.
    std::shared_ptr<io::ContactPolicy> contacts;
    wire::NonceSource nonceSource = wire::NonceSource::Secure;
};

}  // namespace swimscope::poller
