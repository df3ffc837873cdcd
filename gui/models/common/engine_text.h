#pragma once

#include <QString>
#include <QStringList>
#include <vector>

#include "engine/base/localized_text.h"

namespace swimscope::gui {

/// The engine's sentences in the window's language. Whoever keeps a text instead of its sentence
/// shows the old language after a switch, so views ask anew and models keep the sentence.
QString engineText(const base::Phrase& phrase);
inline QString engineText(const base::LocalizedText& localized) {
    return engineText(localized.phrase());
}
QStringList engineText(const std::vector<base::Phrase>& lines);
/// As a sentence of its own. The engine's begin small, so that they can follow a colon; a name at
/// the beginning keeps its letters.
QString capitalizedText(const base::Phrase& phrase);
/// In English whatever the window speaks: for the clipboard, JSON and files.
QString englishText(const base::Phrase& phrase);
QStringList englishText(const std::vector<base::Phrase>& lines);

}  // namespace swimscope::gui
