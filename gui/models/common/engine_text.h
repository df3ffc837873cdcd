#pragma once

#include <QString>
#include <QStringList>
#include <vector>

#include "engine/common/base/localized_text.h"
#include "engine/monitor/diagnosis/status/pool_summary.h"

namespace swimscope::gui {

/// Translates a phrase (a message template with its arguments, produced by the engine) into the UI
/// language.
QString translatePhrase(const base::Phrase& phrase);
inline QString translatePhrase(const base::LocalizedText& localized) {
    return translatePhrase(localized.phrase());
}
QStringList translatePhrase(const std::vector<base::Phrase>& lines);
/// Like translatePhrase(), but capitalizes the first letter unless it belongs to a name. Engine
/// phrases start in lowercase so that they can follow a colon.
QString translateCapitalized(const base::Phrase& phrase);
/// Describes each pool on one line: its name, size, servers and last announced leader.
QString describePools(const std::vector<diagnosis::PoolSummary>& pools);
/// Returns the English text regardless of the UI language, for the clipboard, JSON and files.
QString englishText(const base::Phrase& phrase);
QStringList englishText(const std::vector<base::Phrase>& lines);

}  // namespace swimscope::gui
