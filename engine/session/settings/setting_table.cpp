#include "engine/session/settings/setting_table.h"

#include <algorithm>
#include <charconv>
#include <cmath>
#include <utility>

#include "engine/base/duration_parser.h"
#include "engine/base/redactor.h"
#include "engine/base/seed.h"
#include "engine/base/text_list.h"
#include "engine/diagnosis/limits.h"
#include "engine/products/products.h"
#include "engine/session/limits.h"
#include "engine/session/settings/key_sources.h"
#include "engine/session/settings/kube_target.h"
#include "engine/session/settings/raft_url.h"
#include "engine/session/settings/settings.h"

namespace swimscope::session {

namespace setting_rows {

namespace {

using Type = Setting::Type;
using Codec = Setting::Codec;
using Name = const std::string&;
using Risk = events::JoinRisk::Kind;

constexpr unsigned toBit(SettingRoute route) {
    return 1U << static_cast<unsigned>(route);
}

constexpr unsigned kNode = toBit(SettingRoute::Node);
constexpr unsigned kPoll = toBit(SettingRoute::Poll);
constexpr unsigned kConnectivity = toBit(SettingRoute::Connectivity);
constexpr unsigned kStatus = toBit(SettingRoute::Status);
constexpr unsigned kSend = toBit(SettingRoute::Send);
constexpr unsigned kReplay = toBit(SettingRoute::Replay);
constexpr unsigned kGui = toBit(SettingRoute::Gui);
constexpr unsigned kService = toBit(SettingRoute::Service);
constexpr unsigned kProfile = toBit(SettingRoute::Profile);
constexpr unsigned kRemote = toBit(SettingRoute::Remote);
constexpr unsigned kCli = kNode | kPoll | kConnectivity | kStatus | kSend;
/// `send` joins for a broadcast or a user event.
constexpr unsigned kJoiningCli = kNode | kSend;
constexpr unsigned kEveryRoute = kCli | kGui | kService | kProfile | kRemote;

// The kinds of sources. An attachment through a command is a kind of its own.
constexpr unsigned kDirect = 1;
constexpr unsigned kVia = 2;
constexpr unsigned kKube = 4;
constexpr unsigned kAttach = 8;
constexpr unsigned kFile = 16;
constexpr unsigned kDemo = 32;
constexpr unsigned kAttachVia = 64;
constexpr unsigned kAttached = kAttach | kAttachVia;
/// The sources for which the session has an engine of its own.
constexpr unsigned kEngines = kDirect | kVia | kKube | kDemo;
/// The key that selects each alternative of Source, in the order of the bits above.
constexpr std::string_view kSourceKeys[] = {"", "via", "kube", "attach", "file", "demo"};
static_assert(std::size(kSourceKeys) == std::variant_size_v<Source>);

unsigned toBit(const Source& source) {
    const auto* attach = std::get_if<AttachSource>(&source);
    return attach && !attach->via.empty() ? kAttachVia : 1U << source.index();
}

/// Returns the decimal number that base::parseBillionths() accepts.
std::string formatBillionths(std::int64_t count) {
    constexpr std::int64_t kBillion = 1'000'000'000;
    std::string text = std::to_string(count / kBillion);
    if (const std::int64_t fraction = count % kBillion; fraction != 0) {
        text += "." + std::to_string(kBillion + fraction).substr(1);
    }
    return text;
}

// A format converts between one text and a value. Its parse() returns false for an invalid text,
// and describeError() then gives the reason.

struct TextFormat {
    Type type = Type::Text;
    /// Set this if an unset shell variable must not select the default.
    bool isRequired = false;

    bool parse(const std::string& text, std::string& value) const {
        value = text;
        return !isRequired || !text.empty();
    }
    std::string format(const std::string& value) const { return value; }
    base::Phrase describeError(Name name) const {
        return base::phrase("Invalid {0}: expected a value that is not empty", name);
    }
};

struct BytesFormat : TextFormat {
    bool parse(const std::string& text, base::Bytes& value) const {
        value = base::toBytes(std::string_view(text));
        return true;
    }
    std::string format(const base::Bytes& value) const { return std::string(base::asText(value)); }
};

struct RaftApiFormat : TextFormat {
    bool parse(const std::string& text, std::string& value) const {
        value = text;
        return text == kRaftApiAuto || text == kRaftApiOff || parseRaftUrl(text);
    }
    base::Phrase describeError(Name name) const {
        return base::phrase(
            "Invalid {0}: expected auto, off or http://HOST:PORT. For HTTPS, use a local proxy.",
            name);
    }
};

struct EndpointFormat {
    Type type = Type::Text;

    bool parse(const std::string& text, base::Endpoint& value) const {
        const auto endpoint = base::parseIpPort(text, {});
        if (endpoint) {
            value = *endpoint;
        }
        return endpoint && !value.ip.empty();
    }
    std::string format(const base::Endpoint& value) const {
        return value.ip.empty() ? std::string() : value.toString();
    }
    base::Phrase describeError(Name name) const {
        return base::phrase("Invalid {0}: expected IP:PORT", name);
    }
};

struct FlagFormat {
    bool isInverted = false;
    Type type = Type::Flag;

    bool parse(const std::string& text, bool& value) const {
        value = (text == "true") != isInverted;
        return text == "true" || text == "false";
    }
    std::string format(bool value) const { return value != isInverted ? "true" : "false"; }
    base::Phrase describeError(Name name) const {
        return base::phrase("Invalid {0}: expected true or false", name);
    }
};

struct IntegerFormat {
    std::uint64_t minimum = 0;
    std::uint64_t maximum = 0;
    Type type = Type::Integer;

    template <typename Number>
    bool parse(const std::string& text, Number& value) const {
        const char* end = text.data() + text.size();
        const auto result = std::from_chars(text.data(), end, value);
        const bool isInteger = result.ec == std::errc() && result.ptr == end;
        return isInteger && value >= minimum && value <= maximum;
    }
    std::string format(std::uint64_t value) const { return std::to_string(value); }
    base::Phrase describeError(Name name) const {
        return base::phrase("Invalid {0}: expected an integer from {1} to {2}", name,
                            std::to_string(minimum), std::to_string(maximum));
    }
};

struct DurationFormat {
    Type type = Type::Text;

    bool parse(const std::string& text, base::Duration& value) const {
        // A history can be longer than the 1,000 hours that parseDuration() accepts.
        if (std::uint32_t hours = 0;
            text.ends_with('h') &&
            IntegerFormat{0, 100'000}.parse(text.substr(0, text.size() - 1), hours)) {
            value = std::chrono::hours(hours);
            return true;
        }
        const auto duration = base::parseDuration(text);
        value = duration.value_or(value);
        return duration.has_value();
    }
    std::string format(base::Duration value) const {
        constexpr std::chrono::hours kHour(1);
        if (value % kHour == base::Duration::zero()) {
            return std::to_string(value / kHour) + "h";
        }
        return formatBillionths(value.count()) + "s";
    }
    base::Phrase describeError(Name name) const {
        return base::phrase("Invalid {0}: expected a duration such as 500ms, 5s or 1m", name);
    }
};

/// Requests per second.
struct RequestRateFormat {
    Type type = Type::Text;

    bool parse(const std::string& text, double& value) const {
        const auto billionths = base::parseBillionths(text);
        value = static_cast<double>(billionths.value_or(0)) / 1e9;
        return billionths.has_value();
    }
    std::string format(double value) const { return formatBillionths(std::llround(value * 1e9)); }
    base::Phrase describeError(Name name) const {
        return base::phrase("Invalid {0}: expected a number", name);
    }
};

struct ByteRateFormat {
    Type type = Type::Text;

    bool parse(const std::string& text, std::uint64_t& value) const {
        value = parseByteRate(text).value_or(0);
        return static_cast<bool>(checkRateLimit(value));
    }
    std::string format(std::uint64_t value) const {
        return value % 1000 == 0 ? std::to_string(value / 1000) + "k" : std::to_string(value);
    }
    base::Phrase describeError(Name name) const {
        return base::phrase(
            "Invalid {0}: expected 1k to 100G bytes per second, such as 64k or 1.5M", name);
    }
};

template <typename Value>
struct ChoiceFormat {
    std::vector<std::pair<std::string, Value>> choices;
    Type type = Type::Text;

    bool parse(const std::string& text, Value& value) const {
        for (const auto& choice : choices) {
            if (choice.first == text) {
                value = choice.second;
                return true;
            }
        }
        return false;
    }
    std::string format(const Value& value) const {
        for (const auto& choice : choices) {
            if (choice.second == value) {
                return choice.first;
            }
        }
        return {};
    }
    base::Phrase describeError(Name name) const {
        std::string list;
        for (const auto& choice : choices) {
            base::appendItem(list, ", ", choice.first);
        }
        return base::phrase("Invalid {0}: expected one of {1}", name, list);
    }
};

struct TagFormat {
    using Tag = std::pair<std::string, std::string>;

    bool parse(const std::string& text, Tag& tag) const {
        const std::size_t equals = text.find('=');
        tag = {text.substr(0, equals), text.substr(equals + 1)};
        return equals != std::string::npos && equals > 0;
    }
    std::string format(const Tag& tag) const { return tag.first + "=" + tag.second; }
    base::Phrase describeError(Name name) const {
        return base::phrase("Invalid {0}: expected KEY=VALUE", name);
    }
};

/// Returns a codec that reads a setting with `get`, writes it with `set`, and converts its text
/// with `format`.
template <typename Format, typename Get, typename Set>
Codec bindAccessors(Format format, Get get, Set set) {
    const auto parse = [=](const SettingValue& texts, Name name, LiveSettings& settings) {
        auto value = get(settings);
        if (!format.parse(texts.front(), value)) {
            return base::Status(base::Error{format.describeError(name)});
        }
        set(settings, std::move(value));
        return base::Status();
    };
    return {format.type, parse, [=](const LiveSettings& settings) {
                return SettingValue{format.format(get(settings))};
            }};
}

template <typename Value, typename Format>
Codec bindField(Value LiveSettings::* member, Format format) {
    return bindAccessors(
        format, [member](const LiveSettings& settings) { return settings.*member; },
        [member](LiveSettings& settings, Value value) { settings.*member = std::move(value); });
}

template <typename Value, typename Format>
Codec bindAgentField(Value diagnosis::ConfiguredAgent::* member, Format format) {
    return bindAccessors(
        format, [member](const LiveSettings& settings) { return settings.agent.*member; },
        [member](LiveSettings& settings, Value value) {
            settings.agent.*member = std::move(value);
        });
}

/// The row must apply only to the source `Owner`.
template <typename Owner, typename Value, typename Format>
Codec bindSourceField(Value Owner::* member, Format format) {
    return bindAccessors(
        format,
        [member](const LiveSettings& settings) -> Value {
            if (const Owner* owner = std::get_if<Owner>(&settings.source)) {
                return owner->*member;
            }
            return Owner().*member;
        },
        [member](LiveSettings& settings, Value value) {
            std::get<Owner>(settings.source).*member = std::move(value);
        });
}

/// Returns the codec of a text that selects the source `Owner`.
template <typename Owner>
Codec bindSource(std::string Owner::* member, Type type = Type::Text) {
    const auto parse = [member](const SettingValue& texts, Name, LiveSettings& settings) {
        if (!std::holds_alternative<Owner>(settings.source)) {
            settings.source = Owner();
        }
        std::get<Owner>(settings.source).*member = texts.front();
        return base::Status();
    };
    return {type, parse, [member](const LiveSettings& settings) {
                const Owner* owner = std::get_if<Owner>(&settings.source);
                return owner ? SettingValue{owner->*member} : SettingValue();
            }};
}

Codec bindAttach() {
    Codec codec = bindSource(&AttachSource::cluster);
    codec.parse = [select = codec.parse](const SettingValue& texts, Name name,
                                         LiveSettings& settings) {
        settings.mode = AccessMode::Observe;
        return select(texts, name, settings);
    };
    return codec;
}

Codec bindKube() {
    Codec codec = bindSource(&KubeSource::target);
    codec.parse = [select = codec.parse](const SettingValue& texts, Name name,
                                         LiveSettings& settings) -> base::Status {
        if (const auto target = remote::parseKubeTarget(texts.front()); !target) {
            return target.failure();
        }
        return select(texts, name, settings);
    };
    return codec;
}

Codec bindDemo() {
    return bindAccessors(
        FlagFormat{}, [](const LiveSettings& settings) { return settings.isDemo(); },
        [](LiveSettings& settings, bool isDemo) {
            settings.source = isDemo ? Source(DemoSource()) : Source(DirectSource());
        });
}

Codec bindVia() {
    const auto parse = [](const SettingValue& texts, Name name,
                          LiveSettings& settings) -> base::Status {
        const std::string& command = texts.front();
        // An unset shell variable must not make the session contact this host's network.
        if (command.find_first_not_of(' ') == std::string::npos || command.size() > kMaxViaLength) {
            return base::Error{base::phrase(
                "Invalid {0}: expected a command such as 'ssh bastion', of at most {1} bytes", name,
                kMaxViaLength)};
        }
        if (auto* attach = std::get_if<AttachSource>(&settings.source)) {
            attach->via = command;
        } else {
            settings.source = ViaSource{command};
        }
        return {};
    };
    return {Type::Text, parse,
            [](const LiveSettings& settings) { return SettingValue{settings.via()}; }};
}

Codec bindOptionalBytes(std::optional<base::Bytes> LiveSettings::* member) {
    Codec codec = bindAccessors(
        BytesFormat{},
        [member](const LiveSettings& settings) {
            return (settings.*member).value_or(base::Bytes());
        },
        [member](LiveSettings& settings, base::Bytes value) {
            settings.*member = std::move(value);
        });
    codec.format = [member, format = codec.format](const LiveSettings& settings) {
        return settings.*member ? format(settings) : SettingValue();
    };
    return codec;
}

template <typename Element, typename List, typename Format>
Codec bindList(List LiveSettings::* member, Format format) {
    const auto parse = [=](const SettingValue& texts, Name name, LiveSettings& settings) {
        std::vector<Element> elements(texts.size());
        for (std::size_t i = 0; i < texts.size(); ++i) {
            if (!format.parse(texts[i], elements[i])) {
                return base::Status(base::Error{format.describeError(name)});
            }
        }
        // A map keeps the first of two equal keys, but the last value must apply.
        if constexpr (requires { typename List::mapped_type; }) {
            std::ranges::reverse(elements);
        }
        settings.*member = List(elements.begin(), elements.end());
        return base::Status();
    };
    return {Type::List, parse, [=](const LiveSettings& settings) {
                SettingValue texts;
                for (const auto& element : settings.*member) {
                    texts.push_back(format.format(element));
                }
                return texts;
            }};
}

/// Returns the codec of a flag that accepts `risks`.
Codec bindRiskFlag(const events::JoinRiskKinds& risks) {
    return bindAccessors(
        FlagFormat{},
        [risks](const LiveSettings& settings) {
            return std::ranges::includes(settings.acceptedRisks, risks);
        },
        [risks](LiveSettings& settings, bool isAccepted) {
            if (isAccepted) {
                settings.acceptedRisks.insert(risks.begin(), risks.end());
            }
        });
}

Codec bindTcpOnly() {
    return bindAccessors(
        FlagFormat{},
        [](const LiveSettings& settings) { return settings.mode == AccessMode::ObserveTcp; },
        [](LiveSettings& settings, bool isTcpOnly) {
            settings.mode = isTcpOnly ? AccessMode::ObserveTcp : AccessMode::Observe;
        });
}

Codec bindKeys() {
    const auto parse = [](const SettingValue& texts, Name, LiveSettings& settings) -> base::Status {
        auto keys = readKeySources({texts, std::nullopt}, std::nullopt);
        if (!keys) {
            return keys.failure();
        }
        settings.keys = *std::move(keys);
        return {};
    };
    return {Type::List, parse, [](const LiveSettings& settings) {
                SettingValue texts;
                for (const base::Bytes& key : settings.keys) {
                    // A text of 32 characters could be valid as both hex and base64.
                    texts.push_back(key.size() == 16 ? base::toBase64(key) : base::toHex(key));
                }
                return texts;
            }};
}

Codec bindKeyFile() {
    const auto parse = [](const SettingValue& texts, Name, LiveSettings& settings) -> base::Status {
        const auto keys = readKeySources({{}, texts.front()}, std::nullopt);
        if (!keys) {
            return keys.failure();
        }
        settings.keyFile = texts.front();
        settings.keys.insert(settings.keys.end(), keys->begin(), keys->end());
        return {};
    };
    return {Type::Path, parse,
            [](const LiveSettings& settings) { return SettingValue{settings.keyFile}; }};
}

std::vector<Setting> makeRows() {
    using S = LiveSettings;
    using Agent = diagnosis::ConfiguredAgent;
    const ChoiceFormat<AccessMode> modes{{{"observe", AccessMode::Observe},
                                          {"observe-tcp", AccessMode::ObserveTcp},
                                          {"join", AccessMode::Join}}};
    ChoiceFormat<std::string> applications{{{"auto", "auto"}}};
    for (const diagnosis::Product* product : products::all().listApplications()) {
        applications.choices.emplace_back(product->traits().id, product->traits().id);
    }
    const ChoiceFormat<std::optional<swim::Timing>> timings{{{"auto", std::nullopt},
                                                             {"lan", swim::Timing::Lan},
                                                             {"wan", swim::Timing::Wan},
                                                             {"local", swim::Timing::Local}}};
    const ChoiceFormat<Risk> risks{{{"membership", Risk::Membership},
                                    {"unknown-program", Risk::UnknownProgram},
                                    {"application", Risk::Application},
                                    {"name-reuse", Risk::NameReuse},
                                    {"merge", Risk::Merge},
                                    {"inbound-udp", Risk::InboundUdp},
                                    {"address-name", Risk::AddressName},
                                    {"address-tags", Risk::AddressTags},
                                    {"meta-format", Risk::MetaFormat},
                                    {"field-types", Risk::FieldTypes},
                                    {"missing-fields", Risk::MissingFields},
                                    {"ack-format", Risk::AckFormat},
                                    {"crash", Risk::Crash},
                                    {"tag-effect", Risk::TagEffect},
                                    {"loopback-exposure", Risk::LoopbackExposure}}};
    events::JoinRiskKinds forcedRisks = events::listProgramRisks();
    forcedRisks.insert(Risk::Application);
    const ChoiceFormat<JoinConfirmation> confirmations{{{"risks", JoinConfirmation::Risks},
                                                        {"products", JoinConfirmation::Products},
                                                        {"always", JoinConfirmation::Always}}};
    const ChoiceFormat<Agent::Location> locations{
        {{"none", Agent::Location::None},
         {"known", Agent::Location::Known},
         {"unknown", Agent::Location::Unknown},
         {"not-gossiping", Agent::Location::NotGossiping}}};
    const IntegerFormat shortInteger{0, 65535};
    const FlagFormat flag;
    const FlagFormat negatedFlag{.isInverted = true};
    const TextFormat text;
    const TextFormat requiredText{.isRequired = true};
    std::vector<Setting> rows{
        // The source. These rows come first, because the others apply only to some sources.
        {"attach", bindAttach(), kStatus | kGui | kProfile, kDirect | kAttached, "CLUSTER",
         "Show this cluster of a running 'swimscope-node serve' instead of polling it"},
        {"kube", bindKube(), kCli | kGui | kProfile, kDirect | kKube, "TARGET",
         "Connect to the pods of [NAMESPACE/]KIND/NAME[:PORT] with kubectl; KIND is svc, sts or "
         "pod"},
        {"demo", bindDemo(), kGui, kDirect | kDemo, "",
         "Start a demo cluster on this host and join it"},
        {"file", bindSource(&FileSource::path, Type::Path), kGui, kDirect | kFile, "FILE",
         "Open this recording, capture, lesson or lab run; - reads a capture from standard input",
         "recording"},
        {"via", bindVia(), kCli | kGui | kProfile, kDirect | kVia | kAttached, "COMMAND",
         "Run the engine on another host through this command, such as 'ssh bastion' (default: "
         "this host)"},
        {"socket", bindSourceField(&AttachSource::socket, requiredText), kStatus | kGui | kProfile,
         kAttached, "FILE",
         std::string("Attach through this socket (default: ") + kDefaultServiceSocket + ")"},
        {"history", bindSourceField(&AttachSource::history, DurationFormat{}), kGui | kProfile,
         kAttached, "TIME",
         "Download this much of the service's history, such as 72h (default: 24h)"},
        {"kube_context", bindSourceField(&KubeSource::context, requiredText),
         kCli | kGui | kProfile, kKube, "NAME",
         "Use this context of kubectl (default: the current context)"},
        {"kube_debug", bindSourceField(&KubeSource::allowDebugContainer, flag), kCli | kGui, kKube,
         "",
         "Add one debug container if no pod has a shell, a writable folder and 64 MB of free "
         "memory (default: ask)"},
        {"kube_image", bindSourceField(&KubeSource::image, text), kCli | kGui | kProfile, kKube,
         "IMAGE",
         "Use this image, which needs a shell, for the debug container (default: busybox)"},
        {"upload", bindField(&S::allowUpload, flag), kCli | kGui, kVia | kKube | kAttachVia, "",
         "Copy swimscope-node to the remote host or pod if it is missing there (default: ask)"},
        {"remote_key_file", bindField(&S::remoteKeyFile, text), kCli | kGui | kProfile | kRemote,
         kVia | kKube, "PATH", "Read gossip keys from this file on the remote host"},

        // The cluster
        {"seeds", bindList<std::string>(&S::seeds, text), kEveryRoute, kDirect | kVia,
         "[NAME/]HOST[:PORT]",
         "Join through this seed, or through the DNS SRV records of _SERVICE._tcp.DOMAIN; "
         "repeatable",
         "--join"},
        {"mode", bindField(&S::mode, modes), kProfile | kRemote, kEngines},
        {"tcp_only", bindTcpOnly(), kStatus | kGui | kService, kEngines, "",
         "Observe over TCP only and do not measure RTT"},
        {"keys", bindKeys(), kCli | kReplay | kGui | kRemote, kEngines | kFile, "KEY",
         "Use this gossip key (base64 or hex); repeatable, primary key first", "--key"},
        {"key_file", bindKeyFile(), kCli | kReplay | kGui | kService, kEngines | kFile, "FILE",
         "Read gossip keys from a file: one per line, a Serf or Consul keyring, or a "
         "configuration file"},
        {"label", bindField(&S::label, text), kEveryRoute | kReplay, kEngines | kFile, "TEXT",
         "Set the cluster label (default: none)"},
        {"app", bindField(&S::app, applications), kEveryRoute | kReplay, kEngines | kFile,
         products::all().formatApplications(),
         "Set the application; use serf for Consul and Nomad, and dskit for Loki, Mimir and Tempo "
         "(default: auto)"},
        {"bind", bindField(&S::bind, TextFormat{Type::Words}), kEveryRoute, kEngines, "IP:PORT",
         "Listen on this address; repeatable for a node, which sends from the first (default: "
         "0.0.0.0:7946 for a node, 127.0.0.1:7946 in a cluster on loopback, otherwise any address "
         "and port)"},
        {"advertise", bindField(&S::advertise, text), kEveryRoute, kEngines, "IP:PORT",
         "Set the address at which nodes can reach this host (default: auto-detect)"},
        {"skip_inbound_label_check", bindField(&S::skipInboundLabelCheck, flag), kCli | kRemote,
         kEngines, "",
         "Expect incoming traffic without a label, for use behind a proxy that removes it"},
        {"protocol", bindField(&S::protocolVersion, IntegerFormat{1, 5}), kCli | kRemote, kEngines,
         "1|2|3|4|5", "Set the memberlist protocol version (default: 2)"},
        {"dns_config", bindField(&S::dnsConfig, TextFormat{Type::Path}), kCli | kService | kRemote,
         kEngines, "FILE", "Read the DNS server from this file (default: /etc/resolv.conf)"},
        {"capture", bindField(&S::capture, requiredText), kNode | kStatus | kGui, kDirect, "FIFO|-",
         "Show the path of each message, from this output of 'tcpdump -U -w -' (default: only "
         "Swimscope's own packets)"},
        {"rate_limit", bindField(&S::rateLimit, ByteRateFormat{}), kEveryRoute, kEngines, "RATE",
         "Limit polls and probes to this many bytes per second (default: 256k)"},

        // The agent of --agent-config
        {"agent_location", bindAgentField(&Agent::location, locations), kRemote, kEngines},
        {"agent_address", bindAgentField(&Agent::address, EndpointFormat{}), kRemote, kEngines},
        {"agent_name", bindAgentField(&Agent::name, text), kRemote, kEngines},
        {"agent_supplies_keys", bindAgentField(&Agent::suppliesKeys, flag), kRemote, kEngines},
        {"agent_supplies_label", bindAgentField(&Agent::suppliesLabel, flag), kRemote, kEngines},
        {"agent_http_port", bindAgentField(&Agent::httpPort, shortInteger), kRemote, kEngines},
        {"replication_factor", bindAgentField(&Agent::replicationFactor, shortInteger), kRemote,
         kEngines},
        {"replication_setting", bindAgentField(&Agent::replicationSetting, text), kRemote,
         kEngines},
    };
    const std::vector<Setting> monitoring{
        {"interval", bindField(&S::pollInterval, DurationFormat{}), kService | kRemote, kEngines},
        {"expect", bindField(&S::expectedNodes, IntegerFormat{0, diagnosis::kMaxTracked}),
         kEveryRoute & ~(kPoll | kSend), kEngines, "N",
         "Report a finding if fewer nodes are alive (default: 2 for a single status run, otherwise "
         "0)"},
        {"raft_api", bindField(&S::raftApi, RaftApiFormat{}),
         kEveryRoute & ~(kPoll | kConnectivity | kSend), kEngines, "URL",
         "Read the leader of Consul or Nomad from this HTTP API, or 'off' (default: auto, the "
         "servers and an agent on this host)"},
        {"any_subnet", bindField(&S::allowAnySubnet, flag),
         kConnectivity | kStatus | kService | kRemote, kEngines, "",
         "Poll hosts outside the subnets of the given addresses, even if there are more than 256"},
        {"always_ping", bindField(&S::alwaysPing, flag),
         kNode | kStatus | kGui | kProfile | kRemote, kEngines, "",
         "Keep pinging while observing, even if nodes of an unknown program can then miss "
         "broadcasts"},
        {"ping_rate", bindField(&S::pingRate, RequestRateFormat{}), kRemote, kEngines},
        {"probe_rate", bindField(&S::probeRate, RequestRateFormat{}), kRemote, kEngines},
        {"reverse_probes", bindField(&S::allowReverseProbes, flag), kRemote, kEngines},
        {"emit_metrics", bindField(&S::emitMetrics, flag), kRemote, kEngines},
        {"auto_start", bindField(&S::autoStart, flag), kRemote, kEngines},
    };
    const std::vector<Setting> localNode{
        {"name", bindField(&S::name, text), kJoiningCli | kGui | kProfile | kRemote, kEngines,
         "NODE", "Set the local node's name (default: swimscope-HOST)"},
        {"timing", bindField(&S::timing, timings), kNode | kGui | kProfile | kRemote, kEngines,
         "auto|lan|wan|local",
         "Set the timing preset, which should match the cluster's (default: auto, as measured in "
         "Observe mode and otherwise lan)"},
        {"tags", bindList<TagFormat::Tag>(&S::tags, TagFormat{}),
         kJoiningCli | kGui | kProfile | kRemote, kEngines, "KEY=VALUE",
         "Add a tag; repeatable. The tag swimscope=VERSION is always added", "--tag"},
        {"meta", bindOptionalBytes(&S::meta), kJoiningCli | kGui | kProfile | kRemote, kEngines,
         "TEXT", "Send this metadata unchanged instead of tags (default: swimscope=VERSION)"},
        {"merge", bindField(&S::allowMerge, flag), kNode | kGui | kRemote, kEngines, "",
         "Join even if the seeds belong to separate clusters, which merges them"},
        {"accepted_risks", bindList<Risk>(&S::acceptedRisks, risks), kRemote, kEngines},
        {"accepted_fields", bindList<std::string>(&S::acceptedFields, TextFormat{}), kRemote,
         kEngines},
        {"join_confirmation", bindField(&S::joinConfirmation, confirmations), kRemote, kEngines},
        {"reuse_name", bindRiskFlag({Risk::NameReuse}), kJoiningCli, kEngines, "",
         "Join even if the name belongs to a failed or left Serf, Consul or Nomad agent"},
        {"force", bindRiskFlag(forcedRisks), kJoiningCli, kEngines, "",
         "Join without asking, even if the application is unknown or may be harmed"},
        {"allow_server_tags", bindField(&S::allowServerTags, flag), kNode | kRemote, kEngines, "",
         "Allow role=consul and role=nomad, which make agents treat the local node as a server"},
        {"ack_payload", bindOptionalBytes(&S::ackPayload), kJoiningCli | kRemote, kEngines, "TEXT",
         "Send this payload in acks to a plain memberlist program (default: empty, or a minimal "
         "object if the nodes use JSON or msgpack)"},
        {"allow", bindList<std::string>(&S::allow, text), kNode | kRemote, kEngines,
         "ADDRESS/PREFIX", "Accept only nodes in this network; repeatable (default: any network)"},
        {"no_verify_incoming", bindField(&S::verifyIncoming, negatedFlag), kNode | kRemote,
         kEngines, "", "Accept unencrypted traffic, for enabling encryption on a running cluster"},
        {"no_verify_outgoing", bindField(&S::verifyOutgoing, negatedFlag), kNode | kRemote,
         kEngines, "", "Send unencrypted traffic, for enabling encryption on a running cluster"},
    };
    for (const Setting& row : monitoring) {
        rows.emplace_back(row).use = Setting::Use::Monitoring;
    }
    for (const Setting& row : localNode) {
        rows.emplace_back(row).use = Setting::Use::LocalNode;
    }
    return rows;
}

using NameOf = std::function<std::string(const Setting&)>;

/// Explains why `row` does not apply to `source`.
base::Phrase describeConflict(const Setting& row, const Source& source, const NameOf& nameOf) {
    const auto nameSource = [&nameOf](std::size_t index) {
        return nameOf(*findSetting(kSourceKeys[index]));
    };
    if (toBit(source) == kAttach && (row.sources & kAttachVia) != 0) {
        return base::phrase("{0} requires {1}", nameOf(row), nameOf(*findSetting("via")));
    }
    if (toBit(source) != kDirect) {
        return base::phrase("Cannot combine {0} with {1}", nameSource(source.index()), nameOf(row));
    }
    std::vector<std::string> required;
    for (std::size_t index = 1; index < std::size(kSourceKeys); ++index) {
        if ((row.sources >> index & 1) != 0) {
            required.push_back(nameSource(index));
        }
    }
    if (required.size() == 1) {
        return base::phrase("{0} requires {1}", nameOf(row), required[0]);
    }
    return base::phrase("{0} requires {1} or {2}", nameOf(row), required[0], required[1]);
}

}  // namespace

}  // namespace setting_rows

bool Setting::appliesTo(const Source& source) const {
    return (sources & setting_rows::toBit(source)) != 0;
}

std::string Setting::optionName() const {
    if (!option.empty()) {
        return option;
    }
    std::string name = "--" + key;
    std::ranges::replace(name, '_', '-');
    return name;
}

std::span<const Setting> settingTable() {
    static const std::vector<Setting> kRows = setting_rows::makeRows();
    return kRows;
}

const Setting* findSetting(std::string_view key) {
    const std::span<const Setting> rows = settingTable();
    const auto row = std::ranges::find(rows, key, &Setting::key);
    return row == rows.end() ? nullptr : &*row;
}

base::Status applySettings(const SettingValues& values, SettingRoute route, LiveSettings& settings,
                           const std::function<std::string(const Setting&)>& nameOf) {
    for (const auto& value : values) {
        if (const Setting* row = findSetting(value.first); !row || !row->isAcceptedBy(route)) {
            return base::Error{base::phrase(
                "Unknown setting \"{0}\"",
                base::truncateText(base::maskPossibleKeys(value.first), kMaxQuotedLength))};
        }
    }
    const setting_rows::NameOf findName = nameOf ? nameOf : setting_rows::NameOf(&Setting::key);
    for (const Setting& row : settingTable()) {
        const auto value = values.find(row.key);
        if (value == values.end()) {
            continue;
        }
        if (!row.appliesTo(settings.source)) {
            return base::Error{setting_rows::describeConflict(row, settings.source, findName)};
        }
        const std::string name = findName(row);
        if (row.codec.type != Setting::Type::List && value->second.size() != 1) {
            return base::Error{base::phrase("Invalid {0}: expected one value", name)};
        }
        if (base::Status status = row.codec.parse(value->second, name, settings); !status) {
            return status;
        }
    }
    return {};
}

SettingValues listSettings(const LiveSettings& settings, SettingRoute route,
                           const LiveSettings& defaults) {
    SettingValues values;
    for (const Setting& row : settingTable()) {
        if (!row.isAcceptedBy(route) || !row.appliesTo(settings.source)) {
            continue;
        }
        if (SettingValue value = row.codec.format(settings); value != row.codec.format(defaults)) {
            values[row.key] = std::move(value);
        }
    }
    return values;
}

}  // namespace swimscope::session
