#include "engine/programs/cli/terminal/console_prompt.h"

#include <algorithm>
#include <cstdlib>
#include <utility>

#include "engine/common/base/bytes.h"
#include "engine/common/base/text_list.h"
#include "engine/common/logging/log.h"
#include "engine/common/platform/terminal.h"
#include "engine/programs/cli/terminal/console.h"
#include "engine/programs/options/text_wrap.h"

namespace swimscope::cli {

namespace {

constexpr std::size_t kDefaultTerminalWidth = 80;
constexpr std::size_t kMaxListedCompletions = 60;
constexpr std::wstring_view kCtrlD = L"\x04";
constexpr std::wstring_view kCtrlL = L"\f";

/// Control sequences of ECMA-48, and the final characters of the cursor movements.
constexpr const char* kEraseBelow = "\x1b[J";
constexpr const char* kClearScreen = "\x1b[H\x1b[2J";
constexpr char kCursorUp = 'A';
constexpr char kCursorRight = 'C';
/// Private mode 2004 of xterm.
constexpr const char* kEnableBracketedPaste = "\x1b[?2004h";
constexpr const char* kDisableBracketedPaste = "\x1b[?2004l";

std::string moveCursor(char direction, std::size_t count) {
    return count == 0 ? "" : "\x1b[" + std::to_string(count) + direction;
}

struct ScreenCell {
    std::size_t row = 0;
    std::size_t column = 0;
};

/// Returns the cell of `text[index]` on a terminal with `width` columns.
ScreenCell locateCharacter(std::wstring_view text, std::size_t index, std::size_t width) {
    ScreenCell cell;
    std::size_t columns = 0;
    for (const wchar_t character : text.substr(0, index + 1)) {
        cell.column += columns;
        columns = platform::characterWidth(character);
        if (cell.column + columns > width) {
            cell = {cell.row + 1, 0};
        }
    }
    return cell;
}

/// A peer's control characters could split a command or hide a part of it.
bool isUnsafeToInsert(const std::string& name) {
    return base::printable(name) != name || name.contains('\t');
}

std::wstring findCommonPrefix(const std::vector<std::string>& words) {
    std::wstring prefix = toWideText(words.front());
    for (const std::string& word : words) {
        const std::wstring other = toWideText(word);
        const auto ends = std::mismatch(prefix.begin(), prefix.end(), other.begin(), other.end());
        prefix.erase(ends.first, prefix.end());
    }
    return prefix;
}

std::string formatCompletions(const std::vector<std::string>& words) {
    const std::size_t shown = std::min(words.size(), kMaxListedCompletions);
    std::string text;
    for (std::size_t i = 0; i < shown; ++i) {
        base::appendItem(text, ", ", base::printableName(words[i]));
    }
    if (shown < words.size()) {
        text += " and " + std::to_string(words.size() - shown) + " more";
    }
    return "  " + text + "\n";
}

}  // namespace

bool ConsolePrompt::isSupported(const Stdio& stdio) {
    if (!platform::isTerminal(stdio.input) || !platform::isTerminal(stdio.output)) {
        return false;
    }
    const char* const type = std::getenv("TERM");
    const bool isDumb = type != nullptr && std::string_view(type) == "dumb";
    const bool showsLog = logging::isWritingToStderr() && platform::isTerminal(stdio.errors);
    return !isDumb && !showsLog && platform::Utf8Locale().isValid();
}

ConsolePrompt::ConsolePrompt(const Stdio& stdio, AsyncStream& output, NodeNameSource listNodeNames)
    : m_stdio(stdio), m_output(output), m_listNodeNames(std::move(listNodeNames)) {}

std::wstring ConsolePrompt::label() const {
    return m_question.empty() ? L"swimscope> " : m_question;
}

std::size_t ConsolePrompt::width() const {
    const std::size_t columns = platform::terminalWidth(m_stdio.output);
    return columns == 0 ? kDefaultTerminalWidth : columns;
}

void ConsolePrompt::show() {
    if (!m_mode) {
        m_mode.emplace(m_stdio.input);
        m_output.write(kEnableBracketedPaste);
    }
    Display line{label() + toVisibleText(editor().text()) + L' ',
                 label().size() + editor().cursor()};
    if (line == m_shown) {
        return;
    }
    const std::size_t columns = width();
    const ScreenCell cursor = locateCharacter(line.text, line.cursor, columns);
    const ScreenCell last = locateCharacter(line.text, line.text.size() - 1, columns);
    m_output.write(takeErasure() + "\r" + toUtf8Text(line.text) + "\r" +
                   moveCursor(kCursorUp, last.row - cursor.row) +
                   moveCursor(kCursorRight, cursor.column));
    m_shown = std::move(line);
}

std::string ConsolePrompt::takeErasure() {
    if (!m_shown) {
        return {};
    }
    // The current width applies, because most terminals rewrap the line when they are resized.
    const ScreenCell cursor = locateCharacter(m_shown->text, m_shown->cursor, width());
    m_shown.reset();
    return "\r" + moveCursor(kCursorUp, cursor.row) + kEraseBelow;
}

void ConsolePrompt::close() {
    erase();
    if (m_mode) {
        m_output.write(kDisableBracketedPaste);
    }
    release();
}

void ConsolePrompt::suspend() {
    if (m_mode && platform::isForeground(m_stdio.input)) {
        // Queued output might be written only after the process continues.
        platform::writeAll(m_stdio.output, kDisableBracketedPaste);
    }
    release();
    platform::suspendProcess();
}

void ConsolePrompt::release() {
    m_shown.reset();
    m_mode.reset();
}

void ConsolePrompt::print(std::string_view text) {
    if (!text.empty()) {
        m_output.write(takeErasure().append(text));
    }
}

void ConsolePrompt::setQuestion(std::string_view question) {
    m_question = toWideText(question);
    m_answer->clear();
}

bool ConsolePrompt::readLine(LineReader& lines) {
    while (const auto key = m_keys.next()) {
        if (key->text == L"\n" || key->text == L"\r") {
            lines.feed(acceptLine());
            return true;
        }
        if (key->isPasted) {
            editor().replace(0, key->text);
            continue;
        }
        if (key->text == kCtrlD && editor().text().empty()) {
            lines.markEndOfInput();
            return true;
        }
        if (key->text == kCtrlL) {
            print(kClearScreen);
        } else if (key->text == L"\t" && m_question.empty()) {
            complete();
        } else {
            editor().press(key->text);
        }
    }
    return false;
}

std::string ConsolePrompt::acceptLine() {
    const std::wstring line = editor().text();
    if (line.find_first_not_of(L' ') != std::wstring::npos) {
        editor().addToHistory(line);
    }
    editor().clear();
    print(toUtf8Text(label() + toVisibleText(line)) + "\n");
    return toUtf8Text(line) + "\n";
}

void ConsolePrompt::complete() {
    std::vector<std::string> names = m_listNodeNames();
    std::erase_if(names, isUnsafeToInsert);
    const std::string typed = toUtf8Text(editor().text().substr(0, editor().cursor()));
    const Completion found = completeConsoleLine(typed, names);
    if (found.candidates.empty()) {
        return;
    }
    const std::size_t wordLength = toWideText(typed.substr(found.from)).size();
    const std::wstring prefix = findCommonPrefix(found.candidates);
    if (found.candidates.size() == 1) {
        editor().replace(wordLength, prefix + L' ');
    } else if (prefix.size() > wordLength && prefix != L"\"") {
        editor().replace(wordLength, prefix);
    } else {
        print(options::wrapText(formatCompletions(found.candidates), width()));
    }
}

}  // namespace swimscope::cli
