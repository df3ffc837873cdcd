#include "gui/models/logs/payload_text.h"

#include <QHash>
#include <QJsonDocument>
#include <algorithm>
#include <span>

#include "engine/events/payload_decoder.h"
#include "gui/models/common/text_format.h"

namespace swimscope::gui {

namespace {

/// Deeper levels are not indented further, which limits the growth of the text.
constexpr std::size_t kMaxJsonIndent = 12;

/// Indents valid JSON. QJsonDocument would sort the keys and round large integers.
QString indentJson(std::string_view json) {
    std::string out;
    std::size_t depth = 0;
    bool isInString = false;
    bool isEscaped = false;
    bool needsBreak = false;
    for (const char letter : json) {
        if (isInString) {
            out += letter;
            isInString = isEscaped || letter != '"';
            isEscaped = !isEscaped && letter == '\\';
            continue;
        }
        if (letter == ' ' || letter == '\t' || letter == '\r' || letter == '\n') {
            continue;
        }
        const bool opens = letter == '{' || letter == '[';
        const bool closes = letter == '}' || letter == ']';
        depth -= closes ? 1 : 0;
        // An empty container stays on one line.
        if (needsBreak != closes) {
            out.append("\n").append(2 * std::min(depth, kMaxJsonIndent), ' ');
        }
        out.append(1, letter).append(letter == ':' ? " " : "");
        depth += opens ? 1 : 0;
        needsBreak = opens || letter == ',';
        isInString = letter == '"';
    }
    return TextFormat::escapeForDisplay(out);
}

using DiffLines = std::span<const QString>;

/// Ignores a trailing comma, which a JSON value gains when another value is appended.
QStringView diffKey(QStringView line) {
    return line.startsWith(u' ') && line.endsWith(u',') ? line.chopped(1) : line;
}

/// Returns the number of lines on each side before the nearest common line.
std::pair<std::size_t, std::size_t> findCommonLine(DiffLines before, DiffLines after) {
    QHash<QStringView, std::size_t> inBefore;
    QHash<QStringView, std::size_t> inAfter;
    for (std::size_t i = 0; i < std::max(before.size(), after.size()); ++i) {
        if (i < before.size()) {
            const QStringView line = diffKey(before[i]);
            if (inAfter.contains(line)) {
                return {i, inAfter[line]};
            }
            inBefore.insert(line, inBefore.value(line, i));
        }
        if (i < after.size()) {
            const QStringView line = diffKey(after[i]);
            if (inBefore.contains(line)) {
                return {inBefore[line], i};
            }
            inAfter.insert(line, inAfter.value(line, i));
        }
    }
    return {before.size(), after.size()};
}

}  // namespace

std::optional<PayloadJson> formatPayloadAsJson(const QByteArray& payload) {
    if (!QJsonDocument::fromJson(payload).isNull()) {
        return PayloadJson{QStringLiteral("JSON"), indentJson(base::asText(toBytesView(payload)))};
    }
    const auto decoded = events::decodePayload(toBytesView(payload));
    if (!decoded) {
        return std::nullopt;
    }
    return PayloadJson{QString::fromStdString(decoded->format), indentJson(decoded->json)};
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
        const auto ends = std::ranges::mismatch(left, right, {}, diffKey, diffKey);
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

}  // namespace swimscope::gui
