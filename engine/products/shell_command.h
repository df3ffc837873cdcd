#pragma once

#include <string>
#include <string_view>

namespace swimscope::products {

/// Appends an untrusted argument to a shell command. The argument is quoted, and preceded by "--"
/// if it would otherwise be parsed as an option.
std::string appendArgument(std::string_view command, std::string_view argument);

}  // namespace swimscope::products
