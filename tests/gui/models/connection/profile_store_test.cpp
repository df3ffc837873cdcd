#include "gui/models/connection/profile_store.h"

#include <QFile>
#include <QSettings>
#include <QSignalSpy>
#include <QStringEncoder>
#include <QTemporaryDir>

#include "tests/gui/support/test_program.h"
#include "tests/support/random_settings.h"

using namespace swimscope::gui;

class ProfileStoreTest : public QObject {
    Q_OBJECT

    std::unique_ptr<QTemporaryDir> m_directory;

    QString path(const char* name) const { return m_directory->filePath(QLatin1String(name)); }
    static void write(const QString& path, const QByteArray& text) {
        QFile file(path);
        QVERIFY(file.open(QIODevice::WriteOnly));
        file.write(text);
    }
    static QByteArray read(const QString& path) {
        QFile file(path);
        return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
    }
    static ClusterProfile makeFullProfile() {
        ClusterProfile profile;
        profile.name = "prod-eu";
        profile.color = "#0072b2";
        profile.production = true;
        ConnectionSettings& s = profile.settings;
        s.mode = AccessMode::Observe;
        s.seeds = {"10.0.0.5:7946", "b"};
        s.name = "scope";
        s.bind = "10.0.0.7:0";
        s.advertise = "10.0.9.9";
        s.label = "eu";
        s.keys = {swimscope::base::Bytes(32, 'k')};
        s.timing = swimscope::swim::Timing::Wan;
        s.app = "serf";
        s.tags = {{"role", "scope"}};
        s.expectedNodes = 7;
        s.meta = swimscope::base::toBytes("text");
        s.rateLimit = 20'500;
        return profile;
    }

private Q_SLOTS:
    void init() { m_directory = std::make_unique<QTemporaryDir>(); }

    void savesEverythingExceptKeys() {
        ClusterProfile profile = makeFullProfile();
        ProfileStore store(m_directory->path());
        QSignalSpy changed(&store, &ProfileStore::changed);
        QCOMPARE(store.save(profile), QString());
        QCOMPARE(changed.count(), 1);
        QVERIFY(!profile.id.isEmpty());
        const QByteArray file = read(m_directory->filePath(profile.id + ".json"));
        QVERIFY(!file.contains(QByteArray(32, 'k')));
        QVERIFY(!file.contains(QByteArray(32, 'k').toBase64()));
        const ProfileStore again(m_directory->path());
        QCOMPARE(again.profiles().size(), 1);
        const ClusterProfile& loaded = again.profiles().first();
        const ConnectionSettings& s = loaded.settings;
        ConnectionSettings expected = makeFullProfile().settings;
        QCOMPARE(loaded.name, QStringLiteral("prod-eu"));
        QCOMPARE(loaded.color, QStringLiteral("#0072b2"));
        QVERIFY(loaded.production);
        QVERIFY(s.keys.empty() && s.encrypted);
        expected.keys.clear();
        QVERIFY(swimscope::session::LiveSettings(s) == swimscope::session::LiveSettings(expected));
    }

    void renamesCopiesAndDeletes() {
        ProfileStore store(m_directory->path());
        ClusterProfile profile = makeFullProfile();
        QCOMPARE(store.save(profile), QString());
        const auto rename = [&store](const QString& id, const QString& name) {
            ClusterProfile renamed = *store.find(id);
            renamed.name = name;
            return store.save(renamed);
        };
        QCOMPARE(rename(profile.id, "  staging  "), QString());
        QCOMPARE(store.find(profile.id)->name, QStringLiteral("staging"));
        QString copied;
        QCOMPARE(store.copy(profile.id, copied), QString());
        QVERIFY(copied != profile.id);
        QCOMPARE(store.find(copied)->name, QStringLiteral("staging 2"));
        QVERIFY(!rename(copied, "STAGING").isEmpty());
        QVERIFY(!rename(copied, " ").isEmpty());
        QCOMPARE(store.remove(copied), QString());
        QCOMPARE(store.profiles().size(), 1);
        QVERIFY(!store.remove(copied).isEmpty());
    }

    void leavesInvalidFileUnchanged_data() {
        QTest::addColumn<QByteArray>("text");
        QTest::newRow("no JSON") << QByteArray("{ nearly");
        QTest::newRow("other JSON") << QByteArray("{\"a\": 1}");
        QTest::newRow("newer") << QByteArray("{\"swimscopeProfile\": 9}");
        QTest::newRow("no name") << QByteArray("{\"swimscopeProfile\": 1}");
        QTest::newRow("wrong type")
            << QByteArray("{\"swimscopeProfile\": 1, \"name\": \"a\", \"seeds\": 3}");
        QTest::newRow("unknown mode")
            << QByteArray("{\"swimscopeProfile\": 1, \"name\": \"a\", \"mode\": \"invalid\"}");
        QTest::newRow("misplaced setting")
            << QByteArray("{\"swimscopeProfile\": 2, \"name\": \"a\", \"expect\": 3}");
        QTest::newRow("too large") << QByteArray(300 * 1024, ' ');
    }
    void leavesInvalidFileUnchanged() {
        QFETCH(QByteArray, text);
        write(path("bad.json"), text);
        ProfileStore store(m_directory->path());
        ClusterProfile profile = makeFullProfile();
        QCOMPARE(store.save(profile), QString());
        QCOMPARE(store.profiles().size(), 1);
        QCOMPARE(store.loadErrors().size(), 1);
        QVERIFY(store.loadErrors().first().contains("bad.json"));
        QCOMPARE(read(path("bad.json")), text);
        QString id;
        QVERIFY(!store.importFile(path("bad.json"), id).isEmpty());
        QVERIFY(id.isEmpty());
    }

    void exportsAndImportsWithoutKeys() {
        ProfileStore store(path("profiles"));
        ClusterProfile profile = makeFullProfile();
        QCOMPARE(store.save(profile), QString());
        QCOMPARE(store.exportFile(profile.id, path("out.json")), QString());
        const QByteArray text = read(path("out.json"));
        QVERIFY(!text.contains(QByteArray(32, 'k').toBase64()));
        QVERIFY(!text.contains("\"keys\""));
        QString id;
        QCOMPARE(store.importFile(path("out.json"), id), QString());
        QCOMPARE(store.find(id)->name, QStringLiteral("prod-eu 2"));
        QCOMPARE(store.find(id)->settings.seeds, profile.settings.seeds);
        QVERIFY(!store.exportFile(id, path("no/such/place.json")).isEmpty());
    }

    void importsAFileThatWasSavedAsUtf16() {
        ProfileStore store(path("profiles"));
        ClusterProfile profile = makeFullProfile();
        profile.name = "北京";
        QCOMPARE(store.save(profile), QString());
        QCOMPARE(store.exportFile(profile.id, path("out.json")), QString());
        QStringEncoder toUtf16(QStringEncoder::Utf16LE, QStringEncoder::Flag::WriteBom);
        write(path("out.json"), toUtf16(QString::fromUtf8(read(path("out.json")))));
        QString id;
        QCOMPARE(store.importFile(path("out.json"), id), QString());
        QCOMPARE(store.find(id)->name, QStringLiteral("北京 2"));
    }

    void takesARaftUrlOnlyFromTheUser() {
        ProfileStore store(path("profiles"));
        ClusterProfile profile = makeFullProfile();
        profile.settings.raftApi = "http://127.0.0.1:8500";
        QCOMPARE(store.save(profile), QString());
        QCOMPARE(store.exportFile(profile.id, path("profiles/copied.json")), QString());
        QString imported;
        QCOMPARE(store.importFile(path("profiles/copied.json"), imported), QString());
        QVERIFY(store.find(profile.id)->settings.hasRaftUrl());
        QVERIFY(!store.find(imported)->settings.hasRaftUrl());
        QVERIFY(!store.find("copied")->settings.hasRaftUrl());
    }

    void doesNotSaveWhatItCannotLoad() {
        ProfileStore store(m_directory->path());
        ClusterProfile profile = makeFullProfile();
        profile.settings.source = swimscope::session::KubeSource{"no target"};
        QVERIFY(store.save(profile).contains("Invalid Kubernetes target"));
        profile = makeFullProfile();
        profile.settings.label.assign(300'000, 'a');
        QVERIFY(store.save(profile).contains("too large"));
        QVERIFY(store.profiles().isEmpty() && store.loadErrors().isEmpty());
    }

    void roundTripsRandomSettings() {
        namespace base = swimscope::base;
        namespace session = swimscope::session;
        ProfileStore store(m_directory->path());
        QString id;
        for (std::uint64_t seed = 1; seed <= 200; ++seed) {
            const QByteArray trace = "seed " + QByteArray::number(qulonglong{seed}) + ' ';
            base::Random random(seed);
            ClusterProfile profile = makeDefaultProfile();
            profile.id = id;
            profile.name = "random";
            swimscope::test::randomizeSettings(profile.settings, session::SettingRoute::Profile,
                                               random);
            const session::LiveSettings expected = profile.settings;
            if (const QString error = store.save(profile); !error.isEmpty()) {
                // Only text that is not valid UTF-8 may be refused.
                QVERIFY2(profileToJson(profile).contains("xff"), trace + error.toUtf8());
                continue;
            }
            id = profile.id;
            QVERIFY2(store.find(id) != nullptr, trace);
            const session::LiveSettings& loaded = store.find(id)->settings;
            QVERIFY2(loaded == expected, trace + profileToJson(profile));
        }
    }

    void readsTheFormatOfReleases030And040() {
        QByteArray text =
            "{'swimscopeProfile': 2, 'name': 'prod-eu', 'color': '#0072b2', 'production': true, "
            "'encrypted': true, 'settings': {'advertise': '10.0.9.9', 'app': 'serf', "
            "'bind': '10.0.0.7:0', 'expect': 7, 'label': 'eu', 'meta': 'text', 'name': 'scope', "
            "'rate_limit': '20500', 'seeds': ['10.0.0.5:7946', 'b'], 'tags': ['role=scope'], "
            "'timing': 'wan'}}";
        QString error;
        const ClusterProfile profile = profileFromJson(text.replace('\'', '"'), error);
        QCOMPARE(error, QString());
        QCOMPARE(profileToJson(profile), profileToJson(makeFullProfile()));
    }

    void readsTheFormatOfRelease020() {
        namespace session = swimscope::session;
        const auto parse = [](const QByteArray& fields) -> session::LiveSettings {
            QByteArray text = "{'swimscopeProfile': 1, 'name': 'a', " + fields + "}";
            QString error;
            const ClusterProfile profile = profileFromJson(text.replace('\'', '"'), error);
            return error.isEmpty() ? profile.settings : ConnectionSettings();
        };
        session::LiveSettings expected = makeFullProfile().settings;
        expected.keys.clear();
        expected.rateLimit = ConnectionSettings().rateLimit;
        expected.source = session::ViaSource{"ssh a"};
        expected.remoteKeyFile = "k";
        QVERIFY(
            parse("'mode': 'observe', 'seeds': ['10.0.0.5:7946', 'b'], 'nodeName': 'scope', "
                  "'bind': '10.0.0.7:0', 'advertise': '10.0.9.9', 'label': 'eu', 'timing': 'wan', "
                  "'app': 'serf', 'expectedNodes': 7, 'tags': {'role': 'scope'}, "
                  "'metadata': 'text', 'via': 'ssh a', 'remoteKeyFile': 'k'") == expected);
        const session::Source attach = session::AttachSource{"", "/s", std::chrono::days(90)};
        QVERIFY(parse("'mode': 'observe', 'via': '', 'app': 'auto', 'attach': {'cluster': '', "
                      "'socket': '/s', 'historySeconds': 7776000}")
                    .source == attach);
        const session::Source kube = session::KubeSource{"svc/a", "prod"};
        QVERIFY(parse("'seeds': [], 'kube': {'target': 'svc/a', 'context': 'prod', 'image': ''}")
                    .source == kube);
    }

    void defaultsToObserveMode() {
        QString error;
        const ClusterProfile profile =
            profileFromJson("{\"swimscopeProfile\": 1, \"name\": \"a\"}", error);
        QCOMPARE(error, QString());
        QCOMPARE(profile.settings.mode, AccessMode::Observe);
    }
};

SWIMSCOPE_GUI_TEST(ProfileStoreTest)
#include "profile_store_test.moc"
