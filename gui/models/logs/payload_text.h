#pragma once

#include <QByteArray>
#include <QString>
#include <optional>

namespace swimscope::gui {

struct PayloadJson {
    /// Name of the payload's format, such as "JSON", "msgpack" or "Serf user event".
    QString format;
    /// Indented JSON with the keys and numbers of the payload. Invisible characters are escaped.
    QString text;
};

/// Formats a JSON object or array, or a payload that events::decodePayload() accepts. Returns
/// nullopt for other payloads.
std::optional<PayloadJson> formatPayloadAsJson(const QByteArray& payload);

/// Formats lines such as "0000  68 69 0a  hi." with `bytesPerLine` bytes each.
QString formatHexDump(const QByteArray& payload, int bytesPerLine);

}  // namespace swimscope::gui
