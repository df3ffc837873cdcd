#include "engine/cli/output/json_line.h"

#include <utility>

#include "engine/base/format.h"

namespace swimscope::cli {

namespace {

/// Increment the version when an event or key is removed or changes its meaning.
constexpr std::uint32_t kJsonSchemaVersion = 2;

}  // namespace

JsonLine JsonLine::record() {
    return JsonLine().add("schema", kJsonSchemaVersion);
}

JsonLine& JsonLine::addValue(std::string_view key, json::Value value) {
    m_object.add(std::string(key), std::move(value));
    return *this;
}

JsonLine& JsonLine::add(std::string_view key, std::string_view value) {
    return addValue(key, json::makeString(value));
}

JsonLine& JsonLine::add(std::string_view key, bool value) {
    return addValue(key, json::makeBool(value));
}

JsonLine& JsonLine::add(std::string_view key, std::uint64_t value) {
    return addValue(key, json::makeNumber(std::to_string(value)));
}

JsonLine& JsonLine::add(std::string_view key, double value) {
    return addValue(key, json::makeNumber(base::formatFixed(value, 3)));
}

JsonLine& JsonLine::add(std::string_view key, const std::map<std::string, std::string>& values) {
    JsonLine object;
    for (const auto& [name, value] : values) {
        object.add(name, value);
    }
    return addValue(key, std::move(object.m_object));
}

JsonLine& JsonLine::add(std::string_view key, const std::vector<std::string>& values) {
    json::Value list{json::Type::Array};
    for (const std::string& value : values) {
        list.children.push_back(json::makeString(value));
    }
    return addValue(key, std::move(list));
}

JsonLine& JsonLine::addMilliseconds(std::string_view key, std::optional<base::Duration> time) {
    return time ? add(key, base::toMilliseconds(*time)) : addNull(key);
}

JsonLine& JsonLine::addObject(std::string_view key, const JsonLine& object) {
    return addValue(key, object.m_object);
}

JsonLine& JsonLine::addObjects(std::string_view key, const std::vector<JsonLine>& objects) {
    json::Value list{json::Type::Array};
    for (const JsonLine& object : objects) {
        list.children.push_back(object.m_object);
    }
    return addValue(key, std::move(list));
}

JsonLine& JsonLine::addNull(std::string_view key) {
    return addValue(key, {});
}

JsonLine& JsonLine::addBytes(base::BytesView bytes, std::string_view textKey,
                             std::string_view hexKey) {
    if (base::isPrintableUtf8(bytes)) {
        return add(textKey, base::asText(bytes));
    }
    return add(hexKey, base::toHex(bytes));
}

std::string JsonLine::finish() const {
    return json::write(m_object) + "\n";
}

JsonLine beginLine(const char* event, base::WallTime wall) {
    return JsonLine::record()
        .add("event", event)
        .add("at", base::formatTime(wall, base::TimeStyle::Iso));
}

}  // namespace swimscope::cli
