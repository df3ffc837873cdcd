#pragma once

#include <string>
#include <string_view>

namespace swimscope::base {

/// Appends `item` to `list`, preceded by `separator` unless the list is empty.
inline void appendItem(std::string& list, std::string_view separator, std::string_view item) {
    if (!list.empty()) {
        list += separator;
    }
    list += item;
}

}  // namespace swimscope::base
