#pragma once

#include <condition_variable>
#include <cstddef>
#include <mutex>
#include <thread>

#include "engine/node/library/completion.h"

namespace swimscope::library {

/// A recursive lock that is held while the application's code runs. A caller with a deadline gets
/// the lock first. With std::recursive_timed_mutex, a dispatch of many slow handlers would starve
/// that caller. The names are those that std::unique_lock requires.
class HandlerLock {
public:
    void lock();
    bool try_lock_until(Deadline deadline);
    void unlock();

private:
    bool isHeldByCaller() const { return m_depth > 0 && m_owner == std::this_thread::get_id(); }
    void acquire();

    std::mutex m_mutex;
    std::condition_variable m_changed;
    std::thread::id m_owner;
    std::size_t m_depth = 0;
    std::size_t m_waitingWithDeadline = 0;
};

}  // namespace swimscope::library
