#include "gui/models/common/node_name.h"

#include <charconv>

#include "gui/models/common/text_format.h"

namespace swimscope::gui {

namespace {

constexpr std::string_view kByteEscapePrefix = "\\x";
constexpr std::size_t kByteEscapeLength = kByteEscapePrefix.size() + 2;

/// Returns the escaped byte if `text` starts with a sequence such as "\xff".
std::optional<char> parseByteEscape(std::string_view text) {
    if (text.size() < kByteEscapeLength || !text.starts_with(kByteEscapePrefix)) {
        return std::nullopt;
    }
    const char* end = text.data() + kByteEscapeLength;
    unsigned char byte = 0;
    const auto parsed = std::from_chars(text.data() + kByteEscapePrefix.size(), end, byte, 16);
    if (parsed.ptr != end) {
        return std::nullopt;
    }
    return static_cast<char>(byte);
}

}  // namespace

std::optional<NodeName> NodeName::fromOptionalField(std::string_view wireBytes) {
    if (wireBytes.empty()) {
        return std::nullopt;
    }
    return NodeName(wireBytes);
}

NodeName NodeName::fromUserInput(const QString& text) {
    const std::string utf8 = text.toStdString();
    std::string_view rest = utf8;
    std::string bytes;
    while (!rest.empty()) {
        if (const std::optional<char> byte = parseByteEscape(rest)) {
            bytes += *byte;
            rest.remove_prefix(kByteEscapeLength);
        } else {
            bytes += rest.front();
            rest.remove_prefix(1);
        }
    }
    return NodeName(bytes);
}

QString NodeName::escaped() const {
    return TextFormat::escapeName(m_bytes);
}

NodeNames toNodeNames(const std::vector<std::string>& wireNames) {
    NodeNames names;
    for (const std::string& name : wireNames) {
        names << NodeName(name);
    }
    return names;
}

std::optional<NodeName> firstNode(const NodeNames& names) {
    if (names.isEmpty()) {
        return std::nullopt;
    }
    return names.first();
}

QStringList escapeAll(const NodeNames& names) {
    QStringList texts;
    for (const NodeName& name : names) {
        texts << name.escaped();
    }
    return texts;
}

QString escapeOrEmpty(const std::optional<NodeName>& name) {
    return name ? name->escaped() : QString();
}

}  // namespace swimscope::gui
