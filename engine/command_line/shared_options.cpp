#include "engine/command_line/shared_options.h"

#include <algorithm>
#include <memory>

#include "engine/base/duration_parser.h"
#include "engine/diagnosis/limits.h"
#include "engine/session/key_sources.h"
#include "engine/session/remote/kube/kube_target.h"
#include "engine/session/settings.h"

namespace swimscope::command_line {

namespace {

[[noreturn]] void rejectValue(const std::string& option, const std::string& value,
                              const std::string& expected) {
    reject("Invalid " + option + " \"" + base::printable(base::truncateText(value, 80)) +
           "\": expected " + expected);
}

base::Duration parsePositiveDuration(const std::string& option, const std::string& text) {
    const auto duration = base::parseDuration(text);
    if (!duration || *duration <= base::Duration{}) {
        rejectValue(option, text, "a duration such as 500ms, 5s or 1m");
    }
    return *duration;
}

std::string joinChoices(const std::vector<std::string>& choices, const char* separator) {
    std::string text;
    for (const std::string& choice : choices) {
        text += (text.empty() ? "" : separator) + choice;
    }
    return text;
}

void addKeys(CLI::App& app, std::vector<base::Bytes>& keys, EnvironmentKeys environment) {
    const auto sources = std::make_shared<session::KeySources>();
    // A repeatable option must take exactly one value, or it would consume a following address.
    app.add_option("--key", sources->keys,
                   "Use this gossip key (base64 or hex); repeatable, primary key first")
        ->type_name("KEY")
        ->allow_extra_args(false);
    app.add_option_function<std::string>(
           "--key-file", [sources](const std::string& path) { sources->file = path; },
           "Read gossip keys from a file: one per line, a Serf or Consul keyring, or a "
           "configuration file")
        ->type_name("FILE");
    app.callback([&keys, sources, environment = std::move(environment)] {
        auto read = session::readKeySources(*sources, environment);
        if (!read) {
            reject(read.error());
        }
        keys = *std::move(read);
    });
}

void addTiming(CLI::App& app, std::optional<swim::Timing>& timing) {
    static constexpr swim::Timing kPresets[] = {swim::Timing::Lan, swim::Timing::Wan,
                                                swim::Timing::Local};
    addChoice(
        app, "--timing", {"lan", "wan", "local"},
        [&timing](std::size_t index) { timing = kPresets[index]; },
        "Set the timing preset, which should match the cluster's (default: as measured in Observe "
        "mode, otherwise lan)");
}

void addTags(CLI::App& app, apps::Tags& tags) {
    const auto store = [&tags](const std::vector<std::string>& values) {
        for (const std::string& pair : values) {
            const std::size_t equals = pair.find('=');
            if (equals == std::string::npos || equals == 0) {
                rejectValue("--tag", pair, "KEY=VALUE");
            }
            tags[pair.substr(0, equals)] = pair.substr(equals + 1);
        }
    };
    app.add_option_function<std::vector<std::string>>(
           "--tag", store, "Add a tag; repeatable. The tag swimscope=VERSION is always added")
        ->type_name("KEY=VALUE");
}

}  // namespace

void addClusterOptions(CLI::App& app, session::LiveSettings& settings,
                       EnvironmentKeys environment) {
    addKeys(app, settings.keys, std::move(environment));
    app.add_option("--label", settings.label, "Set the cluster label (default: none)")
        ->type_name("TEXT");
    app.add_option("--app", settings.app,
                   "Set the application; use serf for Consul and Nomad, and dskit for Loki, Mimir "
                   "and Tempo (default: auto)")
        ->type_name("auto|plain|serf|alertmanager|dskit");
    app.add_option("--bind", settings.bind,
                   "Listen on this address; repeatable for a node, which sends from the first "
                   "(default: 0.0.0.0:7946 for a node, otherwise any address and port)")
        ->type_name("IP:PORT")
        ->join(' ');
    app.get_option("--key-file")->each([&settings](const std::string& path) {
        settings.keyFile = path;
    });
    app.add_option("--advertise", settings.advertise,
                   "Set the address at which nodes can reach this host (default: auto-detect)")
        ->type_name("IP:PORT");
    const auto storeRateLimit = [&settings](const std::string& text) {
        const auto rate = session::parseByteRate(text);
        if (!rate) {
            rejectValue("--rate-limit", text, "bytes per second, such as 64k or 1.5M");
        }
        if (!session::checkRateLimit(*rate)) {
            rejectValue("--rate-limit", text, "1k to 100G bytes per second");
        }
        settings.rateLimit = *rate;
    };
    app.add_option_function<std::string>(
           "--rate-limit", storeRateLimit,
           "Limit polls and probes to this many bytes per second (default: 256k)")
        ->type_name("RATE");
    const auto storeExpected = [&settings](int count) {
        checkRange("--expect", count, 1, static_cast<int>(diagnosis::kMaxTracked));
        settings.expectedNodes = static_cast<std::uint32_t>(count);
    };
    app.add_option_function<int>("--expect", storeExpected,
                                 "Report a finding if fewer nodes are alive (default: no minimum)")
        ->type_name("N");
}

void addRemoteOptions(CLI::App& app, session::RemoteSettings& settings) {
    const auto storeVia = [&settings](const std::string& command) {
        // An unset shell variable must not make the session contact this host's network.
        if (command.empty()) {
            rejectValue("--via", command, "a command such as 'ssh bastion'");
        }
        settings.via = command;
    };
    app.add_option_function<std::string>(
           "--via", storeVia,
           "Run the engine on another host through this command, such as 'ssh bastion' "
           "(default: this host)")
        ->type_name("COMMAND");
    const auto kube = [&settings]() -> session::KubeSettings& {
        return settings.kube ? *settings.kube : settings.kube.emplace();
    };
    const auto storeTarget = [kube, &app](const std::string& text) {
        rejectCombination(app, "--kube", {"--via"});
        if (const auto target = session::remote::parseKubeTarget(text); !target) {
            reject(target.error());
        }
        kube().target = text;
    };
    app.add_option_function<std::string>("--kube", storeTarget,
                                         "Connect to the pods of [NAMESPACE/]KIND/NAME[:PORT] with "
                                         "kubectl; KIND is svc, sts or pod")
        ->type_name("TARGET");
    const auto storeContext = [kube](const std::string& name) {
        // An unset shell variable must not select another cluster.
        if (name.empty()) {
            rejectValue("--kube-context", name, "the name of a context");
        }
        kube().context = name;
    };
    app.add_option_function<std::string>(
           "--kube-context", storeContext,
           "Use this context of kubectl (default: the current context)")
        ->type_name("NAME")
        ->needs("--kube");
    app.add_flag_callback(
           "--kube-debug", [kube] { kube().allowDebugContainer = true; },
           "Add one debug container if no pod has a shell and a writable folder (default: ask)")
        ->needs("--kube");
    app.add_option_function<std::string>(
           "--kube-image", [kube](const std::string& image) { kube().image = image; },
           "Use this image, which needs a shell, for the debug container (default: busybox)")
        ->type_name("IMAGE")
        ->needs("--kube");
    const auto requireRemoteHost = [&app](CLI::Option* option) {
        option->each([&app, option](const std::string&) {
            if (app.count("--via") + app.count("--kube") == 0) {
                reject(option->get_name() + " requires --via or --kube");
            }
        });
    };
    requireRemoteHost(app.add_flag(
        "--upload", settings.allowUpload,
        "Copy swimscope-node to the remote host or pod if it is missing there (default: ask)"));
    requireRemoteHost(app.add_option("--remote-key-file", settings.keyFile,
                                     "Read gossip keys from this file on the remote host")
                          ->type_name("PATH"));
}

void addAttachOptions(CLI::App& app, session::RemoteSettings& settings) {
    const auto attach = [&settings]() -> session::AttachSettings& {
        return settings.attach ? *settings.attach : settings.attach.emplace();
    };
    app.add_option_function<std::string>(
           "--attach", [attach](const std::string& cluster) { attach().cluster = cluster; },
           "Show this cluster of a running 'swimscope-node serve' instead of polling it")
        ->type_name("CLUSTER");
    app.add_option_function<std::string>(
           "--socket", [attach](const std::string& path) { attach().socket = path; },
           std::string("Attach through this socket (default: ") + session::kDefaultServiceSocket +
               ")")
        ->type_name("FILE")
        ->needs("--attach");
    const auto storeHistory = [attach](const std::string& text) {
        attach().history = parsePositiveDuration("--history", text);
    };
    app.add_option_function<std::string>(
           "--history", storeHistory,
           "Download this much of the service's history, such as 72h (default: 24h)")
        ->type_name("TIME")
        ->needs("--attach");
}

void addJoinOptions(CLI::App& app, session::LiveSettings& settings) {
    app.add_option("--join", settings.seeds,
                   "Join through this seed, or through the DNS SRV records of "
                   "_SERVICE._tcp.DOMAIN; repeatable")
        ->type_name("[NAME/]HOST[:PORT]");
    app.add_flag("--merge", settings.allowMerge,
                 "Join even if the seeds belong to separate clusters, which merges them");
    app.add_option("--name", settings.name, "Set the local node's name (default: swimscope-HOST)")
        ->type_name("NODE");
    addTiming(app, settings.timing);
    addTags(app, settings.tags);
    app.add_option_function<std::string>(
        "--meta",
        [&settings](const std::string& text) {
            settings.meta = base::toBytes(std::string_view(text));
        },
        "Send this metadata unchanged instead of tags (default: swimscope=VERSION)");
}

void addAdvancedOptions(CLI::App& app, session::LiveSettings& settings) {
    app.add_flag("--skip-inbound-label-check", settings.skipInboundLabelCheck,
                 "Expect incoming traffic without a label, for use behind a proxy that removes it");
    addChoice(
        app, "--protocol", {"1", "2", "3", "4", "5"},
        [&settings](std::size_t index) {
            settings.protocolVersion = static_cast<std::uint8_t>(index + 1);
        },
        "Set the memberlist protocol version (default: 2)");
    app.add_option("--dns-config", settings.dnsConfig,
                   "Read the DNS server from this file (default: /etc/resolv.conf)")
        ->type_name("FILE");
}

void addJson(CLI::App& app, bool& json) {
    app.add_flag("--json", json, "Print one JSON object per line");
}

void addShowAll(CLI::App& app, bool& showAll) {
    app.add_flag("--all", showAll, "List every node and finding (default: fewer than 100 lines)");
}

void addTcpOnly(CLI::App& app, bool& tcpOnly) {
    app.add_flag("--tcp-only", tcpOnly, "Observe over TCP only and do not measure RTT");
}

void addVersion(CLI::App& app) {
    app.set_version_flag("--version", app.get_name() + " " + SWIMSCOPE_VERSION);
}

void addDuration(CLI::App& app, const std::string& name, std::optional<base::Duration>& duration,
                 const std::string& help) {
    const auto store = [name, &duration](const std::string& text) {
        duration = parsePositiveDuration(name, text);
    };
    app.add_option_function<std::string>(name, store, help)->type_name("TIME");
}

CLI::Option* addChoice(CLI::App& app, const std::string& name, std::vector<std::string> choices,
                       std::function<void(std::size_t)> store, const std::string& help) {
    const auto select = [=](const std::string& value) {
        const auto found = std::find(choices.begin(), choices.end(), value);
        if (found == choices.end()) {
            rejectValue(name, value, "one of " + joinChoices(choices, ", "));
        }
        store(static_cast<std::size_t>(found - choices.begin()));
    };
    return app.add_option_function<std::string>(name, select, help)
        ->type_name(joinChoices(choices, "|"));
}

}  // namespace swimscope::command_line
