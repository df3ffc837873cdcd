#include "gui/models/common/node_name.h"

#include <QJsonValue>
#include <QtTest>
#include <ostream>
#include <type_traits>

#include "gui/models/common/engine_text.h"
#include "tests/gui/support/test_program.h"

using swimscope::gui::NodeName;

template <typename Stream>
constexpr bool kPrintsNodeName = requires(Stream& stream, NodeName name) { stream << name; };

// A name cannot reach the screen, an export or a log without escaped().
static_assert(!std::is_constructible_v<QString, NodeName>);
static_assert(!std::is_constructible_v<QAnyStringView, NodeName>);
static_assert(!std::is_constructible_v<QByteArray, NodeName>);
static_assert(!std::is_constructible_v<std::string, NodeName>);
static_assert(!std::is_constructible_v<QJsonValue, NodeName>);
static_assert(!std::is_constructible_v<QVariant, NodeName>);
static_assert(!kPrintsNodeName<QDebug>);
static_assert(!kPrintsNodeName<QTextStream>);
static_assert(!kPrintsNodeName<std::ostream>);
// Displayed text cannot become a key by accident.
static_assert(!std::is_constructible_v<NodeName, QString>);
static_assert(!std::is_convertible_v<std::string, NodeName>);
static_assert(!std::is_convertible_v<const char*, NodeName>);

class NodeNameTest : public QObject {
    Q_OBJECT

    static QList<NodeName> hostileNames() {
        return {"",
                "n",
                "n\0",
                "nöde",
                "\xff",
                "\xfe",
                "a\xff",
                "\\xff",
                "\\x5cxff",
                "back\\slash",
                "two\nlines",
                "\x1b[2J",
                "\xef\xbb\xbfn",
                "\xe2\x80\xaertl",
                "\xef\xbf\xbd"};
    }

private Q_SLOTS:
    void escapesUnprintableBytes() {
        QCOMPARE(NodeName("a\xff\n\0").escaped(), QStringLiteral("a\\xff\\x0a\\x00"));
        QCOMPARE(NodeName("nöde").escaped(), QString::fromUtf8("nöde"));
    }

    void escapedTextIsPrintableAndReversible() {
        for (const NodeName& name : hostileNames()) {
            const QString text = name.escaped();
            QVERIFY(std::ranges::all_of(text, [](QChar letter) { return letter.isPrint(); }));
            QCOMPARE(NodeName::fromUserInput(text), name);
            QCOMPARE(swimscope::gui::translatePhrase(swimscope::base::verbatim(name.wireBytes())),
                     text);
        }
    }

    void keepsMalformedEscapesInUserInput() {
        for (const char* text : {"ends \\x", "\\xf", "\\xfg", "\\x-1"}) {
            QCOMPARE(NodeName::fromUserInput(text).wireBytes(), std::string(text));
        }
    }

    void namesAreDistinctKeys() {
        QSet<NodeName> hashed;
        QMap<NodeName, int> ordered;
        for (const NodeName& name : hostileNames() + hostileNames()) {
            hashed.insert(name);
            ordered.insert(name, 0);
        }
        QCOMPARE(hashed.size(), hostileNames().size());
        QCOMPARE(ordered.size(), hostileNames().size());
    }

    void variantKeepsBytesButHasNoText() {
        for (const NodeName& name : hostileNames()) {
            const QVariant variant = QVariant::fromValue(name);
            QCOMPARE(variant.value<NodeName>(), name);
            QCOMPARE(variant, QVariant::fromValue(name));
            QVERIFY(!variant.canConvert<QString>());
        }
    }

    void emptyEngineFieldIsAbsent() {
        QVERIFY(!NodeName::fromOptionalField(""));
        QCOMPARE(NodeName::fromOptionalField("a"), NodeName("a"));
    }
};

SWIMSCOPE_GUI_TEST(NodeNameTest)
#include "node_name_test.moc"
