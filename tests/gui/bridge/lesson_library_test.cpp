#include "gui/bridge/lesson_library.h"

#include <QDir>
#include <QFile>
#include <QSignalSpy>
#include <QTemporaryDir>
#include <QtTest>

#include "tests/gui/support/test_program.h"

namespace {

using swimscope::gui::Lesson;
using swimscope::gui::LessonLibrary;

class LessonLibraryTest : public QObject {
    Q_OBJECT

    QTemporaryDir m_directory;

    static std::vector<Lesson> userLessons(const LessonLibrary& library) {
        std::vector<Lesson> found;
        for (const Lesson& lesson : library.lessons()) {
            if (lesson.isUserLesson) {
                found.push_back(lesson);
            }
        }
        return found;
    }
    static void write(const QString& path, const QByteArray& text) {
        QFile file(path);
        QVERIFY(file.open(QIODevice::WriteOnly));
        file.write(text);
    }

private Q_SLOTS:
    void listsBuiltInLessonsInBothLanguages() {
        const LessonLibrary library(m_directory.filePath("absent"));
        QVERIFY(library.lessons().size() >= 6);
        for (const Lesson& lesson : library.lessons()) {
            QVERIFY(lesson.parsed.title.contains(""));
            QVERIFY2(lesson.parsed.title.contains("zh_CN"), lesson.parsed.title.at("").c_str());
            QVERIFY(lesson.script.contains("nodes"));
            QVERIFY(!lesson.isUserLesson);
        }
        QCOMPARE(library.lessons().front().parsed.title.at(""),
                 std::string("The membership problem"));
    }

    void tracksUserLessonChanges() {
        LessonLibrary library(m_directory.filePath("mine"));
        QVERIFY(userLessons(library).empty());
        QVERIFY(library.createUserFolder());
        QSignalSpy changed(&library, &LessonLibrary::changed);
        const QString path = library.userFolder() + QStringLiteral("/split.demo");
        write(path, "title Split brain\nnodes 3\n");
        QTRY_VERIFY_WITH_TIMEOUT(userLessons(library).size() == 1 &&
                                     userLessons(library)[0].parsed.title.at("") == "Split brain",
                                 30'000);
        write(path, "title Halves\nnodes 3\n");
        QTRY_VERIFY_WITH_TIMEOUT(userLessons(library)[0].parsed.title.at("") == "Halves", 30'000);
        QVERIFY(QFile::remove(path));
        QTRY_VERIFY_WITH_TIMEOUT(userLessons(library).empty(), 30'000);
        QVERIFY(!changed.isEmpty());
    }

    void invalidLessonUsesFileNameAsTitle() {
        const QString folder = m_directory.filePath("broken");
        QVERIFY(QDir().mkpath(folder));
        write(folder + QStringLiteral("/first try.demo"), "nodes many\n");
        const LessonLibrary library(folder);
        QCOMPARE(userLessons(library).size(), std::size_t(1));
        QCOMPARE(userLessons(library)[0].parsed.title.at(""), std::string("first try"));
        QCOMPARE(userLessons(library)[0].script, QByteArray("nodes many\n"));
    }
};

}  // namespace

SWIMSCOPE_GUI_TEST(LessonLibraryTest)
#include "lesson_library_test.moc"
