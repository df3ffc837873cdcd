#pragma once

#include <QByteArray>
#include <QString>
#include <optional>

#include "engine/common/base/bytes.h"
#include "engine/payload/comparison.h"

namespace swimscope::gui {

struct PayloadJson {
    /// Name of the payload's format, such as "JSON", "msgpack" or "Serf user event".
    QString format;
    /// The indented form of payload::toSelfContainedText(), or the named fields of a
    /// product's message or of compressed content.
    QString text;
    bool isOfProduct = false;
};

/// Returns nullopt unless events::decodeMessage() finds a structured format.
std::optional<PayloadJson> formatPayloadAsJson(const QByteArray& payload,
                                               std::string_view productId = {},
                                               const payload::PayloadSchema& schema = {});

/// Returns true if `send` and the composer would send `payload` unchanged if it were typed.
bool isLiteralText(const QByteArray& payload);

/// Marks a result of payload::toSelfContainedText() as incomplete, so that it cannot be sent.
QString markAsShortened(const std::string& text);

/// Returns payload::toSelfContainedText() without tabs and line breaks, for a copied row.
QString formatPayloadLine(base::BytesView payload, bool isShortened,
                          const payload::SchemaRef& schema = {});

/// Formats lines such as "0000  68 69 0a  hi." with `bytesPerLine` bytes each. `start` is the first
/// offset.
QString formatHexDump(const QByteArray& payload, int bytesPerLine, qsizetype start = 0);

/// Returns the lines of each difference, with an empty line between two of them.
QString formatDifferences(const payload::PayloadDifferences& differences);

/// Returns the lines that differ, prefixed with "- " for `before` and "+ " for `after`, with a few
/// lines of context. The cost is linear, so the result is not always the shortest.
QString formatLineDiff(const QString& before, const QString& after);

/// Returns the number of added and removed lines in a result of formatLineDiff().
qsizetype countChangedLines(const QString& diff);

}  // namespace swimscope::gui
