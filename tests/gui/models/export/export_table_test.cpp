#include "gui/models/export/export_table.h"

#include <QBuffer>
#include <QDir>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QTemporaryDir>
#include <QtTest>

#include "engine/common/base/redactor.h"
#include "tests/gui/support/test_program.h"
#include "tests/gui/support/times.h"

using namespace swimscope::gui;

class ExportTableTest : public QObject {
    Q_OBJECT

    /// Returns a single-column table with one row per cell.
    static ExportTable makeTable(const std::vector<QVariant>& cells) {
        return makeExportTable(QStringLiteral("values"),
                               std::vector<ExportField<QVariant>>{
                                   {"value", [](const QVariant& cell) { return cell; }}},
                               cells);
    }
    static QByteArray csv(const ExportTable& table) {
        QBuffer buffer;
        buffer.open(QIODevice::WriteOnly);
        writeCsv(table, buffer);
        return buffer.data();
    }
    static QByteArray csv(const QVariant& cell) {
        return csv(makeTable({cell})).mid(qstrlen("value\r\n")).chopped(2);
    }

private Q_SLOTS:
    void masksKeysInFiles() {
        const QByteArray key = "a key for export";
        swimscope::base::registerKeys(std::array{swimscope::base::toBytes(key.toStdString())});
        const QString encoded = QString::fromLatin1(key.toBase64());
        const QTemporaryDir directory;
        for (const char* name : {"nodes.csv", "nodes.json"}) {
            QFile file(directory.filePath(name));
            const ExportTable table = makeTable({QVariantMap{{"encrypt", encoded}}});
            QCOMPARE(saveTable(table, file.fileName(), {}), QString());
            QVERIFY(file.open(QIODevice::ReadOnly));
            const QByteArray text = file.readAll();
            QVERIFY2(text.contains("****") && !text.contains(key.toBase64().left(8)), text.data());
        }
    }

    void writesRfc4180Cells_data() {
        QTest::addColumn<QVariant>("cell");
        QTest::addColumn<QByteArray>("written");
        QTest::newRow("plain") << QVariant("web-1") << QByteArray("web-1");
        QTest::newRow("comma") << QVariant("a, b") << QByteArray("\"a, b\"");
        QTest::newRow("quotes") << QVariant("say \"hi\"") << QByteArray("\"say \"\"hi\"\"\"");
        QTest::newRow("lines") << QVariant("a\nb") << QByteArray("\"a\nb\"");
        QTest::newRow("non-ASCII")
            << QVariant(QString::fromUtf8("köln 北京")) << QByteArray("köln 北京");
        QTest::newRow("unknown") << QVariant() << QByteArray();
        QTest::newRow("boolean") << QVariant(true) << QByteArray("true");
        QTest::newRow("number") << makeNumberCell(12.34567) << QByteArray("12.346");
        QTest::newRow("negative") << QVariant(-3) << QByteArray("-3");
        QTest::newRow("time") << makeTimeCell(unixTime(1767323045678ms))
                              << QByteArray("2026-01-02T03:04:05.678Z");
        QTest::newRow("no time") << makeTimeCell({}) << QByteArray();
        QTest::newRow("list") << QVariant(QStringList{"a", "b"})
                              << QByteArray(R"("[""a"",""b""]")");
        QTest::newRow("empty list") << QVariant(QStringList()) << QByteArray();
    }
    void writesRfc4180Cells() {
        QFETCH(QVariant, cell);
        QTEST(csv(cell), "written");
    }

    void escapesFormulas() {
        for (const char* text :
             {"=1+1", "+1", "-1", "@SUM(A1)", " =1+1", "\t=1+1", "\r@x", "＝1+1", "＠x"}) {
            const QByteArray cell = csv(QVariant(QString::fromUtf8(text)));
            QVERIFY2(cell.startsWith('\'') || cell.startsWith("\"'"), text);
            QVERIFY2(toTsv(makeTable({QString::fromUtf8(text)})).contains("\n'"), text);
        }
        QCOMPARE(csv(QVariant("a=1")), QByteArray("a=1"));
        // Some locales split at semicolons, even between quotes.
        QCOMPARE(csv(QVariant("a;=1+1;")), QByteArray("\"a;'=1+1;\""));
        QVERIFY(csv(QVariantMap{{"role", "a;=1+1;"}}).contains(";'=1+1"));
    }

    void jsonOmitsUnknownValues() {
        const QString text = toJson(makeTable({QStringLiteral("=a"), QVariant(), QVariant(7)}));
        const QJsonArray rows = QJsonDocument::fromJson(text.toUtf8()).array();
        QCOMPARE(rows.size(), 3);
        QCOMPARE(rows[0].toObject()["value"].toString(), QStringLiteral("=a"));
        QVERIFY(rows[1].toObject().isEmpty());
        QCOMPARE(rows[2].toObject()["value"].toInt(), 7);
        QCOMPARE(text.count('\n'), 5);
    }

    void formatsForClipboard() {
        QCOMPARE(toTsv(makeTable({QStringLiteral("a\tb\nc")})), QStringLiteral("value\na b c\n"));
        QCOMPARE(toTsv(makeTable({})), QString());
        QCOMPARE(toJson(makeTable({})), QString());
        QCOMPARE(csv(makeTable({})), QByteArray("value\r\n"));
    }

    void exportsBytesAsTextOrHex() {
        const auto view = [](const char* text) { return swimscope::base::asBytes(text); };
        QCOMPARE(makePrintableCell(view("hello")).toString(), QStringLiteral("hello"));
        QVERIFY(!makeHexCell(view("hello")).isValid());
        // The right-to-left override character is escaped.
        QCOMPARE(makePrintableCell(view("a\u202eb")).toString(),
                 QStringLiteral("a\\xe2\\x80\\xaeb"));
        QVERIFY(!makePrintableCell(view("\x01\xff")).isValid());
        QCOMPARE(makeHexCell(view("\x01\xff")).toString(), QStringLiteral("01ff"));
        QVERIFY(!makePrintableCell({}).isValid() && !makeHexCell({}).isValid());
    }

    void choosesFormatByExtension() {
        const QTemporaryDir directory;
        const auto saved = [&](const char* name) {
            const QString path = directory.filePath(QLatin1String(name));
            const QString error = saveTable(makeTable({QStringLiteral("a")}), path);
            QFile file(path);
            return error.isEmpty() && file.open(QIODevice::ReadOnly) ? file.readAll()
                                                                     : error.toUtf8();
        };
        QCOMPARE(saved("a.csv"), QByteArray("value\r\na\r\n"));
        QCOMPARE(saved("a"), QByteArray("value\r\na\r\n"));
        QCOMPARE(saved("a.JSON"), QByteArray("[\n{\"value\":\"a\"}\n]\n"));
    }

    void failureOrCancellationLeavesNoFile() {
        const QTemporaryDir directory;
        QVERIFY(!saveTable(makeTable({}), directory.filePath("absent/a.csv")).isEmpty());
        const auto cancel = [](int) { return false; };
        QVERIFY(!saveTable(makeTable({QStringLiteral("a")}), directory.filePath("a.csv"), cancel)
                     .isEmpty());
        QVERIFY(QDir(directory.path()).isEmpty());
    }
};

SWIMSCOPE_GUI_TEST(ExportTableTest)
#include "export_table_test.moc"
