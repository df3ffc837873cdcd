#pragma once

#include <QByteArray>
#include <QString>
#include <optional>

namespace swimscope::gui {

struct PayloadJson {
    /// Name of the payload's format, such as "JSON", "msgpack" or "Serf user event".
    QString format;
    /// Indented JSON with the keys and numbers of the payload. Invisible characters are escaped.
    /// Readable Base64 and binary fields are decoded; see app_protocols::decodePayloadTree().
    QString text;
    /// Like `text` without decoded fields, so that it is valid JSON.
    QString outerText;
};

/// Returns nullopt unless events::decodeMessage() finds a structured format.
std::optional<PayloadJson> formatPayloadAsJson(const QByteArray& payload,
                                               std::string_view productId = {});

/// Formats lines such as "0000  68 69 0a  hi." with `bytesPerLine` bytes each. `start` is the first
/// offset.
QString formatHexDump(const QByteArray& payload, int bytesPerLine, qsizetype start = 0);

/// Returns the lines that differ, prefixed with "- " for `before` and "+ " for `after`, with a few
/// lines of context. The cost is linear, so the result is not always the shortest.
QString formatLineDiff(const QString& before, const QString& after);

/// Returns the number of added and removed lines in a result of formatLineDiff().
qsizetype countChangedLines(const QString& diff);

}  // namespace swimscope::gui
