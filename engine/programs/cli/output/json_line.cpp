#include "engine/programs/cli/output/json_line.h"

#include "engine/common/base/format.h"
#include "engine/common/json/json.h"

namespace swimscope::cli {

namespace {

/// Increment the version when an event or key is removed or changes its meaning.
constexpr std::uint32_t kJsonSchemaVersion = 4;
/// Size in bytes that is sufficient for most lines about a node.
constexpr std::size_t kTypicalLineSize = 384;

}  // namespace

JsonLine JsonLine::record() {
    JsonLine line;
    line.m_fields.reserve(kTypicalLineSize);
    line.add("schema", kJsonSchemaVersion);
    return line;
}

void JsonLine::beginField(std::string_view key) {
    if (!m_fields.empty()) {
        m_fields += ',';
    }
    json::appendString(m_fields, key);
    m_fields += ':';
}

JsonLine& JsonLine::addLiteral(std::string_view key, std::string_view literal) {
    beginField(key);
    m_fields += literal;
    return *this;
}

void JsonLine::appendTo(std::string& out) const {
    out += '{';
    out += m_fields;
    out += '}';
}

JsonLine& JsonLine::add(std::string_view key, std::string_view value) {
    beginField(key);
    json::appendString(m_fields, value);
    return *this;
}

JsonLine& JsonLine::add(std::string_view key, bool value) {
    return addLiteral(key, value ? "true" : "false");
}

JsonLine& JsonLine::add(std::string_view key, std::uint64_t value) {
    return addLiteral(key, std::to_string(value));
}

JsonLine& JsonLine::add(std::string_view key, double value) {
    return addLiteral(key, base::formatFixed(value, 3));
}

JsonLine& JsonLine::add(std::string_view key, const std::map<std::string, std::string>& values) {
    JsonLine object;
    for (const auto& [name, value] : values) {
        object.add(name, value);
    }
    return addObject(key, object);
}

JsonLine& JsonLine::add(std::string_view key, const std::vector<std::string>& values) {
    beginField(key);
    m_fields += '[';
    for (const std::string& value : values) {
        if (&value != &values.front()) {
            m_fields += ',';
        }
        json::appendString(m_fields, value);
    }
    m_fields += ']';
    return *this;
}

JsonLine& JsonLine::addIfNotEmpty(std::string_view key, std::string_view value) {
    return value.empty() ? *this : add(key, value);
}

JsonLine& JsonLine::addIfTrue(std::string_view key, bool value) {
    return value ? add(key, true) : *this;
}

JsonLine& JsonLine::addTime(std::string_view key, base::WallTime time) {
    return add(key, base::formatTime(time, base::TimeStyle::Iso));
}

JsonLine& JsonLine::addMilliseconds(std::string_view key, std::optional<base::Duration> time) {
    return time ? add(key, base::toMilliseconds(*time)) : addNull(key);
}

JsonLine& JsonLine::addObject(std::string_view key, const JsonLine& object) {
    beginField(key);
    object.appendTo(m_fields);
    return *this;
}

JsonLine& JsonLine::addObjects(std::string_view key, const std::vector<JsonLine>& objects) {
    beginField(key);
    m_fields += '[';
    for (const JsonLine& object : objects) {
        if (&object != &objects.front()) {
            m_fields += ',';
        }
        object.appendTo(m_fields);
    }
    m_fields += ']';
    return *this;
}

JsonLine& JsonLine::addIfNotNull(std::string_view key, const json::Value& value) {
    return value.type == json::Type::Null ? *this : addLiteral(key, json::write(value));
}

JsonLine& JsonLine::addNull(std::string_view key) {
    return addLiteral(key, "null");
}

JsonLine& JsonLine::addBytes(base::BytesView bytes, std::string_view textKey,
                             std::string_view hexKey) {
    if (base::isPrintableUtf8(bytes)) {
        return add(textKey, base::asText(bytes));
    }
    return add(hexKey, base::toHex(bytes));
}

std::string JsonLine::finish() const {
    std::string line;
    line.reserve(m_fields.size() + sizeof "{}\n");
    appendTo(line);
    line += '\n';
    return line;
}

JsonLine beginLine(const char* event, base::WallTime wall) {
    JsonLine line = JsonLine::record();
    line.add("event", event).add("at", base::formatTime(wall, base::TimeStyle::Iso));
    return line;
}

}  // namespace swimscope::cli
