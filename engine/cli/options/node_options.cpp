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

void declareSecurityOptions(CLI::App& app, session::LiveSettings& settings, RawNodeOptions& raw) {
    declareKeyOptions(app, raw.keys);
    app.add_flag_callback(
        "--no-verify-incoming", [&settings] { settings.verifyIncoming = false; },
        "Accept unencrypted traffic, for enabling encryption on a running cluster");
    app.add_flag_callback(
        "--no-verify-outgoing", [&settings] { settings.verifyOutgoing = false; },
        "Send unencrypted traffic, for enabling encryption on a running cluster");
    app.add_option("--label", settings.label, "Set the cluster label (default: none)");
    app.add_flag("--skip-inbound-label-check", settings.skipInboundLabelCheck,
                 "Expect incoming traffic without a label, for use behind a proxy that removes it");
    app.add_option("--allow", settings.allow,
                   "Accept only nodes in this network; repeatable (default: any network)")
        ->type_name("ADDRESS/PREFIX");
}

void declareNodeOptions(CLI::App& app, session::LiveSettings& settings, RawNodeOptions& raw) {
    app.add_option("--timing", raw.timing,
                   "Set the timing preset, which should match the cluster's (default: lan)")
        ->type_name("lan|wan|local");
    app.add_option("--protocol", raw.protocol, "Set the memberlist protocol version (default: 2)")
        ->type_name("1|2|3|4|5");
    app.add_option("--udp-buffer-size", settings.udpBufferSize,
                   "Set the maximum UDP packet size (default: 1400)")
        ->type_name("BYTES");
    app.add_flag_callback(
        "--no-compression", [&settings] { settings.compression = false; },
        "Disable compression of outgoing messages");
    app.add_option(
           "--reclaim-after", raw.reclaimAfter,
           "Allow a new address to take a dead node's name after this time (default: never)")
        ->type_name("SECONDS");
    app.add_flag("--require-node-names", settings.requireNodeNames,
                 "Require a node name for every destination; give seeds as NAME/HOST:PORT");
    app.add_flag_callback(
        "--no-tcp-pings", [&settings] { settings.tcpPings = false; }, "Disable fallback TCP pings");
    app.add_option("--no-tcp-pings-to", settings.noTcpPingsTo,
                   "Disable fallback TCP pings to this node; repeatable")
        ->type_name("NODE");
    app.add_option("--dns-config", settings.dnsConfig,
                   "Read the DNS server for seeds from this file (default: /etc/resolv.conf)")
        ->type_name("FILE");
}

constexpr std::size_t kSubcommandWidth = 14;

/// Returns the list of subcommands and their descriptions for the help footer.
std::string formatSubcommands() {
    std::string text = "Commands (run swimscope-node COMMAND --help for details):\n";
    for (const Subcommand& subcommand : kSubcommands) {
        text += "  " + std::string(subcommand.name);
        text.append(kSubcommandWidth -
                        std::min(std::string_view(subcommand.name).size(), kSubcommandWidth - 1),
                    ' ');
        text += std::string(subcommand.description) + "\n";
    }
    return text;
}

void declareAllOptions(CLI::App& app, NodeProgramOptions& options, RawNodeOptions& raw) {
    session::LiveSettings& settings = options.settings;
    app.set_version_flag("--version", std::string("swimscope-node ") + SWIMSCOPE_VERSION);
    app.add_option("--name", settings.name, "Set the local node's name (default: swimscope-HOST)")
        ->type_name("NODE");
    app.add_flag("--reuse-name", settings.allowNameReuse,
                 "Join even if the name belongs to a failed or left Serf, Consul or Nomad agent");
    app.add_option("--bind", raw.binds,
                   "Listen on this address; repeatable, the first is also used for sending "
                   "(default: 0.0.0.0:7946)")
        ->type_name("IP:PORT");
    app.add_option("--advertise", settings.advertise,
                   "Advertise this address to peers (default: auto-detect)")
        ->type_name("IP:PORT");
    app.add_option("--join", settings.seeds,
                   "Join through this seed, or through the DNS SRV records of "
                   "_SERVICE._tcp.DOMAIN; repeatable")
        ->type_name("[NAME/]HOST[:PORT]");
    app.add_flag("--merge", settings.allowMerge,
                 "Join even if the seeds belong to separate clusters, which merges them");
    declareNodeOptions(app, settings, raw);
    declareSecurityOptions(app, settings, raw);
    app.add_option("--app", settings.app,
                   "Set the cluster's application; use serf for Consul and Nomad (default: auto)")
        ->type_name("auto|plain|serf");
    app.add_option("--tag", raw.tags,
                   "Add a tag; repeatable. The tag swimscope=VERSION is always added")
        ->type_name("KEY=VALUE");
    app.add_flag(
        "--allow-server-tags", settings.allowServerTags,
        "Allow role=consul and role=nomad, which make agents treat the local node as a server");
    app.add_option_function<std::string>(
        "--meta", [&raw](const std::string& text) { raw.meta = text; },
        "Send this metadata unchanged instead of tags (default: swimscope=VERSION)");
    app.add_option("--state-file", settings.stateFile,
                   "Save known nodes to this file and restore them at startup; keys and messages "
                   "are not saved")
        ->type_name("FILE");
    app.add_flag("--json", options.json, "Print one JSON object per line");
    app.footer(formatSubcommands() + "\n" + kKeyPrivacyNote + "\n" +
               "Console commands are read from standard input; type help to list them. End of "
               "input exits\n"
               "the program on a terminal. Otherwise, the program runs until SIGINT or SIGTERM.");
}

base::Status readTagOptions(const RawNodeOptions& raw, session::LiveSettings& settings) {
    for (const std::string& pair : raw.tags) {
        const std::size_t equals = pair.find('=');
        if (equals == std::string::npos || equals == 0) {
            return base::Error{
                base::verbatim("Invalid --tag \"" + pair + "\": expected KEY=VALUE")};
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
        return base::Error{
            base::verbatim("Invalid --timing \"" + raw.timing + "\": expected lan, wan or local")};
    }
    settings.timing = found->second;
    return {};
}

base::Status readNodeSettings(const RawNodeOptions& raw, session::LiveSettings& settings) {
    for (const std::string& bind : raw.binds) {
        settings.bind += (settings.bind.empty() ? "" : " ") + bind;
    }
    if (raw.protocol < 1 || raw.protocol > 5) {
        return base::Error{base::verbatim("Invalid --protocol " + std::to_string(raw.protocol) +
                                          ": expected 1 to 5")};
    }
    settings.protocolVersion = static_cast<std::uint8_t>(raw.protocol);
    if (!(raw.reclaimAfter >= 0 && raw.reclaimAfter <= 1e9)) {
        return base::Error{base::verbatim("Invalid --reclaim-after: expected a number of seconds")};
    }
    settings.deadNodeReclaimTime =
        std::chrono::duration_cast<base::Duration>(std::chrono::duration<double>(raw.reclaimAfter));
    return {};
}

}  // namespace

ParsedNodeOptions parseNodeOptions(std::vector<std::string> arguments,
                                   const std::optional<std::string>& keysFromEnvironment) {
    CLI::App app("Run a headless memberlist node, or inspect a cluster without joining it.",
                 "swimscope-node");
    NodeProgramOptions options;
    options.settings.mode = session::AccessMode::Join;
    options.settings.idleBackoff = true;
    options.settings.emitMetrics = false;
    RawNodeOptions raw;
    declareAllOptions(app, options, raw);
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
    if (base::Status status = readNodeSettings(raw, options.settings); !status) {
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
