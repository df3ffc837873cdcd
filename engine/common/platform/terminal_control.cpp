#include "engine/common/platform/terminal_control.h"

#include <clocale>
#include <csignal>
#include <cstdlib>
#include <cwchar>
#include <cwctype>
#include <utility>

#include <fcntl.h>
#include <termios.h>
#include <unistd.h>
#ifdef __APPLE__
#include <xlocale.h>
#endif

namespace swimscope::platform {

bool isForeground(int fd) {
    // The call fails for any but the controlling terminal, and job control then does not apply.
    const pid_t group = ::tcgetpgrp(fd);
    return group <= 0 || group == ::getpgrp();
}

void suspendProcess() {
    struct sigaction stop{};
    struct sigaction previous{};
    stop.sa_handler = SIG_DFL;
    ::sigaction(SIGTSTP, &stop, &previous);
    std::raise(SIGTSTP);
    ::sigaction(SIGTSTP, &previous, nullptr);
}

struct CbreakMode::Saved {
    termios modes;
};

CbreakMode::CbreakMode(int fd) : m_fd(fd) {
    termios modes{};
    if (::tcgetattr(fd, &modes) != 0) {
        return;
    }
    m_saved = std::make_unique<Saved>(Saved{modes});
    modes.c_lflag &= ~static_cast<tcflag_t>(ICANON | ECHO | IEXTEN);
    modes.c_cc[VMIN] = 1;
    modes.c_cc[VTIME] = 0;
    ::tcsetattr(fd, TCSANOW, &modes);
}

CbreakMode::~CbreakMode() {
    if (m_saved && isForeground(m_fd)) {
        ::tcsetattr(m_fd, TCSANOW, &m_saved->modes);
    }
}

std::optional<PseudoTerminal> openPseudoTerminal() {
    constexpr int kFlags = O_RDWR | O_NOCTTY | O_CLOEXEC;
    Descriptor controller(::posix_openpt(kFlags));
    if (!controller || ::grantpt(controller.get()) != 0 || ::unlockpt(controller.get()) != 0) {
        return std::nullopt;
    }
    const char* const path = ::ptsname(controller.get());
    Descriptor device(path == nullptr ? -1 : ::open(path, kFlags));
    if (!device) {
        return std::nullopt;
    }
    return PseudoTerminal{std::move(controller), std::move(device)};
}

struct Utf8Locale::Saved {
    locale_t locale;
};

namespace {

/// Returns null if no UTF-8 locale is installed.
locale_t findUtf8Locale() {
    static const locale_t kLocale = [] {
        const locale_t neutral = ::newlocale(LC_CTYPE_MASK, "C.UTF-8", nullptr);
        return neutral != nullptr ? neutral : ::newlocale(LC_CTYPE_MASK, "en_US.UTF-8", nullptr);
    }();
    return kLocale;
}

}  // namespace

char32_t toLowercase(char32_t code) {
    const locale_t locale = findUtf8Locale();
    return locale != nullptr
               ? static_cast<char32_t>(::towlower_l(static_cast<wint_t>(code), locale))
               : code;
}

Utf8Locale::Utf8Locale() {
    if (const locale_t locale = findUtf8Locale()) {
        m_saved = std::make_unique<Saved>(Saved{::uselocale(locale)});
    }
}

Utf8Locale::~Utf8Locale() {
    if (m_saved) {
        ::uselocale(m_saved->locale);
    }
}

std::size_t characterWidth(wchar_t character) {
    const int width = ::wcwidth(character);
    return width < 0 ? 1 : static_cast<std::size_t>(width);
}

}  // namespace swimscope::platform
