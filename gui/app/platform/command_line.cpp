#include "gui/app/platform/command_line.h"

#include <QFile>
#include <utility>

#include "engine/base/seed.h"
#include "engine/command_line/shared_options.h"
#include "engine/session/settings.h"
#include "gui/app/controllers/lab_controller.h"
#include "gui/models/common/text_format.h"

namespace swimscope::gui {
namespace {

using command_line::reject;
using command_line::rejectCombination;

constexpr int kDefaultDemoNodes = 5;
constexpr int kDefaultLabNodes = 20;
constexpr int kDefaultLiveNodes = 10;
constexpr int kMaxDemoNodes = 60;
constexpr int kMaxLabNodes = 10000;
constexpr int kMaxScreenshotDelaySeconds = 600;

/// Option values that select what to connect to.
struct ConnectionArguments {
    session::LiveSettings settings;
    std::vector<std::string> observe;
    bool tcpOnly = false;
    bool live = false;
    std::string profile;
    std::string recording;
    /// Empty if the option is absent or has no value.
    std::string demo;
    std::string simulate;
};

void addConnectionOptions(CLI::App& app, ConnectionArguments& given,
                          const command_line::EnvironmentKeys& keys) {
    app.add_option("recording", given.recording, "Open this recording instead of connecting")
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
    app.add_option("--demo", given.demo,
                   "Start a demo cluster of N nodes inside Swimscope (default: 5)")
        ->type_name("N")
        ->expected(0, 1);
    app.add_option("--simulate", given.simulate,
                   "Open a lab with N simulated nodes, a lab script or a saved run (default: 20)")
        ->type_name("N|FILE")
        ->expected(0, 1);
    command_line::addLive(app, given.live);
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
    app.add_option("--screenshot-after", start.screenshotDelaySeconds,
                   "Wait this long before taking the screenshots (default: 20)")
        ->type_name("SECONDS");
}

/// Returns the option's value as it was given, or `fallback` if the option is absent.
QString givenValue(const CLI::App& app, const std::string& option, const QString& fallback) {
    return app.count(option) > 0 ? QString::fromStdString(app[option]->results().back()) : fallback;
}

int readNodeCount(const std::string& option, const std::string& text, int fallback, int maximum) {
    const int count = text.empty() ? fallback : QString::fromStdString(text).toInt();
    command_line::checkRange(option, count, 1, maximum);
    return count;
}

/// Handles --simulate and --live, which exclude most connection options.
LabRequest readLab(const CLI::App& app, const ConnectionArguments& given) {
    rejectCombination(app, given.live ? "--live" : "--simulate",
                      {"--join", "--observe", "--demo", "--name", "--advertise", "--rate-limit",
                       "--expect", "--tag", "--meta", "--key", "--key-file", "--merge"});
    if (!given.live) {
        rejectCombination(app, "--simulate", {"--app", "--bind", "--label"});
    }
    LabRequest lab;
    lab.live = given.live;
    lab.bind = givenValue(app, "--bind", lab.bind);
    lab.label = givenValue(app, "--label", lab.label);
    lab.app = givenValue(app, "--app", lab.app);
    lab.timing = givenValue(app, "--timing", lab.timing);
    if (lab.app != QLatin1String("plain") && lab.app != QLatin1String("serf")) {
        reject("Invalid --app: expected one of plain, serf");
    }
    if (given.simulate.find_first_not_of("0123456789") == std::string::npos) {
        lab.nodes = readNodeCount("--simulate", given.simulate,
                                  lab.live ? kDefaultLiveNodes : kDefaultLabNodes, kMaxLabNodes);
    } else if (const QString error =
                   LabController::loadFile(QFile::decodeName(given.simulate.c_str()), lab);
               !error.isEmpty()) {
        reject(error.toStdString());
    }
    return lab;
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
    if (app.count("--demo") > 0) {
        settings.labNodes = readNodeCount("--demo", given.demo, kDefaultDemoNodes, kMaxDemoNodes);
    }
    return settings;
}

/// Rejects the options that a remote or attached session would ignore.
void checkRemoteOptions(const CLI::App& app, const ConnectionArguments& given) {
    for (const char* option : {"--via", "--attach", "--kube"}) {
        rejectCombination(app, option,
                          {"--demo", "--simulate", "--live", "--profile", "recording"});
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
        {"--join", "--observe", "--demo", "--simulate", "--live", "--name", "--bind", "--advertise",
         "--label", "--app", "--timing", "--tag", "--meta", "--merge"});
    if (given.tcpOnly && given.observe.empty() && !given.settings.remote.kube) {
        reject("--tcp-only requires --observe or --kube");
    }
    checkRemoteOptions(app, given);
    if (given.settings.remote.attach) {
        start.connection = toConnectionSettings(app, given.settings);
        start.connection->mode = AccessMode::Observe;
        start.connection->keys.clear();
        return;
    }
    if (app.count("recording") > 0) {
        rejectCombination(
            app, "recording",
            {"--join", "--observe", "--demo", "--simulate", "--live", "--profile", "--bind"});
        start.connection.emplace().recordingFile = QFile::decodeName(given.recording.c_str());
        if (!QFile::exists(start.connection->recordingFile)) {
            reject("Cannot open " + given.recording +
                   ": no such file. To connect to a cluster, "
                   "use --observe HOST[:PORT]");
        }
        return;
    }
    if (given.live || app.count("--simulate") > 0) {
        start.connection.emplace().lab = readLab(app, given);
        return;
    }
    const ConnectionSettings settings = readCluster(app, given);
    if (app.count("--profile") > 0) {
        start.profile = QString::fromStdString(given.profile).simplified();
        start.profileKeys = settings.keys;
        if (start.profile.isEmpty()) {
            reject("Invalid --profile: expected a profile name");
        }
    } else if (settings.labNodes > 0 || settings.hasSeeds() || app.count("--bind") > 0) {
        // --bind without --join starts a new cluster that other nodes can join.
        start.connection = settings;
    }
}

}  // namespace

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
