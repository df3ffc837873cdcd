#include "gui/pages/messages/payload_editor.h"

#include <QPlainTextEdit>
#include <ctime>

#include "tests/gui/support/test_program.h"

using namespace swimscope::gui;

class PayloadEditorTest : public QObject {
    Q_OBJECT

    /// Returns the CPU time to load `payload` and to type one character.
    static std::clock_t measureEditing(const QByteArray& payload) {
        QWidget window;
        PayloadEditor editor(&window);
        editor.resize(600, 200);
        window.show();
        const std::clock_t start = std::clock();
        editor.setPayload(payload);
        QTest::keyClick(&editor.textEdit(), 'x');
        editor.grab();
        return std::clock() - start;
    }

private Q_SLOTS:
    void longLineCostsNoMoreWithoutSpaces() {
        const std::clock_t withSpaces = measureEditing(QByteArray("abc ").repeated(50'000));
        // Word wrapping took 40 times as long.
        QVERIFY(measureEditing(QByteArray(200'000, 'a')) < 8 * withSpaces);
    }

    void showsBinaryDataInShortLines() {
        QWidget window;
        PayloadEditor editor(&window);
        const QByteArray bytes(40, '\xff');
        editor.setPayload(bytes);
        QCOMPARE(editor.textEdit().blockCount(), 3);
        QCOMPARE(editor.payload().value(), bytes);
    }
};

SWIMSCOPE_GUI_TEST(PayloadEditorTest)
#include "payload_editor_test.moc"
