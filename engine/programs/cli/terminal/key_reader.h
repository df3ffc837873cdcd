#pragma once

#include <deque>
#include <optional>
#include <string>
#include <string_view>

/// Everything in this file requires a platform::Utf8Locale.
namespace swimscope::cli {

/// Decodes UTF-8 without loss. A null or invalid byte becomes a lone surrogate, as in PEP 383.
std::wstring toWideText(std::string_view text);
/// Returns the bytes from which `text` was decoded.
std::string toUtf8Text(std::wstring_view text);
/// Replaces each control character and each invalid byte with one visible character.
std::wstring toVisibleText(std::wstring text);

/// Splits terminal input into keys, each of which is one character or one escape sequence. The
/// bytes of a key may arrive separately.
class KeyReader {
public:
    struct Key {
        std::wstring text;
        /// True between the markers of xterm's bracketed paste mode, where no byte is dropped.
        bool isPasted = false;
    };

    void feed(std::string_view bytes);
    /// Returns the next complete key, or nullopt if there is none.
    std::optional<Key> next();

private:
    void finishKey();

    std::string m_undecoded;
    Key m_incomplete;
    std::deque<Key> m_keys;
};

}  // namespace swimscope::cli
