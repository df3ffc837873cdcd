#pragma once

#include <string>
#include <string_view>

namespace swimscope::base {

/// Quotes `argument` for a POSIX shell. Unprintable bytes need the $'...' syntax of bash and zsh.
/// A quote is then written as \047, because dash would end the string at \'. The result never
/// contains "\x", which printableName() would escape when a message quotes the command.
std::string shellQuote(std::string_view argument);

}  // namespace swimscope::base
