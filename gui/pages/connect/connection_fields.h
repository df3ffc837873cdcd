#pragma once

#include <QString>
#include <string>
#include <vector>

#include "engine/common/base/bytes.h"

namespace swimscope::gui {

/// Result of parsing a form field: the value, or a one-sentence error message.
template <typename Value>
struct ParseResult {
    Value value;
    QString error;
};

/// Parses addresses separated by spaces or commas, each in the format of base::parseSeed.
ParseResult<std::vector<std::string>> parseSeeds(const QString& text);
QString formatSeeds(const std::vector<std::string>& seeds);
/// Parses keys in the format of base::parseKeys, primary key first. Empty input is valid.
ParseResult<std::vector<base::Bytes>> parseKeys(const QString& text);
QString formatKeys(const std::vector<base::Bytes>& keys);
QString validateLabel(const QString& text);

}  // namespace swimscope::gui
