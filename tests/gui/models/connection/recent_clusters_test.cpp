#include "gui/models/connection/recent_clusters.h"

#include <QFile>
#include <QSettings>
#include <QSignalSpy>
#include <QTemporaryDir>

#include "gui/models/connection/profile_store.h"
#include "tests/gui/support/test_program.h"
#include "tests/gui/support/times.h"

using namespace swimscope::gui;

class RecentClustersTest : public QObject {
    Q_OBJECT

    std::unique_ptr<QTemporaryDir> m_directory;
    std::unique_ptr<ProfileStore> m_store;

    static ConnectionSettings makeSettings(const QString& seed,
                                           AccessMode mode = AccessMode::ObserveTcp) {
        ConnectionSettings settings;
        settings.mode = mode;
        settings.seeds = {seed.toStdString()};
        settings.keys = {swimscope::base::Bytes(32, 'k')};
        return settings;
    }
    QString profile(const QString& name) {
        ClusterProfile profile;
        profile.name = name;
        profile.settings = makeSettings(name + ":1");
        m_store->save(profile);
        return profile.id;
    }
    static QStringList names(const RecentClusters& recents) {
        QStringList all;
        for (const RecentCluster& recent : recents.list(10)) {
            all << recent.name;
        }
        return all;
    }

private Q_SLOTS:
    void init() {
        m_directory = std::make_unique<QTemporaryDir>();
        QCoreApplication::setOrganizationName("swimscope");
        QCoreApplication::setApplicationName("swimscope");
        QSettings::setDefaultFormat(QSettings::IniFormat);
        QSettings::setPath(QSettings::IniFormat, QSettings::UserScope, m_directory->path());
        QSettings().clear();
        m_store = std::make_unique<ProfileStore>(m_directory->filePath("profiles"));
    }

    void listsUsedClustersMostRecentFirst() {
        const QString a = profile("a");
        profile("b");
        RecentClusters recents(*m_store);
        QSignalSpy changed(&recents, &RecentClusters::changed);
        recents.add(a, makeSettings("a:1"), unixTime(1000ms));
        recents.add({}, makeSettings("10.0.0.1:7946", AccessMode::Observe), unixTime(2000ms));
        QCOMPARE(changed.count(), 2);
        QCOMPARE(names(recents), (QStringList{"10.0.0.1:7946", "a"}));
        recents.add(a, makeSettings("a:1"), unixTime(3000ms));
        QCOMPARE(names(recents), (QStringList{"a", "10.0.0.1:7946"}));
        QCOMPARE(recents.list(1).size(), 1);
        const QList<RecentCluster> saved = recents.savedClusters();
        QCOMPARE(saved.size(), 2);
        QCOMPARE(saved[0].name, QStringLiteral("a"));
        QCOMPARE(saved[1].name, QStringLiteral("b"));
        QCOMPARE(saved[1].lastUsedAt, std::nullopt);
        m_store->remove(a);
        QCOMPARE(names(recents), QStringList{"10.0.0.1:7946"});
    }

    void listsAConnectionOnceAfterItIsSaved() {
        RecentClusters recents(*m_store);
        recents.add({}, makeSettings("a:1"), unixTime(1s));
        recents.add({}, makeSettings("b:1"), unixTime(2s));
        recents.add(profile("a"), makeSettings("a:1"), unixTime(3s));
        QCOMPARE(names(recents), (QStringList{"a", "b:1"}));
    }

    void persistsWithoutKeys() {
        {
            RecentClusters recents(*m_store);
            ConnectionSettings settings = makeSettings("10.0.0.1:7946", AccessMode::Observe);
            settings.name = "scope";
            settings.bind = "10.0.0.9:7946";
            settings.tags = {{"role", "monitor"}};
            recents.add({}, settings, unixTime(2000ms));
            QVERIFY(recents.list(1).first().settings.keys.empty());
            recents.save();
        }
        QSettings().sync();
        QFile file(QSettings().fileName());
        QVERIFY(file.open(QIODevice::ReadOnly));
        QVERIFY(!file.readAll().contains(QByteArray(32, 'k').toBase64()));
        RecentClusters again(*m_store);
        again.restore();
        const RecentCluster recent = again.list(1).value(0);
        QCOMPARE(recent.name, QStringLiteral("10.0.0.1:7946"));
        QCOMPARE(recent.settings.mode, AccessMode::Observe);
        QCOMPARE(recent.settings.name, "scope");
        QCOMPARE(recent.settings.bind, "10.0.0.9:7946");
        QCOMPARE(recent.settings.tags.at("role"), "monitor");
        QCOMPARE(recent.lastUsedAt.value(), unixTime(2s));
    }

    void formatsTimeAgo() {
        QCOMPARE(formatTimeAgo({}, unixTime(5000ms)), QString());
        QCOMPARE(formatTimeAgo(unixTime(1000ms), unixTime(5000ms)), QStringLiteral("just now"));
        QCOMPARE(formatTimeAgo(unixTime(1ms), unixTime(180'001ms)), QStringLiteral("3 min ago"));
        QCOMPARE(formatTimeAgo(unixTime(1ms), unixTime(2h + 1ms)), QStringLiteral("2 h ago"));
        QVERIFY(!formatTimeAgo(unixTime(1ms), unixTime(90'000'000ms)).contains("ago"));
        QCOMPARE(accessModeLabel(AccessMode::Observe), QStringLiteral("Observe"));
    }
};

SWIMSCOPE_GUI_TEST(RecentClustersTest)
#include "recent_clusters_test.moc"
