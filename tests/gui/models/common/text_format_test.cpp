#include "gui/models/common/text_format.h"

#include <QTextDocument>
#include <QtTest>

#include "gui/models/common/engine_text.h"
#include "tests/gui/support/test_program.h"
#include "tests/gui/support/times.h"

using swimscope::gui::TextFormat;
namespace base = swimscope::base;

class TextFormatTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void hidesJsonMarkerWithoutTags() {
        QCOMPARE(TextFormat::metadata(base::asBytes("{       }"), 20), QString());
        QCOMPARE(TextFormat::metadata(base::asBytes("{}"), 20), QStringLiteral("{}"));
    }

    void initTestCase() { QLocale::setDefault(QLocale(QLocale::English, QLocale::UnitedStates)); }

    void formatsDurations_data() {
        QTest::addColumn<qint64>("milliseconds");
        QTest::addColumn<QString>("text");
        QTest::newRow("zero") << qint64(0) << "0.0 s";
        QTest::newRow("negative") << qint64(-5) << "0.0 s";
        QTest::newRow("seconds") << qint64(3249) << "3.2 s";
        QTest::newRow("just under a minute") << qint64(59999) << "59.9 s";
        QTest::newRow("minutes") << qint64(668000) << "11 min 08 s";
        QTest::newRow("hours") << qint64(6720000) << "1 h 52 min";
        QTest::newRow("days") << qint64((12 * 24 * 60 + 4 * 60 + 38) * 60000LL) << "12 d 04:38";
    }
    void formatsDurations() {
        QFETCH(qint64, milliseconds);
        QTEST(TextFormat::duration(milliseconds * 1ms), "text");
        QVERIFY(TextFormat::duration(milliseconds * 1ms)
                    .startsWith(
                        TextFormat::duration(milliseconds * 1ms, base::DurationStyle::OneUnit)));
    }

    void keepsOneDecimalForRoundTrips() {
        QCOMPARE(TextFormat::rtt(840us), QStringLiteral("0.8 ms"));
        QCOMPARE(TextFormat::rtt(12ms), QStringLiteral("12.0 ms"));
    }

    void dropsTheDecimalOfWholePercents() {
        QCOMPARE(TextFormat::percent(0), QStringLiteral("0"));
        QCOMPARE(TextFormat::percent(100), QStringLiteral("100"));
        QCOMPARE(TextFormat::percent(4.21), QStringLiteral("4.2"));
    }

    void followsTheLocale() {
        QLocale::setDefault(QLocale(QLocale::German, QLocale::Germany));
        const QString german = TextFormat::rtt(1234500us);
        QLocale::setDefault(QLocale(QLocale::English, QLocale::UnitedStates));
        QCOMPARE(german, QStringLiteral("1.234,5 ms"));
        QCOMPARE(TextFormat::rtt(1234500us), QStringLiteral("1,234.5 ms"));
    }

    void formatsSizes() {
        QCOMPARE(TextFormat::byteSize(37), QStringLiteral("37 B"));
        QCOMPARE(TextFormat::byteSize(1400), QStringLiteral("1.4 kB"));
        QCOMPARE(TextFormat::byteSize(3000000), QStringLiteral("3.0 MB"));
    }

    void previewsTextAsOneLineAndBytesAsHex() {
        const base::Bytes text = base::toBytes(std::string_view("two\nlines"));
        QCOMPARE(TextFormat::preview(text, 100), QStringLiteral("two\\nlines"));
        QCOMPARE(TextFormat::preview(text, 3), QStringLiteral("two…"));
        const base::Bytes raw{0x01, 0x02, 0xff};
        QCOMPARE(TextFormat::preview(raw, 100), QStringLiteral("01 02 ff"));
        QCOMPARE(TextFormat::preview(raw, 6), QStringLiteral("01 02 …"));
        QCOMPARE(TextFormat::preview({}, 6), QString());
    }

    void truncatesAtCharacterBoundary() {
        const base::Bytes text = base::toBytes(std::string_view("节点节点节点"));
        QCOMPARE(TextFormat::preview(text, 2), QStringLiteral("节点…"));
    }

    void listsTagsByName() {
        QCOMPARE(TextFormat::tags({{"zone", "a"}, {"role", "db"}}),
                 QStringLiteral("role=db zone=a"));
    }

    void escapesMarkupInToolTips() {
        QCOMPARE(TextFormat::toolTip("5 < 6 & 7"), QStringLiteral("5 < 6 & 7"));
        for (const char* text : {"<b>bold</b>", "x <img src='http://10.0.0.1/'>\nnext"}) {
            const QString tip = TextFormat::toolTip(QString::fromLatin1(text));
            QTextDocument displayed;
            displayed.setHtml(tip);
            QCOMPARE(displayed.toPlainText(), QString::fromLatin1(text));
        }
    }

    void byteConversionRoundTrips() {
        const QByteArray bytes("a\0b", 3);
        QCOMPARE(swimscope::gui::toByteArray(swimscope::gui::toBytesView(bytes)), bytes);
    }
};

SWIMSCOPE_GUI_TEST(TextFormatTest)
#include "text_format_test.moc"
