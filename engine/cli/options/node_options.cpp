#include "engine/cli/options/node_options.h"

#include <algorithm>
#include <map>
#include <utility>

#include <CLI/CLI.hpp>

#include "engine/cli/options/key_options.h"
#include "engine/cli/options/subcommands.h"
#include "engine/cli/options/usage_error.h"
#include "engine/session/settings.h"

namespace swimscope::cli {

namespace {

/// Raw option values as parsed by CLI11.
struct RawNodeOptions {
    session::KeySources keys;
    std::vector<std::string> tags;
    std::optional<std::string> meta;
    std::string timing = "lan";
    std::vector<std::string> binds;
    double reclaimAfter = 0;
    unsigned protocol = 2;
};

void declareSecurity(CLI::App& app, session::LiveSettings& settings, RawNodeOptions& raw) {
    declareKeys(app, raw.keys);
    app.add_flag_callback(
        "--no-verify-incoming", [&settings] { settings.verifyIncoming = false; },
        "Accept plaintext despite keys, while a cluster is switched to encryption");
    app.add_flag_callback(
        "--no-verify-outgoing", [&settings] { settings.verifyOutgoing = false; },
        "Send plaintext despite keys, while a cluster is switched to encryption");
    app.add_option("--label", settings.label, "Cluster label");
    app.add_flag("--skip-inbound-label-check", settings.skipInboundLabelCheck,
                 "A proxy has taken the label off what comes in");
    app.add_option("--allow", settings.allow, "Only members of this network enter; repeatable")
        ->type_name("ADDRESS/PREFIX");
}

void declareNode(CLI::App& app, session::LiveSettings& settings, RawNodeOptions& raw) {
    app.add_option("--timing", raw.timing, "Intervals and timeouts, as the cluster has them (lan)")
        ->type_name("lan|wan|local");
    app.add_option("--protocol", raw.protocol, "memberlist protocol to speak (2)")
        ->type_name("1|2|3|4|5");
    app.add_option("--udp-buffer-size", settings.udpBufferSize, "Of one datagram (1400)")
        ->type_name("BYTES");
    app.add_flag_callback(
        "--no-compression", [&settings] { settings.compression = false; },
        "Send nothing compressed");
    app.add_option("--reclaim-after", raw.reclaimAfter,
                   "After which a dead name may move to another address (never)")
        ->type_name("SECONDS");
    app.add_flag("--require-node-names", settings.requireNodeNames,
                 "Send nothing to an address without a name: seeds are NAME/HOST:PORT");
    app.add_flag_callback(
        "--no-tcp-pings", [&settings] { settings.tcpPings = false; }, "Probe by UDP only");
    app.add_option("--no-tcp-pings-to", settings.noTcpPingsTo, "Probed by UDP only; repeatable")
        ->type_name("NODE");
    app.add_option("--dns-config", settings.dnsConfig,
                   "File like /etc/resolv.conf that names the DNS server for seeds")
        ->type_name("FILE");
}

constexpr std::size_t kSubcommandWidth = 10;

/// Returns the list of subcommands and their descriptions for the help footer.
std::string formatSubcommands() {
    std::string text = "Instead of being a member, with a --help of its own:\n";
    for (const Subcommand& subcommand : kSubcommands) {
        text += "  " + std::string(subcommand.name);
        text.append(kSubcommandWidth -
                        std::min(std::string_view(subcommand.name).size(), kSubcommandWidth - 1),
                    ' ');
        text += std::string(subcommand.description) + "\n";
    }
    return text;
}

void declare(CLI::App& app, NodeProgramOptions& options, RawNodeOptions& raw) {
    session::LiveSettings& settings = options.settings;
    app.set_version_flag("--version", std::string("swimscope-node ") + SWIMSCOPE_VERSION);
    app.add_option("--name", settings.name, "Set the local node's name (default: swimscope-HOST)")
        ->type_name("NODE");
    app.add_flag("--reuse-name", settings.allowNameReuse,
                 "Join even if the name belongs to a failed or left Serf, Consul or Nomad agent");
    app.add_option("--bind", raw.binds,
                   "Where to listen, and the first to send from (0.0.0.0:7946); repeatable")
        ->type_name("IP:PORT");
    app.add_option("--advertise", settings.advertise, "What peers dial (chosen)")
        ->type_name("IP:PORT");
    app.add_option("--join", settings.seeds,
                   "A member, or _SERVICE._tcp.DOMAIN for all that DNS names; repeatable")
        ->type_name("[NAME/]HOST[:PORT]");
    app.add_flag("--merge", settings.allowMerge,
                 "Joins also where these are of several clusters, and makes one of them");
    declareNode(app, settings, raw);
    declareSecurity(app, settings, raw);
    app.add_option("--dialect", settings.app,
                   "What the cluster speaks; serf is Consul's and Nomad's too (auto)")
        ->type_name("auto|plain|serf");
    app.add_option("--tag", raw.tags,
                   "Add a tag; repeatable. The tag swimscope=VERSION is always added")
        ->type_name("KEY=VALUE");
    app.add_flag("--allow-server-tags", settings.allowServerTags,
                 "Accept role=consul or role=nomad, by which others take us for a server");
    app.add_option_function<std::string>(
        "--meta", [&raw](const std::string& text) { raw.meta = text; },
        "Send this metadata unchanged instead of tags (default: swimscope=VERSION)");
    app.add_option("--record", settings.stateFile,
                   "Keeps who was known from one start to the next; no keys and no messages")
        ->type_name("FILE");
    app.add_flag("--json", options.json, "One JSON object a line on standard output");
    app.footer(
        formatSubcommands() + "\n" + kKeyPrivacyNote +
        "Commands are read from standard input; type help to list them. The end of the input ends\n"
        "the program on a terminal; elsewhere it runs on until SIGINT or SIGTERM.");
}

base::Status readTagOptions(const RawNodeOptions& raw, session::LiveSettings& settings) {
    for (const std::string& pair : raw.tags) {
        const std::size_t equals = pair.find('=');
        if (equals == std::string::npos || equals == 0) {
            return base::Error{base::verbatim("--tag wants KEY=VALUE, \"" + pair + "\" is not")};
        }
        settings.tags[pair.substr(0, equals)] = pair.substr(equals + 1);
    }
    if (raw.meta) {
        settings.meta = base::toBytes(std::string_view(*raw.meta));
    }
    return {};
}

base::Status readTiming(const RawNodeOptions& raw, session::LiveSettings& settings) {
    static const std::map<std::string, swim::Timing> kNames{
        {"lan", swim::Timing::Lan}, {"wan", swim::Timing::Wan}, {"local", swim::Timing::Local}};
    const auto found = kNames.find(raw.timing);
    if (found == kNames.end()) {
        return base::Error{base::verbatim("there is no timing \"" + raw.timing +
                                          "\"; the timings are lan, wan and local")};
    }
    settings.timing = found->second;
    return {};
}

base::Status readNode(const RawNodeOptions& raw, session::LiveSettings& settings) {
    for (const std::string& bind : raw.binds) {
        settings.bind += (settings.bind.empty() ? "" : " ") + bind;
    }
    if (raw.protocol < 1 || raw.protocol > 5) {
        return base::Error{base::verbatim("the protocol version is 1 to 5, " +
                                          std::to_string(raw.protocol) + " is not")};
    }
    settings.protocolVersion = static_cast<std::uint8_t>(raw.protocol);
    if (!(raw.reclaimAfter >= 0 && raw.reclaimAfter <= 1e9)) {
        return base::Error{base::verbatim("--reclaim-after wants a number of seconds")};
    }
    settings.deadNodeReclaimTime =
        std::chrono::duration_cast<base::Duration>(std::chrono::duration<double>(raw.reclaimAfter));
    return {};
}

}  // namespace

ParsedNodeOptions parseNodeOptions(std::vector<std::string> arguments,
                                   const std::optional<std::string>& keysFromEnvironment) {
    CLI::App app("A member of a memberlist cluster without a screen.", "swimscope-node");
    NodeProgramOptions options;
    options.settings.mode = session::AccessMode::Join;
    options.settings.idleBackoff = true;
    options.settings.emitMetrics = false;
    RawNodeOptions raw;
    declare(app, options, raw);
    ParsedNodeOptions parsed;
    try {
        std::reverse(arguments.begin(), arguments.end());
        app.parse(std::move(arguments));
    } catch (const CLI::CallForHelp&) {
        parsed.output = app.help();
        return parsed;
    } catch (const CLI::CallForVersion& version) {
        parsed.output = std::string(version.what()) + "\n";
        return parsed;
    } catch (const CLI::ParseError& error) {
        return usageError<ParsedNodeOptions>(error.what());
    }
    auto keys = session::readKeySources(raw.keys, keysFromEnvironment);
    if (!keys) {
        return usageError<ParsedNodeOptions>(keys.error());
    }
    options.settings.keys = *std::move(keys);
    if (base::Status status = readTiming(raw, options.settings); !status) {
        return usageError<ParsedNodeOptions>(status.error());
    }
    if (base::Status status = readNode(raw, options.settings); !status) {
        return usageError<ParsedNodeOptions>(status.error());
    }
    if (base::Status status = readTagOptions(raw, options.settings); !status) {
        return usageError<ParsedNodeOptions>(status.error());
    }
    if (const auto checked = session::checkSettings(options.settings); !checked) {
        return usageError<ParsedNodeOptions>(checked.error());
    }
    parsed.options = std::move(options);
    return parsed;
}

}  // namespace swimscope::cli
