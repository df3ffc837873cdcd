#include "engine/products/shell_command.h"

#include "engine/base/bytes.h"

namespace swimscope::products {

namespace {

/// Quotes `argument` for a POSIX shell. Unprintable bytes need the $'...' syntax of bash and zsh.
/// A quote is then written as \047, because dash would end the string at \'. The result never
/// contains "\x", which base::printableName() would escape when a message quotes the command.
std::string shellQuote(std::string_view argument) {
    constexpr std::string_view kPlain =
        "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_.:-@%+/";
    if (!argument.empty() && argument.find_first_not_of(kPlain) == std::string_view::npos) {
        return std::string(argument);
    }
    const bool printable = base::isPrintableUtf8(base::asBytes(argument)) &&
                           argument.find_first_of("\t\r\n") == std::string_view::npos &&
                           argument.find("\\x") == std::string_view::npos;
    std::string text = printable ? "'" : "$'";
    for (const char c : argument) {
        const bool isPrintableAscii = c >= ' ' && c <= '~';
        const bool needsEscape = !isPrintableAscii || c == '\'' || c == '\\';
        if (printable && c == '\'') {
            text += "'\\''";
        } else if (printable || !needsEscape) {
            text += c;
        } else {
            const auto byte = static_cast<std::uint8_t>(c);
            text += '\\';
            for (const int shift : {6, 3, 0}) {
                text += static_cast<char>('0' + ((byte >> shift) & 7));
            }
        }
    }
    return text + "'";
}

}  // namespace

std::string appendArgument(std::string_view command, std::string_view argument) {
    return std::string(command) + (argument.starts_with('-') ? " -- " : " ") + shellQuote(argument);
}

}  // namespace swimscope::products
