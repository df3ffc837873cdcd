#include "engine/monitor/session/agent/config_entries.h"

#include <algorithm>
#include <map>
#include <set>
#include <string>

#include <yaml.h>

#include "engine/common/json/json.h"

namespace swimscope::session {

namespace {

constexpr std::size_t kMaxConfigDepth = 32;
/// Limits the expansion of aliases, in values and in bytes.
constexpr std::size_t kMaxYamlValues = 200'000;
constexpr std::size_t kMaxYamlBytes = std::size_t{8} << 20;
/// See ConfigEntry::path.
constexpr std::size_t kMaxConfigPath = 128;

/// Converts the first document of a YAML text. Every scalar other than null becomes a string.
class YamlReader {
public:
    explicit YamlReader(std::string_view text) {
        yaml_parser_initialize(&m_parser);
        yaml_parser_set_input_string(&m_parser, reinterpret_cast<const unsigned char*>(text.data()),
                                     text.size());
    }
    YamlReader(const YamlReader&) = delete;
    YamlReader& operator=(const YamlReader&) = delete;
    ~YamlReader() {
        yaml_event_delete(&m_event);
        yaml_parser_delete(&m_parser);
    }

    base::Result<json::Value> read() {
        // The stream and the document start before the root.
        for (int i = 0; i < 3; ++i) {
            advance();
        }
        json::Value root = readValue(0);
        if (m_error) {
            return base::Error{*m_error};
        }
        return root;
    }

private:
    static std::string toText(const yaml_char_t* text) {
        return text ? reinterpret_cast<const char*>(text) : "";
    }

    void fail(const yaml_mark_t& mark, const base::Phrase& reason) {
        if (!m_error) {
            m_error = base::phrase("invalid YAML in line {0}: {1}", std::to_string(mark.line + 1),
                                   reason);
        }
    }

    void advance() {
        yaml_event_delete(&m_event);
        if (!m_error && yaml_parser_parse(&m_parser, &m_event) == 0) {
            fail(m_parser.problem_mark, base::verbatim(m_parser.problem ? m_parser.problem : ""));
        }
    }

    /// Counts `value` and its children toward the limits.
    void charge(const json::Value& value, std::size_t depth) {
        m_bytes += value.text.size() + value.key.size();
        ++m_values;
        if (m_values > kMaxYamlValues || m_bytes > kMaxYamlBytes || depth > kMaxConfigDepth) {
            fail(m_event.start_mark, base::phrase("too many or too deeply nested values"));
            return;
        }
        for (const json::Value& child : value.children) {
            charge(child, depth + 1);
        }
    }

    /// Reads the value that starts at the current event, and advances past it.
    json::Value readValue(std::size_t depth) {
        json::Value value;
        charge(value, depth);
        if (m_error) {
            return value;
        }
        std::string anchor;
        if (m_event.type == YAML_SCALAR_EVENT) {
            anchor = toText(m_event.data.scalar.anchor);
            value = readScalar();
        } else if (m_event.type == YAML_SEQUENCE_START_EVENT) {
            anchor = toText(m_event.data.sequence_start.anchor);
            value = readSequence(depth);
        } else if (m_event.type == YAML_MAPPING_START_EVENT) {
            anchor = toText(m_event.data.mapping_start.anchor);
            value = readMapping(depth);
        } else if (m_event.type == YAML_ALIAS_EVENT) {
            value = readAlias(depth);
        }
        if (!anchor.empty()) {
            charge(value, depth);
            m_anchors[anchor] = value;
        }
        advance();
        return value;
    }

    json::Value readScalar() const {
        const auto& scalar = m_event.data.scalar;
        const std::string_view text(reinterpret_cast<const char*>(scalar.value), scalar.length);
        const bool isNull = text.empty() || text == "~" || text == "null";
        return isNull && scalar.style == YAML_PLAIN_SCALAR_STYLE ? json::Value()
                                                                 : json::makeString(text);
    }

    json::Value readAlias(std::size_t depth) {
        const auto found = m_anchors.find(toText(m_event.data.alias.anchor));
        if (found == m_anchors.end()) {
            fail(m_event.start_mark, base::phrase("unknown alias"));
            return {};
        }
        charge(found->second, depth);
        return m_error ? json::Value() : found->second;
    }

    json::Value readSequence(std::size_t depth) {
        json::Value sequence{json::Type::Array};
        for (advance(); !m_error && m_event.type != YAML_SEQUENCE_END_EVENT;) {
            sequence.children.push_back(readValue(depth + 1));
        }
        return sequence;
    }

    json::Value readMapping(std::size_t depth) {
        json::Value mapping{json::Type::Object};
        std::set<std::string> keys;
        std::vector<json::Value> merged;
        for (advance(); !m_error && m_event.type != YAML_MAPPING_END_EVENT;) {
            const std::string key = readValue(depth + 1).text;
            json::Value value = readValue(depth + 1);
            if (key != "<<") {
                keys.insert(key);
                mapping.add(key, std::move(value));
            } else if (value.type == json::Type::Array) {
                merged = std::move(value.children);
            } else {
                merged = {std::move(value)};
            }
        }
        // The mapping's own keys take precedence, and then those of the earlier merged mappings.
        for (json::Value& source : merged) {
            for (json::Value& member : source.children) {
                const bool isNew = keys.insert(member.key).second;
                if (isNew) {
                    mapping.children.push_back(std::move(member));
                }
            }
        }
        return mapping;
    }

    yaml_parser_t m_parser{};
    yaml_event_t m_event{};
    std::map<std::string, json::Value> m_anchors;
    std::size_t m_values = 0;
    std::size_t m_bytes = 0;
    std::optional<base::Phrase> m_error;
};

/// Returns true if the first line with content is "---" or starts with a name and a colon, as in
/// no HCL or JSON file. The name may have quotes, capitals and spaces.
bool startsLikeYaml(std::string_view text) {
    while (!text.empty()) {
        text.remove_prefix(std::min(text.find_first_not_of(" \t\r\n"), text.size()));
        if (!text.starts_with('#')) {
            break;
        }
        text.remove_prefix(std::min(text.find('\n'), text.size()));
    }
    // The other characters start a value, a block or a comment of HCL or JSON.
    const std::size_t end = text.find_first_of(":={[/#\n");
    const bool isName = end > 0 && end != text.npos && text[end] == ':';
    return isName || text.starts_with("---");
}

/// Replaces each "${...}" with "$VARIABLE". The products expand variables before they parse the
/// YAML, in whose flow lists the braces would be an error.
std::string maskYamlVariables(std::string_view text) {
    std::string masked;
    for (std::size_t start = text.find("${"); start != text.npos; start = text.find("${")) {
        masked.append(text.substr(0, start)).append("$VARIABLE");
        text.remove_prefix(std::min(text.find_first_of("}\n", start), text.size()));
        if (text.starts_with('}')) {
            text.remove_prefix(1);
        }
    }
    return masked.append(text);
}

void flattenConfig(const json::Value& value, const std::string& path,
                   std::vector<base::ConfigEntry>& entries) {
    if (value.type == json::Type::Array) {
        for (const json::Value& element : value.children) {
            flattenConfig(element, path, entries);
        }
    } else if (value.type == json::Type::Object) {
        const std::string scope = path.empty() ? path : path + ".";
        entries.push_back({scope, {}});
        for (const json::Value& member : value.children) {
            flattenConfig(member, (scope + member.key).substr(0, kMaxConfigPath), entries);
        }
    } else if (value.type != json::Type::Null) {
        entries.push_back({path, value.text});
    }
}

}  // namespace

base::Result<ConfigFile> parseConfigFile(std::string_view text) {
    ConfigFile file;
    if (startsLikeYaml(text)) {
        file.syntax = ConfigSyntax::Yaml;
        const std::string masked = maskYamlVariables(text);
        const auto document = YamlReader(masked).read();
        if (!document) {
            return document.error();
        }
        flattenConfig(*document, {}, file.entries);
    } else if (const auto document = json::parse(text, kMaxConfigDepth)) {
        file.syntax = ConfigSyntax::Json;
        flattenConfig(*document, {}, file.entries);
    } else {
        // The scanner also accepts JSON with comments or templates.
        base::ScannedConfig scanned = base::scanConfig(text);
        if (!scanned.isBalanced) {
            return base::Error{base::phrase("a bracket or a quote is missing")};
        }
        file.entries = std::move(scanned.entries);
        std::erase_if(file.entries, [](const auto& entry) { return entry.value == "null"; });
    }
    return file;
}

}  // namespace swimscope::session
