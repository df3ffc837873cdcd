#include "engine/node/swim/options.h"

#include <algorithm>
#include <cmath>

#include "engine/common/io/contact_policy.h"
#include "engine/node/swim/limits.h"

namespace swimscope::swim {

using std::chrono::milliseconds;
using std::chrono::seconds;

namespace {

void applyWanPreset(Options& options) {
    options.tcpTimeout = seconds(30);
    options.suspicionMult = 6;
    options.pushPullInterval = seconds(60);
    options.probeTimeout = seconds(3);
    options.probeInterval = seconds(5);
    options.gossipNodes = 4;
    options.gossipInterval = milliseconds(500);
    options.gossipToTheDeadTime = seconds(60);
}

void applyLocalPreset(Options& options) {
    options.tcpTimeout = seconds(1);
    options.indirectChecks = 1;
    options.retransmitMult = 2;
    options.suspicionMult = 3;
    options.pushPullInterval = seconds(15);
    options.probeTimeout = milliseconds(200);
    options.probeInterval = seconds(1);
    options.gossipInterval = milliseconds(100);
    options.gossipToTheDeadTime = seconds(15);
}

base::Status checkVersions(const Versions& versions) {
    const bool isSupported = versions.pCur >= 1 && versions.pCur <= 5;
    const bool isValidRange =
        versions.pMin >= 1 && versions.pMin <= versions.pCur && versions.pCur <= versions.pMax;
    if (!isSupported || !isValidRange) {
        return base::Error{
            base::phrase("the protocol version must be 1 to 5 and within the advertised range")};
    }
    if (versions.dMin > versions.dCur || versions.dMax < versions.dCur) {
        return base::Error{
            base::phrase("the delegate version must be within the advertised range")};
    }
    return {};
}

base::Status checkIntervals(const Options& options) {
    const base::Duration zero{};
    if (options.tcpTimeout <= zero) {
        return base::Error{base::phrase("the TCP timeout must be greater than 0")};
    }
    if (options.probeTimeout <= zero) {
        return base::Error{base::phrase("the probe timeout must be greater than 0")};
    }
    const base::Duration shortestInterval =
        std::min({options.probeInterval, options.gossipInterval, options.pushPullInterval,
                  options.gossipToTheDeadTime, options.deadNodeReclaimTime});
    if (shortestInterval < zero) {
        return base::Error{base::phrase("intervals must not be negative (0 disables an interval)")};
    }
    return {};
}

base::Status checkCounts(const Options& options) {
    const auto isValidMultiplier = [](auto value) { return value >= 1 && value <= 100; };
    if (!isValidMultiplier(options.retransmitMult)) {
        return base::Error{base::phrase("the retransmit multiplier must be 1 to 100")};
    }
    if (!isValidMultiplier(options.suspicionMult) ||
        !isValidMultiplier(options.suspicionMaxTimeoutMult)) {
        return base::Error{base::phrase("the suspicion multipliers must be 1 to 100")};
    }
    if (options.awarenessMaxMultiplier < 1 || options.awarenessMaxMultiplier > 1000) {
        return base::Error{base::phrase("the awareness multiplier must be 1 to 1000")};
    }
    if (options.indirectChecks > kMaxFanOut || options.gossipNodes > kMaxFanOut) {
        return base::Error{base::phrase(
            "the indirect check count and the gossip node count must not exceed {0}", kMaxFanOut)};
    }
    if (options.udpBufferSize < 256 || options.udpBufferSize > kMaxUdpPayload) {
        return base::Error{base::phrase("the UDP buffer size must be 256 to 65507 bytes")};
    }
    return {};
}

}  // namespace

Options Options::preset(Timing timing) {
    Options options;
    switch (timing) {
        case Timing::Lan:
            break;
        case Timing::Wan:
            applyWanPreset(options);
            break;
        case Timing::Local:
            applyLocalPreset(options);
            break;
    }
    return options;
}

base::Status Options::validate() const {
    if (name.empty()) {
        return base::Error{base::phrase("the node name must not be empty")};
    }
    if (name.size() > 255) {
        return base::Error{base::phrase("the node name must not exceed 255 bytes")};
    }
    if (!advertise.ip.isV4() && !advertise.ip.isV6()) {
        return base::Error{base::phrase("the advertise address must be an IPv4 or IPv6 address")};
    }
    if (advertise.ip.isUnspecified() ||
        io::findScope(advertise.ip) == io::AddressScope::Multicast) {
        return base::Error{base::phrase(
            "the advertise address must not be a wildcard, multicast or broadcast address")};
    }
    if (advertise.port == 0) {
        return base::Error{base::phrase("the advertise port must not be 0")};
    }
    if (!allowed.allows(advertise.ip)) {
        return base::Error{base::phrase("the advertise address {0} is not in the allowlist",
                                        advertise.ip.toString())};
    }
    if (auto status = checkVersions(versions); !status) {
        return status;
    }
    if (auto status = checkIntervals(*this); !status) {
        return status;
    }
    return checkCounts(*this);
}

std::uint32_t retransmitLimit(std::uint32_t mult, std::size_t n) {
    // ceil(log10(n + 1)) is the number of digits of n.
    std::uint32_t digits = 0;
    for (; n > 0; n /= 10) {
        ++digits;
    }
    return mult * digits;
}

base::Duration suspicionTimeout(std::uint32_t mult, std::size_t n, base::Duration probeInterval) {
    const double scale = std::max(1.0, std::log10(std::max(1.0, static_cast<double>(n))));
    return mult * static_cast<std::int64_t>(scale * 1000.0) * probeInterval / 1000;
}

base::Duration pushPullScale(base::Duration interval, std::size_t n) {
    constexpr double kThreshold = 32.0;
    if (static_cast<double>(n) <= kThreshold) {
        return interval;
    }
    const double steps = std::ceil(std::log2(static_cast<double>(n)) - std::log2(kThreshold));
    return interval * (static_cast<std::int64_t>(steps) + 1);
}

}  // namespace swimscope::swim
