#include "gui/models/common/engine_text.h"

#include <QCoreApplication>
#include <algorithm>
#include <climits>
#include <cstdint>

#include "engine/monitor/diagnosis/status/formatting.h"
#include "gui/models/common/text_format.h"

namespace swimscope::gui {

namespace {

/// Qt translation context for the engine's message templates. The lint tooling extracts the
/// templates under this context name.
constexpr char kContext[] = "Engine";

/// Returns the phrase's template in the UI language. Qt returns the lookup key if there is no
/// translation. In that case, this function returns the English singular or plural template.
QString translateTemplate(const base::Phrase& phrase) {
    const int count =
        phrase.isPlural() ? static_cast<int>(std::min<std::uint64_t>(phrase.count(), INT_MAX)) : -1;
    QString found = QCoreApplication::translate(kContext, phrase.key(), nullptr, count);
    const QString key = QString::fromUtf8(phrase.key());
    if (found != key) {
        return found;
    }
    return QString::fromUtf8(phrase.englishTemplate());
}

bool isChineseCharacter(QChar letter) {
    return letter.script() == QChar::Script_Han ||
           (letter >= QChar(0x3000) && letter <= QChar(0x303f));
}

/// Appends `piece` to `text`, dropping a space that would end up between two Chinese characters.
/// Chinese uses spaces only next to Latin letters and digits. The check runs here because a
/// translator cannot know whether an argument will be Chinese or Latin text.
void appendWithCjkSpacing(QString& text, const QString& piece) {
    const bool endsWithChineseAndSpace = text.size() > 1 && text.back() == QLatin1Char(' ') &&
                                         isChineseCharacter(text.at(text.size() - 2));
    if (endsWithChineseAndSpace && !piece.isEmpty() && isChineseCharacter(piece.front())) {
        text.chop(1);
    }
    const bool startsWithSpaceAndChinese =
        piece.size() > 1 && piece.front() == QLatin1Char(' ') && isChineseCharacter(piece.at(1));
    if (startsWithSpaceAndChinese && !text.isEmpty() && isChineseCharacter(text.back())) {
        text += piece.mid(1);
        return;
    }
    text += piece;
}

/// Returns true if the first letter comes from a template rather than from an argument such as a
/// node name. A translation may put an argument first.
bool startsWithTemplateText(const base::Phrase& phrase) {
    const QString pattern = translateTemplate(phrase);
    if (pattern.size() < 2 || pattern.front() != QLatin1Char('{')) {
        return true;
    }
    const auto number = static_cast<std::size_t>(pattern.at(1).digitValue());
    return number < phrase.arguments().size() && !phrase.arguments()[number].nested.empty() &&
           startsWithTemplateText(phrase.arguments()[number].nested);
}

}  // namespace

QString translatePhrase(const base::Phrase& phrase) {
    if (phrase.empty()) {
        return {};
    }
    const QString pattern = translateTemplate(phrase);
    const auto& arguments = phrase.arguments();
    QString text;
    qsizetype done = 0;
    for (qsizetype at = pattern.indexOf(QLatin1Char('{')); at >= 0 && at + 2 < pattern.size();
         at = pattern.indexOf(QLatin1Char('{'), done)) {
        appendWithCjkSpacing(text, pattern.mid(done, at - done));
        const auto number = static_cast<std::size_t>(pattern.at(at + 1).digitValue());
        if (number < arguments.size()) {
            const base::Argument& argument = arguments[number];
            appendWithCjkSpacing(text, argument.nested.empty()
                                           ? TextFormat::escapeForDisplay(argument.text)
                                           : translatePhrase(argument.nested));
        }
        done = at + 3;
    }
    appendWithCjkSpacing(text, pattern.mid(done));
    return text;
}

QStringList translatePhrase(const std::vector<base::Phrase>& lines) {
    QStringList texts;
    for (const base::Phrase& line : lines) {
        texts << translatePhrase(line);
    }
    return texts;
}

QString translateCapitalized(const base::Phrase& phrase) {
    QString text = translatePhrase(phrase);
    if (!text.isEmpty() && startsWithTemplateText(phrase)) {
        text[0] = text[0].toUpper();
    }
    return text;
}

QString describePools(const std::vector<diagnosis::PoolSummary>& pools) {
    QStringList lines;
    for (const diagnosis::PoolSummary& pool : pools) {
        lines << translatePhrase(diagnosis::formatPool(pool));
        for (const diagnosis::RaftSummary& raft : pool.raft) {
            lines << translatePhrase(diagnosis::formatRaft(raft));
        }
    }
    return lines.join(QLatin1Char('\n'));
}

QString englishText(const base::Phrase& phrase) {
    return TextFormat::escapeForDisplay(phrase.english());
}

QStringList englishText(const std::vector<base::Phrase>& lines) {
    QStringList texts;
    for (const base::Phrase& line : lines) {
        texts << englishText(line);
    }
    return texts;
}

}  // namespace swimscope::gui
