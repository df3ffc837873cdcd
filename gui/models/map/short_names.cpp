#include "gui/models/map/short_names.h"

#include <QRegularExpression>
#include <QSet>
#include <algorithm>

namespace swimscope::gui {
namespace {

constexpr qsizetype kMaxWholeNameLength = 24;
constexpr QChar kOmissionMark(u'…');

/// Each word except the first starts with its separator.
struct SplitName {
    QString text;
    QStringList words;
};
using SplitNames = QList<const SplitName*>;

SplitName splitName(const QString& name) {
    static const QRegularExpression beforeSeparator(QStringLiteral("(?=[-._:][^-._:])"));
    return {name, name.split(beforeSeparator, Qt::SkipEmptyParts)};
}

bool isNumberWord(const QString& word) {
    return std::ranges::none_of(word, [](QChar character) { return character.isLetter(); });
}

bool startsDomain(const QString& word) {
    return word.size() > 1 && word[0] == u'.' && word[1].isLetter();
}

bool hasLongName(const SplitNames& names) {
    return std::ranges::any_of(
        names, [](const SplitName* name) { return name->text.size() > kMaxWholeNameLength; });
}

/// Returns for each word of `name` whether its label needs it. A word is compared with those of the
/// names that are equal up to that word, so the hash of a deployment is omitted although other
/// deployments have other hashes.
QList<bool> selectWords(const SplitName& name, const SplitNames& all) {
    QList<bool> isKept;
    SplitNames similar = all;
    bool isInDomain = false;
    for (qsizetype i = 0; i < name.words.size(); ++i) {
        const QString& word = name.words[i];
        isInDomain = isInDomain || startsDomain(word);
        if (similar.size() > 1) {
            const qsizetype differing = similar.removeIf(
                [&](const SplitName* other) { return other->words.value(i) != word; });
            isKept << (differing > 0 || i + 1 == name.words.size());
        } else {
            const bool isEverywhere = std::ranges::all_of(
                all, [&](const SplitName* other) { return other->words.contains(word); });
            isKept << (!isInDomain && (!isEverywhere || isNumberWord(word)));
        }
        if (i == 0 && !hasLongName(similar)) {
            return QList<bool>(name.words.size(), true);
        }
    }
    // A number alone would not read as a name.
    const qsizetype first = isKept.indexOf(true);
    if (first > 0 && isNumberWord(name.words[first])) {
        isKept[first - 1] = true;
    }
    return isKept;
}

/// Marks the omissions between words. An omitted start or end is marked only if nothing else is.
QString joinKeptWords(const QStringList& words, const QList<bool>& isKept) {
    QString label;
    for (qsizetype i = 0; i < words.size(); ++i) {
        if (!isKept[i]) {
            continue;
        }
        if (i == 0 || isKept[i - 1]) {
            label += words[i];
        } else if (label.isEmpty()) {
            label = words[i].mid(1);
        } else {
            label += kOmissionMark + words[i].mid(1);
        }
    }
    if (!isKept.contains(false) || label.contains(kOmissionMark)) {
        return label;
    }
    return isKept.first() ? label.append(kOmissionMark) : label.prepend(kOmissionMark);
}

}  // namespace

QStringList shortenNodeNames(const QStringList& names) {
    QList<SplitName> split;
    for (const QString& name : names) {
        split << splitName(name);
    }
    SplitNames all;
    for (const SplitName& name : std::as_const(split)) {
        all << &name;
    }
    if (all.size() < 2 || !hasLongName(all)) {
        return names;
    }
    QStringList labels;
    for (const SplitName* name : std::as_const(all)) {
        labels << joinKeptWords(name->words, selectWords(*name, all));
    }
    const bool areDistinct = QSet<QString>(labels.begin(), labels.end()).size() == labels.size();
    return areDistinct ? labels : names;
}

}  // namespace swimscope::gui
