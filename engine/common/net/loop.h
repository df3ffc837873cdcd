#pragma once

#include <functional>
#include <memory>

#include "engine/common/base/time.h"

namespace asio {
class io_context;
}

namespace swimscope::net {

class SharedClock;
class TimerSet;

/// Event loop and clock of one engine thread. Several drivers may share it. The thread that calls
/// run() becomes the engine thread. post() and stop() are thread-safe; all other methods must be
/// called on the engine thread.
class Loop {
public:
    /// Throws std::system_error if no file descriptor is available.
    Loop();
    /// Makes now(), wallTime() and each TimerSet follow `clock`, unless that is null.
    explicit Loop(std::shared_ptr<SharedClock> clock);
    ~Loop();

    /// Runs the loop until stop() is called.
    void run();
    /// Runs the loop on the calling thread until `done` returns true or `timeout` has passed. Call
    /// it only before run(), while no other thread runs the loop.
    void runUntil(const std::function<bool()>& done, base::Duration timeout);
    void stop();
    void post(std::function<void()> work);
    /// Calls `work` once after `delay` of real time, subject to the kernel's timer resolution.
    void after(base::Duration delay, std::function<void()> work);
    /// Returns the monotonic time since the loop was created.
    /// The time includes suspends of this host, so that an instant keeps its wall time.
    base::Instant now() const;
    base::WallTime wallTime() const;
    /// Returns null if the loop follows real time.
    SharedClock* clock() const;
    asio::io_context& context();

private:
    friend class TimerSet;

    /// Registers timers that must be rescheduled when the rate of clock() changes.
    void addTimers(TimerSet& timers);
    void removeTimers(TimerSet& timers);

    struct Impl;
    std::unique_ptr<Impl> m_impl;
};

}  // namespace swimscope::net
