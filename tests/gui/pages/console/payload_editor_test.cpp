#include "gui/pages/console/payload_editor.h"

#include <QApplication>
#include <QCheckBox>
#include <QClipboard>
#include <QComboBox>
#include <QLineEdit>
#include <QMenu>
#include <QPlainTextEdit>
#include <QRandomGenerator>
#include <QSignalSpy>
#include <QStringEncoder>
#include <QTemporaryDir>
#include <QTemporaryFile>
#include <QTimer>
#include <QToolButton>
#include <ctime>
#include <memory>

#include "gui/widgets/text_editor.h"
#include "tests/gui/support/test_program.h"

using namespace swimscope::gui;

class PayloadEditorTest : public QObject {
    Q_OBJECT

    enum View { Text, Hex, Json, ViewCount };

    std::unique_ptr<QWidget> m_window;
    PayloadEditor* m_editor = nullptr;
    QRandomGenerator m_random;

    QToolButton& button(int view) {
        return *m_window->findChild<QToolButton*>(QStringLiteral("testFormat%1").arg(view));
    }
    QString text() { return m_editor->textEdit().toPlainText(); }
    QByteArray bytes() { return m_editor->payload().value_or("invalid"); }

    static void writePayloadFile(const QString& path, const QByteArray& content) {
        QFile file(path);
        QVERIFY(file.open(QIODevice::WriteOnly));
        QCOMPARE(file.write(content), content.size());
    }

    /// Returns the CPU time to load `payload` and to type one character.
    std::clock_t measureEditing(const QByteArray& payload) {
        m_editor->resize(600, 200);
        m_window->show();
        const std::clock_t start = std::clock();
        m_editor->setPayload(payload);
        QTest::keyClick(&m_editor->textEdit(), ' ');
        m_editor->grab();
        return std::clock() - start;
    }

    QByteArray pick(const QByteArrayList& choices) {
        return choices[m_random.bounded(choices.size())];
    }
    QByteArray makeBytes(int count) {
        QByteArray result;
        while (result.size() < count) {
            result += static_cast<char>(m_random.bounded(256));
        }
        return result;
    }
    QByteArray makeText() {
        const QByteArrayList unusual{"\r",     "\ufeff", "\u2028", "\u2029",     "\ufdd0",
                                     "\ufffc", "\uffff", "\u00a0", "\U0001f600", makeBytes(1)};
        QByteArray result;
        for (int count = m_random.bounded(5); count > 0; --count) {
            result += pick({"a", "0x", "1", " ", "\n", "\t", "\\", "\"", "节", pick(unusual)});
        }
        return result;
    }
    QByteArray makeMsgpackString() {
        const QByteArray content = makeText();
        return static_cast<char>(0xa0 + content.size()) + content;
    }
    /// Uses only the shortest form of each type, so equal values and types have equal bytes.
    QByteArray makeMsgpackScalar() {
        const QByteArray unusual = pick({"\xc4\x01z", "\xca" + makeBytes(4), "\xd4" + makeBytes(2),
                                         "\xcb\x7f\xf0" + QByteArray(6, '\0')});
        return pick({makeMsgpackString(), "\xc0", "\xc3", "\x05", "\xff", "\xcd\x01" + makeBytes(1),
                     "\xd2\x01" + makeBytes(3), "\xcf\xf0" + makeBytes(7),
                     "\xd3\x80" + makeBytes(7), "\xcb" + makeBytes(8),
                     "\xcb" + pick({"\x40", "\x44", "\x80"}) + QByteArray(7, '\0'), unusual});
    }
    QByteArray makeMsgpack(int depth) {
        const bool isMap = m_random.bounded(2) == 0;
        const int count = m_random.bounded(4);
        QByteArray result(1, static_cast<char>((isMap ? 0x80 : 0x90) + count));
        for (int i = 0; i < count; ++i) {
            if (isMap) {
                result += m_random.bounded(10) == 0 ? makeMsgpackScalar() : makeMsgpackString();
            }
            result += m_random.bounded(4) < depth ? makeMsgpack(depth - 1) : makeMsgpackScalar();
        }
        return result;
    }
    QByteArray makePayload() {
        const QByteArray typeByte = pick({"", "\x01"});
        return typeByte +
               pick({makeText(), "{ \"k\": [1.50, \"" + makeText() + "\"]}", makeMsgpack(2)});
    }

private Q_SLOTS:
    void initTestCase() {
        const auto seed = static_cast<quint32>(qEnvironmentVariableIntValue("SWIMSCOPE_SEED"));
        qInfo("repeat with SWIMSCOPE_SEED=%u", seed);
        m_random.seed(seed);
    }
    void init() {
        m_window = std::make_unique<QWidget>();
        m_editor = new PayloadEditor(m_window.get(), "test", "Payload");
    }
    void cleanup() { m_window.reset(); }

    void switchingViewsNeverChangesTheBytes() {
        for (int round = 0; round < 1000; ++round) {
            const QByteArray payload = pick({makePayload(), makeBytes(m_random.bounded(8))});
            m_editor->setPayload(payload);
            for (int step = 0; step < 6; ++step) {
                button(m_random.bounded(int{ViewCount})).click();
                QCOMPARE(bytes(), payload);
            }
        }
    }

    void encodingAnyViewKeepsAllValuesAndTypes() {
        int jsonCount = 0;
        for (int round = 0; round < 1000; ++round) {
            const QByteArray payload = makePayload();
            m_editor->setPayload(payload);
            if (button(Json).isChecked()) {
                ++jsonCount;
            }
            for (const View view : {Json, Text, Hex}) {
                button(view).click();
                m_editor->textEdit().insertPlainText("0");
                m_editor->textEdit().undo();
                QCOMPARE(bytes(), payload);
            }
        }
        QVERIFY(jsonCount > 300);
    }

    void keepsTheOriginalBytesUntilAnEdit() {
        const QByteArray withStr8("\x01\x91\xd9\x01z");
        m_editor->setPayload(withStr8);
        QCOMPARE(text(), "[\"z\"]");
        QVERIFY(!button(Text).isEnabled());
        QCOMPARE(bytes(), withStr8);
        m_editor->textEdit().setPlainText("[\"y\"]");
        QCOMPARE(bytes(), QByteArray("\x01\x91\xa1y"));
    }

    void composesMsgpackWithATypeByte() {
        QTest::keyClicks(m_editor->findChild<QLineEdit*>("testTypeByte"), "256");
        button(Json).click();
        m_editor->findChild<QComboBox*>("testJsonEncoding")->setCurrentText("Send as msgpack");
        QTest::keyClicks(&m_editor->textEdit(), "[ 1");
        QVERIFY(m_editor->inputError().contains("line 1, column 4"));
        QVERIFY(!m_editor->payload() && !button(Hex).isEnabled());
        QTest::keyClicks(&m_editor->textEdit(), " ]");
        button(Hex).click();
        QCOMPARE(text(), "19 91 01");
        button(Json).click();
        QCOMPARE(text(), "[ 1 ]");
    }

    void editsProtobufAndGobWithoutHex() {
        m_editor->setPayload(QByteArray::fromHex("0a03412d3711000000000000f83f"));
        QCOMPARE(text(), R"({"1":"A-7","2:double":1.5})");
        QCOMPARE(m_editor->viewName(), "protobuf");
        m_editor->textEdit().setPlainText(text().replace("1.5", "2.5"));
        QCOMPARE(bytes().toHex(), "0a03412d37110000000000000440");

        const QByteArray types =
            "1fff8103010105506f696e7401ff8200010201015801040001015901040000"
            "00";
        m_editor->setPayload(QByteArray::fromHex(types + "07ff82012c014200"));
        QCOMPARE(text(), R"({"X":22,"Y":33})");
        m_editor->textEdit().setPlainText(R"({"X":0,"Y":"33"})");
        QVERIFY(!m_editor->payload() && m_editor->inputError().contains("\"Y\""));
        m_editor->textEdit().setPlainText(R"({"X":0,"Y":-1})");
        QCOMPARE(bytes().toHex(), types + "05ff82020100");
    }

    void decodesAFieldInAnotherWayFromTheContextMenu() {
        m_editor->setPayload("\x08\x03");
        Q_EMIT m_editor->textEdit().customContextMenuRequested({500, 5});
        QAction* reading = m_editor->findChild<QMenu*>()->actions().last();
        QCOMPARE(reading->text(), R"(Decode as "1:sint": -2)");
        reading->trigger();
        QCOMPARE(text(), R"({"1:sint":-2})");
        QCOMPARE(bytes(), "\x08\x03");
    }

    void keepsInvalidJsonAsText() {
        button(Json).click();
        QTest::keyClicks(&m_editor->textEdit(), "hello");
        QVERIFY(!m_editor->payload());
        button(Text).click();
        QCOMPARE(text(), "hello");
        QCOMPARE(bytes(), QByteArray("hello"));
        QVERIFY(button(Hex).isEnabled());
    }

    void neverTurnsTheNotationOfAFieldIntoText() {
        button(Json).click();
        QTest::keyClicks(&m_editor->textEdit(), "[base64(\"a\")");
        QVERIFY(!m_editor->payload());
        QVERIFY(!button(Text).isEnabled());
    }

    void neverTurnsADamagedDecodedPayloadIntoText() {
        m_editor->setPayload("\x81\xa1k\x01");
        m_editor->textEdit().setPlainText(R"({"k":1)");
        QVERIFY(!m_editor->payload());
        QVERIFY(!button(Text).isEnabled());
    }

    void keepsTextThatReplacesADecodedPayload() {
        m_editor->setPayload("\x81\xa1k\x01");
        m_editor->textEdit().selectAll();
        QTest::keyClicks(&m_editor->textEdit(), "flush");
        button(Text).click();
        QCOMPARE(bytes(), QByteArray("flush"));
    }

    void undoRestoresAReplacedPayload() {
        QTest::keyClicks(&m_editor->textEdit(), "[1]");
        m_editor->replacePayload("\x81\xa1k\x01", [] {}, [] {});
        QCOMPARE(bytes(), QByteArray("\x81\xa1k\x01"));
        m_editor->textEdit().undo();
        QCOMPARE(bytes(), QByteArray("[1]"));
        QVERIFY(button(Text).isChecked());
    }

    void retypingAReplacedTextDoesNotRestoreItsTypeByte() {
        m_editor->setInput({.syntax = swimscope::payload::PayloadSource::Syntax::Text,
                            .text = "ping",
                            .typeByte = 3});
        m_editor->replacePayload("flush", [] {}, [] {});
        m_editor->textEdit().selectAll();
        QTest::keyClicks(&m_editor->textEdit(), "ping");
        QCOMPARE(bytes(), QByteArray("ping"));
    }

    void anAbandonedRedoDoesNotRestoreItsTypeByte() {
        const QTextDocument& document = *m_editor->textEdit().document();
        m_editor->setPayload("flush");
        m_editor->replacePayload("\x01ping", [] {}, [] {});
        QCOMPARE(text(), "ping");
        const int abandonedPosition = document.availableUndoSteps();
        m_editor->textEdit().undo();
        // These edits reach the same text at the same position in the undo history.
        m_editor->textEdit().selectAll();
        m_editor->textEdit().textCursor().removeSelectedText();
        for (const char* part : {"ng", "i", "p"}) {
            m_editor->textEdit().moveCursor(QTextCursor::Start);
            m_editor->textEdit().insertPlainText(part);
        }
        QCOMPARE(document.availableUndoSteps(), abandonedPosition);
        QCOMPARE(bytes(), QByteArray("ping"));
    }

    void undoAndRedoPassThroughSeveralReplacements() {
        m_editor->setPayload("\x01ping");
        m_editor->replacePayload("\x81\xa1k\x01", [] {}, [] {});
        m_editor->replacePayload("flush", [] {}, [] {});
        m_editor->textEdit().undo();
        m_editor->textEdit().undo();
        QCOMPARE(bytes(), QByteArray("\x01ping"));
        m_editor->textEdit().redo();
        QCOMPARE(bytes(), QByteArray("\x81\xa1k\x01"));
        m_editor->textEdit().redo();
        QCOMPARE(bytes(), QByteArray("flush"));
    }

    void replacingAFileCannotBeUndoneToOlderText() {
        QTest::keyClicks(&m_editor->textEdit(), "older");
        QTemporaryFile file;
        QVERIFY(file.open());
        m_editor->loadFile(file.fileName());
        m_editor->replacePayload("flush", [] {}, [] {});
        m_editor->textEdit().undo();
        QCOMPARE(bytes(), QByteArray("flush"));
    }

    void showsAFileInAnotherView() {
        QTemporaryFile file;
        QVERIFY(file.open());
        file.write("\x91\x01");
        file.close();
        m_editor->loadFile(file.fileName());
        button(Json).click();
        QCOMPARE(text(), "[1]");
        QCOMPARE(bytes(), QByteArray("\x91\x01"));
    }

    void takesTheCurrentContentOfAFile() {
        const QTemporaryDir folder;
        const QString path = folder.filePath("payload");
        writePayloadFile(path, "first");
        m_editor->loadFile(path);
        writePayloadFile(path, "the second");
        QCOMPARE(bytes(), QByteArray("the second"));

        QVERIFY(QFile::remove(path));
        QVERIFY(!m_editor->payload());
        QVERIFY(m_editor->inputError().startsWith("Cannot read payload"));
        QTRY_VERIFY(!button(Hex).isEnabled());
        // The parent must learn that the input is valid again.
        const QSignalSpy changes(m_editor, &PayloadEditor::changed);
        writePayloadFile(path, "third");
        QTRY_VERIFY(!changes.isEmpty() && m_editor->payload() == QByteArray("third"));
    }

    void readsTheNotationInAFileAsSendDoes() {
        m_editor->useFieldNotation();
        auto& asText = *m_editor->findChild<QCheckBox*>("testFileAsText");
        const QTemporaryDir folder;
        const QString path = folder.filePath("payload");
        writePayloadFile(path, "msgpack([1])\r\n");
        m_editor->loadFile(path);
        QCOMPARE(bytes(), QByteArray("\x91\x01"));

        QStringEncoder encoder(QStringEncoder::Utf16LE);
        const QByteArray wide = encoder.encode(u"\ufeffmsgpack([1])");
        for (const QByteArray& refused : {QByteArray("MsgPack([1])"), wide}) {
            writePayloadFile(path, refused);
            m_editor->loadFile(path);
            QVERIFY(!m_editor->payload());
            QVERIFY(!asText.isHidden());
            asText.click();
            QCOMPARE(bytes(), refused);
        }
        writePayloadFile(path, "SET(a,1)");
        m_editor->loadFile(path);
        QCOMPARE(bytes(), QByteArray("SET(a,1)"));
        QVERIFY(asText.isHidden());
    }

    void refusesAMisspelledCallUntilTextIsSelected() {
        m_editor->useFieldNotation();
        m_editor->textEdit().setPlainText("JSON([1])");
        QVERIFY(!m_editor->payload());
        QVERIFY2(m_editor->inputError().contains("expected \"json(\""),
                 qPrintable(m_editor->inputError()));
        button(Text).click();
        QCOMPARE(bytes(), QByteArray("JSON([1])"));
    }

    void longLineCostsNoMoreWithoutSpaces() {
        const std::clock_t withSpaces = measureEditing(QByteArray("abc ").repeated(50'000));
        // Word wrapping took 40 times as long.
        QVERIFY(measureEditing(QByteArray(200'000, 'a')) < 8 * withSpaces);
        const QByteArray strings = "\xdc\x4e\x20" + QByteArray("\xa7payload").repeated(20'000);
        QVERIFY(measureEditing(strings) < 8 * withSpaces);
        QVERIFY(button(Json).isChecked());
    }

    void refusesAPasteThatIsTooLong() {
        const QByteArray longest(TextEditor::kMaxPastedCharacters, 'a');
        for (const QByteArray& pasted : {longest, QByteArray(longest + 'b')}) {
            QApplication::clipboard()->setText(QString::fromLatin1(pasted));
            m_editor->textEdit().selectAll();
            m_editor->textEdit().paste();
            QCOMPARE(bytes(), longest);
        }
        QString title;
        QTimer::singleShot(0, m_editor, [&title] {
            if (QWidget* dialog = QApplication::activeModalWidget()) {
                title = dialog->windowTitle();
                dialog->close();
            }
        });
        QTRY_COMPARE(title, "Cannot paste");
    }

    void showsBinaryDataInShortLines() {
        m_editor->setPayload(QByteArray(40, '\xff'));
        QCOMPARE(m_editor->textEdit().blockCount(), 3);
    }

    void largePayloadRefusesAnUnfitViewOnSelection() {
        const QByteArray payload(100'000, '\xff');
        m_editor->setPayload(payload);
        for (const int view : {Text, Json}) {
            button(view).click();
            QVERIFY(button(Hex).isChecked());
            QCOMPARE(bytes(), payload);
        }
        QVERIFY(!button(Json).isEnabled());
    }
};

SWIMSCOPE_GUI_TEST(PayloadEditorTest)
#include "payload_editor_test.moc"
