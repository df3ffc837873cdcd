#include "gui/pages/connect/connection_fields.h"

#include "gui/models/connection/key_store.h"
#include "tests/gui/support/test_program.h"

using namespace swimscope::gui;

class ConnectionFieldsTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void parsesSeeds() {
        const auto seeds = parseSeeds("a:7946, web/b:1 [::1]:7946  plain.host fd00::1");
        QCOMPARE(seeds.error, QString());
        QCOMPARE(seeds.value, (std::vector<std::string>{"a:7946", "web/b:1", "[::1]:7946",
                                                        "plain.host", "fd00::1"}));
        QVERIFY(parseSeeds("  ").value.empty());
    }

    void rejectsSeedWithInvalidPort_data() {
        QTest::addColumn<QString>("text");
        QTest::newRow("word") << "host:port";
        QTest::newRow("empty port") << "host:";
        QTest::newRow("too large") << "host:65536";
        QTest::newRow("negative") << "host:-1";
        QTest::newRow("second of two") << "a:1, b:x";
        QTest::newRow("with a node name") << "web/b:x";
    }
    void rejectsSeedWithInvalidPort() {
        QFETCH(QString, text);
        QVERIFY(!parseSeeds(text).error.isEmpty());
    }

    void parsesKeysInOrder() {
        const QByteArray first(16, 'a');
        const QByteArray second(32, 'b');
        const auto keys = parseKeys(first.toBase64() + ",\n" + second.toBase64());
        QCOMPARE(keys.error, QString());
        QCOMPARE(keys.value, toSessionKeys({first, second}));
        QCOMPARE(parseKeys("[\"" + first.toBase64() + "\"]").value, toSessionKeys({first}));
        QCOMPARE(parseKeys("").value.size(), 0u);
    }

    void identifiesInvalidKey() {
        const QString good = QString::fromLatin1(QByteArray(24, 'k').toBase64());
        QVERIFY(parseKeys(good + " !!").error.startsWith("Gossip key #2"));
        QVERIFY(parseKeys("my-secret-key-16").error.startsWith("Gossip key #1"));
        const QString length = parseKeys(QByteArray(15, 'k').toBase64()).error;
        QVERIFY2(length.contains("15") && length.contains("32"), qPrintable(length));
    }

    void omitsKeyFromErrorMessage() {
        const QString secret = QString::fromLatin1(QByteArray(15, 's').toBase64());
        QVERIFY(!parseKeys(secret).error.contains(secret));
    }

    void limitsLengthInBytes() {
        QCOMPARE(validateLabel(QString(255, 'x')), QString());
        QVERIFY(!validateLabel(QString(128, QChar(0x4e2d))).isEmpty());
    }
};

SWIMSCOPE_GUI_TEST(ConnectionFieldsTest)
#include "connection_fields_test.moc"
