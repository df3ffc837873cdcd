#include "gui/models/logs/payload_text.h"

#include <QCoreApplication>
#include <QHash>
#include <algorithm>
#include <span>

#include "engine/common/json/json.h"
#include "engine/monitor/events/payload_decoder.h"
#include "engine/payload/compressed_payload.h"
#include "engine/payload/payload.h"
#include "engine/payload/payload_source.h"
#include "gui/models/common/engine_text.h"
#include "gui/models/common/text_format.h"

namespace swimscope::gui {

namespace {

using DiffLines = std::span<const QString>;

/// Returns the number of lines on each side before the nearest common line.
std::pair<std::size_t, std::size_t> findCommonLine(DiffLines before, DiffLines after) {
    QHash<QStringView, std::size_t> inBefore;
    QHash<QStringView, std::size_t> inAfter;
    for (std::size_t i = 0; i < std::max(before.size(), after.size()); ++i) {
        if (i < before.size()) {
            const QStringView line = before[i];
            if (inAfter.contains(line)) {
                return {i, inAfter[line]};
            }
            inBefore.insert(line, inBefore.value(line, i));
        }
        if (i < after.size()) {
            const QStringView line = after[i];
            if (inBefore.contains(line)) {
                return {inBefore[line], i};
            }
            inAfter.insert(line, inAfter.value(line, i));
        }
    }
    return {before.size(), after.size()};
}

std::string wrapInTextCall(const std::string& text) {
    return json::write(json::makeCall("text", json::makeString(text)));
}

}  // namespace

std::optional<PayloadJson> formatPayloadAsJson(const QByteArray& payload,
                                               std::string_view productId,
                                               const payload::PayloadSchema& schema) {
    const base::BytesView bytes = toBytesView(payload);
    const payload::DecodedPayload decoded = events::decodeMessageTree(bytes, productId, schema);
    if (decoded.value.type == json::Type::Null || bytes.empty()) {
        return std::nullopt;
    }
    const std::string text =
        decoded.productFormat.empty()
            ? payload::toSelfContainedText(bytes, json::Layout::Indented, schema)
            : json::write(decoded.value, json::Layout::Indented);
    const bool isOfProduct = !decoded.productFormat.empty() && !payload::isCompressed(bytes);
    return PayloadJson{translatePhrase(decoded.describeFormat()), QString::fromStdString(text),
                       isOfProduct};
}

bool isLiteralText(const QByteArray& payload) {
    const payload::PayloadSource literal{.text = payload.toStdString()};
    const auto source = payload::readPayloadSource(literal.text);
    return base::isPrintableUtf8(toBytesView(payload)) && source && *source == literal;
}

QString markAsShortened(const std::string& text) {
    const std::string call = payload::namesPayloadFormat(text) ? text : wrapInTextCall(text);
    return QString::fromStdString(call).chopped(1) + QStringLiteral("…");
}

QString formatPayloadLine(base::BytesView payload, bool isShortened,
                          const payload::SchemaRef& schema) {
    if (payload.empty()) {
        return {};
    }
    std::string text = payload::toSelfContainedText(payload, json::Layout::Compact,
                                                    {isShortened ? nullptr : schema});
    if (text.find_first_of("\t\r\n") != std::string::npos) {
        text = wrapInTextCall(text);
    }
    return isShortened ? markAsShortened(text) : QString::fromStdString(text);
}

QString formatHexDump(const QByteArray& payload, int bytesPerLine, qsizetype start) {
    const int offsetDigits = start + payload.size() > 0x10000 ? 6 : 4;
    QByteArrayList lines;
    for (qsizetype offset = 0; offset < payload.size(); offset += bytesPerLine) {
        QByteArray bytes = payload.mid(offset, bytesPerLine);
        const QByteArray hex = bytes.toHex(' ').leftJustified(3 * bytesPerLine + 1);
        std::ranges::replace_if(
            bytes, [](char letter) { return letter < ' ' || letter > '~'; }, '.');
        lines << QByteArray::number(start + offset, 16).rightJustified(offsetDigits, '0') + "  " +
                     hex + bytes;
    }
    return QString::fromLatin1(lines.join('\n'));
}

QString formatDifferences(const payload::PayloadDifferences& differences) {
    QStringList lines;
    for (const auto& entry : differences.entries) {
        for (const std::string& line : entry.lines) {
            lines << QString::fromStdString(line);
        }
        if (!entry.note.empty()) {
            lines << translatePhrase(entry.note);
        }
        // Wrapped lines of adjacent entries would run together.
        lines << QString();
    }
    if (differences.omitted > 0) {
        lines << QCoreApplication::translate("PayloadText", "Further differences: %1")
                     .arg(differences.omitted);
    }
    return lines.join(u'\n').trimmed();
}

QString formatLineDiff(const QString& before, const QString& after) {
    constexpr std::size_t kDiffContext = 4;
    const QStringList oldLines = before.split(u'\n');
    const QStringList newLines = after.split(u'\n');
    DiffLines left(oldLines.data(), static_cast<std::size_t>(oldLines.size()));
    DiffLines right(newLines.data(), static_cast<std::size_t>(newLines.size()));
    QStringList out;
    const auto append = [&out](const char* prefix, DiffLines lines) {
        for (const QString& line : lines) {
            out << QLatin1String(prefix) + line;
        }
    };
    while (!left.empty() || !right.empty()) {
        const auto ends = std::ranges::mismatch(left, right);
        DiffLines common(right.begin(), ends.in2);
        left = left.subspan(common.size());
        right = right.subspan(common.size());
        if (common.size() > 5 * kDiffContext) {
            append("  ", common.first(kDiffContext));
            out << QStringLiteral("…");
            common = common.last(kDiffContext);
        }
        append("  ", common);
        const auto [removed, added] = findCommonLine(left, right);
        append("- ", left.first(removed));
        append("+ ", right.first(added));
        left = left.subspan(removed);
        right = right.subspan(added);
    }
    return out.join(u'\n');
}

qsizetype countChangedLines(const QString& diff) {
    return std::ranges::count_if(QStringView(diff).split(u'\n'), [](QStringView line) {
        return line.startsWith(u'+') || line.startsWith(u'-');
    });
}

}  // namespace swimscope::gui
