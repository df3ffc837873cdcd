#pragma once

#include <chrono>
#include <initializer_list>
#include <utility>

/// Wrappers for the system calls that the standard library, Asio and Qt do not cover. Every file
/// descriptor is opened with close-on-exec. All functions are thread-safe.
namespace swimscope::platform {

/// Owns a file descriptor and closes it on destruction.
class Descriptor {
public:
    /// Takes ownership of `fd`. A negative value, as returned by a failed call, means no
    /// descriptor.
    explicit Descriptor(int fd) : m_fd(fd) {}
    Descriptor(Descriptor&& other) noexcept : m_fd(other.release()) {}
    ~Descriptor();

    explicit operator bool() const { return m_fd >= 0; }
    int get() const { return m_fd; }
    /// Returns the descriptor, which the caller must then close.
    int release() { return std::exchange(m_fd, -1); }

private:
    int m_fd;
};

/// Sets close-on-exec on a new descriptor and takes ownership. A program that another thread starts
/// in between inherits the descriptor, so use this function only if the system has no atomic call.
Descriptor adoptCloseOnExec(int fd);
/// Returns false on failure, and errno then contains the reason.
bool setNonBlocking(const Descriptor& descriptor);

struct Pipe {
    Descriptor reader;
    Descriptor writer;
};
/// Like pipe(). On failure, both ends are invalid and errno contains the reason.
Pipe createPipe();

/// A flag that an event loop can wait for. fd() is readable while the flag is set.
class WakeupEvent {
public:
    /// If no file descriptor is available, isValid() returns false and errno contains the reason.
    WakeupEvent();

    bool isValid() const { return static_cast<bool>(m_pipe.reader); }
    int fd() const { return m_pipe.reader.get(); }
    /// Sets the flag. Async-signal-safe.
    void set() const;
    void clear() const;

private:
    Pipe m_pipe;
};

/// A one-shot timer that waitReadable() can wait for. fd() is readable from the expiry until the
/// next start().
class WakeupTimer {
public:
    /// If no file descriptor is available, isValid() returns false and errno contains the reason.
    WakeupTimer();

    bool isValid() const { return static_cast<bool>(m_descriptor); }
    int fd() const { return m_descriptor.get(); }
    /// `delay` must be positive.
    void start(std::chrono::nanoseconds delay) const;

private:
    Descriptor m_descriptor;
};

/// Blocks until one of `fds` is readable. Returns false if `timeout` expires or a signal handler
/// runs first. Timeouts are limited to 24 days.
bool waitReadable(std::initializer_list<int> fds,
                  std::chrono::nanoseconds timeout = std::chrono::nanoseconds::max());

}  // namespace swimscope::platform
