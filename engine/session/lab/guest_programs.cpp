#include "engine/session/lab/guest_programs.h"

#include <array>
#include <cstdio>
#include <string>

namespace swimscope::session {

namespace {

/// As a string of Python, Go and C++ alike.
std::string stringLiteral(std::string_view text) {
    std::string all = "\"";
    for (const char one : text) {
        const auto byte = static_cast<unsigned char>(one);
        if (byte < ' ' || byte == 0x7f || one == '"' || one == '\\') {
            char escape[8];
            std::snprintf(escape, sizeof escape, "\\%03o", static_cast<unsigned>(byte));
            all += escape;
        } else {
            all += one;
        }
    }
    return all + "\"";
}

/// Each source names the lab and then its label as the first two strings in its code.
std::string filledIn(std::string_view source, const std::string& address,
                     const std::string& label) {
    constexpr std::string_view kAddress = "\"127.0.0.1:17946\"";
    constexpr std::string_view kLabel = "\"\"";
    std::string text(source);
    const std::size_t place = text.find(kAddress);
    text.replace(text.find(kLabel, place), kLabel.size(), stringLiteral(label));
    return text.replace(place, kAddress.size(), stringLiteral(address));
}

}  // namespace

std::vector<sim::GuestProgram> guestPrograms(const LabSettings& settings,
                                             const base::Endpoint& at) {
    const std::string address = at.toString();
    if (!settings.keys.empty()) {
        return {};
    }
    if (settings.dialect == "serf") {
        const std::string bind = at.ip.isLoopback() ? " -bind=127.0.0.1:7950" : "";
        return {{"Serf", "", "serf agent" + bind + " -join=" + address}};
    }
    std::vector<sim::GuestProgram> programs;
    constexpr std::array<std::array<const char*, 2>, 3> kSources{
        {{"Python", "guest.py"}, {"Go", "guest.go"}, {"C++", "guest.cpp"}}};
    for (const auto& [language, file] : kSources) {
        programs.push_back({language, file, filledIn(guestSource(file), address, settings.label)});
    }
    return programs;
}

}  // namespace swimscope::session
