#pragma once

#include <cstddef>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "engine/common/platform/terminal_control.h"
#include "engine/programs/cli/terminal/async_stream.h"
#include "engine/programs/cli/terminal/key_reader.h"
#include "engine/programs/cli/terminal/line_editor.h"
#include "engine/programs/cli/terminal/line_reader.h"
#include "engine/programs/cli/terminal/write_text.h"

namespace swimscope::cli {

/// Keeps an editable input line below the output on a terminal.
///
/// - The prompt is open from show() until close() or release(). Only then is the terminal in cbreak
///   mode, so that the shell and a password prompt of ssh find the original mode.
/// - All output must pass through print(), which erases the line. The next show() redraws it.
/// - The echo is queued on the same stream as the output, so a stalled terminal does not block.
/// - Pasted text is inserted unchanged, if the terminal has a bracketed paste mode. Only its line
///   breaks act as keys.
/// - A question has its own line. A partly typed command never becomes the answer, and returns
///   afterward.
class ConsolePrompt {
public:
    using NodeNameSource = std::function<std::vector<std::string>()>;

    /// Returns true if the input and the output are a capable terminal that shows no log.
    static bool isSupported(const Stdio& stdio);

    ConsolePrompt(const Stdio& stdio, AsyncStream& output, NodeNameSource listNodeNames);

    /// Opens the prompt, and draws the line if it has changed.
    void show();
    /// Erases the line until the next show().
    void erase() { m_output.write(takeErasure()); }
    /// Erases the line and restores the terminal's mode. Keeps the typed text.
    void close();
    /// Like close(), but writes nothing, because the shell uses the terminal.
    void release();
    /// Restores the terminal's mode and stops the process. Blocks until the process continues.
    void suspend();

    /// Prints complete lines above the input line.
    void print(std::string_view text);
    /// Replaces the command prompt with `question`, or restores it if `question` is empty.
    void setQuestion(std::string_view question);

    void feed(std::string_view bytes) { m_keys.feed(bytes); }
    /// Applies the pending keys up to the end of a line or of the input, which it passes to
    /// `lines`. Returns false if more keys are needed.
    bool readLine(LineReader& lines);

private:
    /// The prompt and the typed text, followed by a space for the cursor.
    struct Display {
        std::wstring text;
        std::size_t cursor = 0;
        bool operator==(const Display&) const = default;
    };

    LineEditor& editor() const { return m_question.empty() ? *m_command : *m_answer; }
    std::wstring label() const;
    std::size_t width() const;
    /// Returns the control sequence that erases the line, and marks the line as erased.
    std::string takeErasure();
    std::string acceptLine();
    void complete();

    const platform::Utf8Locale m_locale;
    const Stdio m_stdio;
    AsyncStream& m_output;
    const NodeNameSource m_listNodeNames;
    const std::unique_ptr<LineEditor> m_command = makeLineEditor();
    const std::unique_ptr<LineEditor> m_answer = makeBasicEditor();
    std::wstring m_question;
    KeyReader m_keys;
    std::optional<platform::CbreakMode> m_mode;
    std::optional<Display> m_shown;
};

}  // namespace swimscope::cli
