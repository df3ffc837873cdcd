#include "engine/library/settings.h"

#include <utility>
#include <vector>

#include "engine/base/key_parser.h"
#include "engine/base/seed.h"
#include "engine/platform/process.h"
#include "engine/wire/limits.h"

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
        const auto seed = base::parseSeed(text, kDefaultPort);
        if (!seed) {
            return base::Error{
                base::phrase("Invalid seed \"{0}\": {1}. Use HOST, HOST:PORT or NAME/HOST:PORT.",
                             text, seed.error().phrase())};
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
    std::vector<base::Bytes> keys;
    for (const std::string& text : config.keys) {
        auto read = base::parseKeys(text);
        if (!read) {
            return base::Error{read.error()};
        }
        keys.insert(keys.end(), read->begin(), read->end());
    }
    auto ring = wire::Keyring::create(keys, keys.empty() ? base::BytesView() : keys.front());
    if (!ring) {
        return base::Error{ring.error()};
    }
    settings.security.keyring = *std::move(ring);
    return {};
}

}  // namespace

base::Status checkMeta(std::string_view meta) {
    return meta.size() <= wire::kMaxMeta
               ? base::Status()
               : base::Status(base::Error{
                     base::phrase("Metadata too large: {0} bytes (maximum 512)", meta.size())});
}

base::Result<Settings> parseConfig(const Config& config) {
    Settings settings;
    settings.options = swim::Options::preset(toSwimTiming(config.timing));
    settings.options.name = config.name.empty() ? platform::hostName() : config.name;
    settings.options.versions.dCur = config.delegateVersion;
    for (const auto read : {parseAddresses, parseSeeds, parseSecurity}) {
        if (const base::Status status = read(config, settings); !status) {
            return base::Error{status.error()};
        }
    }
    if (const base::Status status = checkMeta(config.meta); !status) {
        return base::Error{status.error()};
    }
    return settings;
}

}  // namespace swimscope::library
