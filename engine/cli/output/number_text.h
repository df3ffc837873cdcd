#pragma once

#include <cstdio>
#include <string>

namespace swimscope::cli {

/// Formats `value` with a fixed number of decimals, such as "1.50".
inline std::string formatFixed(double value, int decimals) {
    char text[64];
    std::snprintf(text, sizeof text, "%.*f", decimals, value);
    return text;
}

}  // namespace swimscope::cli
