#include "gui/app/platform/command_line.h"

#include <QCommandLineParser>
#include <QCoreApplication>
#include <QFile>
#include <utility>

#include "engine/session/key_sources.h"
#include "gui/app/controllers/lab_controller.h"
#include "gui/models/common/engine_text.h"
#include "gui/models/common/text_format.h"
#include "gui/pages/connect/connection_fields.h"

namespace swimscope::gui {
namespace {

constexpr int kMaxDemoNodes = 200;
constexpr int kMaxLabNodes = 10000;
constexpr int kMaxScreenshotDelaySeconds = 600;

struct CommandLine {
    Q_DECLARE_TR_FUNCTIONS(CommandLine)
};

struct Options {
    QCommandLineOption join{
        "join", CommandLine::tr("Join the cluster through this seed; repeatable."), "address"};
    QCommandLineOption merge{
        "merge",
        CommandLine::tr(
            "Join even if the seeds belong to separate clusters. This merges the clusters.")};
    QCommandLineOption tcpOnly{
        "tcp-only",
        CommandLine::tr("With --observe, poll over TCP only and do not ping over UDP.")};
    QCommandLineOption observe{
        "observe",
        CommandLine::tr("Observe the cluster through this node without joining; repeatable."),
        "address"};
    QCommandLineOption demo{
        "demo", CommandLine::tr("Start a demo cluster of N nodes inside Swimscope (default: 5)."),
        "N"};
    QCommandLineOption simulate{
        "simulate",
        CommandLine::tr(
            "Open a lab with N simulated nodes (default: 20), or open a lab script or saved run."),
        "N|file"};
    QCommandLineOption live{
        "live",
        CommandLine::tr("Run the lab on loopback sockets so that external nodes can join.")};
    QCommandLineOption profile{
        "profile",
        CommandLine::tr("Connect with this saved profile and its keys from the system keyring."),
        "name"};
    QCommandLineOption name{
        {"name", "node-name"}, CommandLine::tr("Set the local node's name."), "name"};
    QCommandLineOption bind{
        "bind", CommandLine::tr("Listen on this address (default: 0.0.0.0:7946)."), "ip:port"};
    QCommandLineOption advertise{
        "advertise", CommandLine::tr("Advertise this address to peers (default: auto-detect)."),
        "ip:port"};
    QCommandLineOption label{"label", CommandLine::tr("Set the cluster label (default: none)."),
                             "label"};
    QCommandLineOption key{
        "key",
        CommandLine::tr("Use this gossip key (base64 or hex); repeatable, primary key first. Other "
                        "users of this host can see it in the process list. Use --key-file or "
                        "SWIMSCOPE_KEYS to keep keys private."),
        "key"};
    QCommandLineOption keyFile{
        "key-file",
        CommandLine::tr("Read gossip keys from a text file (one per line, primary key first), a "
                        "Serf or Consul keyring, or a configuration file."),
        "file"};
    QCommandLineOption app{"app",
                           CommandLine::tr("Specify which application the cluster runs; "
                                           "alertmanager requires --observe (default: auto)."),
                           "auto|plain|serf|alertmanager"};
    QCommandLineOption timing{
        "timing", CommandLine::tr("Set the timing preset to match the cluster (default: lan)."),
        "lan|wan|local"};
    QCommandLineOption tag{"tag", CommandLine::tr("Add a tag to the local node; repeatable."),
                           "key=value"};
    QCommandLineOption meta{"meta", CommandLine::tr("Set the local node's metadata."), "text"};
    QCommandLineOption theme{"theme", CommandLine::tr("Set the color theme."), "light|dark|system"};
    QCommandLineOption lang{"lang", CommandLine::tr("Set the interface language."),
                            "en|zh_CN|system"};
    QCommandLineOption screenshot{
        "screenshot",
        CommandLine::tr("Save screenshots and a summary to this directory, then exit."),
        "directory"};
    QCommandLineOption screenshotAfter{
        "screenshot-after",
        CommandLine::tr("Wait this many seconds before taking screenshots (default: 20)."),
        "seconds"};
    QCommandLineOption help{{"h", "help"}, CommandLine::tr("Show this help.")};
    QCommandLineOption version{{"v", "version"}, CommandLine::tr("Show the version.")};

    QList<QCommandLineOption> all() const {
        return {join, merge, observe,   tcpOnly, demo,       simulate,        profile, name,
                bind, live,  advertise, label,   key,        keyFile,         app,     timing,
                tag,  meta,  theme,     lang,    screenshot, screenshotAfter, help,    version};
    }
};

/// Inserts the default node count after a bare --demo or --simulate, because QCommandLineParser
/// does not support optional values.
QStringList insertDefaultNodeCounts(const QStringList& arguments) {
    QStringList result;
    for (int i = 0; i < arguments.size(); ++i) {
        result << arguments[i];
        if (arguments[i] == QLatin1String("--simulate") &&
            (i + 1 == arguments.size() || arguments[i + 1].startsWith(QLatin1String("--")))) {
            result << QString::number(kDefaultLabNodes);
        }
        if (arguments[i] != QLatin1String("--demo")) {
            continue;
        }
        bool isNumber = false;
        if (i + 1 < arguments.size()) {
            arguments[i + 1].toInt(&isNumber);
        }
        if (!isNumber) {
            result << QString::number(kDefaultDemoNodes);
        }
    }
    return result;
}

/// Parses an integer from 1 to `maximum`. On failure, sets `error` to a message that names the
/// option.
int readNumber(const QCommandLineParser& parser, const QCommandLineOption& option, int maximum,
               QString& error) {
    bool isNumber = false;
    const int number = parser.value(option).toInt(&isNumber);
    if (!isNumber || number < 1 || number > maximum) {
        error = CommandLine::tr("Invalid --%1: expected a number from 1 to %2")
                    .arg(option.names().constLast())
                    .arg(maximum);
    }
    return number;
}

QVector<QByteArray> readKeys(const QCommandLineParser& parser, const Options& options,
                             const std::optional<std::string>& environment, QString& error) {
    session::KeySources sources;
    for (const QString& key : parser.values(options.key)) {
        sources.keys.push_back(key.toStdString());
    }
    if (parser.isSet(options.keyFile)) {
        sources.file = QFile::encodeName(parser.value(options.keyFile)).toStdString();
    }
    const auto keys = session::readKeySources(sources, environment);
    if (!keys) {
        error = translatePhrase(keys.error());
        return {};
    }
    QVector<QByteArray> result;
    for (const base::Bytes& key : *keys) {
        result << toByteArray(key);
    }
    return result;
}

void requireOneOf(const QString& value, const QStringList& choices, const char* option,
                  QString& error) {
    if (error.isEmpty() && !value.isEmpty() && !choices.contains(value)) {
        error = CommandLine::tr("Invalid --%1: expected one of %2")
                    .arg(QLatin1String(option), choices.join(QStringLiteral(", ")));
    }
}

/// Handles --profile, which excludes all connection options except keys.
void readProfile(const QCommandLineParser& parser, const Options& o,
                 const std::optional<std::string>& environmentKeys, StartOptions& start) {
    for (const QCommandLineOption& other :
         {o.join, o.observe, o.demo, o.simulate, o.name, o.bind, o.advertise, o.label, o.app,
          o.timing, o.tag, o.meta, o.merge}) {
        if (parser.isSet(other)) {
            start.error = CommandLine::tr("Cannot combine --profile with --%1")
                              .arg(other.names().constFirst());
            return;
        }
    }
    start.profile = parser.value(o.profile).simplified();
    if (start.profile.isEmpty()) {
        start.error = CommandLine::tr("Invalid --profile: expected a profile name");
        return;
    }
    start.profileKeys = readKeys(parser, o, environmentKeys, start.error);
}

/// Handles --simulate and --live, which exclude most connection options.
void readLab(const QCommandLineParser& parser, const Options& o, StartOptions& start) {
    LabRequest lab;
    lab.live = parser.isSet(o.live);
    QList<QCommandLineOption> incompatible{o.join, o.observe, o.demo, o.name,    o.advertise,
                                           o.tag,  o.meta,    o.key,  o.keyFile, o.merge};
    if (lab.live) {
        lab.bind = parser.isSet(o.bind) ? parser.value(o.bind) : lab.bind;
        lab.label = parser.value(o.label);
        lab.app = parser.isSet(o.app) ? parser.value(o.app) : lab.app;
        requireOneOf(lab.app, {QStringLiteral("plain"), QStringLiteral("serf")}, "app",
                     start.error);
    } else {
        incompatible << o.app << o.bind << o.label;
    }
    for (const QCommandLineOption& other : std::as_const(incompatible)) {
        if (parser.isSet(other)) {
            start.error = CommandLine::tr("Cannot combine --%1 with --%2")
                              .arg(lab.live ? QStringLiteral("live") : QStringLiteral("simulate"),
                                   other.names().constFirst());
            return;
        }
    }
    if (parser.isSet(o.timing)) {
        lab.timing = parser.value(o.timing);
    }
    const QString value = parser.value(o.simulate);
    bool isNumber = false;
    value.toInt(&isNumber);
    if (lab.live && value.isEmpty()) {
        lab.nodes = kDefaultLiveNodes;
    } else if (isNumber) {
        lab.nodes = readNumber(parser, o.simulate, kMaxLabNodes, start.error);
    } else {
        start.error = LabController::loadFile(value, lab);
    }
    ConnectionSettings settings;
    settings.lab = lab;
    start.connection = settings;
}

void readConnection(const QCommandLineParser& parser, const Options& o,
                    const std::optional<std::string>& environmentKeys, StartOptions& start) {
    const bool demo = parser.isSet(o.demo);
    if (demo && parser.isSet(o.join)) {
        start.error = CommandLine::tr("Cannot combine --demo with --join");
        return;
    }
    const bool observing = parser.isSet(o.observe);
    if (parser.isSet(o.tcpOnly) && !observing) {
        start.error = CommandLine::tr("--tcp-only requires --observe");
        return;
    }
    if (observing && (demo || parser.isSet(o.join))) {
        start.error = CommandLine::tr("Cannot combine --observe with --join or --demo");
        return;
    }
    if (parser.isSet(o.simulate) || parser.isSet(o.live)) {
        return readLab(parser, o, start);
    }
    if (parser.isSet(o.profile)) {
        return readProfile(parser, o, environmentKeys, start);
    }
    ConnectionSettings settings;
    settings.mode = parser.isSet(o.tcpOnly)   ? AccessMode::ObserveTcp
                    : parser.isSet(o.observe) ? AccessMode::Observe
                                              : AccessMode::Join;
    const QStringList addresses = parser.values(o.join) + parser.values(o.observe);
    const auto seeds = parseSeeds(addresses.join(QLatin1Char(' ')));
    settings.seeds = seeds.value;
    settings.allowMerge = parser.isSet(o.merge);
    settings.name = parser.value(o.name);
    settings.bind = parser.value(o.bind);
    settings.advertise = parser.value(o.advertise);
    settings.label = parser.value(o.label);
    settings.meta = parser.value(o.meta);
    const auto tags = parseTags(parser.values(o.tag).join(QLatin1Char('\n')));
    settings.tags = tags.value;
    settings.keys = readKeys(parser, o, environmentKeys, start.error);
    if (parser.isSet(o.app)) {
        settings.app = parser.value(o.app);
    }
    if (parser.isSet(o.timing)) {
        settings.timing = parser.value(o.timing);
    }
    for (const QString& problem :
         {seeds.error, validateBind(settings.bind), validateAdvertise(settings.advertise),
          tags.error, validateLabel(settings.label), validateMeta(settings.meta)}) {
        start.error = start.error.isEmpty() ? problem : start.error;
    }
    QStringList apps{QStringLiteral("auto"), QStringLiteral("plain"), QStringLiteral("serf")};
    if (observing) {
        apps << QStringLiteral("alertmanager");
    }
    requireOneOf(parser.value(o.app), apps, "app", start.error);
    requireOneOf(settings.timing,
                 {QStringLiteral("lan"), QStringLiteral("wan"), QStringLiteral("local")}, "timing",
                 start.error);
    if (demo) {
        settings.demoNodes = readNumber(parser, o.demo, kMaxDemoNodes, start.error);
    }
    // --bind without --join starts a new cluster that other nodes can join.
    if (demo || observing || parser.isSet(o.join) || parser.isSet(o.bind)) {
        start.connection = settings;
    }
}

}  // namespace

StartOptions parseCommandLine(const QStringList& arguments,
                              const std::optional<std::string>& environmentKeys) {
    StartOptions start;
    QCommandLineParser parser;
    const Options o;
    parser.setApplicationDescription(
        CommandLine::tr("Monitor and diagnose memberlist (SWIM) gossip clusters."));
    parser.addOptions(o.all());
    if (!parser.parse(insertDefaultNodeCounts(arguments))) {
        start.error = parser.errorText();
        return start;
    }
    if (parser.isSet(o.help)) {
        start.printAndExit = parser.helpText();
        return start;
    }
    if (parser.isSet(o.version)) {
        start.printAndExit =
            QStringLiteral("swimscope %1\n").arg(QCoreApplication::applicationVersion());
        return start;
    }
    if (!parser.positionalArguments().isEmpty()) {
        start.error =
            CommandLine::tr("Unexpected argument %1. Run swimscope --help to list the options.")
                .arg(parser.positionalArguments().constFirst());
        return start;
    }
    readConnection(parser, o, environmentKeys, start);
    start.theme = parser.value(o.theme);
    start.language = parser.value(o.lang);
    start.screenshotDirectory = parser.value(o.screenshot);
    requireOneOf(start.theme,
                 {QStringLiteral("light"), QStringLiteral("dark"), QStringLiteral("system")},
                 "theme", start.error);
    requireOneOf(start.language,
                 {QStringLiteral("en"), QStringLiteral("zh_CN"), QStringLiteral("system")}, "lang",
                 start.error);
    if (parser.isSet(o.screenshotAfter)) {
        const int seconds =
            readNumber(parser, o.screenshotAfter, kMaxScreenshotDelaySeconds, start.error);
        start.screenshotDelaySeconds = seconds;
    }
    return start;
}

}  // namespace swimscope::gui
