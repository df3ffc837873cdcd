#include "gui/app/platform/command_line.h"

#include <QFile>
#include <utility>

#include "engine/base/seed.h"
#include "engine/command_line/shared_options.h"
#include "engine/lab/limits.h"
#include "engine/session/settings.h"
#include "gui/models/common/text_format.h"

namespace swimscope::gui {
namespace {

using command_line::reject;
using command_line::rejectCombination;

constexpr int kMaxScreenshotDelaySeconds = 600;

/// Option values that select what to connect to.
struct ConnectionArguments {
    session::LiveSettings settings;
    std::vector<std::string> observe;
    bool tcpOnly = false;
    bool demo = false;
    std::string profile;
    std::string recording;
    /// Empty if the option is absent or has no value.
    std::string simulate;
    std::optional<std::uint64_t> seed;
};

void addConnectionOptions(CLI::App& app, ConnectionArguments& given,
                          const command_line::EnvironmentKeys& keys) {
    app.add_option("recording", given.recording,
                   "Open this recording, lesson or lab run instead of connecting")
        ->type_name("FILE");
    app.add_option("--observe", given.observe,
                   "Observe the cluster through this node without joining; repeatable")
        ->type_name("HOST[:PORT]");
    command_line::addTcpOnly(app, given.tcpOnly);
    command_line::addJoinOptions(app, given.settings);
    command_line::addClusterOptions(app, given.settings, keys);
    command_line::addRemoteOptions(app, given.settings.remote);
    command_line::addAttachOptions(app, given.settings.remote);
    app.add_option("--profile", given.profile,
                   "Connect with this saved profile and its keys from the system keyring")
        ->type_name("NAME");
    app.add_flag("--demo", given.demo, "Start a demo cluster on this host and join it");
    app.add_option("--simulate", given.simulate,
                   "Open the lab with N simulated nodes, a lesson or a saved run")
        ->type_name("N|FILE")
        ->expected(0, 1);
    app.add_option("--seed", given.seed, "Set the random seed of the lab")->type_name("N");
}

void addWordOption(CLI::App& app, const std::string& name, const std::vector<std::string>& words,
                   QString& word, const std::string& help) {
    command_line::addChoice(
        app, name, words,
        [words, &word](std::size_t index) { word = QString::fromStdString(words[index]); }, help);
}

void addWindowOptions(CLI::App& app, StartOptions& start) {
    addWordOption(app, "--theme", {"light", "dark", "system"}, start.theme, "Set the color theme");
    addWordOption(app, "--lang", {"en", "zh_CN", "system"}, start.language,
                  "Set the interface language");
    app.add_option_function<std::string>(
           "--screenshot",
           [&start](const std::string& path) {
               start.screenshotDirectory = QFile::decodeName(path.c_str());
           },
           "Save screenshots and a summary to this directory, then exit")
        ->type_name("DIRECTORY");
    app.add_option_function<std::string>(
           "--export-course",
           [&start](const std::string& path) {
               start.courseDirectory = QFile::decodeName(path.c_str());
           },
           "Save the lessons as HTML to this directory, then exit")
        ->type_name("DIRECTORY");
    app.add_option("--screenshot-after", start.screenshotDelaySeconds,
                   "Wait this long before taking the screenshots (default: 20)")
        ->type_name("SECONDS");
}

/// Returns the option's value as it was given, or `fallback` if the option is absent.
QString givenValue(const CLI::App& app, const std::string& option, const QString& fallback) {
    return app.count(option) > 0 ? QString::fromStdString(app[option]->results().back()) : fallback;
}

void rejectMissingFile(const std::string& path, const std::string& advice = {}) {
    if (!QFile::exists(QFile::decodeName(path.c_str()))) {
        reject("Cannot open " + path + ": no such file" + advice);
    }
}

/// Handles --simulate and a positional lab file, which exclude the connection options.
LabArguments readLab(const CLI::App& app, const ConnectionArguments& given) {
    const bool isPositional = app.count("--simulate") == 0;
    rejectCombination(app, isPositional ? "recording" : "--simulate",
                      {"--join", "--observe", "--demo", "--name", "--bind", "--advertise",
                       "--label", "--app", "--timing", "--rate-limit", "--expect", "--tag",
                       "--meta", "--key", "--key-file", "--merge"});
    const std::string& value = isPositional ? given.recording : given.simulate;
    LabArguments arguments;
    arguments.seed = given.seed;
    if (value.find_first_not_of("0123456789") != std::string::npos) {
        rejectMissingFile(value);
        arguments.file = QFile::decodeName(value.c_str());
    } else if (!value.empty()) {
        arguments.nodes = QString::fromStdString(value).toInt();
        command_line::checkRange("--simulate", *arguments.nodes, 1, lab::kMaxNodes);
    }
    return arguments;
}

/// Copies the values of the shared options into the settings of the connection dialog.
ConnectionSettings toConnectionSettings(const CLI::App& app, const session::LiveSettings& live) {
    ConnectionSettings settings;
    settings.mode = live.mode;
    for (const std::string& seed : base::splitAddresses(live.seeds)) {
        settings.seeds << QString::fromStdString(seed);
    }
    settings.allowMerge = live.allowMerge;
    settings.name = QString::fromStdString(live.name);
    settings.bind = QString::fromStdString(live.bind);
    settings.advertise = QString::fromStdString(live.advertise);
    settings.label = QString::fromStdString(live.label);
    settings.app = QString::fromStdString(live.app);
    settings.expectedNodes = live.expectedNodes;
    settings.rateLimit = live.rateLimit;
    settings.timing = givenValue(app, "--timing", settings.timing);
    settings.meta = givenValue(app, "--meta", settings.meta);
    settings.via = RemoteCommand::approved(QString::fromStdString(live.remote.via));
    settings.kube = live.remote.kube;
    settings.allowUpload = live.remote.allowUpload;
    settings.remoteKeyFile = QString::fromStdString(live.remote.keyFile);
    settings.keyFile = QByteArray::fromStdString(live.keyFile);
    settings.attach = live.remote.attach;
    for (const base::Bytes& key : live.keys) {
        settings.keys << toByteArray(key);
    }
    for (const auto& [key, value] : live.tags) {
        settings.tags.insert(QString::fromStdString(key), QString::fromStdString(value));
    }
    return settings;
}

ConnectionSettings readCluster(const CLI::App& app, const ConnectionArguments& given) {
    session::LiveSettings live = given.settings;
    if (given.observe.empty() && !live.remote.kube) {
        live.mode = AccessMode::Join;
    } else if (given.tcpOnly) {
        live.mode = AccessMode::ObserveTcp;
    } else {
        live.mode = AccessMode::Observe;
    }
    live.seeds.insert(live.seeds.end(), given.observe.begin(), given.observe.end());
    if (live.mode == AccessMode::Join && (live.app == "alertmanager" || live.app == "dskit")) {
        reject("--app " + live.app + " requires --observe");
    }
    // The connection dialog asks for confirmation of a server tag.
    live.allowServerTags = true;
    if (const auto checked = session::checkSettings(live); !checked) {
        reject(checked.error());
    }
    ConnectionSettings settings = toConnectionSettings(app, live);
    settings.isDemo = given.demo;
    return settings;
}

/// Rejects the options that a remote or attached session would ignore.
void checkRemoteOptions(const CLI::App& app, const ConnectionArguments& given) {
    for (const char* option : {"--via", "--attach", "--kube"}) {
        rejectCombination(app, option, {"--demo", "--simulate", "--profile", "recording"});
    }
    rejectCombination(
        app, "--attach",
        {"--join", "--observe", "--name", "--bind", "--advertise", "--label", "--app", "--timing",
         "--tag", "--meta", "--merge", "--key", "--key-file", "--remote-key-file", "--rate-limit"});
    rejectCombination(app, "--kube", {"--join", "--observe", "--via", "--attach"});
    if (app.count("--via") == 0) {
        return;
    }
    const QString via = QString::fromStdString(given.settings.remote.via).trimmed();
    if (via.isEmpty() || via.size() > RemoteCommand::kMaxLength) {
        reject("Invalid --via: expected a command of 1 to " +
               std::to_string(RemoteCommand::kMaxLength) + " characters");
    }
    if (app.count("--observe") + app.count("--join") + app.count("--bind") +
            app.count("--attach") ==
        0) {
        reject("--via requires --observe, --join or --attach");
    }
}

void readConnection(const CLI::App& app, const ConnectionArguments& given, StartOptions& start) {
    rejectCombination(app, "--demo", {"--join", "--observe"});
    rejectCombination(app, "--observe", {"--join"});
    rejectCombination(
        app, "--profile",
        {"--join", "--observe", "--demo", "--simulate", "--name", "--bind", "--advertise",
         "--label", "--app", "--timing", "--tag", "--meta", "--merge"});
    if (given.tcpOnly && given.observe.empty() && !given.settings.remote.kube) {
        reject("--tcp-only requires --observe or --kube");
    }
    checkRemoteOptions(app, given);
    rejectCombination(app, "recording",
                      {"--join", "--observe", "--demo", "--simulate", "--profile", "--bind"});
    if (app.count("--simulate") > 0 || isLabFile(given.recording)) {
        start.lab = readLab(app, given);
        return;
    }
    if (given.seed) {
        reject("--seed requires --simulate");
    }
    if (given.settings.remote.attach) {
        start.connection = toConnectionSettings(app, given.settings);
        start.connection->mode = AccessMode::Observe;
        start.connection->keys.clear();
        return;
    }
    if (app.count("recording") > 0) {
        rejectMissingFile(given.recording, ". To connect to a cluster, use --observe HOST[:PORT]");
        start.connection.emplace().recordingFile = QFile::decodeName(given.recording.c_str());
        return;
    }
    const ConnectionSettings settings = readCluster(app, given);
    if (app.count("--profile") > 0) {
        start.profile = QString::fromStdString(given.profile).simplified();
        start.profileKeys = settings.keys;
        if (start.profile.isEmpty()) {
            reject("Invalid --profile: expected a profile name");
        }
    } else if (settings.isDemo || settings.hasSeeds() || app.count("--bind") > 0) {
        // --bind without --join starts a new cluster that other nodes can join.
        start.connection = settings;
    }
}

}  // namespace

bool isLabFile(const std::string& path) {
    return path.ends_with(".demo") || path.ends_with(".run");
}

command_line::Parsed<StartOptions> parseCommandLine(command_line::Arguments arguments,
                                                    const command_line::EnvironmentKeys& keys) {
    CLI::App app("Monitor and diagnose memberlist (SWIM) gossip clusters.", "swimscope");
    StartOptions start;
    ConnectionArguments given;
    command_line::addVersion(app);
    addConnectionOptions(app, given, keys);
    addWindowOptions(app, start);
    app.footer(command_line::kKeyPrivacyNote);
    return command_line::parse(app, std::move(arguments), start, [&] {
        command_line::checkRange("--screenshot-after", start.screenshotDelaySeconds, 1,
                                 kMaxScreenshotDelaySeconds);
        readConnection(app, given, start);
    });
}

}  // namespace swimscope::gui
