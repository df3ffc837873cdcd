#include "gui/models/logs/payload_text.h"

#include <QJsonDocument>
#include <algorithm>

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

QString formatHexDump(const QByteArray& payload, int bytesPerLine) {
    const int offsetDigits = payload.size() > 0x10000 ? 6 : 4;
    QByteArrayList lines;
    for (qsizetype offset = 0; offset < payload.size(); offset += bytesPerLine) {
        QByteArray bytes = payload.mid(offset, bytesPerLine);
        const QByteArray hex = bytes.toHex(' ').leftJustified(3 * bytesPerLine + 1);
        std::ranges::replace_if(
            bytes, [](char letter) { return letter < ' ' || letter > '~'; }, '.');
        lines << QByteArray::number(offset, 16).rightJustified(offsetDigits, '0') + "  " + hex +
                     bytes;
    }
    return QString::fromLatin1(lines.join('\n'));
}

}  // namespace swimscope::gui
