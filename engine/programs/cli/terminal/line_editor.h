#pragma once

#include <cstddef>
#include <memory>
#include <string>
#include <string_view>

namespace swimscope::cli {

/// Applies keys to one line of text. It neither reads from nor writes to the terminal, so no method
/// blocks. Requires a platform::Utf8Locale.
class LineEditor {
public:
    virtual ~LineEditor() = default;

    /// `key` is one character or a complete escape sequence. An unknown key has no effect.
    virtual void press(std::wstring_view key) = 0;
    /// Replaces the `count` characters before the cursor.
    virtual void replace(std::size_t count, const std::wstring& text) = 0;
    virtual void addToHistory(const std::wstring& line) = 0;
    virtual void clear() = 0;

    virtual std::wstring text() const = 0;
    /// Returns the number of characters before the cursor.
    virtual std::size_t cursor() const = 0;
};

/// Returns an editor that only appends and erases at the end of the line, and has no history.
std::unique_ptr<LineEditor> makeBasicEditor();
/// Returns an editor with the Emacs keys and the history of libedit, or the basic editor if libedit
/// is unavailable.
std::unique_ptr<LineEditor> makeLineEditor();

}  // namespace swimscope::cli
