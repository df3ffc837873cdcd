#pragma once

#include <string_view>
#include <vector>

/// The names of enumerators, for the diagnostic log.
namespace swimscope::diagnosis {

/// Returns the unqualified name of an enumerator, or an empty string if `Value` has no name.
template <auto Value>
constexpr auto enumeratorName() {
    // GCC and Clang end the signature with "Enum::Name]", or with "(Enum)7]" for other values.
    std::string_view name = __PRETTY_FUNCTION__;
    name.remove_suffix(1);
    name.remove_prefix(name.find_last_of(":) ") + 1);
    return name.front() <= '9' ? std::string_view() : name;
}

/// Calls `visit` with the name of each value from 0 to the last enumerator. The enumerators must be
/// consecutive and start at 0 or 1.
template <typename Enum, int Value = 0, typename Visitor>
constexpr void visitEnumerators(const Visitor& visit) {
    constexpr std::string_view kName = enumeratorName<static_cast<Enum>(Value)>();
    if constexpr (Value == 0 || !kName.empty()) {
        visit(kName);
        visitEnumerators<Enum, Value + 1>(visit);
    }
}

/// Returns the names of the enumerators, indexed by value.
template <typename Enum>
std::vector<std::string_view> listEnumerators() {
    std::vector<std::string_view> names;
    visitEnumerators<Enum>([&names](std::string_view name) { names.push_back(name); });
    return names;
}

}  // namespace swimscope::diagnosis
