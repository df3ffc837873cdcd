#pragma once

#include <QString>
#include <optional>
#include <string>
#include <vector>

#include "engine/app_protocols/event.h"
#include "engine/base/time.h"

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
/// Validates addresses of the form "IP:PORT", "IP" or ":PORT" and returns an error message, or an
/// empty string if valid. Several bind addresses are allowed, but only one advertise address. Empty
/// input is valid.
QString validateBind(const QString& text);
QString validateAdvertise(const QString& text);
/// Parses keys in the format of base::parseKeys, primary key first. Empty input is valid.
ParseResult<std::vector<base::Bytes>> parseKeys(const QString& text);
QString formatKeys(const std::vector<base::Bytes>& keys);
/// Parses "key=value" pairs separated by spaces or commas.
ParseResult<app_protocols::Tags> parseTags(const QString& text);
QString formatTags(const app_protocols::Tags& tags);
/// Parses a number of hours from 0 to 100,000, rounded to seconds. Empty input is valid and has no
/// value.
ParseResult<std::optional<base::Duration>> parseHours(const QString& text);
QString formatHours(base::Duration duration);
QString validateLabel(const QString& text);
QString validateName(const QString& text);
QString validateMeta(const QString& text);

}  // namespace swimscope::gui
