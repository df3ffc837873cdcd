#include "engine/session/setting_table.h"

#include <algorithm>
#include <charconv>
#include <utility>

#include "engine/base/duration_parser.h"
#include "engine/base/key_parser.h"
#include "engine/diagnosis/limits.h"
#include "engine/session/key_sources.h"
#include "engine/session/limits.h"
#include "engine/session/settings.h"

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
constexpr unsigned kStatus = toBit(SettingRoute::Status);
constexpr unsigned kSend = toBit(SettingRoute::Send);
constexpr unsigned kGui = toBit(SettingRoute::Gui);
constexpr unsigned kService = toBit(SettingRoute::Service);
constexpr unsigned kProfile = toBit(SettingRoute::Profile);
constexpr unsigned kRemote = toBit(SettingRoute::Remote);
constexpr unsigned kCli = kNode | kPoll | kStatus | kSend;
constexpr unsigned kEveryRoute = kCli | kGui | kService | kProfile | kRemote;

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
        return result.ec == std::errc() && result.ptr == end && value >= minimum &&
               value <= maximum;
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
        const auto duration = base::parseDuration(text);
        value = duration.value_or(value);
        return duration.has_value();
    }
    std::string format(base::Duration value) const {
        constexpr std::int64_t kSecond = 1'000'000'000;
        std::string text = std::to_string(value.count() / kSecond);
        if (const std::int64_t fraction = value.count() % kSecond; fraction != 0) {
            text += "." + std::to_string(kSecond + fraction).substr(1);
        }
        return text + "s";
    }
    base::Phrase describeError(Name name) const {
        return base::phrase("Invalid {0}: expected a duration such as 500ms, 5s or 1m", name);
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
            list += (list.empty() ? "" : ", ") + choice.first;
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

/// Returns the codec of a value with accessors.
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
Codec bindField(Value LiveSettings::*member, Format format) {
    return bindAccessors(
        format, [member](const LiveSettings& settings) { return settings.*member; },
        [member](LiveSettings& settings, Value value) { settings.*member = std::move(value); });
}

Codec bindOptionalBytes(std::optional<base::Bytes> LiveSettings::*member) {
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
Codec bindList(List LiveSettings::*member, Format format) {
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
Codec bindRiskFlag(const std::vector<Risk>& risks) {
    return bindAccessors(
        FlagFormat{},
        [risks](const LiveSettings& settings) {
            return settings.acceptedRisks.contains(risks.front());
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
            return base::Error{keys.error()};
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
            return base::Error{keys.error()};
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
    const ChoiceFormat<AccessMode> modes{{{"observe", AccessMode::Observe},
                                          {"observe-tcp", AccessMode::ObserveTcp},
                                          {"join", AccessMode::Join}}};
    const ChoiceFormat<std::string> applications{{{"auto", "auto"},
                                                  {"plain", "plain"},
                                                  {"serf", "serf"},
                                                  {"alertmanager", "alertmanager"},
                                                  {"dskit", "dskit"}}};
    const ChoiceFormat<std::optional<swim::Timing>> timings{{{"auto", std::nullopt},
                                                             {"lan", swim::Timing::Lan},
                                                             {"wan", swim::Timing::Wan},
                                                             {"local", swim::Timing::Local}}};
    const ChoiceFormat<Risk> risks{{{"membership", Risk::Membership},
                                    {"unknown-program", Risk::UnknownProgram},
                                    {"application", Risk::Application},
                                    {"name-reuse", Risk::NameReuse},
                                    {"merge", Risk::Merge},
                                    {"inbound-udp", Risk::InboundUdp}}};
    const ChoiceFormat<JoinConfirmation> confirmations{{{"risks", JoinConfirmation::Risks},
                                                        {"products", JoinConfirmation::Products},
                                                        {"always", JoinConfirmation::Always}}};
    const FlagFormat flag;
    const FlagFormat negatedFlag{.isInverted = true};
    const TextFormat text;
    return {
        // The cluster
        {"seeds", bindList<std::string>(&S::seeds, text), kEveryRoute, "[NAME/]HOST[:PORT]",
         "Join through this seed, or through the DNS SRV records of _SERVICE._tcp.DOMAIN; "
         "repeatable",
         "--join"},
        {"mode", bindField(&S::mode, modes), kProfile | kRemote},
        {"tcp_only", bindTcpOnly(), kStatus | kGui | kService, "",
         "Observe over TCP only and do not measure RTT"},
        {"keys", bindKeys(), kCli | kGui | kRemote, "KEY",
         "Use this gossip key (base64 or hex); repeatable, primary key first", "--key"},
        {"key_file", bindKeyFile(), kCli | kGui | kService, "FILE",
         "Read gossip keys from a file: one per line, a Serf or Consul keyring, or a "
         "configuration file"},
        {"label", bindField(&S::label, text), kEveryRoute, "TEXT",
         "Set the cluster label (default: none)"},
        {"app", bindField(&S::app, applications), kEveryRoute, "auto|plain|serf|alertmanager|dskit",
         "Set the application; use serf for Consul and Nomad, and dskit for Loki, Mimir and Tempo "
         "(default: auto)"},
        {"bind", bindField(&S::bind, TextFormat{Type::Words}), kEveryRoute, "IP:PORT",
         "Listen on this address; repeatable for a node, which sends from the first (default: "
         "0.0.0.0:7946 for a node, otherwise any address and port)"},
        {"advertise", bindField(&S::advertise, text), kEveryRoute, "IP:PORT",
         "Set the address at which nodes can reach this host (default: auto-detect)"},
        {"skip_inbound_label_check", bindField(&S::skipInboundLabelCheck, flag), kCli | kRemote, "",
         "Expect incoming traffic without a label, for use behind a proxy that removes it"},
        {"protocol", bindField(&S::protocolVersion, IntegerFormat{1, 5}), kCli | kRemote,
         "1|2|3|4|5", "Set the memberlist protocol version (default: 2)"},
        {"dns_config", bindField(&S::dnsConfig, TextFormat{Type::Path}), kCli | kService | kRemote,
         "FILE", "Read the DNS server from this file (default: /etc/resolv.conf)"},
        {"remote_key_file",
         bindAccessors(
             text, [](const S& settings) { return settings.remote.keyFile; },
             [](S& settings, std::string path) { settings.remote.keyFile = std::move(path); }),
         kRemote},

        // Polling
        {"interval", bindField(&S::pollInterval, DurationFormat{}), kService | kRemote},
        {"rate_limit", bindField(&S::rateLimit, ByteRateFormat{}), kEveryRoute, "RATE",
         "Limit polls and probes to this many bytes per second (default: 256k)"},
        {"expect", bindField(&S::expectedNodes, IntegerFormat{0, diagnosis::kMaxTracked}),
         kEveryRoute & ~kSend, "N",
         "Report a finding if fewer nodes are alive (default: 0, no minimum)"},
        {"any_subnet", bindField(&S::allowAnySubnet, flag), kPoll | kStatus | kService | kRemote,
         "",
         "Poll hosts outside the subnets of the given addresses, even if there are more than 256"},
        {"emit_metrics", bindField(&S::emitMetrics, flag), kRemote},
        {"auto_start", bindField(&S::autoStart, flag), kRemote},

        // The local node
        {"name", bindField(&S::name, text), kNode | kGui | kProfile | kRemote, "NODE",
         "Set the local node's name (default: swimscope-HOST)"},
        {"timing", bindField(&S::timing, timings), kNode | kGui | kProfile | kRemote,
         "auto|lan|wan|local",
         "Set the timing preset, which should match the cluster's (default: auto, as measured in "
         "Observe mode and otherwise lan)"},
        {"tags", bindList<TagFormat::Tag>(&S::tags, TagFormat{}), kNode | kGui | kProfile | kRemote,
         "KEY=VALUE", "Add a tag; repeatable. The tag swimscope=VERSION is always added", "--tag"},
        {"meta", bindOptionalBytes(&S::meta), kNode | kGui | kProfile | kRemote, "TEXT",
         "Send this metadata unchanged instead of tags (default: swimscope=VERSION)"},
        {"merge", bindField(&S::allowMerge, flag), kNode | kGui | kRemote, "",
         "Join even if the seeds belong to separate clusters, which merges them"},
        {"accepted_risks", bindList<Risk>(&S::acceptedRisks, risks), kRemote},
        {"join_confirmation", bindField(&S::joinConfirmation, confirmations), kRemote},
        {"reuse_name", bindRiskFlag({Risk::NameReuse}), kNode, "",
         "Join even if the name belongs to a failed or left Serf, Consul or Nomad agent"},
        {"force", bindRiskFlag({Risk::UnknownProgram, Risk::Application}), kNode, "",
         "Join without asking, even if the application is unknown or may be harmed"},
        {"allow_server_tags", bindField(&S::allowServerTags, flag), kNode | kRemote, "",
         "Allow role=consul and role=nomad, which make agents treat the local node as a server"},
        {"ack_payload", bindOptionalBytes(&S::ackPayload), kNode | kRemote, "TEXT",
         "Send this payload in acks to a plain memberlist program (default: empty, or a minimal "
         "object if the nodes use JSON or msgpack)"},
        {"allow", bindList<std::string>(&S::allow, text), kNode | kRemote, "ADDRESS/PREFIX",
         "Accept only nodes in this network; repeatable (default: any network)"},
        {"no_verify_incoming", bindField(&S::verifyIncoming, negatedFlag), kNode | kRemote, "",
         "Accept unencrypted traffic, for enabling encryption on a running cluster"},
        {"no_verify_outgoing", bindField(&S::verifyOutgoing, negatedFlag), kNode | kRemote, "",
         "Send unencrypted traffic, for enabling encryption on a running cluster"},
    };
}

}  // namespace

}  // namespace setting_rows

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

base::Status applySettings(const SettingValues& values, SettingRoute route, LiveSettings& settings,
                           const std::function<std::string(const Setting&)>& nameOf) {
    const std::span<const Setting> rows = settingTable();
    for (const auto& value : values) {
        const auto row = std::ranges::find(rows, value.first, &Setting::key);
        if (row == rows.end() || !row->isAcceptedBy(route)) {
            return base::Error{
                base::phrase("Unknown setting \"{0}\"",
                             base::truncateText(base::maskKeys(value.first), kMaxQuotedLength))};
        }
    }
    for (const Setting& row : rows) {
        const auto value = values.find(row.key);
        if (value == values.end()) {
            continue;
        }
        const std::string name = nameOf ? nameOf(row) : row.key;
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
        if (!row.isAcceptedBy(route)) {
            continue;
        }
        if (SettingValue value = row.codec.format(settings); value != row.codec.format(defaults)) {
            values[row.key] = std::move(value);
        }
    }
    return values;
}

}  // namespace swimscope::session
