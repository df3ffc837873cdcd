#pragma once

#include <QRegularExpression>
#include <QTranslator>

#include "gui/app/platform/translator.h"

namespace swimscope::gui::test {

/// Translator for layout tests. Returns the real translations, optionally made 40% longer to mimic
/// German or Finnish. Literal ellipses become three dots, so an ellipsis on screen always indicates
/// elided text.
class TestLanguage final : public QTranslator {
public:
    enum Length { AsTranslated, Longer };

    TestLanguage(const QString& code, Length length) : m_length(length) {
        if (!m_catalog.load(QStringLiteral(":/i18n/swimscope_%1.qm").arg(code))) {
            qFatal("Cannot load the translations for %s", qPrintable(code));
        }
    }
    bool isEmpty() const override { return false; }
    QString translate(const char* context, const char* sourceText, const char* disambiguation,
                      int n) const override {
        // Do not translate Qt's key names or its layout direction marker, because Qt parses these
        // strings.
        for (const char* code : {"QShortcut", "QGuiApplication"}) {
            if (qstrcmp(context, code) == 0) {
                return {};
            }
        }
        QString text = m_catalog.translate(context, sourceText, disambiguation, n);
        if (text.isEmpty()) {
            text = QString::fromUtf8(sourceText);
        }
        text.replace(QChar(0x2026), QLatin1String("..."));
        return m_length == Longer ? lengthen(text) : text;
    }

private:
    /// Lengthens the text by repeating letters, and accents its vowels. Placeholders, mnemonics and
    /// markup are preserved.
    static QString lengthen(const QString& text) {
        static const QRegularExpression placeholders(
            QStringLiteral("%L?\\d+|%n|\\{\\d\\}|&\\w|<[^>]*>|&\\w+;"));
        static const QString plain = QStringLiteral("aeiouAEIOU");
        static const QString accented = QStringLiteral("àéîöüÀÉÎÖÜ");
        QString result;
        double due = 0.5;
        for (qsizetype at = 0; at < text.size();) {
            const auto match = placeholders.match(text, at, QRegularExpression::NormalMatch,
                                                  QRegularExpression::AnchorAtOffsetMatchOption);
            if (match.hasMatch()) {
                result += match.captured();
                due += 0.4 * match.capturedLength();
                at = match.capturedEnd();
                continue;
            }
            const QChar letter = text.at(at++);
            const qsizetype vowel = plain.indexOf(letter);
            const QChar output = vowel < 0 ? letter : accented.at(vowel);
            result += output;
            due += 0.4;
            if (due >= 1 && letter.isLetter()) {
                result += output.toLower();
                --due;
            }
        }
        return result;
    }

    BareNameTranslator m_catalog;
    Length m_length;
};

}  // namespace swimscope::gui::test
