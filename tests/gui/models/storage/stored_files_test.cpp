#include <QDir>
#include <QSettings>
#include <QSignalSpy>
#include <QtTest>

#include "engine/common/platform/unix_socket.h"
#include "gui/models/connection/profile_store.h"
#include "gui/models/connection/saved_messages.h"
#include "gui/models/export/export_table.h"
#include "gui/models/storage/files.h"
#include "gui/models/storage/settings_file.h"
#include "tests/gui/support/test_program.h"
#include "tests/support/file_size_limit.h"
#include "tests/support/scratch_folder.h"

using namespace swimscope::gui;

class StoredFilesTest : public QObject {
    Q_OBJECT

    std::unique_ptr<swimscope::test::ScratchFolder> m_folder;

    QString path(const char* name) const { return QString::fromStdString(*m_folder / name); }
    /// Returns the contents of all files, by their path.
    QMap<QString, QByteArray> readAllFiles() const {
        QMap<QString, QByteArray> files;
        QDirIterator entries(path(""), QDir::Files | QDir::Hidden, QDirIterator::Subdirectories);
        while (entries.hasNext()) {
            QFile file(entries.next());
            files[file.fileName()] = file.open(QFile::ReadOnly) ? file.readAll() : QByteArray();
        }
        return files;
    }
    /// Returns true if `write` reports a disk that fills up partway, and changes no file.
    bool failsWithoutChange(const std::function<QString()>& write) const {
        const auto before = readAllFiles();
        const QString error = swimscope::test::withFileSizeLimit(5, write);
        return error.contains("the disk is full") && readAllFiles() == before;
    }

private Q_SLOTS:
    void init() {
        m_folder = std::make_unique<swimscope::test::ScratchFolder>();
        QSettings::setDefaultFormat(QSettings::IniFormat);
        QSettings::setPath(QSettings::IniFormat, QSettings::UserScope, path("config"));
    }

    void fullDiskKeepsASavedMessage() {
        const SavedMessages store(path("messages"));
        QCOMPARE(store.save({"first", {.payload = "reload"}}), QString());
        QVERIFY(failsWithoutChange([&] { return store.save({"first", {.payload = "flush"}}); }));
        QVERIFY(failsWithoutChange([&] { return store.rename("first", "second"); }));
    }

    void fullDiskKeepsAProfileAndItsExport() {
        ProfileStore store(path("profiles"));
        ClusterProfile profile;
        profile.name = "prod";
        QCOMPARE(store.save(profile), QString());
        QCOMPARE(store.exportFile(profile.id, path("prod.json")), QString());
        profile.name = "production";
        QVERIFY(failsWithoutChange([&] { return store.save(profile); }));
        QVERIFY(
            failsWithoutChange([&] { return store.exportFile(profile.id, path("prod.json")); }));
    }

    void fullDiskKeepsAnExportedTableAndOtherFiles() {
        const ExportTable table{"values", {"value"}, 1, [](qsizetype) { return QVariantList{1}; }};
        for (const QString& file : {path("a.csv"), path("a.json")}) {
            QCOMPARE(writeFile(file, "earlier"), QString());
            QVERIFY(failsWithoutChange([&] { return saveTable(table, file); }));
        }
        QVERIFY(failsWithoutChange([&] { return writeFile(path("a.csv"), "a lab run"); }));
    }

    void fullDiskKeepsTheSettings() {
        QCOMPARE(SettingsFile::setValue("theme", "dark"), QString());
        const QSignalSpy failures(&SettingsFile::instance(), &SettingsFile::writeFailed);
        QVERIFY(failsWithoutChange([] { return SettingsFile::setValue("theme", "light"); }));
        QCOMPARE(failures.count(), 1);
        QCOMPARE(SettingsFile::value("theme").toString(), "dark");
    }

    void errorNamesTheFolderThatCannotBeCreated() {
        // Unlike a read-only parent, a file in its place also stops root.
        QCOMPARE(writeFile(path("config"), "a"), QString());
        const QString folder = path("config/messages");
        const QString error = SavedMessages(folder).save({"first", {.payload = "reload"}});
        QVERIFY2(error.startsWith("Cannot write " + folder + ": "), qPrintable(error));
        const QString settingsFolder = QFileInfo(SettingsFile::path()).path();
        QVERIFY(SettingsFile::setValue("theme", "dark").contains(settingsFolder + ": "));
    }

    void settingsDoNotChangeASpecialFile() {
        // The socket stands in for a device.
        const auto socket = swimscope::platform::listenUnixSocket(*m_folder / "socket");
        const auto before = std::filesystem::status(*m_folder / "socket");
        QVERIFY(QDir().mkpath(QFileInfo(SettingsFile::path()).path()));
        QVERIFY(QFile::link(path("socket"), SettingsFile::path()));
        restrictToOwner(QFileInfo(SettingsFile::path()));
        QVERIFY(SettingsFile::setValue("theme", "dark").contains("not a regular file"));
        QVERIFY(QFileInfo(SettingsFile::path()).isSymLink());
        QVERIFY(std::filesystem::is_socket(*m_folder / "socket"));
        QCOMPARE(std::filesystem::status(*m_folder / "socket").permissions(), before.permissions());
    }

    void everyChangeOfASettingIsVisibleAtOnce() {
        for (int zoom = 100; zoom < 120; ++zoom) {
            QCOMPARE(SettingsFile::setValue("zoom", zoom), QString());
            QCOMPARE(SettingsFile::value("zoom").toInt(), zoom);
        }
    }

    void settingsKeepTheValuesThatQSettingsHasWritten() {
        QByteArray allBytes;
        for (int byte = 0; byte < 256; ++byte) {
            allBytes += static_cast<char>(byte) + QByteArray("a");
        }
        const QVariantMap values{
            {"bytes", allBytes},
            {"empty", QString("")},
            {"flag", true},
            {"group/list", QStringList{"a, b", "@c", "", " d "}},
            {"group/map", QVariantMap{{"risks", QVariantList{1, 2}}, {"meta", allBytes}}},
            {"group/nested/number", qint64(1) << 40},
            {"group/none", QStringList()},
            {"odd %41;=[名]é/key %41;=名", QString("@ByteArray(x) \"q\" \\ ; # 颜色a 😀\n\t ")}};
        {
            QSettings earlierVersion(path("earlier.ini"), QSettings::IniFormat);
            for (const QString& key : values.keys()) {
                earlierVersion.setValue(key, values[key]);
            }
        }
        QVERIFY(QDir().mkpath(QFileInfo(SettingsFile::path()).path()));
        QVERIFY(QFile::copy(path("earlier.ini"), SettingsFile::path()));
        QCOMPARE(SettingsFile::setValue("theme", "dark"), QString());
        for (const QString& key : values.keys()) {
            QVariant stored = SettingsFile::value(key);
            stored.convert(values[key].metaType());
            QVERIFY2(stored == values[key], qPrintable(key));
        }
    }
};

SWIMSCOPE_GUI_TEST(StoredFilesTest)
#include "stored_files_test.moc"
