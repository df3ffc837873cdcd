#include "gui/models/common/engine_text.h"

#include <QCoreApplication>
#include <QHash>
#include <QTranslator>

#include "tests/gui/support/test_program.h"

using namespace swimscope;
using namespace swimscope::gui;

/// A translator with Chinese text for a few engine templates.
class StubTranslator final : public QTranslator {
public:
    QString translate(const char* context, const char* source, const char*,
                      int count) const override {
        if (qstrcmp(context, "Engine") != 0) {
            return {};
        }
        static const QHash<QByteArray, QString> translations{
            {"{0} of {1}", QStringLiteral("{1} 中的 {0} 个")},
            {"{0} is {1}", QStringLiteral("{0} 是 {1} 的")},
            {"dead", QStringLiteral("失效")},
        };
        if (qstrcmp(source, "{0} members") == 0) {
            return QStringLiteral("{0} 个成员 #%1").arg(count);
        }
        return translations.value(source);
    }
    bool isEmpty() const override { return false; }
};

class EngineTextTest : public QObject {
    Q_OBJECT

    static QString translateWithStub(const base::Phrase& phrase) {
        StubTranslator translator;
        QCoreApplication::installTranslator(&translator);
        QString text = translatePhrase(phrase);
        QCoreApplication::removeTranslator(&translator);
        return text;
    }
    static base::Phrase members(std::uint64_t count) {
        return base::counted(count, "{0} member", "{0} members");
    }

private Q_SLOTS:
    void fallsBackToEnglish() {
        QCOMPARE(translatePhrase(members(1)), QStringLiteral("1 member"));
        QCOMPARE(translatePhrase(base::phrase("{1} of {0}", members(3), 2)),
                 QStringLiteral("2 of 3 members"));
        QCOMPARE(translatePhrase(base::Phrase()), QString());
    }

    void reordersArguments() {
        QCOMPARE(translateWithStub(base::phrase("{0} of {1}", 2, std::string("a"))),
                 QStringLiteral("a 中的 2 个"));
    }

    void passesCountForPlurals() {
        QCOMPARE(translateWithStub(members(7)), QStringLiteral("7 个成员 #7"));
    }

    void omitsSpaceBetweenChineseCharacters() {
        QCOMPARE(
            translateWithStub(base::phrase("{0} is {1}", std::string("db"), base::phrase("dead"))),
            QStringLiteral("db 是失效的"));
        QCOMPARE(translateWithStub(base::phrase("{0} is {1}", std::string("a"), std::string("b"))),
                 QStringLiteral("a 是 b 的"));
    }

    void doesNotExpandPlaceholdersInArguments() {
        QCOMPARE(
            translatePhrase(base::phrase("{0} says {1}", std::string("%1"), std::string("{0}"))),
            QStringLiteral("%1 says {0}"));
        QCOMPARE(translatePhrase(base::verbatim("a\xff")), QStringLiteral("a\\xff"));
        QCOMPARE(translatePhrase(base::phrase("{0} is {1}", std::string("nimda\u202e"), 1)),
                 QStringLiteral("nimda\\xe2\\x80\\xae is 1"));
    }

    void englishTextIgnoresTranslator() {
        StubTranslator translator;
        QCoreApplication::installTranslator(&translator);
        QCOMPARE(englishText(members(2)), QStringLiteral("2 members"));
        QCOMPARE(englishText(std::vector{members(1), base::phrase("dead")}),
                 QStringList({"1 member", "dead"}));
        QCOMPARE(translatePhrase(std::vector{base::phrase("dead")}), QStringList({"失效"}));
        QCoreApplication::removeTranslator(&translator);
    }
};

SWIMSCOPE_GUI_TEST(EngineTextTest)
#include "engine_text_test.moc"
