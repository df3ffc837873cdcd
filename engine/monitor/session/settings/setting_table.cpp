#include "engine/monitor/session/settings/setting_table.h"

#include <algorithm>
#include <charconv>
#include <cmath>
#include <utility>

#include "engine/common/base/duration_parser.h"
#include "engine/common/base/redactor.h"
#include "engine/common/base/seed.h"
#include "engine/common/base/text_list.h"
#include "engine/monitor/diagnosis/limits.h"
#include "engine/monitor/diagnosis/product/product_list.h"
#include "engine/monitor/session/limits.h"
#include "engine/monitor/session/settings/key_sources.h"
#include "engine/monitor/session/settings/kube_target.h"
#include "engine/monitor/session/settings/raft_url.h"
#include "engine/monitor/session/settings/settings.h"

// A row of the table is built in three steps, which this file defines in order:
//  1. A format, such as IntegerFormat, converts between one text and a value.
//  2. A bind function connects a format to a field of LiveSettings, and returns the codec.
//  3. The row gives the codec a key, the routes and sources that accept it, and the help.
namespace swimscope::session {

namespace setting_rows {

namespace {

using Type = Setting::Type;
using Codec = Setting::Codec;
using Risk = events::JoinRisk::Kind;

constexpr SettingRoutes kNode = SettingRoute::Node;
constexpr SettingRoutes kPoll = SettingRoute::Poll;
constexpr SettingRoutes kConnectivity = SettingRoute::Connectivity;
constexpr SettingRoutes kStatus = SettingRoute::Status;
constexpr SettingRoutes kSend = SettingRoute::Send;
constexpr SettingRoutes kReplay = SettingRoute::Replay;
constexpr SettingRoutes kGui = SettingRoute::Gui;
constexpr SettingRoutes kService = SettingRoute::Service;
constexpr SettingRoutes kProfile = SettingRoute::Profile;
constexpr SettingRoutes kRemote = SettingRoute::Remote;
constexpr SettingRoutes kCli = kNode | kPoll | kConnectivity | kStatus | kSend;
/// `send` joins for a broadcast or a user event.
constexpr SettingRoutes kJoiningCli = kNode | kSend;
/// Every route except `replay`, which contacts no cluster.
constexpr SettingRoutes kLiveRoutes = kCli | kGui | kService | kProfile | kRemote;

constexpr SourceKinds kDirect = SourceKind::Direct;
constexpr SourceKinds kVia = SourceKind::Via;
constexpr SourceKinds kKube = SourceKind::Kube;
constexpr SourceKinds kAttachVia = SourceKind::AttachVia;
constexpr SourceKinds kAttached = kAttachVia | SourceKind::Attach;
constexpr SourceKinds kFile = SourceKind::File;
constexpr SourceKinds kDemo = SourceKind::Demo;
/// The sources for which the session has an engine of its own.
constexpr SourceKinds kEngines = kDirect | kVia | kKube | kDemo;

/// Visits a Source, so that a new alternative does not compile without a kind.
struct SourceClassifier {
    SourceKind operator()(const DirectSource&) const { return SourceKind::Direct; }
    SourceKind operator()(const ViaSource&) const { return SourceKind::Via; }
    SourceKind operator()(const KubeSource&) const { return SourceKind::Kube; }
    SourceKind operator()(const FileSource&) const { return SourceKind::File; }
    SourceKind operator()(const DemoSource&) const { return SourceKind::Demo; }
    SourceKind operator()(const AttachSource& attach) const {
        return attach.via.empty() ? SourceKind::Attach : SourceKind::AttachVia;
    }
};

SourceKind classifySource(const Source& source) {
    return std::visit(SourceClassifier(), source);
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

// Formats. parse() returns false for an invalid text, and describeError() then gives the reason.

struct TextFormat {
    Type type = Type::Text;
    /// Set this if an unset shell variable must not select the default.
    bool isRequired = false;

    bool parse(const std::string& text, std::string& value) const {
        value = text;
        return !isRequired || !text.empty();
    }
    std::string format(const std::string& value) const { return value; }
    base::Phrase describeError(const std::string& name) const {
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
    base::Phrase describeError(const std::string& name) const {
        return base::phrase(
            "Invalid {0}: expected auto, off or http://HOST:PORT. For HTTPS, use a local proxy.",
            name);
    }
};

struct EndpointFormat {
    Type type = Type::Text;

    bool parse(const std::string& text, base::Endpoint& value) const {
        const auto endpoint = base::parseIpPort(text, {});
        if (!endpoint || endpoint->ip.empty()) {
            return false;
        }
        value = *endpoint;
        return true;
    }
    std::string format(const base::Endpoint& value) const {
        return value.ip.empty() ? std::string() : value.toString();
    }
    base::Phrase describeError(const std::string& name) const {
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
    base::Phrase describeError(const std::string& name) const {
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
    base::Phrase describeError(const std::string& name) const {
        return base::phrase("Invalid {0}: expected an integer from {1} to {2}", name,
                            std::to_string(minimum), std::to_string(maximum));
    }
};

struct DurationFormat {
    Type type = Type::Text;

    bool parse(const std::string& text, base::Duration& value) const {
        const auto duration = base::parseDuration(text, base::kLongestAge);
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
    base::Phrase describeError(const std::string& name) const {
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
    base::Phrase describeError(const std::string& name) const {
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
    base::Phrase describeError(const std::string& name) const {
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
    base::Phrase describeError(const std::string& name) const {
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
        if (equals == std::string::npos || equals == 0) {
            return false;
        }
        tag = {text.substr(0, equals), text.substr(equals + 1)};
        return true;
    }
    std::string format(const Tag& tag) const { return tag.first + "=" + tag.second; }
    base::Phrase describeError(const std::string& name) const {
        return base::phrase("Invalid {0}: expected KEY=VALUE", name);
    }
};

// Codecs

/// Returns a codec that reads a setting with `get`, writes it with `set`, and converts its text
/// with `format`.
template <typename Format, typename Get, typename Set>
Codec bindAccessors(const Format& format, const Get& get, const Set& set) {
    const auto parse = [=](const SettingValue& texts, const std::string& name,
                           LiveSettings& settings) {
        auto value = get(settings);
        if (!format.parse(texts.front(), value)) {
            return base::Status(base::Error{format.describeError(name)});
        }
        set(settings, std::move(value));
        return base::Status();
    };
    const auto print = [=](const LiveSettings& settings) {
        return SettingValue{format.format(get(settings))};
    };
    Codec codec{.type = format.type, .parse = parse, .format = print};
    if constexpr (requires { format.choices; }) {
        for (const auto& choice : format.choices) {
            codec.choices.push_back(choice.first);
        }
    }
    return codec;
}

template <typename Value, typename Format>
Codec bindField(Value LiveSettings::* member, const Format& format) {
    return bindAccessors(
        format, [member](const LiveSettings& settings) { return settings.*member; },
        [member](LiveSettings& settings, Value value) { settings.*member = std::move(value); });
}

template <typename Value, typename Format>
Codec bindAgentField(Value diagnosis::ConfiguredAgent::* member, const Format& format) {
    return bindAccessors(
        format, [member](const LiveSettings& settings) { return settings.agent.*member; },
        [member](LiveSettings& settings, Value value) {
            settings.agent.*member = std::move(value);
        });
}

Codec bindAgentList(std::vector<std::string> diagnosis::ConfiguredAgent::* member) {
    const auto parse = [member](const SettingValue& texts, const std::string&,
                                LiveSettings& settings) {
        settings.agent.*member = texts;
        return base::Status();
    };
    return {Type::List, parse,
            [member](const LiveSettings& settings) { return settings.agent.*member; }};
}

/// The row must apply only to the source `Owner`.
template <typename Owner, typename Value, typename Format>
Codec bindSourceField(Value Owner::* member, const Format& format) {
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
    const auto parse = [member](const SettingValue& texts, const std::string&,
                                LiveSettings& settings) {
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

/// An attached session only displays the results of the service, so its mode is Observe.
Codec bindAttach() {
    Codec codec = bindSource(&AttachSource::cluster);
    codec.parse = [select = codec.parse](const SettingValue& texts, const std::string& name,
                                         LiveSettings& settings) {
        settings.mode = AccessMode::Observe;
        return select(texts, name, settings);
    };
    return codec;
}

Codec bindKube() {
    Codec codec = bindSource(&KubeSource::target);
    codec.parse = [select = codec.parse](const SettingValue& texts, const std::string& name,
                                         LiveSettings& settings) -> base::Status {
        if (const auto target = remote::parseKubeTarget(texts.front()); !target) {
            return target.error();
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

/// The command leads to the service if a cluster is attached, and otherwise to a remote engine.
Codec bindVia() {
    const auto parse = [](const SettingValue& texts, const std::string& name,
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

/// Distinguishes an empty value from an unset one, which has no text.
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
Codec bindList(List LiveSettings::* member, const Format& format) {
    const auto parse = [=](const SettingValue& texts, const std::string& name,
                           LiveSettings& settings) {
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
    const auto parse = [](const SettingValue& texts, const std::string&,
                          LiveSettings& settings) -> base::Status {
        auto keys = readKeySources({texts, std::nullopt}, std::nullopt);
        if (!keys) {
            return keys.error();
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

/// Appends the keys of the file to those of the row "keys", which must therefore come first.
Codec bindKeyFile() {
    const auto parse = [](const SettingValue& texts, const std::string&,
                          LiveSettings& settings) -> base::Status {
        const auto keys = readKeySources({{}, texts.front()}, std::nullopt);
        if (!keys) {
            return keys.error();
        }
        settings.keyFile = texts.front();
        settings.keys.insert(settings.keys.end(), keys->begin(), keys->end());
        return {};
    };
    return {Type::Path, parse,
            [](const LiveSettings& settings) { return SettingValue{settings.keyFile}; }};
}

// Rows

constexpr FlagFormat kFlag{};
constexpr FlagFormat kNegatedFlag{.isInverted = true};
constexpr TextFormat kText{};
constexpr TextFormat kRequiredText{.isRequired = true};
constexpr IntegerFormat kUint16{.minimum = 0, .maximum = 65535};

ChoiceFormat<AccessMode> makeModeFormat() {
    return {{{"observe", AccessMode::Observe},
             {"observe-tcp", AccessMode::ObserveTcp},
             {"join", AccessMode::Join}}};
}

ChoiceFormat<std::string> makeApplicationFormat() {
    ChoiceFormat<std::string> format{{{"auto", "auto"}}};
    for (const diagnosis::Product* product : diagnosis::knownProducts().listApplications()) {
        format.choices.emplace_back(product->traits().id, product->traits().id);
    }
    return format;
}

ChoiceFormat<std::optional<swim::Timing>> makeTimingFormat() {
    return {{{"auto", std::nullopt},
             {"lan", swim::Timing::Lan},
             {"wan", swim::Timing::Wan},
             {"local", swim::Timing::Local}}};
}

ChoiceFormat<Risk> makeRiskFormat() {
    return {{{"membership", Risk::Membership},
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
             {"loopback-exposure", Risk::LoopbackExposure},
             {"other-cluster", Risk::OtherCluster},
             {"default-name", Risk::DefaultName}}};
}

/// Returns the risks that --force accepts.
events::JoinRiskKinds listForcedRisks() {
    events::JoinRiskKinds risks = events::listProgramRisks();
    risks.insert(Risk::Application);
    return risks;
}

/// Returns the rows that select and configure the source.
std::vector<Setting> makeSourceRows() {
    return {
        {.key = "attach",
         .codec = bindAttach(),
         .routes = kStatus | kGui | kProfile,
         .sources = kDirect | kAttached,
         .valueName = "CLUSTER",
         .help = "Show this cluster of a running 'swimscope-node serve' instead of polling it"},
        {.key = "kube",
         .codec = bindKube(),
         .routes = kCli | kGui | kProfile,
         .sources = kDirect | kKube,
         .valueName = "TARGET",
         .help = "Connect to the pods of [NAMESPACE/]KIND/NAME[:PORT] with kubectl; KIND is svc, "
                 "sts or "
                 "pod"},
        {.key = "demo",
         .codec = bindDemo(),
         .routes = kGui,
         .sources = kDirect | kDemo,
         .help = "Start a demo cluster on this host and join it"},
        {.key = "file",
         .codec = bindSource(&FileSource::path, Type::Path),
         .routes = kGui,
         .sources = kDirect | kFile,
         .valueName = "FILE",
         .help = "Open this recording, capture, lesson or lab run; - reads a capture from standard "
                 "input",
         .option = "recording"},
        {.key = "via",
         .codec = bindVia(),
         .routes = kCli | kGui | kProfile,
         .sources = kDirect | kVia | kAttached,
         .valueName = "COMMAND",
         .help =
             "Run the engine on another host through this command, such as 'ssh bastion' (default: "
             "this host)"},
        {.key = "socket",
         .codec = bindSourceField(&AttachSource::socket, kRequiredText),
         .routes = kStatus | kGui | kProfile,
         .sources = kAttached,
         .valueName = "FILE",
         .help =
             std::string("Attach through this socket (default: ") + kDefaultServiceSocket + ")"},
        {.key = "history",
         .codec = bindSourceField(&AttachSource::history, DurationFormat{}),
         .routes = kGui | kProfile,
         .sources = kAttached,
         .valueName = "TIME",
         .help = "Download this much of the service's history, such as 72h (default: 24h)"},
        {.key = "kube_context",
         .codec = bindSourceField(&KubeSource::context, kRequiredText),
         .routes = kCli | kGui | kProfile,
         .sources = kKube,
         .valueName = "NAME",
         .help = "Use this context of kubectl (default: the current context)"},
        {.key = "kube_debug",
         .codec = bindSourceField(&KubeSource::allowDebugContainer, kFlag),
         .routes = kCli | kGui,
         .sources = kKube,
         .help =
             "Add one debug container if no pod has a shell, a writable folder and 64 MB of free "
             "memory (default: ask)"},
        {.key = "kube_image",
         .codec = bindSourceField(&KubeSource::image, kText),
         .routes = kCli | kGui | kProfile,
         .sources = kKube,
         .valueName = "IMAGE",
         .help = "Use this image, which needs a shell, for the debug container (default: busybox)"},
        {.key = "upload",
         .codec = bindField(&LiveSettings::allowUpload, kFlag),
         .routes = kCli | kGui,
         .sources = kVia | kKube | kAttachVia,
         .help =
             "Copy swimscope-node to the remote host or pod if it is missing there (default: ask)"},
        {.key = "remote_key_file",
         .codec = bindField(&LiveSettings::remoteKeyFile, kText),
         .routes = kCli | kGui | kProfile | kRemote,
         .sources = kVia | kKube,
         .valueName = "PATH",
         .help = "Read gossip keys from this file on the remote host"},
    };
}

/// Returns the rows that describe how to communicate with the cluster.
std::vector<Setting> makeClusterRows() {
    return {
        {.key = "seeds",
         .codec = bindList<std::string>(&LiveSettings::seeds, kText),
         .routes = kLiveRoutes,
         .sources = kDirect | kVia,
         .valueName = "[NAME/]HOST[:PORT]",
         .help = "Join through this seed, or through the DNS SRV records of _SERVICE._tcp.DOMAIN; "
                 "repeatable",
         .option = "--join"},
        {.key = "mode",
         .codec = bindField(&LiveSettings::mode, makeModeFormat()),
         .routes = kProfile | kRemote,
         .sources = kEngines},
        {.key = "tcp_only",
         .codec = bindTcpOnly(),
         .routes = kStatus | kGui | kService,
         .sources = kEngines,
         .help = "Observe over TCP only and do not measure RTT"},
        {.key = "keys",
         .codec = bindKeys(),
         .routes = kCli | kReplay | kGui | kRemote,
         .sources = kEngines | kFile,
         .valueName = "KEY",
         .help = "Use this gossip key (base64 or hex); repeatable, primary key first",
         .option = "--key"},
        {.key = "key_file",
         .codec = bindKeyFile(),
         .routes = kCli | kReplay | kGui | kService,
         .sources = kEngines | kFile,
         .valueName = "FILE",
         .help = "Read gossip keys from a file: one per line, a Serf or Consul keyring, or a "
                 "configuration file"},
        {.key = "label",
         .codec = bindField(&LiveSettings::label, kText),
         .routes = kLiveRoutes | kReplay,
         .sources = kEngines | kFile,
         .valueName = "TEXT",
         .help = "Set the cluster label (default: none)"},
        {.key = "app",
         .codec = bindField(&LiveSettings::app, makeApplicationFormat()),
         .routes = kLiveRoutes | kReplay,
         .sources = kEngines | kFile,
         .valueName = diagnosis::knownProducts().formatApplications(),
         .help = "Set the application; use serf for Consul and Nomad, and dskit for Loki, Mimir "
                 "and Tempo "
                 "(default: auto)"},
        {.key = "bind",
         .codec = bindField(&LiveSettings::bind, TextFormat{Type::Words}),
         .routes = kLiveRoutes,
         .sources = kEngines,
         .valueName = "IP:PORT",
         .help =
             "Listen on this address; repeatable for a node, which sends from the first (default: "
             "port 7946 for a node, on the address that reaches the cluster, or on 0.0.0.0 if the "
             "cluster has only Swimscope nodes; otherwise any address and port)"},
        {.key = "advertise",
         .codec = bindField(&LiveSettings::advertise, kText),
         .routes = kLiveRoutes,
         .sources = kEngines,
         .valueName = "IP:PORT",
         .help = "Set the address at which nodes can reach this host (default: auto-detect)"},
        {.key = "skip_inbound_label_check",
         .codec = bindField(&LiveSettings::skipInboundLabelCheck, kFlag),
         .routes = kCli | kRemote,
         .sources = kEngines,
         .help = "Expect incoming traffic without a label, for use behind a proxy that removes it"},
        {.key = "protocol",
         .codec = bindField(&LiveSettings::protocolVersion, IntegerFormat{1, 5}),
         .routes = kCli | kRemote,
         .sources = kEngines,
         .valueName = "1|2|3|4|5",
         .help = "Set the memberlist protocol version (default: 2)"},
        {.key = "dns_config",
         .codec = bindField(&LiveSettings::dnsConfig, TextFormat{Type::Path}),
         .routes = kCli | kService | kRemote,
         .sources = kEngines,
         .valueName = "FILE",
         .help = "Read the DNS server from this file (default: /etc/resolv.conf)"},
        {.key = "capture",
         .codec = bindField(&LiveSettings::capture, kRequiredText),
         .routes = kNode | kStatus | kGui,
         .sources = kDirect,
         .valueName = "FIFO|-",
         .help =
             "Show the path of each message, from this output of 'tcpdump -U -w -' (default: only "
             "Swimscope's own packets)"},
        {.key = "rate_limit",
         .codec = bindField(&LiveSettings::rateLimit, ByteRateFormat{}),
         .routes = kLiveRoutes,
         .sources = kEngines,
         .valueName = "RATE",
         .help = "Limit polls and probes to this many bytes per second (default: 256k)"},
    };
}

/// Returns the rows that pass the result of --agent-config to a remote engine.
std::vector<Setting> makeAgentRows() {
    using Agent = diagnosis::ConfiguredAgent;
    const ChoiceFormat<Agent::Location> locations{
        {{"none", Agent::Location::None},
         {"known", Agent::Location::Known},
         {"unknown", Agent::Location::Unknown},
         {"not-gossiping", Agent::Location::NotGossiping}}};
    return {
        {.key = "agent_location",
         .codec = bindAgentField(&Agent::location, locations),
         .routes = kRemote,
         .sources = kEngines},
        {.key = "agent_address",
         .codec = bindAgentField(&Agent::address, EndpointFormat{}),
         .routes = kRemote,
         .sources = kEngines},
        {.key = "agent_name",
         .codec = bindAgentField(&Agent::name, kText),
         .routes = kRemote,
         .sources = kEngines},
        {.key = "agent_join_addresses",
         .codec = bindAgentList(&Agent::joinAddresses),
         .routes = kRemote,
         .sources = kEngines},
        {.key = "agent_has_unknown_join_addresses",
         .codec = bindAgentField(&Agent::hasUnknownJoinAddresses, kFlag),
         .routes = kRemote,
         .sources = kEngines},
        {.key = "agent_supplies_keys",
         .codec = bindAgentField(&Agent::suppliesKeys, kFlag),
         .routes = kRemote,
         .sources = kEngines},
        {.key = "agent_supplies_label",
         .codec = bindAgentField(&Agent::suppliesLabel, kFlag),
         .routes = kRemote,
         .sources = kEngines},
        {.key = "agent_http_port",
         .codec = bindAgentField(&Agent::httpPort, kUint16),
         .routes = kRemote,
         .sources = kEngines},
        {.key = "replication_factor",
         .codec = bindAgentField(&Agent::replicationFactor, kUint16),
         .routes = kRemote,
         .sources = kEngines},
        {.key = "replication_setting",
         .codec = bindAgentField(&Agent::replicationSetting, kText),
         .routes = kRemote,
         .sources = kEngines},
    };
}

std::vector<Setting> makeMonitoringRows() {
    return {
        {.key = "interval",
         .codec = bindField(&LiveSettings::pollInterval, DurationFormat{}),
         .routes = kService | kRemote,
         .sources = kEngines},
        {.key = "expect",
         .codec = bindField(&LiveSettings::expectedNodes, IntegerFormat{0, diagnosis::kMaxTracked}),
         .routes = kLiveRoutes.without(kPoll | kSend),
         .sources = kEngines,
         .valueName = "N",
         .help = "Report a finding if fewer nodes are alive (default: 2 for a single status run, "
                 "otherwise "
                 "0)"},
        {.key = "raft_api",
         .codec = bindField(&LiveSettings::raftApi, RaftApiFormat{}),
         .routes = kLiveRoutes.without(kPoll | kConnectivity | kSend),
         .sources = kEngines,
         .valueName = "URL",
         .help =
             "Read the leader of Consul or Nomad from this HTTP API, or 'off' (default: auto, the "
             "servers and an agent on this host)"},
        {.key = "any_subnet",
         .codec = bindField(&LiveSettings::allowAnySubnet, kFlag),
         .routes = kConnectivity | kStatus | kService | kRemote,
         .sources = kEngines,
         .help = "Poll hosts outside the subnets of the given addresses, even if there are more "
                 "than 256"},
        {.key = "always_ping",
         .codec = bindField(&LiveSettings::alwaysPing, kFlag),
         .routes = kNode | kStatus | kService | kGui | kProfile | kRemote,
         .sources = kEngines,
         .help = "Ping an unknown program over UDP while observing, although its nodes can then "
                 "miss broadcasts"},
        {.key = "ping_rate",
         .codec = bindField(&LiveSettings::pingRate, RequestRateFormat{}),
         .routes = kRemote,
         .sources = kEngines},
        {.key = "probe_rate",
         .codec = bindField(&LiveSettings::probeRate, RequestRateFormat{}),
         .routes = kRemote,
         .sources = kEngines},
        {.key = "reverse_probes",
         .codec = bindField(&LiveSettings::allowReverseProbes, kFlag),
         .routes = kRemote,
         .sources = kEngines},
        {.key = "emit_metrics",
         .codec = bindField(&LiveSettings::emitMetrics, kFlag),
         .routes = kRemote,
         .sources = kEngines},
        {.key = "auto_start",
         .codec = bindField(&LiveSettings::autoStart, kFlag),
         .routes = kRemote,
         .sources = kEngines},
    };
}

std::vector<Setting> makeLocalNodeRows() {
    const ChoiceFormat<JoinConfirmation> confirmations{{{"risks", JoinConfirmation::Risks},
                                                        {"products", JoinConfirmation::Products},
                                                        {"always", JoinConfirmation::Always}}};
    return {
        {.key = "name",
         .codec = bindField(&LiveSettings::name, kText),
         .routes = kJoiningCli | kGui | kProfile | kRemote,
         .sources = kEngines,
         .valueName = "NODE",
         .help = "Set the local node's name (default: swimscope-HOST)"},
        {.key = "timing",
         .codec = bindField(&LiveSettings::timing, makeTimingFormat()),
         .routes = kNode | kGui | kProfile | kRemote,
         .sources = kEngines,
         .valueName = "auto|lan|wan|local",
         .help = "Set the timing preset, which should match the cluster's (default: auto, as "
                 "measured in "
                 "Observe mode and otherwise lan)"},
        {.key = "tags",
         .codec = bindList<TagFormat::Tag>(&LiveSettings::tags, TagFormat{}),
         .routes = kJoiningCli | kGui | kProfile | kRemote,
         .sources = kEngines,
         .valueName = "KEY=VALUE",
         .help = "Add a tag; repeatable. The tag swimscope=VERSION is always added",
         .option = "--tag"},
        {.key = "meta",
         .codec = bindOptionalBytes(&LiveSettings::meta),
         .routes = kJoiningCli | kGui | kProfile | kRemote,
         .sources = kEngines,
         .valueName = "TEXT",
         .help = "Send this metadata unchanged instead of tags (default: swimscope=VERSION)"},
        {.key = "merge",
         .codec = bindField(&LiveSettings::allowMerge, kFlag),
         .routes = kNode | kGui | kRemote,
         .sources = kEngines,
         .help = "Join even if the seeds belong to separate clusters, which merges them"},
        {.key = "accepted_risks",
         .codec = bindList<Risk>(&LiveSettings::acceptedRisks, makeRiskFormat()),
         .routes = kRemote,
         .sources = kEngines},
        {.key = "accepted_fields",
         .codec = bindList<std::string>(&LiveSettings::acceptedFields, kText),
         .routes = kRemote,
         .sources = kEngines},
        {.key = "join_confirmation",
         .codec = bindField(&LiveSettings::joinConfirmation, confirmations),
         .routes = kRemote,
         .sources = kEngines},
        {.key = "reuse_name",
         .codec = bindRiskFlag({Risk::NameReuse}),
         .routes = kJoiningCli,
         .sources = kEngines,
         .help = "Join even if the name belongs to a failed or left Serf, Consul or Nomad agent"},
        {.key = "force",
         .codec = bindRiskFlag(listForcedRisks()),
         .routes = kJoiningCli,
         .sources = kEngines,
         .help = "Join without asking, even if the application is unknown or may be harmed"},
        {.key = "allow_server_tags",
         .codec = bindField(&LiveSettings::allowServerTags, kFlag),
         .routes = kNode | kRemote,
         .sources = kEngines,
         .help = "Allow role=consul and role=nomad, which make agents treat the local node as a "
                 "server"},
        {.key = "ack_payload",
         .codec = bindOptionalBytes(&LiveSettings::ackPayload),
         .routes = kJoiningCli | kRemote,
         .sources = kEngines,
         .valueName = "TEXT",
         .help = "Send this payload in acks to a plain memberlist program (default: empty, or a "
                 "minimal "
                 "object if the nodes use JSON or msgpack)"},
        {.key = "allow",
         .codec = bindList<std::string>(&LiveSettings::allow, kText),
         .routes = kNode | kRemote,
         .sources = kEngines,
         .valueName = "ADDRESS/PREFIX",
         .help = "Accept only nodes in this network; repeatable (default: any network)"},
        {.key = "no_verify_incoming",
         .codec = bindField(&LiveSettings::verifyIncoming, kNegatedFlag),
         .routes = kNode | kRemote,
         .sources = kEngines,
         .help = "Accept unencrypted traffic, for enabling encryption on a running cluster"},
        {.key = "no_verify_outgoing",
         .codec = bindField(&LiveSettings::verifyOutgoing, kNegatedFlag),
         .routes = kNode | kRemote,
         .sources = kEngines,
         .help = "Send unencrypted traffic, for enabling encryption on a running cluster"},
    };
}

std::vector<Setting> makeRows() {
    std::vector<Setting> rows;
    const auto append = [&rows](std::vector<Setting> group, Setting::Use use) {
        for (Setting& row : group) {
            row.use = use;
            rows.push_back(std::move(row));
        }
    };
    // The source comes first, because the other rows apply only to some sources.
    append(makeSourceRows(), Setting::Use::Connection);
    append(makeClusterRows(), Setting::Use::Connection);
    append(makeAgentRows(), Setting::Use::Connection);
    append(makeMonitoringRows(), Setting::Use::Monitoring);
    append(makeLocalNodeRows(), Setting::Use::LocalNode);
    return rows;
}

using NameOf = std::function<std::string(const Setting&)>;

/// The key of the row that selects each kind of source. No row is needed for a direct source.
constexpr std::pair<SourceKind, std::string_view> kSourceKeys[] = {
    {SourceKind::Via, "via"},   {SourceKind::Kube, "kube"}, {SourceKind::Attach, "attach"},
    {SourceKind::File, "file"}, {SourceKind::Demo, "demo"},
};

/// Returns the names of the settings that select `sources`.
std::vector<std::string> nameSources(SourceKinds sources, const NameOf& nameOf) {
    std::vector<std::string> names;
    for (const auto& [kind, key] : kSourceKeys) {
        if (sources.contains(kind)) {
            names.push_back(nameOf(*findSetting(key)));
        }
    }
    return names;
}

/// Explains why `row` does not apply to `source`.
base::Phrase describeConflict(const Setting& row, SourceKind source, const NameOf& nameOf) {
    if (source == SourceKind::Attach && row.sources.contains(SourceKind::AttachVia)) {
        return base::phrase("{0} requires {1}", nameOf(row), nameSources(kVia, nameOf).front());
    }
    if (source != SourceKind::Direct) {
        const SourceKinds selected = kAttached.contains(source) ? kAttached : SourceKinds(source);
        return base::phrase("Cannot combine {0} with {1}", nameSources(selected, nameOf).front(),
                            nameOf(row));
    }
    const std::vector<std::string> required = nameSources(row.sources, nameOf);
    if (required.size() == 1) {
        return base::phrase("{0} requires {1}", nameOf(row), required[0]);
    }
    return base::phrase("{0} requires {1} or {2}", nameOf(row), required[0], required[1]);
}

}  // namespace

}  // namespace setting_rows

bool Setting::appliesTo(const Source& source) const {
    return sources.contains(setting_rows::classifySource(source));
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
            const SourceKind source = setting_rows::classifySource(settings.source);
            return base::Error{setting_rows::describeConflict(row, source, findName)};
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
