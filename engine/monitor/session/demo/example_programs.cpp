#include "engine/monitor/session/demo/example_programs.h"

#include <cstdio>
#include <string>

#include "engine/monitor/session/settings/settings.h"

namespace swimscope::session {

namespace {

/// Formats text as a string literal that is valid in Python and Go.
std::string toStringLiteral(std::string_view text) {
    std::string literal = "\"";
    for (const char c : text) {
        const auto byte = static_cast<unsigned char>(c);
        const bool isControl = byte < ' ' || byte == 0x7f;
        if (isControl || c == '"' || c == '\\') {
            char escape[8];
            std::snprintf(escape, sizeof escape, "\\%03o", static_cast<unsigned>(byte));
            literal += escape;
        } else {
            literal += c;
        }
    }
    return literal + "\"";
}

/// Substitutes the seed address and label, which are the first two string literals in each example
/// source.
std::string fillTemplate(std::string_view source, const std::string& address,
                         const std::string& label) {
    constexpr std::string_view kAddress = "\"127.0.0.1:17946\"";
    constexpr std::string_view kLabel = "\"\"";
    std::string text(source);
    const std::size_t position = text.find(kAddress);
    text.replace(text.find(kLabel, position), kLabel.size(), toStringLiteral(label));
    return text.replace(position, kAddress.size(), toStringLiteral(address));
}

}  // namespace

std::vector<ExampleProgram> makeExamplePrograms(const LiveSettings& settings,
                                                const base::Endpoint& seed) {
    if (!settings.keys.empty()) {
        return {};
    }
    const std::string address = seed.toString();
    if (usesSerfProtocol(settings.app)) {
        return {{"Serf", "", "serf agent -bind=127.0.0.1:7950 -join=" + address}};
    }
    return {{"Python", "external_node.py", fillTemplate(kPythonExample, address, settings.label)},
            {"Go", "external_node.go", fillTemplate(kGoExample, address, settings.label)}};
}

}  // namespace swimscope::session
