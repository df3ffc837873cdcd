#include "engine/node/library/settings.h"

#include <chrono>
#include <utility>
#include <vector>

#include "engine/common/base/key_parser.h"
#include "engine/common/base/redactor.h"
#include "engine/common/platform/process.h"
#include "engine/node/library/limits.h"
#include "engine/node/library/veto.h"
#include "engine/node/wire/limits.h"

namespace swimscope::library {

namespace {

constexpr std::uint16_t kDefaultPort = 7946;

swim::Timing toSwimTiming(Timing timing) {
    switch (timing) {
        case Timing::Wan:
            return swim::Timing::Wan;
        case Timing::Local:
            return swim::Timing::Local;
        case Timing::Lan:
            break;
    }
    return swim::Timing::Lan;
}

base::Status parseAddresses(const Config& config, Settings& settings) {
    const auto bind =
        base::parseIpPort(config.bind, {base::IpAddress::v4(0, 0, 0, 0), kDefaultPort});
    if (!bind) {
        return base::Error{base::phrase("Invalid bind address: {0}", bind.error().phrase())};
    }
    settings.bind = *bind;
    if (config.advertise.empty()) {
        return {};
    }
    const auto advertise = base::parseIpPort(config.advertise, {});
    if (!advertise) {
        return base::Error{
            base::phrase("Invalid advertise address: {0}", advertise.error().phrase())};
    }
    if (advertise->ip.empty() || advertise->ip.isUnspecified()) {
        return base::Error{base::phrase(
            "Invalid advertise address {0}: expected an IP address that peers can connect to",
            config.advertise)};
    }
    settings.advertise = *advertise;
    return {};
}

base::Status parseSeeds(const Config& config, Settings& settings) {
    for (const std::string& text : config.seeds) {
        const auto seed = parseSeed(text, kDefaultPort);
        if (!seed) {
            return seed.error();
        }
        if (!settings.routeHint) {
            settings.routeHint = seed->ip;
        }
    }
    return {};
}

base::Status parseSecurity(const Config& config, Settings& settings) {
    if (config.label.size() > wire::kMaxLabel) {
        return base::Error{
            base::phrase("Label too long: {0} bytes (maximum 255)", config.label.size())};
    }
    settings.security.label = config.label;
    settings.security.verifyIncoming = config.gossipVerifyIncoming;
    settings.security.verifyOutgoing = config.gossipVerifyOutgoing;
    std::vector<base::Bytes> keys;
    for (const std::string& text : config.keys) {
        auto read = base::parseKeys(text);
        if (!read) {
            return read.error();
        }
        keys.insert(keys.end(), read->begin(), read->end());
    }
    auto ring = wire::Keyring::create(keys, keys.empty() ? base::BytesView() : keys.front());
    if (!ring) {
        return ring.error();
    }
    settings.security.keyring = *std::move(ring);
    return {};
}

/// An interval of Config, with the option that it overrides and its valid range.
struct IntervalOverride {
    std::string name;
    std::optional<std::chrono::milliseconds> value;
    base::Duration& option;
    std::chrono::milliseconds min;
    std::chrono::hours max;
};

base::Status parseIntervals(const Config& config, Settings& settings) {
    using namespace std::chrono_literals;
    swim::Options& options = settings.options;
    const IntervalOverride intervals[] = {
        {"probeInterval", config.probeInterval, options.probeInterval, 0ms, kMaxProbeInterval},
        {"probeTimeout", config.probeTimeout, options.probeTimeout, 1ms, kMaxProbeInterval},
        {"gossipInterval", config.gossipInterval, options.gossipInterval, 0ms, kMaxInterval},
        {"pushPullInterval", config.pushPullInterval, options.pushPullInterval, 0ms, kMaxInterval},
        {"tcpTimeout", config.tcpTimeout, options.tcpTimeout, 1ms, kMaxInterval},
        {"gossipToTheDeadTime", config.gossipToTheDeadTime, options.gossipToTheDeadTime, 0ms,
         kMaxInterval},
        {"deadNodeReclaimTime", config.deadNodeReclaimTime, options.deadNodeReclaimTime, 0ms,
         kMaxInterval},
    };
    for (const auto& [name, value, option, min, max] : intervals) {
        if (!value) {
            continue;
        }
        if (*value < min || *value > max) {
            return base::Error{base::verbatim("Invalid " + name + ": expected " +
                                              std::to_string(min.count()) + " ms to " +
                                              std::to_string(max.count()) + " h")};
        }
        option = *value;
    }
    const bool isRejoinValid =
        config.rejoinInterval == 0ms ||
        (config.rejoinInterval >= kSeedBackoffMin && config.rejoinInterval <= kMaxInterval);
    if (!isRejoinValid) {
        return base::Error{
            base::verbatim("Invalid rejoinInterval: expected 0, or 1 s to 365 days")};
    }
    // A longer timeout would leave no time for indirect probes.
    if (options.probeInterval > 0ms && options.probeTimeout >= options.probeInterval) {
        return base::Error{base::verbatim("Invalid probeTimeout of " +
                                          std::to_string(options.probeTimeout / 1ms) +
                                          " ms: expected less than probeInterval")};
    }
    return {};
}

/// Applies the counts and multipliers. Options::validate() checks their ranges.
void applyCounts(const Config& config, swim::Options& options) {
    options.gossipNodes = config.gossipNodes.value_or(options.gossipNodes);
    options.indirectChecks = config.indirectChecks.value_or(options.indirectChecks);
    options.retransmitMult = config.retransmitMult.value_or(options.retransmitMult);
    options.suspicionMult = config.suspicionMult.value_or(options.suspicionMult);
    options.suspicionMaxTimeoutMult =
        config.suspicionMaxTimeoutMult.value_or(options.suspicionMaxTimeoutMult);
    options.awarenessMaxMultiplier =
        config.awarenessMaxMultiplier.value_or(options.awarenessMaxMultiplier);
}

}  // namespace

base::Result<base::Seed> parseSeed(const std::string& text, std::uint16_t defaultPort) {
    if (base::hasKeyAsHost(text)) {
        return base::Error{base::phrase(
            "Invalid seed: expected an address, not a gossip key. If it is a host name, add "
            "the domain or use the IP address.")};
    }
    auto seed = base::parseSeed(text, defaultPort);
    if (!seed) {
        return base::Error{
            base::phrase("Invalid seed \"{0}\": {1}. Use HOST, HOST:PORT or NAME/HOST:PORT.", text,
                         seed.error().phrase())};
    }
    return seed;
}

base::Status checkSize(const std::string& what, std::size_t size, std::size_t limit) {
    if (size <= limit) {
        return {};
    }
    return base::Error{base::verbatim(what + " too large: " + std::to_string(size) +
                                      " bytes (maximum " + std::to_string(limit) + ")"),
                       base::ErrorCode::TooLarge};
}

base::Status checkState(std::string_view state) {
    return checkSize("State", state.size(), wire::kMaxUserState);
}

base::Status checkAckPayload(std::string_view payload) {
    return checkSize("Ack payload", payload.size(), kMaxAckPayload);
}

base::Status checkMeta(std::string_view meta) {
    return checkSize("Metadata", meta.size(), wire::kMaxMeta);
}

base::Result<Settings> parseConfig(const Config& config) {
    Settings settings;
    settings.options = swim::Options::preset(toSwimTiming(config.timing));
    settings.options.name = config.name.empty() ? platform::hostName() : config.name;
    settings.options.versions.dCur = config.delegateVersion;
    settings.options.versions.dMin = config.delegateVersionMin;
    settings.options.versions.dMax = config.delegateVersionMax;
    settings.options.enableCompression = config.enableCompression;
    settings.options.disableTcpPings = config.disableTcpPings;
    settings.options.udpBufferSize = config.udpBufferSize;
    applyCounts(config, settings.options);
    installVetoes(config, settings.options);
    for (const auto read : {parseAddresses, parseSeeds, parseSecurity, parseIntervals}) {
        if (const base::Status status = read(config, settings); !status) {
            return status.error();
        }
    }
    for (const base::Status& status :
         {checkMeta(config.meta), checkState(config.state), checkAckPayload(config.ackPayload)}) {
        if (!status) {
            return status.error();
        }
    }
    return settings;
}

}  // namespace swimscope::library
