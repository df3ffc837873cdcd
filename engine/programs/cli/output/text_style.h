#pragma once

#include <cstddef>
#include <cstdint>
#include <string>

#include "engine/payload/schema.h"

namespace swimscope::cli {

/// The values are the SGR parameters of ECMA-48.
enum class Color : std::uint8_t { Default = 0, Bold = 1, Red = 31, Green = 32, Yellow = 33 };

/// How the output is formatted. The default suits pipes and files.
struct TextStyle {
    /// Maximum width of a line in columns, or 0 for no limit.
    std::size_t width = 0;
    bool color = false;
    /// True to include hex dumps, deciding checks and the internal tags of Consul and Nomad.
    bool isVerbose = false;
    /// Names the fields of payloads, also in JSON.
    payload::SchemaRef schema{};

    /// Returns `text` with the escape sequences for `paint`, if color is enabled.
    std::string colored(const std::string& text, Color paint) const {
        return color && paint != Color::Default
                   ? "\x1b[" + std::to_string(static_cast<int>(paint)) + "m" + text + "\x1b[0m"
                   : text;
    }
};

}  // namespace swimscope::cli
