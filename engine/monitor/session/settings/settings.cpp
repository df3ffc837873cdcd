#include "engine/monitor/session/settings/settings.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <string_view>
#include <utility>

#include "engine/common/base/key_parser.h"
#include "engine/common/base/redactor.h"
#include "engine/common/base/seed.h"
#include "engine/common/platform/process.h"
#include "engine/monitor/diagnosis/product/product_list.h"
#include "engine/monitor/diagnosis/product/recipient.h"
#include "engine/monitor/session/limits.h"
#include "engine/monitor/session/settings/key_sources.h"
#include "engine/monitor/session/settings/kube_target.h"
#include "engine/node/app_protocols/app_protocol.h"
#include "engine/node/wire/limits.h"

namespace swimscope::session {

namespace {

base::Status checkViaCommand(const std::string& command) {
    const auto isControl = [](unsigned char c) { return c < ' ' || c == 0x7f; };
    if (command.find_first_not_of(' ') == std::string::npos || command.size() > kMaxViaLength ||
        std::ranges::any_of(command, isControl)) {
        return base::Error{
            base::phrase("Invalid command to connect through: expected one line, such as \"ssh "
                         "bastion\"")};
    }
    return {};
}

base::Status checkSeeds(SessionConfig& config) {
    const LiveSettings& settings = config.settings;
    usePodsAsSeeds(config, config.context.pods);
    config.pollSeeds = settings.seeds;
    config.seedAddresses.clear();
    const bool needsSeeds =
        settings.autoStart && settings.mode != AccessMode::Join && !settings.kube();
    if (needsSeeds && settings.seeds.empty()) {
        return base::Error{base::phrase("Observe mode requires the address of at least one node")};
    }
    for (const std::string& seed : settings.seeds) {
        if (base::Status status = checkNotAKey(seed); !status) {
            return status;
        }
        const auto parsed = base::parseSeed(seed, kDefaultPort);
        if (!parsed) {
            return base::Error{
                base::phrase("Invalid seed \"{0}\": {1}. Use HOST, HOST:PORT or NAME/HOST:PORT.",
                             base::truncateText(seed, kMaxQuotedLength), parsed.error().phrase())};
        }
        if (parsed->ip) {
            config.seedAddresses.emplace_back(base::Endpoint{parsed->ip->unmapped(), parsed->port},
                                              seed);
        } else {
            config.seedNames.push_back(seed);
        }
    }
    if (!config.seedAddresses.empty()) {
        config.clusterIp = config.seedAddresses.front().first.ip;
    }
    if (settings.protocolVersion < 1 || settings.protocolVersion > 5) {
        return base::Error{base::phrase("Invalid memberlist protocol version: expected 1 to 5")};
    }
    if (settings.pollInterval < base::Duration::zero()) {
        return base::Error{base::phrase("The poll interval must not be negative")};
    }
    return checkRateLimit(settings.rateLimit);
}

base::Status checkOptions(const LiveSettings& settings) {
    auto options = makeOptions(settings);
    if (!options) {
        return options.error();
    }
    // The advertise address is not known until the sockets are bound. Validate the other options
    // with a placeholder address, and clear the allowed networks, which might exclude the
    // placeholder.
    options->allowed = {};
    options->advertise = {base::IpAddress::v4(127, 0, 0, 1), kDefaultPort};
    return options->validate();
}

base::Status checkAddresses(SessionConfig& config) {
    const LiveSettings& settings = config.settings;
    // Listen on IPv6 if the cluster uses it.
    const bool isIpv6 = config.clusterIp && !config.clusterIp->isV4();
    const base::IpAddress anyAddress =
        isIpv6 ? *base::IpAddress::parse("::") : base::IpAddress::v4(0, 0, 0, 0);
    const base::Endpoint defaultBind{anyAddress, kDefaultPort};
    base::Endpoint next = defaultBind;
    for (const std::string& text : base::splitAddresses({&settings.bind, 1})) {
        const auto bind = base::parseIpPort(text, next);
        if (!bind || bind->ip.empty()) {
            return base::Error{
                base::phrase("Invalid bind address: {0}",
                             bind ? base::phrase("\"{0}\" does not contain an IP address", text)
                                  : bind.error().phrase())};
        }
        config.listen.push_back(*bind);
        next = {{}, config.listen.front().port};
    }
    // The poller has its own socket on an ephemeral port. It uses the local node's IP address, so
    // that the same access rules apply to both.
    config.bind = {config.listen.front().ip, 0};
    // In Observe mode, members are asked to ping the poller to test inbound UDP, so the poller
    // binds to the configured port. In the other modes that port stays reserved for the local node.
    if (settings.mode == AccessMode::Observe) {
        const std::string first = base::splitAddresses({&settings.bind, 1}).front();
        config.bind = *base::parseIpPort(first, {base::IpAddress::v4(0, 0, 0, 0), 0});
    }
    if (settings.advertise.empty()) {
        return {};
    }
    const auto advertise = base::parseIpPort(settings.advertise, {});
    if (!advertise) {
        return base::Error{
            base::phrase("Invalid advertise address: {0}", advertise.error().phrase())};
    }
    if (advertise->ip.empty() || advertise->ip.isUnspecified()) {
        return base::Error{base::phrase(
            "Invalid advertise address {0}: expected an IP address that peers can connect to",
            settings.advertise)};
    }
    config.advertise = *advertise;
    return {};
}

}  // namespace

const char* timingName(swim::Timing timing) {
    switch (timing) {
        case swim::Timing::Lan:
            return "lan";
        case swim::Timing::Wan:
            return "wan";
        case swim::Timing::Local:
            return "local";
    }
    return "lan";
}

base::Status checkName(const std::string& name) {
    if (name.size() > kMaxNodeName) {
        return base::Error{
            base::phrase("Node name too long: {1} bytes (maximum {0})", kMaxNodeName, name.size())};
    }
    if (name.empty() || !base::isPrintableUtf8(base::asBytes(name)) ||
        name.find_first_of("\t\n") != std::string::npos) {
        return base::Error{
            base::phrase("Invalid node name: expected a single line of printable text")};
    }
    return {};
}

std::string defaultNodeName() {
    const std::string host = platform::hostName();
    return host.empty() ? "swimscope" : "swimscope-" + host;
}

std::string suggestNodeName(std::uint16_t port) {
    const std::string host = platform::hostName();
    const std::string label = host.substr(0, host.find('.'));
    return (label.empty() ? "node" : label) + "-" + std::to_string(port);
}

void addSeeds(LiveSettings& settings, const std::vector<std::string>& seeds) {
    for (const std::string& seed : seeds) {
        std::erase(settings.seeds, seed);
    }
    settings.seeds.insert(settings.seeds.begin(), seeds.begin(), seeds.end());
}

base::Result<wire::Security> makeSecurity(const std::vector<base::Bytes>& keys,
                                          const std::string& label) {
    base::registerKeys(keys);
    for (const base::Bytes& key : keys) {
        if (!base::isValidKeyLength(key.size())) {
            return base::Error{base::phrase(
                "Invalid gossip key: expected 16, 24 or 32 bytes, got {0}", key.size())};
        }
    }
    if (label.size() > wire::kMaxLabel) {
        return base::Error{base::phrase("Label too long: {0} bytes (maximum 255)", label.size())};
    }
    auto ring = wire::Keyring::create(keys, keys.empty() ? base::BytesView() : keys.front());
    if (!ring) {
        return ring.error();
    }
    wire::Security security;
    security.keyring = *std::move(ring);
    security.label = label;
    return security;
}

base::Result<wire::Security> makeSecurity(const LiveSettings& settings) {
    auto security = makeSecurity(settings.keys, settings.label);
    if (security) {
        security->skipInboundLabelCheck = settings.skipInboundLabelCheck;
        security->verifyIncoming = settings.verifyIncoming;
        security->verifyOutgoing = settings.verifyOutgoing;
        security->protocolVersion = settings.protocolVersion;
    }
    return security;
}

std::optional<base::Phrase> checkServerTags(const LiveSettings& settings,
                                            const app_protocols::Tags& tags) {
    const auto role = tags.find("role");
    const auto isServerRole = [&role](const diagnosis::Product* product) {
        return product->traits().servers && product->traits().servers->roleTag == role->second;
    };
    if (role == tags.end() || settings.allowServerTags ||
        std::ranges::none_of(diagnosis::knownProducts(), isServerRole)) {
        return std::nullopt;
    }
    return base::phrase(
        "The tag role={0} makes agents treat the local node as a server. They may count it as a "
        "voter and direct clients to it. It must be confirmed before connecting.",
        role->second);
}

std::optional<base::Phrase> describeTagRisk(const LiveSettings& settings) {
    const app_protocols::Tags tags =
        settings.meta ? app_protocols::readTagsAsSerf(*settings.meta) : settings.tags;
    for (const diagnosis::Product* product : diagnosis::knownProducts()) {
        const bool mayRun = settings.app == diagnosis::kDetectApplication ||
                            settings.app == product->traits().application;
        if (auto risk = mayRun ? product->describeTagRisk(tags) : std::nullopt) {
            return risk;
        }
    }
    return std::nullopt;
}

std::string effectiveApp(const LiveSettings& settings, std::string_view detected) {
    // Serf's protocol would send its intents to a read-only product as user messages.
    const bool isReadOnly =
        !diagnosis::Recipient{&diagnosis::knownProducts().find(detected)}.checkWritable();
    const bool isDetected = settings.app == diagnosis::kDetectApplication || isReadOnly;
    const diagnosis::Product& product =
        diagnosis::knownProducts().find(isDetected ? detected : settings.app);
    return std::string(product.makeProtocol({})->name());
}

bool usesSerfProtocol(std::string_view application) {
    return diagnosis::knownProducts().find(application).traits().usesSerfProtocol();
}

base::Result<swim::Options> makeOptions(const LiveSettings& settings) {
    swim::Options options = swim::Options::preset(settings.timing.value_or(swim::Timing::Lan));
    if (settings.isDemo() && settings.timing == swim::Timing::Lan) {
        // The preset ends a suspicion after 4 s, which is too short to watch. This value gives 10
        // s.
        constexpr std::uint32_t kDemoSuspicionMult = 10;
        options.suspicionMult = kDemoSuspicionMult;
    }
    options.name = settings.name;
    auto allowed = base::AllowList::parse(settings.allow);
    if (!allowed) {
        return allowed.error();
    }
    options.allowed = *std::move(allowed);
    options.versions.pCur = settings.protocolVersion;
    return options;
}

events::PayloadLimitsByKind findNonMemberPayloadLimits(const LiveSettings& settings) {
    const auto security = makeSecurity(settings);
    if (!security) {
        return {};
    }
    const auto raw = swim::findPayloadLimits(*security, swim::Options().udpBufferSize);
    app_protocols::AppOptions options;
    options.nodeName = settings.name;
    return {raw, app_protocols::makePlainProtocol(options)->payloadLimit(
                     raw, "application/octet-stream")};
}

base::Bytes announcedVersions(const LiveSettings& settings, bool isSerfCluster) {
    if (settings.app == "auto" || (!usesSerfProtocol(settings.app) && !isSerfCluster)) {
        return {};
    }
    swim::Versions versions =
        swim::Options::preset(settings.timing.value_or(swim::Timing::Lan)).versions;
    versions.pCur = settings.protocolVersion;
    versions.dCur =
        diagnosis::knownProducts().find(settings.app).makeProtocol({})->delegateVersion();
    const auto bytes = versions.bytes();
    return {bytes.begin(), bytes.end()};
}

std::optional<std::uint64_t> parseByteRate(std::string_view text) {
    for (const std::string_view unit : {"/s", "B"}) {
        text.remove_suffix(text.ends_with(unit) ? unit.size() : 0);
    }
    const std::size_t prefix =
        text.empty() ? text.npos : std::string_view("kKmMgG").find(text.back());
    text.remove_suffix(prefix == text.npos ? 0 : 1);
    // Parse the digits here, because strtod depends on the locale.
    double number = 0;
    double divisor = 0;
    for (const char c : text) {
        if (c == '.' && divisor == 0) {
            divisor = 1;
        } else if (c >= '0' && c <= '9') {
            number = 10 * number + (c - '0');
            divisor *= 10;
        } else {
            return std::nullopt;
        }
    }
    if (text.empty() || text.ends_with('.')) {
        return std::nullopt;
    }
    constexpr double kFactors[] = {1e3, 1e6, 1e9};
    const double rate =
        number * (prefix == text.npos ? 1 : kFactors[prefix / 2]) / std::max(divisor, 1.0);
    return rate <= double(kMaxRateLimit) ? static_cast<std::uint64_t>(rate) : kMaxRateLimit + 1;
}

base::Status checkNotAKey(const std::string& address) {
    if (base::hasKeyAsHost(address)) {
        return base::Error{base::phrase(
            "Invalid seed: expected an address, not a gossip key. If it is a host name, add "
            "the domain or use the IP address.")};
    }
    return {};
}

base::Status checkRateLimit(std::uint64_t bytesPerSecond) {
    if (bytesPerSecond < kMinRateLimit) {
        return base::Error{base::phrase("Invalid rate limit: expected at least 1 kB/s")};
    }
    if (bytesPerSecond > kMaxRateLimit) {
        return base::Error{base::phrase("Invalid rate limit: expected at most 100 GB/s")};
    }
    return {};
}

void usePodsAsSeeds(SessionConfig& config, const diagnosis::PodsListed& list) {
    if (list.pods.empty()) {
        return;
    }
    const bool areAllNew = std::ranges::none_of(list.pods, &diagnosis::Pod::isExpected);
    config.settings.seeds.clear();
    config.seedAddresses.clear();
    for (const diagnosis::Pod& pod : list.pods) {
        if (pod.isExpected || areAllNew) {
            config.settings.seeds.push_back(pod.address.toString());
            config.seedAddresses.emplace_back(pod.address, pod.address.toString());
        }
    }
    config.pollSeeds = config.settings.seeds;
}

base::Status checkMetadata(const LiveSettings& settings) {
    const bool isDetected = settings.app == diagnosis::kDetectApplication;
    if (!isDetected &&
        diagnosis::knownProducts().find(settings.app).traits().application != settings.app) {
        return base::Error{base::phrase("Invalid application \"{0}\": expected {1}",
                                        base::truncateText(settings.app, kMaxQuotedLength),
                                        diagnosis::knownProducts().formatApplications())};
    }
    if (settings.meta && settings.meta->size() > wire::kMaxMeta) {
        return base::Error{
            base::phrase("Metadata too large: {0} bytes (maximum 512)", settings.meta->size())};
    }
    if (settings.ackPayload && settings.ackPayload->size() > wire::kMaxMeta) {
        return base::Error{base::phrase("Ack payload too large: {0} bytes (maximum 512)",
                                        settings.ackPayload->size())};
    }
    if (settings.meta && !settings.tags.empty()) {
        return base::Error{
            base::phrase("Cannot set both tags and metadata: tags are stored in the metadata")};
    }
    if (auto reason =
            checkServerTags(settings, settings.meta ? app_protocols::readTagsAsSerf(*settings.meta)
                                                    : settings.tags)) {
        return base::Error{*std::move(reason)};
    }
    // With detection, the tags must fit the metadata size limit in the encoding of every protocol.
    for (const diagnosis::Product* detected : diagnosis::knownProducts().listApplications()) {
        const auto trial = (isDetected ? *detected : diagnosis::knownProducts().find(settings.app))
                               .makeProtocol({});
        if (base::Status status = trial->setTags(settings.tags); !status) {
            return status;
        }
    }
    return {};
}

base::Result<SessionConfig> checkSettings(LiveSettings settings, SessionContext context) {
    SessionConfig config;
    config.settings = std::move(settings);
    config.context = std::move(context);
    config.settings.seeds = base::splitAddresses(config.settings.seeds);
    if (config.settings.name.empty()) {
        config.settings.name = defaultNodeName();
        config.hasDefaultName = true;
    }
    if (!config.settings.keyFile.empty()) {
        config.readKeys = [path = config.settings.keyFile] { return rereadKeyFile(path); };
    }
    if (const std::string via = config.settings.via();
        !via.empty() || std::holds_alternative<ViaSource>(config.settings.source)) {
        if (base::Status status = checkViaCommand(via); !status) {
            return status.error();
        }
    }
    if (const KubeSource* kube = config.settings.kube()) {
        if (const auto target = remote::parseKubeTarget(kube->target); !target) {
            return target.error();
        }
    }
    if (config.settings.attach()) {
        return config;
    }
    if (base::Status status = checkName(config.settings.name); !status) {
        return status.error();
    }
    if (const auto security = makeSecurity(config.settings); !security) {
        return security.error();
    }
    if (base::Status status = checkMetadata(config.settings); !status) {
        return status.error();
    }
    if (base::Status status = checkSeeds(config); !status) {
        return status.error();
    }
    if (base::Status status = checkAddresses(config); !status) {
        return status.error();
    }
    if (base::Status status = checkOptions(config.settings); !status) {
        return status.error();
    }
    return config;
}

base::Status checkValues(const LiveSettings& settings) {
    const auto config = checkSettings(settings);
    return config ? base::Status() : base::Status(config.error());
}

}  // namespace swimscope::session
