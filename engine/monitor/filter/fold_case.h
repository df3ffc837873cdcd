#pragma once

#include <string>
#include <string_view>

namespace swimscope::filter {

/// Converts UTF-8 to lowercase, and keeps any other byte. Thread-safe.
std::string foldCase(std::string_view text);

}  // namespace swimscope::filter
