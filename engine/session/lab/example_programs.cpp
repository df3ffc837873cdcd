#include "engine/session/lab/example_programs.h"

#include <array>
#include <cstdio>
#include <string>

namespace swimscope::session {

namespace {

/// Formats text as a string literal that is valid in Python, Go and C++.
std::string toStringLiteral(std::string_view text) {
    std::string literal = "\"";
    for (const char c : text) {
        const auto byte = static_cast<unsigned char>(c);
        if (byte < ' ' || byte == 0x7f || c == '"' || c == '\\') {
            char escape[8];
            std::snprintf(escape, sizeof escape, "\\%03o", static_cast<unsigned>(byte));
            literal += escape;
        } else {
            literal += c;
        }
    }
    return literal + "\"";
}

/// Substitutes the lab's address and label, which are the first two string literals in each example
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

std::vector<sim::ExampleProgram> examplePrograms(const LabSettings& settings,
                                                 const base::Endpoint& endpoint) {
    const std::string address = endpoint.toString();
    if (!settings.keys.empty()) {
        return {};
    }
    if (settings.app == "serf") {
        const std::string bind = endpoint.ip.isLoopback() ? " -bind=127.0.0.1:7950" : "";
        return {{"Serf", "", "serf agent" + bind + " -join=" + address}};
    }
    std::vector<sim::ExampleProgram> programs;
    constexpr std::array<std::array<const char*, 2>, 3> kSources{
        {{"Python", "external_node.py"}, {"Go", "external_node.go"}, {"C++", "external_node.cpp"}}};
    for (const auto& [language, file] : kSources) {
        programs.push_back(
            {language, file, fillTemplate(exampleSource(file), address, settings.label)});
    }
    return programs;
}

}  // namespace swimscope::session
