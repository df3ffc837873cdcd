#pragma once

#include <QHashFunctions>
#include <QList>
#include <QString>
#include <QStringList>
#include <compare>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace swimscope::gui {

/// The name of a node as it appears on the wire. A peer can choose any bytes, including control
/// characters and invalid UTF-8, so escaped() is the only conversion to QString. Names are
/// compared, ordered and hashed by their bytes.
class NodeName {
public:
    /// Creates the empty name, which QVariant requires. Use std::optional for an absent name.
    NodeName() = default;
    explicit NodeName(std::string_view wireBytes) : m_bytes(wireBytes) {}
    template <std::size_t Size>
    NodeName(const char (&literal)[Size]) : m_bytes(literal, Size - 1) {}

    /// Converts a field of the engine in which an empty string means that there is no node.
    static std::optional<NodeName> fromOptionalField(std::string_view wireBytes);
    /// Parses a name that the user has typed or pasted. Reverses escaped(), and encodes unescaped
    /// characters as UTF-8.
    static NodeName fromUserInput(const QString& text);

    /// Returns the text for the screen, the clipboard, logs and exports, with unprintable bytes
    /// escaped as in "\xff". Different names have different texts. HTML is not escaped.
    QString escaped() const;
    /// Returns the unescaped name. Use it only for calls to the engine.
    const std::string& wireBytes() const { return m_bytes; }

    std::strong_ordering operator<=>(const NodeName&) const = default;
    friend std::size_t qHash(const NodeName& name, std::size_t seed = 0) {
        return qHashBits(name.m_bytes.data(), name.m_bytes.size(), seed);
    }

private:
    std::string m_bytes;
};

using NodeNames = QList<NodeName>;

NodeNames toNodeNames(const std::vector<std::string>& wireNames);
std::optional<NodeName> firstNode(const NodeNames& names);
QStringList escapeAll(const NodeNames& names);
QString escapeOrEmpty(const std::optional<NodeName>& name);

}  // namespace swimscope::gui
