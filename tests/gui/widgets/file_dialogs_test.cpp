#include "gui/widgets/file_dialogs.h"

#include <QFileDialog>
#include <QLineEdit>
#include <QSettings>
#include <QTemporaryDir>
#include <QTimer>
#include <QtTest>

#include "tests/gui/support/test_program.h"

using namespace swimscope::gui;

class FileDialogsTest : public QObject {
    Q_OBJECT

    QTemporaryDir m_directory;
    QWidget m_window;

    /// Opens the save dialog and passes it to `answer`, which must close it.
    QString runSaveDialog(const std::function<void(QFileDialog&)>& answer) {
        QTimer::singleShot(0, this, [answer] {
            answer(*qobject_cast<QFileDialog*>(QApplication::activeModalWidget()));
        });
        return chooseFileToSave(m_window, "Export", "rows.csv",
                                {"Tables (*.csv)", "JSON files (*.json)"});
    }
    /// Returns the folder in which the dialog opens.
    QString folder() {
        QString found;
        runSaveDialog([&found](QFileDialog& dialog) {
            found = dialog.directory().absolutePath();
            dialog.reject();
        });
        return found;
    }
    /// Accepts the save dialog once in `folder`.
    QString saveIn(const QString& folder) {
        return runSaveDialog([&folder](QFileDialog& dialog) {
            dialog.setDirectory(folder);
            dialog.selectFile("rows.csv");
            static_cast<QDialog&>(dialog).accept();
        });
    }

private Q_SLOTS:
    void initTestCase() {
        QCoreApplication::setAttribute(Qt::AA_DontUseNativeDialogs);
        QCoreApplication::setOrganizationName("swimscope");
        QCoreApplication::setApplicationName("swimscope");
        QSettings::setDefaultFormat(QSettings::IniFormat);
        QSettings::setPath(QSettings::IniFormat, QSettings::UserScope, m_directory.path());
    }
    void init() { QSettings().clear(); }

    void opensInLastUsedFolder() {
        const QString before = folder();
        QVERIFY(before != m_directory.path());
        QCOMPARE(saveIn(m_directory.path()), m_directory.filePath("rows.csv"));
        QCOMPARE(folder(), m_directory.path());
    }

    /// The dialog reads every file in the folder, and reading a file in a pseudo file system such
    /// as /proc may never finish.
    void ignoresPseudoFileSystemFolder() {
        const QString before = folder();
        for (const char* path : {"/proc", "/proc/self", "/sys"}) {
            // Write the setting directly, as a previous run would have, so that the dialog never
            // visits the folder.
            QSettings().setValue("files/folder", QString(path));
            QCOMPARE(folder(), before);
        }
    }

    void chosenFileTypeDecidesTheExtension() {
        for (const char* typed : {"out", "out.csv", "out.json"}) {
            const QString path = runSaveDialog([&](QFileDialog& dialog) {
                dialog.selectNameFilter("JSON files (*.json)");
                dialog.findChild<QLineEdit*>("fileNameEdit")->setText(m_directory.filePath(typed));
                static_cast<QDialog&>(dialog).accept();
            });
            QCOMPARE(path, m_directory.filePath("out.json"));
        }
    }

    void ignoresDeletedFolder() {
        QTemporaryDir removed;
        saveIn(removed.path());
        removed.remove();
        QVERIFY(folder() != removed.path());
    }
};

SWIMSCOPE_GUI_TEST(FileDialogsTest)
#include "file_dialogs_test.moc"
