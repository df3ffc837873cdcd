#pragma once

#include <string_view>

namespace swimscope::base {

/// Compares two names so that "n2" precedes "n10". The case of ASCII letters and leading zeros only
/// decide between names that are otherwise equal. Returns a negative number, 0 or a positive
/// number.
int compareNatural(std::string_view a, std::string_view b);
int compareNatural(std::u16string_view a, std::u16string_view b);

}  // namespace swimscope::base
