#include "gui/app/platform/command_line.h"

#include <QProcess>
#include <QScopeGuard>
#include <QTemporaryDir>

#include "engine/programs/cli/commands/node_program.h"
#include "gui/models/connection/key_store.h"
#include "tests/gui/support/test_program.h"
#include "tests/support/loopback_address.h"
#include "tests/support/scratch_folder.h"
#include "tests/support/setting_routes.h"

using namespace swimscope::gui;

class CommandLineTest : public QObject {
    Q_OBJECT

    struct Start : StartOptions {
        QString printAndExit;
        QString error;
    };
    static Start parse(const QStringList& arguments, const std::optional<std::string>& keys = {}) {
        std::vector<std::string> texts;
        for (const QString& argument : arguments) {
            texts.push_back(argument.toStdString());
        }
        const auto parsed = parseCommandLine(texts, keys);
        return {parsed.options.value_or(StartOptions()), QString::fromStdString(parsed.output),
                QString::fromStdString(parsed.error).trimmed()};
    }
    static QString key(int bytes, char letter = 'k') {
        return QString::fromLatin1(QByteArray(bytes, letter).toBase64());
    }

    using Routes = swimscope::test::SettingRoutes;
    using Values = swimscope::session::SettingValues;
    using Passed = std::optional<swimscope::session::LiveSettings>;

    static QByteArray toProfileFile(const Values& values) {
        QByteArrayList fields;
        for (const auto& [name, value] : values) {
            fields << QByteArray::fromStdString("\"" + name +
                                                "\": " + Routes::toLiteral(name, value));
        }
        return "{\"swimscopeProfile\": 2, \"name\": \"prod\", \"settings\": {" + fields.join(',') +
               "}}";
    }
    /// Parses `arguments` and loads their profile from a store that contains only `file`.
    static QString load(const QByteArray& file, const std::vector<std::string>& arguments,
                        ClusterProfile& profile) {
        const QTemporaryDir directory;
        QFile out(directory.filePath("id.json"));
        if (out.open(QIODevice::WriteOnly | QIODevice::Unbuffered)) {
            out.write(file);
        }
        const auto parsed = parseCommandLine(arguments, {});
        if (!parsed.options) {
            return QString::fromStdString(parsed.error);
        }
        return loadProfile(ProfileStore(directory.path()), *parsed.options, profile);
    }

private Q_SLOTS:
    void appliesOrRejectsEverySetting() {
        const auto pass = [](const Values& values) -> Passed {
            const auto parsed = parseCommandLine(Routes::toArguments(values, "--observe=", ""), {});
            return parsed.options ? parsed.options->connection : std::nullopt;
        };
        QCOMPARE(Routes().findFaults(swimscope::session::SettingRoute::Gui, pass).c_str(), "");
    }

    void profileStoresOrRejectsEverySetting() {
        const auto pass = [](const Values& values) -> Passed {
            QString error;
            const ClusterProfile loaded = profileFromJson(toProfileFile(values), error);
            if (!error.isEmpty()) {
                return std::nullopt;
            }
            return profileFromJson(profileToJson(loaded), error).settings;
        };
        QCOMPARE(Routes().findFaults(swimscope::session::SettingRoute::Profile, pass).c_str(), "");
    }

    void everyOptionOverridesAProfileOrIsRejected() {
        const Routes routes;
        for (const Values& source : routes.listSources()) {
            ClusterProfile saved;
            if (!load(toProfileFile(source), {"--profile=prod"}, saved).isEmpty()) {
                continue;
            }
            for (const auto& row : swimscope::session::settingTable()) {
                auto arguments =
                    Routes::toArguments({{row.key, routes.findSample(row)}}, "--observe=", "");
                arguments.emplace_back("--profile=prod");
                ClusterProfile profile;
                const QString error = load(toProfileFile(source), arguments, profile);
                const swimscope::session::LiveSettings& before = saved.settings;
                const swimscope::session::LiveSettings& after = profile.settings;
                QVERIFY2(!error.isEmpty() || after != before, row.key.c_str());
            }
        }
    }

    void optionsOverrideAProfile() {
        const QByteArray file =
            toProfileFile({{"seeds", {"a:1"}}, {"label", {"eu"}}, {"expect", {"3"}}});
        ClusterProfile profile;
        QCOMPARE(load(file,
                      {"--profile", " PROD ", "--expect", "9", "--rate-limit", "20000", "--key",
                       key(16).toStdString()},
                      profile),
                 QString());
        QCOMPARE(profile.settings.expectedNodes, 9u);
        QCOMPARE(profile.settings.rateLimit, 20'000u);
        QCOMPARE(profile.settings.keys, toSessionKeys({QByteArray(16, 'k')}));
        QCOMPARE(profile.settings.label, "eu");
        QVERIFY(load(file, {"--profile=prod", "--kube=svc/a"}, profile)
                    .startsWith("Cannot combine --kube"));
    }

    void distinguishesInvalidFromMissingProfile() {
        const QByteArray file = toProfileFile({{"timing", {"soon"}}});
        ClusterProfile profile;
        QVERIFY(load(file, {"--profile=prod"}, profile).contains("Invalid timing"));
        QVERIFY(load(file.chopped(1), {"--profile=prod"}, profile).contains("invalid JSON"));
        QVERIFY(load(file, {"--profile=other"}, profile).contains("not found"));
    }

    void startsAtTheWelcomeScreen() {
        const Start start = parse({});
        QVERIFY(!start.connection);
        QCOMPARE(start.error, QString());
        QCOMPARE(start.screenshotDelaySeconds, 20);
    }

    void startsTheDemo() {
        QVERIFY(parse({"--demo"}).connection->isDemo());
        QCOMPARE(parse({"--demo", "--timing", "local"}).connection->timing,
                 swimscope::swim::Timing::Local);
    }

    // A join through an agent that is outside its cluster would merge the two.
    void noJoinAddsTheLocalAgentToTheSeeds() {
        using namespace swimscope;
        using Seeds = std::vector<std::string>;
        // Any other process that listens on the gossip port counts as the running agent.
        const std::string address = swimscope::test::closedAddress(1);
        QProcess agent;
        agent.start(QCoreApplication::applicationDirPath() + "/swimscope-node",
                    {"--bind", QString::fromStdString(address)});
        const auto stopAgent = qScopeGuard([&agent] {
            agent.kill();
            agent.waitForFinished();
        });
        QVERIFY(agent.waitForReadyRead());
        const swimscope::test::ScratchFolder folder;
        const std::string config = folder.write("serf.json", "{\"bind\": \"" + address + "\"}");
        const std::string peer = swimscope::test::closedAddress(2);

        const auto parseSeeds = [&](const std::string& option) {
            const auto parsed = parseCommandLine({option, peer, "--agent-config", config}, {});
            return parsed.options.value().connection.value().seeds;
        };
        QCOMPARE(parseSeeds("--observe"), (Seeds{peer, address}));
        QCOMPARE(parseSeeds("--join"), Seeds{peer});
        const auto node = cli::parseNodeOptions({"--join", peer, "--agent-config", config}, {});
        QCOMPARE(node.options.value().settings.seeds, Seeds{peer});
        const auto join = cli::parseJoinOptions({peer, "--agent-config", config}, {});
        QCOMPARE(join.options.value().settings.seeds, Seeds{peer});
    }

    void opensTheLab() {
        const Start free = parse({"--simulate"});
        QVERIFY(free.lab && !free.lab->nodes && !free.lab->seed && !free.connection);
        const Start seeded = parse({"--simulate", "30", "--seed", "7"});
        QCOMPARE(*seeded.lab->nodes, 30);
        QCOMPARE(*seeded.lab->seed, std::uint64_t(7));
        QTemporaryFile run(QDir::temp().filePath("XXXXXX.run"));
        QVERIFY(run.open());
        QCOMPARE(parse({"--simulate", run.fileName()}).lab->file, run.fileName());
        QCOMPARE(parse({run.fileName()}).lab->file, run.fileName());
        QVERIFY(parse({"--simulate", "3", "--bind", "10.0.0.5"}).error.contains("--bind"));
        QVERIFY(parse({"--simulate", "--app", "serf"}).error.contains("--app"));
        QVERIFY(parse({"--simulate", "absent.demo"}).error.contains("absent.demo"));
    }

    void parsesRemoteOptions() {
        const Start start = parse({"--via", "ssh bastion", "--upload", "--remote-key-file",
                                   "/etc/k", "--observe", "a:1"});
        QCOMPARE(start.error, QString());
        QCOMPARE(start.connection->via(), "ssh bastion");
        QVERIFY(!start.connection->needsApproval());
        QVERIFY(start.connection->allowUpload);
        QCOMPARE(start.connection->remoteKeyFile, "/etc/k");
        QVERIFY(parse({"--via", "ssh bastion"}).error.contains("--via requires"));
        QVERIFY(parse({"--via", " ", "--observe", "a:1"}).error.contains("Invalid --via"));
    }

    void observesAKubernetesTarget() {
        const Start start = parse({"--kube", "loki/svc/ring", "--kube-context", "prod"});
        QCOMPARE(start.error, QString());
        QVERIFY(start.connection->mode == AccessMode::Observe);
        QCOMPARE(start.connection->kube()->context, "prod");
        QVERIFY(parse({"--kube", "svc/ring", "--observe", "a:1"}).error.contains("--kube"));
        QVERIFY(parse({"--kube", "svc/ring", "--demo"}).error.contains("--kube"));
    }

    void parsesAttachOptions() {
        const Start start =
            parse({"--attach", "prod", "--socket", "/s", "--history", "2h"}, key(16).toStdString());
        QCOMPARE(start.error, QString());
        const swimscope::session::AttachSource expected{"prod", "/s", std::chrono::hours(2)};
        QVERIFY(*start.connection->attach() == expected);
        QVERIFY(start.connection->mode == AccessMode::Observe);
        QVERIFY(start.connection->keys.empty());
        QVERIFY(
            parse({"--attach", "prod", "--join", "a:1"}).error.contains("--attach with --join"));
    }

    void rejectsRemoteOptionsWithOtherSources() {
        for (const QString option : {"--via", "--attach"}) {
            for (const QString other : {"--demo", "--simulate", "a.swimscope"}) {
                QVERIFY2(parse({option, "x", other}).error.contains("Cannot combine "),
                         qPrintable(other));
            }
        }
    }

    void parsesAllJoinOptions() {
        const Start start =
            parse({"--join",     "a:1",     "--join", "b:2",   "--name", "scope",    "--bind",
                   "10.0.0.7:0", "--label", "blue",   "--app", "serf",   "--timing", "wan",
                   "--tag",      "role=x",  "--tag",  "dc=y",  "--key",  key(16),    "--merge"});
        QCOMPARE(start.error, QString());
        const ConnectionSettings& settings = *start.connection;
        QCOMPARE(settings.seeds, (std::vector<std::string>{"a:1", "b:2"}));
        QVERIFY(settings.allowMerge);
        QCOMPARE(settings.name, "scope");
        QCOMPARE(settings.bind, "10.0.0.7:0");
        QCOMPARE(settings.label, "blue");
        QCOMPARE(settings.app, "serf");
        QCOMPARE(settings.timing, swimscope::swim::Timing::Wan);
        QCOMPARE(settings.tags.size(), 2u);
        QCOMPARE(settings.keys.size(), 1u);
    }

    void takesKeysFromOptionFileAndEnvironment() {
        QTemporaryDir directory;
        QFile file(directory.filePath("keys"));
        QVERIFY(file.open(QIODevice::WriteOnly));
        file.write(key(24, 'f').toLatin1() + "\n");
        file.close();
        const Start start =
            parse({"--join", "a:1", "--key", key(16, 'o'), "--key-file", file.fileName()},
                  key(32, 'e').toStdString());
        QCOMPARE(start.error, QString());
        QCOMPARE(start.connection->keys,
                 toSessionKeys({QByteArray(16, 'o'), QByteArray(24, 'f'), QByteArray(32, 'e')}));
    }

    void tcpOnlyModifiesObserveMode() {
        QCOMPARE(parse({"--observe", "a:1"}).connection->mode, AccessMode::Observe);
        QCOMPARE(parse({"--observe", "a:1", "--tcp-only"}).connection->mode,
                 AccessMode::ObserveTcp);
        QCOMPARE(parse({"--join", "a:1", "--tcp-only"}).error,
                 QStringLiteral("swimscope: --tcp-only requires --observe or --kube"));
    }

    void observeModeAcceptsEveryApp() {
        const Start start = parse({"--observe", "a:1", "--app", "alertmanager"});
        QCOMPARE(start.error, QString());
        QCOMPARE(start.connection->app, "alertmanager");
        QCOMPARE(parse({"--observe", "a:1"}).connection->app, "auto");
        const Start member = parse({"--join", "a:1", "--app", "auto"});
        QCOMPARE(member.error, QString());
        QCOMPARE(member.connection->app, parse({"--join", "a:1"}).connection->app);
    }

    void rejectsEmptyKeySources() {
        QTemporaryDir directory;
        const auto fileWith = [&](const QByteArray& text) {
            QFile file(directory.filePath("keys"));
            if (file.open(QIODevice::WriteOnly | QIODevice::Truncate)) {
                file.write(text);
            }
            return file.fileName();
        };
        const QStringList join{"--join", "a:1", "--key-file"};
        QVERIFY(!parse(join + QStringList{directory.path()}).error.isEmpty());
        QVERIFY(!parse(join + QStringList{fileWith("")}).error.isEmpty());
        QVERIFY(!parse(join + QStringList{fileWith(" \n# only a comment\n")}).error.isEmpty());
        QVERIFY(!parse({"--join", "a:1", "--key", ""}).error.isEmpty());
        QVERIFY(!parse({"--join", "a:1"}, "").error.isEmpty());
        QVERIFY(!parse({"--join", "a:1"}, " \n").error.isEmpty());
        const Start right = parse(
            join + QStringList{fileWith("# production keys\n" + key(16).toLatin1() + " # new\n")});
        QCOMPARE(right.error, QString());
        QCOMPARE(right.connection->keys, toSessionKeys({QByteArray(16, 'k')}));
    }

    void explainsBadOptionsInOneLine_data() {
        QTest::addColumn<QStringList>("arguments");
        QTest::newRow("unknown option") << QStringList{"--nonsense"};
        QTest::newRow("positional argument") << QStringList{"nonsense"};
        QTest::newRow("lab with zero nodes") << QStringList{"--simulate", "0"};
        QTest::newRow("lab too large") << QStringList{"--simulate", "101"};
        QTest::newRow("seed without the lab") << QStringList{"--seed", "7"};
        QTest::newRow("demo and join") << QStringList{"--demo", "--join", "a:1"};
        QTest::newRow("port") << QStringList{"--join", "a:x"};
        QTest::newRow("bind") << QStringList{"--bind", "1.2.3.4:99999"};
        QTest::newRow("key") << QStringList{"--join", "a:1", "--key", "short"};
        QTest::newRow("key file") << QStringList{"--join", "a:1", "--key-file", "/no/such/file"};
        QTest::newRow("tag") << QStringList{"--join", "a:1", "--tag", "role"};
        QTest::newRow("unknown application") << QStringList{"--join", "a:1", "--app", "klingon"};
        QTest::newRow("alertmanager with join")
            << QStringList{"--join", "a:1", "--app", "alertmanager"};
        QTest::newRow("profile and lab") << QStringList{"--profile", "a", "--simulate"};
        QTest::newRow("setting without a connection") << QStringList{"--label", "eu"};
        QTest::newRow("profile without a name") << QStringList{"--profile", " "};
        QTest::newRow("timing") << QStringList{"--join", "a:1", "--timing", "soon"};
        QTest::newRow("timing of a simulation") << QStringList{"--simulate", "--timing", "soon"};
        QTest::newRow("theme") << QStringList{"--theme", "purple"};
        QTest::newRow("language") << QStringList{"--lang", "tlh"};
        QTest::newRow("seconds") << QStringList{"--screenshot", "x", "--screenshot-after", "never"};
        QTest::newRow("missing value") << QStringList{"--join"};
    }
    void explainsBadOptionsInOneLine() {
        QFETCH(QStringList, arguments);
        const QString error = parse(arguments).error;
        QVERIFY(!error.isEmpty());
        QVERIFY2(!error.contains('\n'), qPrintable(error));
    }

    void printsHelpAndVersion() {
        QVERIFY(parse({"--help"}).printAndExit.count('\n') <= 40);
        const QString help = parse({"--help-all"}).printAndExit;
        for (const char* option : {"--join", "--demo", "--key-file", "--lang", "--screenshot"}) {
            QVERIFY2(help.contains(option), option);
        }
        QVERIFY2(help.simplified().contains("process list"), qPrintable(help));
        QVERIFY(parse({"--version"}).printAndExit.startsWith("swimscope "));
        QCOMPARE(parse({"-v"}).printAndExit + parse({"-v"}).error, QString());
        QCOMPARE(parse({}).error, QString());
    }

    void parsesAppearanceAndScreenshotOptions() {
        const Start start = parse({"--theme", "dark", "--lang", "zh_CN", "--screenshot", "pictures",
                                   "--screenshot-after", "3"});
        QCOMPARE(start.theme, QStringLiteral("dark"));
        QCOMPARE(start.language, QStringLiteral("zh_CN"));
        QCOMPARE(start.screenshotDirectory, QStringLiteral("pictures"));
        QCOMPARE(start.screenshotDelaySeconds, 3);
    }
};

SWIMSCOPE_GUI_TEST(CommandLineTest)
#include "command_line_test.moc"
