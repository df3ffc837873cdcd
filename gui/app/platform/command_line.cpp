#include "gui/app/platform/command_line.h"

#include <QCoreApplication>
#include <QFile>
#include <utility>

#include "engine/common/base/seed.h"
#include "engine/monitor/diagnosis/product/product_list.h"
#include "engine/monitor/session/settings/settings.h"
#include "engine/programs/options/field_options.h"
#include "engine/programs/options/shared_options.h"
#include "engine/simulator/lab/limits.h"
#include "gui/models/common/engine_text.h"

namespace swimscope::gui {
namespace {

using options::reject;
using options::rejectCombination;

constexpr int kMaxScreenshotDelaySeconds = 600;

/// The values of the options that open a profile or the lab.
struct ConnectionArguments {
    std::string profile;
    /// Empty if the option is absent or has no value.
    std::string simulate;
    std::optional<std::uint64_t> seed;
};

void addConnectionOptions(CLI::App& app, ConnectionArguments& given,
                          options::GivenSettings& settings) {
    options::addSeedOption(app, settings, "--observe",
                           "Observe the cluster through this node without joining; repeatable");
    options::addSettingOptions(app, settings);
    app.add_option("--profile", given.profile,
                   "Connect with this saved profile and its keys from the system keyring; other "
                   "options override its settings")
        ->type_name("NAME");
    app.add_option("--simulate", given.simulate,
                   "Open the lab with N simulated nodes, a lesson or a saved run")
        ->type_name("N|FILE")
        ->expected(0, 1);
    app.add_option("--seed", given.seed, "Set the random seed of the lab")->type_name("N");
}

void addWordOption(CLI::App& app, const std::string& name, const std::vector<std::string>& words,
                   QString& word, const std::string& help) {
    options::addChoice(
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

void rejectMissingFile(const std::string& path, const std::string& advice = {}) {
    if (!QFile::exists(QFile::decodeName(path.c_str()))) {
        reject("Cannot open " + path + ": no such file" + advice);
    }
}

/// Returns the name of the first option that sets a setting other than `exceptKey`, or an empty
/// string.
std::string findSettingOption(const options::GivenSettings& settings,
                              std::string_view exceptKey = {}) {
    for (const session::Setting& setting : session::settingTable()) {
        if (settings.values.contains(setting.key) && setting.key != exceptKey) {
            return settings.nameOption(setting);
        }
    }
    return {};
}

/// Handles --simulate and a positional lab file. No setting applies to the lab.
LabArguments readLab(const CLI::App& app, const ConnectionArguments& given,
                     const options::GivenSettings& settings) {
    const bool isPositional = app.count("--simulate") == 0;
    const std::string name = isPositional ? "recording" : "--simulate";
    rejectCombination(app, name, {"--profile", "--agent-config"});
    if (const std::string other = findSettingOption(settings, isPositional ? "file" : "");
        !other.empty()) {
        reject("Cannot combine " + name + " with " + other);
    }
    const std::string& value = isPositional ? settings.values.at("file").front() : given.simulate;
    LabArguments arguments;
    arguments.seed = given.seed;
    if (value.find_first_not_of("0123456789") != std::string::npos) {
        rejectMissingFile(value);
        arguments.file = QFile::decodeName(value.c_str());
    } else if (!value.empty()) {
        arguments.nodes = QString::fromStdString(value).toInt();
        options::checkRange("--simulate", *arguments.nodes, 1, lab::kMaxNodes);
    }
    return arguments;
}

base::Status applyOptions(const options::GivenSettings& given, ConnectionSettings& settings) {
    if (given.values.contains("seeds")) {
        settings.mode = given.seedOption == "--join" ? AccessMode::Join : AccessMode::Observe;
    }
    if (base::Status status = given.applyTo(settings); !status) {
        return status;
    }
    settings.seeds = base::splitAddresses(settings.seeds);
    if (given.values.contains("via") || given.values.contains("kube")) {
        settings.approveCommand();
    }
    const bool canJoin = diagnosis::knownProducts().find(settings.app).traits().join.isUseful;
    if (settings.mode == AccessMode::Join && !canJoin) {
        return base::Error{base::verbatim("--app " + settings.app + " requires --observe")};
    }
    return {};
}

void checkFileOptions(const ConnectionSettings& settings) {
    const std::string& path = settings.file()->path;
    if (path != "-") {
        rejectMissingFile(path, ". To connect to a cluster, use --observe HOST[:PORT]");
    }
    if (const auto security = session::makeSecurity(settings.keys, settings.label); !security) {
        reject(security.error().text);
    }
}

/// Returns nullopt if the options select no connection.
std::optional<ConnectionSettings> readCluster(const CLI::App& app,
                                              const options::GivenSettings& given) {
    const bool observesSeeds = given.values.contains("seeds") && given.seedOption != "--join";
    if (app.count("--tcp-only") > 0 && !observesSeeds && app.count("--kube") == 0) {
        reject("--tcp-only requires --observe or --kube");
    }
    ConnectionSettings settings;
    if (given.values.contains("kube")) {
        settings.mode = AccessMode::Observe;
    }
    options::rejectIfFailed(applyOptions(given, settings));
    if (settings.file()) {
        checkFileOptions(settings);
        return settings;
    }
    // --bind without --join starts a new cluster that other nodes can join.
    const bool hasTarget = settings.hasSeeds() || settings.attach() || settings.isDemo();
    if (!hasTarget && app.count("--bind") == 0) {
        if (const std::string option = findSettingOption(given); !option.empty()) {
            reject(option + " requires a connection, such as --observe HOST[:PORT]");
        }
        return std::nullopt;
    }
    session::LiveSettings trial = settings;
    // The connection dialog asks for confirmation of a server tag.
    trial.allowServerTags = true;
    if (const auto checked = session::checkSettings(std::move(trial)); !checked) {
        reject(checked.error().text);
    }
    return settings;
}

void readConnection(const CLI::App& app, const ConnectionArguments& given, StartOptions& start) {
    const auto file = start.settings.values.find("file");
    if (app.count("--simulate") > 0 ||
        (file != start.settings.values.end() && isLabFile(file->second.front()))) {
        start.lab = readLab(app, given, start.settings);
        return;
    }
    if (given.seed) {
        reject("--seed requires --simulate");
    }
    rejectCombination(app, "--observe", {"--join"});
    if (app.count("--profile") == 0) {
        start.connection = readCluster(app, start.settings);
        return;
    }
    rejectCombination(app, "--join", {"--tcp-only"});
    start.profile = QString::fromStdString(given.profile).simplified();
    if (start.profile.isEmpty()) {
        reject("Invalid --profile: expected a profile name");
    }
}

}  // namespace

bool isLabFile(const std::string& path) {
    return path.ends_with(".demo") || path.ends_with(".run");
}

options::Parsed<StartOptions> parseCommandLine(options::Arguments arguments,
                                               const options::EnvironmentKeys& keys) {
    CLI::App app("Monitor and diagnose memberlist (SWIM) gossip clusters.", "swimscope");
    StartOptions start;
    ConnectionArguments given;
    options::addVersion(app);
    start.settings = {session::SettingRoute::Gui, keys};
    addConnectionOptions(app, given, start.settings);
    addWindowOptions(app, start);
    app.footer(options::kKeyPrivacyNote);
    const options::CommandHelp help{
        .examples = {"--demo", "--observe 10.0.0.5:7946"},
        .commonOptions = {"--observe", "--join", "--agent-config", "--key-file", "--label", "--via",
                          "--kube", "--profile", "--demo", "--lang"},
        .frontEnd = options::CommandHelp::FrontEnd::Gui};
    return options::parse(app, help, std::move(arguments), start, [&] {
        options::checkRange("--screenshot-after", start.screenshotDelaySeconds, 1,
                            kMaxScreenshotDelaySeconds);
        readConnection(app, given, start);
        // A profile or an earlier session can supply the files of --proto-type.
        if (start.settings.values.contains("proto")) {
            options::loadGivenSchema(start.settings);
        }
    });
}

QString loadProfile(const ProfileStore& store, const StartOptions& options,
                    ClusterProfile& profile) {
    QString error;
    const ClusterProfile* saved = store.findByName(options.profile, error);
    if (saved == nullptr) {
        return error;
    }
    profile = *saved;
    if (const base::Status status = applyOptions(options.settings, profile.settings); !status) {
        return translatePhrase(status.error().phrase());
    }
    // The other settings of the profile might not apply to the new source.
    if (profile.settings.source.index() != saved->settings.source.index()) {
        return QCoreApplication::translate(
                   "CommandLine",
                   "Cannot combine %1 with profile “%2”, which connects in another way")
            .arg(QString::fromStdString(findSettingOption(options.settings)), saved->name);
    }
    return {};
}

}  // namespace swimscope::gui
