#pragma once

#include <string>
#include <string_view>

namespace swimscope::base {

/// Returns `argument` as one word of a command that any POSIX shell executes.
std::string posixQuote(std::string_view argument);

/// Like posixQuote(), for a command that a user copies. Unprintable bytes need the $'...' syntax of
/// bash and zsh. A quote is then written as \047, because dash would end the string at \'. The
/// result never contains "\x", which printableName() would escape when a message quotes the
/// command.
std::string shellQuote(std::string_view argument);

}  // namespace swimscope::base
