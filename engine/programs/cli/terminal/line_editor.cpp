#include "engine/programs/cli/terminal/line_editor.h"

#include <algorithm>
#include <array>
#include <cstdio>
#include <cwctype>
#include <new>
#include <utility>

#ifdef SWIMSCOPE_HAS_LIBEDIT
#include <histedit.h>
#endif

#include "engine/common/platform/terminal_control.h"

namespace swimscope::cli {

namespace {

class BasicEditor final : public LineEditor {
public:
    void press(std::wstring_view key) override {
        constexpr wchar_t kDelete = 0x7f;
        constexpr wchar_t kCtrlU = 0x15;
        constexpr wchar_t kCtrlW = 0x17;
        const wchar_t first = key.front();
        const bool isBackspace = first == kDelete || first == L'\b';
        if (isBackspace && !m_text.empty()) {
            m_text.pop_back();
        } else if (first == kCtrlU) {
            m_text.clear();
        } else if (first == kCtrlW) {
            m_text.erase(m_text.find_last_not_of(L' ') + 1);
            m_text.erase(m_text.rfind(L' ') + 1);
        } else if (!std::iswcntrl(first)) {
            m_text += first;
        }
    }
    void replace(std::size_t count, const std::wstring& text) override {
        m_text.erase(m_text.size() - count).append(text);
    }
    void addToHistory(const std::wstring&) override {}
    void clear() override { m_text.clear(); }
    std::wstring text() const override { return m_text; }
    std::size_t cursor() const override { return m_text.size(); }

private:
    std::wstring m_text;
};

#ifdef SWIMSCOPE_HAS_LIBEDIT

constexpr int kHistoryLines = 1000;

/// The keys that the defaults of libedit lack, or that differ between its versions.
constexpr auto kKeyBindings = std::to_array<std::pair<const wchar_t*, const wchar_t*>>({
    {L"^R", L"ed-search-prev-history"},
    {L"^U", L"vi-kill-line-prev"},
    {L"^W", L"ed-delete-prev-word"},
    {L"\033[1~", L"ed-move-to-beg"},
    {L"\033[3~", L"ed-delete-next-char"},
    {L"\033[4~", L"ed-move-to-end"},
    {L"\033[1;5C", L"em-next-word"},
    {L"\033[1;5D", L"ed-prev-word"},
    // The default commands of these keys would wait for further keys.
    {L"^S", L"ed-ignore"},
    {L"^V", L"ed-ignore"},
    {L"\033x", L"ed-ignore"},
    {L"\033X", L"ed-ignore"},
});

/// Length of the sequences of the arrow keys, which libedit always consumes entirely.
constexpr std::size_t kShortSequence = 3;

bool isBoundSequence(std::wstring_view key) {
    return std::ranges::any_of(kKeyBindings,
                               [key](const auto& binding) { return key == binding.first; });
}

struct FileCloser {
    void operator()(std::FILE* file) const { std::fclose(file); }
};
using OwnedFile = std::unique_ptr<std::FILE, FileCloser>;

/// Runs libedit in its unbuffered mode, in which it takes one key per call from a callback.
///
/// libedit requires a terminal, and waits for pending output whenever it changes that terminal's
/// mode. It therefore gets an unused pseudo-terminal, and its output goes to `sink`.
class LibeditEditor final : public LineEditor {
public:
    LibeditEditor(platform::PseudoTerminal terminal, OwnedFile sink)
        : m_terminal(std::move(terminal)), m_sink(std::move(sink)) {
        std::FILE* const file = m_sink.get();
        const int fd = m_terminal.device.get();
        m_editor.reset(el_init_fd("swimscope-node", file, file, file, fd, fd, fd));
        if (!m_editor || !m_history) {
            throw std::bad_alloc();
        }
        HistEventW event{};
        history_w(m_history.get(), &event, H_SETSIZE, kHistoryLines);
        history_w(m_history.get(), &event, H_SETUNIQUE, 1);
        el_wset(m_editor.get(), EL_HIST, history_w, m_history.get());
        el_wset(m_editor.get(), EL_EDITOR, L"emacs");
        el_wset(m_editor.get(), EL_CLIENTDATA, &m_unread);
        el_wset(m_editor.get(), EL_GETCFN, readCharacter);
        el_wset(m_editor.get(), EL_UNBUFFERED, 1);
        for (const auto& [key, command] : kKeyBindings) {
            el_wset(m_editor.get(), EL_BIND, key, command, nullptr);
        }
    }

    void press(std::wstring_view key) override {
        // libedit would insert the end of an unknown escape sequence as text.
        if (key.size() > kShortSequence && !isBoundSequence(key)) {
            return;
        }
        m_unread = key;
        int length = 0;
        el_wgets(m_editor.get(), &length);
        if (std::iswcntrl(key.front())) {
            removePadding();
        }
    }
    void replace(std::size_t count, const std::wstring& text) override {
        el_deletestr(m_editor.get(), static_cast<int>(count));
        el_winsertstr(m_editor.get(), text.c_str());
    }
    void addToHistory(const std::wstring& line) override {
        HistEventW event{};
        history_w(m_history.get(), &event, H_ENTER, line.c_str());
    }
    void clear() override {
        // Entering the mode starts a new line.
        el_wset(m_editor.get(), EL_UNBUFFERED, 0);
        el_wset(m_editor.get(), EL_UNBUFFERED, 1);
    }
    std::wstring text() const override {
        const LineInfoW* line = el_wline(m_editor.get());
        return {line->buffer, line->lastchar};
    }
    std::size_t cursor() const override {
        const LineInfoW* line = el_wline(m_editor.get());
        return static_cast<std::size_t>(line->cursor - line->buffer);
    }

private:
    /// libedit saves only 1,024 characters of a new line while it shows the history. When it
    /// returns to that line, it replaces the rest with null characters, which must not become a
    /// payload.
    void removePadding() {
        const std::wstring line = text();
        if (const std::size_t end = line.find(L'\0'); end != line.npos) {
            clear();
            replace(0, line.substr(0, end));
        }
    }

    static int readCharacter(EditLine* editor, wchar_t* character) {
        void* data = nullptr;
        el_wget(editor, EL_CLIENTDATA, &data);
        auto& unread = *static_cast<std::wstring_view*>(data);
        if (unread.empty()) {
            return 0;
        }
        *character = unread.front();
        unread.remove_prefix(1);
        return 1;
    }

    const platform::PseudoTerminal m_terminal;
    const OwnedFile m_sink;
    const std::unique_ptr<HistoryW, void (*)(HistoryW*)> m_history{history_winit(), history_wend};
    std::unique_ptr<EditLine, void (*)(EditLine*)> m_editor{nullptr, el_end};
    /// The rest of the key during press().
    std::wstring_view m_unread;
};

#endif

}  // namespace

std::unique_ptr<LineEditor> makeBasicEditor() {
    return std::make_unique<BasicEditor>();
}

std::unique_ptr<LineEditor> makeLineEditor() {
#ifdef SWIMSCOPE_HAS_LIBEDIT
    auto terminal = platform::openPseudoTerminal();
    OwnedFile sink(std::fopen("/dev/null", "r+e"));
    if (terminal && sink) {
        return std::make_unique<LibeditEditor>(*std::move(terminal), std::move(sink));
    }
#endif
    return makeBasicEditor();
}

}  // namespace swimscope::cli
