#include "gui/app/platform/translator.h"

#include <QFile>
#include <QLocale>
#include <QRegularExpression>

#include "engine/common/base/format.h"
#include "gui/models/common/engine_text.h"
#include "tests/gui/support/test_program.h"

using namespace swimscope::gui;
namespace base = swimscope::base;

class TranslatorTest : public QObject {
    Q_OBJECT

    static QString translations(const char* language) {
        QFile file(QStringLiteral(SWIMSCOPE_RESOURCES "/translations/swimscope_%1.ts")
                       .arg(QLatin1String(language)));
        return file.open(QIODevice::ReadOnly) ? QString::fromUtf8(file.readAll()) : QString();
    }

private Q_SLOTS:
    void cleanup() { Translator().setLanguage("en"); }

    void leavesNothingUntranslated_data() {
        QTest::addColumn<QString>("language");
        QTest::newRow("Chinese") << "zh_CN";
        QTest::newRow("English plurals") << "en";
    }
    void leavesNothingUntranslated() {
        QFETCH(QString, language);
        const QString text = translations(qPrintable(language));
        QVERIFY(text.size() > 1000);
        // English needs only the plural forms translated. All other source strings are already
        // English and are shown unchanged.
        static const QRegularExpression open(
            "<message[^>]*>(?:(?!</message>).)*type=\"unfinished\"",
            QRegularExpression::DotMatchesEverythingOption);
        static const QRegularExpression openPlural(
            "<message numerus=\"yes\">(?:(?!</message>).)*type=\"unfinished\"",
            QRegularExpression::DotMatchesEverythingOption);
        const auto match = (language == "en" ? openPlural : open).match(text);
        QVERIFY2(!match.hasMatch(), qPrintable(match.captured()));
    }

    void changesLanguageAndBack() {
        Translator translator;
        translator.setLanguage("zh_CN");
        const QString chinese = QCoreApplication::translate("WindowMenus", "&File");
        QVERIFY2(chinese != "&File", qPrintable(chinese));
        QCOMPARE(QLocale().language(), QLocale::Chinese);
        translator.setLanguage("en");
        QCOMPARE(QCoreApplication::translate("WindowMenus", "&File"), QStringLiteral("&File"));
        QCOMPARE(QLocale().language(), QLocale::English);
    }

    void translatesEnginePhrases() {
        const auto names = [](std::size_t count) {
            return base::formatList(std::vector<std::string>{"a", "b", "c", "d"}, count);
        };
        const base::Phrase phrase =
            base::phrase("{0}; {1}",
                         base::phrase("{0} is marked dead by {1} of {2}", std::string("db-3"), 2,
                                      base::counted(3, "{0} node", "{0} nodes")),
                         names(3));
        Translator translator;
        translator.setLanguage("zh_CN");
        QCOMPARE(translatePhrase(phrase),
                 QStringLiteral("db-3 被 3 个节点中的 2 个标记为失效；a、b、c 和另外 1 个"));
        QCOMPARE(translatePhrase(base::formatDuration(std::chrono::milliseconds(1500))),
                 QStringLiteral("1.5 秒"));
        translator.setLanguage("en");
        QCOMPARE(translatePhrase(base::counted(1, "{0} node", "{0} nodes")),
                 QStringLiteral("1 node"));
        QCOMPARE(translatePhrase(phrase), englishText(phrase));
    }

    void doesNotCapitalizeANameThatTheTranslationPutsFirst() {
        Translator translator;
        translator.setLanguage("zh_CN");
        const base::Phrase phrase = base::phrase("No quorum in {0}: {1} has never elected a leader",
                                                 std::string("dc1"), std::string("Consul"));
        QVERIFY(translateCapitalized(phrase).startsWith("dc1 "));
    }

    void translatesTheUnitOfMilliseconds() {
        const QRegularExpression pattern("<(translation|numerusform)>[^<]*[0-9}] ms\\b");
        QCOMPARE(pattern.match(translations("zh_CN")).captured(), QString());
    }

    void defaultsToSystemLanguage() {
        Translator translator;
        translator.setLanguage({});
        QCOMPARE(translator.language(), QStringLiteral("system"));
        QVERIFY(translator.isCurrent("en") != translator.isCurrent("zh_CN"));
    }
};

SWIMSCOPE_GUI_TEST(TranslatorTest)
#include "translator_test.moc"
