#include <QDir>
#include <QFile>
#include <QFileInfo>
#include <QSettings>

#include "gui/models/connection/recent_clusters.h"
#include "gui/models/storage/settings_file.h"
#include "gui/widgets/tables/filter_bar.h"
#include "tests/gui/support/test_program.h"
#include "tests/gui/support/window_fixture.h"

using namespace swimscope::gui;
using namespace swimscope::gui::test;

class StoredSettingsTest : public QObject {
    Q_OBJECT

    static bool isPrivate(const QString& path) {
        const QFile::Permissions others =
            QFile::ReadGroup | QFile::WriteGroup | QFile::ReadOther | QFile::WriteOther;
        return QFile::exists(path) && !QFile::permissions(path).testAnyFlags(others);
    }
    static void restart(WindowFixture& fixture) {
        fixture.window->close();
        fixture.close();
        QSettings().sync();
        fixture.open();
    }

private Q_SLOTS:
    void removesTheCommandHistoryOfEarlierVersions() {
        WindowFixture fixture;
        QSettings().setValue("console/history", QStringList{"send a text"});
        restart(fixture);
        QVERIFY(!QSettings().contains("console/history"));
    }

    void storesNoMisplacedKey() {
        WindowFixture fixture;
        const char* const key = "key-in-plaintext";
        ClusterProfile profile = makeDefaultProfile();
        profile.name = "production";
        profile.settings.seeds = {"10.0.0.1"};
        profile.settings.keys = {swimscope::base::toBytes(key)};
        ClusterProfile tagged = profile;
        tagged.settings.seeds = {"10.0.0.2"};
        tagged.settings.tags = {{"encrypt", key}};
        QVERIFY(fixture.profiles->save(tagged).contains("gossip key"));
        QCOMPARE(fixture.profiles->save(profile), QString());
        JoinConsent consent;
        consent.meta = swimscope::base::toBytes(key);
        fixture.profiles->saveJoinConsent(profile, consent);
        for (FilterBar* bar : fixture.window->findChildren<FilterBar*>()) {
            bar->setHistory({"role=web", QString("encrypt=") + key});
        }
        restart(fixture);
        RecentClusters recent(*fixture.profiles);
        recent.add({}, profile.settings, {});
        recent.add({}, tagged.settings, {});
        recent.save();

        QSettings().sync();
        QFile file(QSettings().fileName());
        QVERIFY(file.open(QFile::ReadOnly));
        const QByteArray stored = file.readAll();
        QVERIFY(stored.contains("role=web"));
        QVERIFY(stored.contains("10.0.0.1"));
        QVERIFY2(!stored.contains(key), stored.constData());
    }

    void restrictsNewAndExistingFilesToTheOwner() {
        WindowFixture fixture;
        ClusterProfile profile = makeDefaultProfile();
        profile.name = "production";
        QCOMPARE(fixture.profiles->save(profile), QString());
        QCOMPARE(SettingsFile::setValue("theme", "dark"), QString());
        const QStringList paths{QSettings().fileName(),
                                ProfileStore::defaultDirectory() + '/' + profile.id + ".json"};
        fixture.close();
        for (const QString& path : paths) {
            QVERIFY2(isPrivate(path), qPrintable(path));
            QVERIFY(QFile::setPermissions(path, QFile::permissions(path) | QFile::ReadOther));
        }
        fixture.open();
        for (const QString& path : paths) {
            QVERIFY2(isPrivate(path), qPrintable(path));
        }
        restart(fixture);
        QVERIFY(isPrivate(paths.first()));
    }
};

SWIMSCOPE_GUI_TEST(StoredSettingsTest)
#include "stored_settings_test.moc"
