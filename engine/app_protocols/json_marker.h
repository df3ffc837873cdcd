#pragma once

#include <string_view>

namespace swimscope::app_protocols {

/// The start of a JSON object that Swimscope sends. The whitespace takes the place of
/// kSwimscopeTag, because a program that parses with DisallowUnknownFields rejects any other field.
inline constexpr std::string_view kSwimscopeJsonPrefix = "{       ";

}  // namespace swimscope::app_protocols
