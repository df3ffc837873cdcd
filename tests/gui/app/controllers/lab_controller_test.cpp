#include "gui/app/controllers/lab_controller.h"

#include <QFile>
#include <QTemporaryDir>
#include <QtTest>

#include "tests/gui/support/test_program.h"

namespace {

using swimscope::gui::LabController;
using swimscope::gui::LabRequest;

class LabControllerTest : public QObject {
    Q_OBJECT

    QTemporaryDir m_directory;

    QString write(const QString& name, const QByteArray& text) {
        const QString path = m_directory.filePath(name);
        QFile file(path);
        if (file.open(QIODevice::WriteOnly)) {
            file.write(text);
        }
        return path;
    }

private Q_SLOTS:
    void distinguishesSavedRunFromScript() {
        LabRequest script;
        QCOMPARE(LabController::loadFile(write("split.demo", "nodes 3\n"), script), QString());
        QCOMPARE(script.title, QStringLiteral("split"));
        QCOMPARE(script.script, QByteArray("nodes 3\n"));
        LabRequest run;
        QCOMPARE(LabController::loadFile(write("a.run", "swimscope run 1\nname main\n"), run),
                 QString());
        QVERIFY(run.script.isEmpty());
        QVERIFY(run.savedRun.startsWith("swimscope run"));
    }

    void reportsUnreadableFile() {
        LabRequest request;
        const QString path = m_directory.filePath("absent.demo");
        QVERIFY(LabController::loadFile(path, request).contains(path));
    }
};

}  // namespace

SWIMSCOPE_GUI_TEST(LabControllerTest)
#include "lab_controller_test.moc"
