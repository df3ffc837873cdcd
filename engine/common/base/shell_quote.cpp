#include "engine/common/base/shell_quote.h"

#include "engine/common/base/bytes.h"

namespace swimscope::base {

std::string posixQuote(std::string_view argument) {
    constexpr std::string_view kPlain =
        "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_.:-@%+/";
    if (!argument.empty() && argument.find_first_not_of(kPlain) == std::string_view::npos) {
        return std::string(argument);
    }
    std::string text = "'";
    for (const char c : argument) {
        text += c == '\'' ? "'\\''" : std::string(1, c);
    }
    return text + "'";
}

std::string shellQuote(std::string_view argument) {
    const bool isPrintable = isPrintableUtf8(asBytes(argument)) &&
                             argument.find_first_of("\t\r\n") == std::string_view::npos &&
                             !argument.contains("\\x");
    if (isPrintable) {
        return posixQuote(argument);
    }
    std::string text = "$'";
    for (const char c : argument) {
        const bool isPrintableAscii = c >= ' ' && c <= '~';
        const bool needsEscape = !isPrintableAscii || c == '\'' || c == '\\';
        if (needsEscape) {
            const auto byte = static_cast<std::uint8_t>(c);
            text += '\\';
            for (const int shift : {6, 3, 0}) {
                text += static_cast<char>('0' + ((byte >> shift) & 7));
            }
        } else {
            text += c;
        }
    }
    return text + "'";
}

}  // namespace swimscope::base
