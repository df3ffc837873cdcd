#pragma once

#include <string_view>

namespace swimscope::diagnosis {

/// Returns a node name without the dash and the eight random hexadecimal digits that some products
/// append at each start. The result usually names the host or the pod.
inline std::string_view stripRandomSuffix(std::string_view name) {
    constexpr std::size_t kDigits = 8;
    const std::size_t dash = name.rfind('-');
    const bool isRandom = dash != std::string_view::npos && name.size() == dash + 1 + kDigits &&
                          name.find_first_not_of("0123456789abcdef", dash + 1) == name.npos;
    return isRandom ? name.substr(0, dash) : name;
}

}  // namespace swimscope::diagnosis
