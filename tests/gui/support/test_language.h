#pragma once

#include <QRegularExpression>
#include <QTranslator>

#include "gui/app/platform/translator.h"

namespace swimscope::gui::test {

/// The window's texts as they are translated, or 40 % longer, as German or Finnish would have them.
/// Ellipses of their own become dots, so that an ellipsis on the screen means that something was
/// shortened.
class TestLanguage final : public QTranslator {
public:
    enum Length { AsTranslated, Longer };

    TestLanguage(const QString& code, Length length) : m_length(length) {
        if (!m_catalog.load(QStringLiteral(":/i18n/swimscope_%1.qm").arg(code))) {
            qFatal("the texts of %s are missing", qPrintable(code));
        }
    }
    bool isEmpty() const override { return false; }
    QString translate(const char* context, const char* sourceText, const char* disambiguation,
                      int n) const override {
        // Not texts: names of keys, which are read back, and the direction of writing.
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
    /// Repeats letters, with an accent on vowels; what the program fills in or reads stays.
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
