#pragma once

#include <string_view>

namespace swimscope::app_protocols {

/// The start of a JSON object that Swimscope sends. The whitespace takes the place of
/// kSwimscopeTag, because a program that parses with DisallowUnknownFields rejects any other field.
inline constexpr std::string_view kSwimscopeJsonPrefix = "{       ";

/// Returns true for Swimscope's JSON object without tags, which consists only of the marker.
constexpr bool isBareJsonMarker(std::string_view text) {
    return text.starts_with(kSwimscopeJsonPrefix) &&
           text.substr(kSwimscopeJsonPrefix.size()) == "}";
}

}  // namespace swimscope::app_protocols
