#pragma once

#include <cwchar>
#include <deque>
#include <optional>
#include <string>
#include <string_view>

/// Everything in this file requires a platform::Utf8Locale, and skips invalid characters.
namespace swimscope::cli {

std::wstring toWideText(std::string_view text);
std::string toUtf8Text(std::wstring_view text);

/// Splits terminal input into keys, each of which is one character or one escape sequence. The
/// bytes of a key may arrive separately.
class KeyReader {
public:
    void feed(std::string_view bytes);
    /// Returns the next complete key, or nullopt if there is none.
    std::optional<std::wstring> next();

private:
    std::mbstate_t m_state{};
    std::wstring m_incomplete;
    std::deque<std::wstring> m_keys;
};

}  // namespace swimscope::cli
