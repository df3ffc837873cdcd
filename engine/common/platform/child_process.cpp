#include "engine/common/platform/child_process.h"

#include <algorithm>
#include <cerrno>
#include <csignal>
#include <thread>
#include <utility>

#include <fcntl.h>
#include <spawn.h>
#include <sys/utsname.h>
#include <sys/wait.h>
#include <unistd.h>

#ifdef __APPLE__
#include <mach-o/dyld.h>
#include <sys/syslimits.h>

extern char** environ;
#else
#include <sys/auxv.h>
#endif

namespace swimscope::platform {

namespace {

/// Returns false if the process is still running after `timeout`.
bool awaitExit(pid_t pid, std::chrono::milliseconds timeout, int& status) {
    constexpr std::chrono::milliseconds kStep(5);
    for (; ::waitpid(pid, &status, WNOHANG) == 0; timeout -= kStep) {
        if (timeout <= std::chrono::milliseconds::zero()) {
            return false;
        }
        std::this_thread::sleep_for(kStep);
    }
    return true;
}

/// Returns a null-terminated array that refers to `variables` and to this process's environment.
std::vector<char*> mergeEnvironment(const std::vector<std::string>& variables) {
    std::vector<char*> merged;
    for (char** entry = environ; *entry != nullptr; ++entry) {
        const std::string_view text = *entry;
        const std::string_view name = text.substr(0, text.find('=') + 1);
        if (std::ranges::none_of(variables,
                                 [name](const auto& v) { return v.starts_with(name); })) {
            merged.push_back(*entry);
        }
    }
    for (const std::string& variable : variables) {
        merged.push_back(const_cast<char*>(variable.c_str()));
    }
    merged.push_back(nullptr);
    return merged;
}

}  // namespace

std::error_code ChildProcess::start(const std::vector<std::string>& arguments,
                                    const std::vector<std::string>& variables, bool isDetached) {
    std::vector<Descriptor> childEnds;
    for (std::optional<Descriptor>* parentEnd : {&input, &output, &errors}) {
        Pipe pipe = createPipe();
        if (!pipe.reader) {
            return {errno, std::generic_category()};
        }
        const bool isInput = parentEnd == &input;
        parentEnd->emplace(std::move(isInput ? pipe.writer : pipe.reader));
        childEnds.push_back(std::move(isInput ? pipe.reader : pipe.writer));
    }
    posix_spawn_file_actions_t actions;
    ::posix_spawn_file_actions_init(&actions);
    for (std::size_t fd = 0; fd < childEnds.size(); ++fd) {
        ::posix_spawn_file_actions_adddup2(&actions, childEnds[fd].get(), static_cast<int>(fd));
    }
    // The child would otherwise inherit blocked signals and an ignored SIGPIPE.
    posix_spawnattr_t attributes;
    ::posix_spawnattr_init(&attributes);
    sigset_t signals;
    sigemptyset(&signals);
    ::posix_spawnattr_setsigmask(&attributes, &signals);
    sigaddset(&signals, SIGPIPE);
    ::posix_spawnattr_setsigdefault(&attributes, &signals);
    // A process group lets stop() reach descendants, such as ssh's askpass program. With a
    // controlling terminal, the child must stay in the foreground group to read a password.
    const Descriptor terminal(::open("/dev/tty", O_RDONLY | O_NONBLOCK | O_CLOEXEC));
    short flags = POSIX_SPAWN_SETSIGMASK | POSIX_SPAWN_SETSIGDEF;
    if (isDetached || !terminal) {
        flags |= POSIX_SPAWN_SETSID;
    }
    ::posix_spawnattr_setflags(&attributes, flags);

    std::vector<char*> argv(arguments.size() + 1);
    for (std::size_t i = 0; i < arguments.size(); ++i) {
        argv[i] = const_cast<char*>(arguments[i].c_str());
    }
    pid_t pid = 0;
    const int error = ::posix_spawn(&pid, argv[0], &actions, &attributes, argv.data(),
                                    mergeEnvironment(variables).data());
    ::posix_spawnattr_destroy(&attributes);
    ::posix_spawn_file_actions_destroy(&actions);
    m_pid = error == 0 ? pid : 0;
    return {error, std::generic_category()};
}

std::optional<int> ChildProcess::stop(std::chrono::milliseconds grace) {
    const pid_t pid = std::exchange(m_pid, 0);
    if (pid == 0) {
        return std::nullopt;
    }
    int status = 0;
    if (awaitExit(pid, grace, status)) {
        return WIFEXITED(status) ? std::optional(WEXITSTATUS(status)) : std::nullopt;
    }
    // A process of another user, such as sudo, ignores both signals, so no wait is unlimited.
    for (const int signal : {SIGTERM, SIGKILL}) {
        ::kill(::getpgid(pid) == pid ? -pid : pid, signal);
        if (awaitExit(pid, std::chrono::seconds(1), status)) {
            break;
        }
    }
    return std::nullopt;
}

std::string systemArchitecture() {
    utsname names{};
    ::uname(&names);
    return std::string(names.sysname) + " " + names.machine;
}

#ifdef __APPLE__

std::filesystem::path executablePath() {
    char path[PATH_MAX];
    std::uint32_t size = sizeof path;
    std::error_code ignored;
    return ::_NSGetExecutablePath(path, &size) == 0 ? std::filesystem::canonical(path, ignored)
                                                    : "";
}

bool isStaticallyLinked() {
    return false;
}

#else

std::filesystem::path executablePath() {
    std::error_code ignored;
    return std::filesystem::read_symlink("/proc/self/exe", ignored);
}

bool isStaticallyLinked() {
    return ::getauxval(AT_BASE) == 0;
}

#endif

}  // namespace swimscope::platform
