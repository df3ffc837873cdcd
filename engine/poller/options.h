#pragma once

#include <cstdint>
#include <optional>

#include "engine/base/address.h"
#include "engine/base/time.h"
#include "engine/poller/limits.h"

namespace swimscope::poller {

/// How much a watcher may cost the cluster and us. Rates are upper bounds.
struct PollerOptions {
    std::uint16_t defaultPort = 7946;
    /// Where a member can ping us; nothing: pulses are refused with a sentence.
    std::optional<base::Endpoint> self;
    /// The same in the other family of addresses, where this computer has both.
    std::optional<base::Endpoint> otherSelf;
    /// Of the two the one that this member can dial, if any is; `self` is there.
    const base::Endpoint& selfFor(const base::Endpoint& member) const {
        return otherSelf && self->ip.isV4() != member.ip.isV4() ? *otherSelf : *self;
    }
    /// Of one peek: dialling, and again for the whole answer (memberlist's TCPTimeout).
    base::Duration streamTimeout = std::chrono::seconds(10);
    base::Duration pingTimeout = std::chrono::seconds(1);
    /// Between two peeks at one host.
    base::Duration minInterval = std::chrono::milliseconds(500);
    /// Members read at once, beside those who say nothing.
    std::size_t concurrent = 16;
    double fetchesPerSecond = 200;
    /// Hosts outside of the seeds' networks (/24, or /64 of IPv6) that members' tables may send us
    /// to. Where they name more, none of these is asked: a table is a stranger's word.
    std::size_t maxOutsideHosts = kMaxHosts;
    /// Pings of the tap in all. Each takes one retransmission of each broadcast that rides on its
    /// ack.
    double samplesPerSecond = 5;
    double maxSamplesPerSecond = 50;
    /// Borrowed pings: to one helper, and in all.
    double linksPerHelper = 1;
    double linksPerSecond = 50;
    /// Our streams compress what they send; answers are read either way.
    bool compression = false;
};

}  // namespace swimscope::poller
