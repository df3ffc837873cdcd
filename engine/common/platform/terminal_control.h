#pragma once

#include <cstddef>
#include <memory>
#include <optional>

#include "engine/common/platform/descriptor.h"

/// Terminal modes, job control and character widths for an interactive prompt.
namespace swimscope::platform {

/// Returns false if the terminal `fd` belongs to another job of the shell.
bool isForeground(int fd);
/// Performs the default action of SIGTSTP despite a handler. Returns when the process continues.
void suspendProcess();

/// While in scope, a terminal delivers each key immediately and without an echo. The keys for
/// signals and flow control keep working. Never waits for pending output.
class CbreakMode {
public:
    explicit CbreakMode(int fd);
    /// Restores the previous mode, unless another job has taken over the terminal.
    ~CbreakMode();

private:
    struct Saved;
    const int m_fd;
    std::unique_ptr<Saved> m_saved;
};

struct PseudoTerminal {
    Descriptor controller;
    Descriptor device;
};
/// Returns nullopt on failure. Not thread-safe.
std::optional<PseudoTerminal> openPseudoTerminal();

/// Returns the lowercase form of a code point, or `code` if no UTF-8 locale is installed.
char32_t toLowercase(char32_t code);

/// While in scope, the character functions of the C library use UTF-8 on the calling thread.
class Utf8Locale {
public:
    Utf8Locale();
    ~Utf8Locale();

    /// Returns false if no such locale is installed.
    bool isValid() const { return m_saved != nullptr; }

private:
    struct Saved;
    std::unique_ptr<Saved> m_saved;
};

/// Returns the number of columns of `character` in the current locale, or 1 if that is unknown.
std::size_t characterWidth(wchar_t character);

}  // namespace swimscope::platform
