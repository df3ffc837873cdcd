#include "engine/node/library/handler_lock.h"

namespace swimscope::library {

void HandlerLock::lock() {
    std::unique_lock guard(m_mutex);
    m_changed.wait(
        guard, [this] { return isHeldByCaller() || (m_depth == 0 && m_waitingWithDeadline == 0); });
    acquire();
}

bool HandlerLock::try_lock_until(Deadline deadline) {
    std::unique_lock guard(m_mutex);
    ++m_waitingWithDeadline;
    const bool isFree =
        m_changed.wait_until(guard, deadline, [this] { return isHeldByCaller() || m_depth == 0; });
    --m_waitingWithDeadline;
    if (isFree) {
        acquire();
    }
    return isFree;
}

void HandlerLock::unlock() {
    const std::lock_guard guard(m_mutex);
    --m_depth;
    m_changed.notify_all();
}

void HandlerLock::acquire() {
    m_owner = std::this_thread::get_id();
    ++m_depth;
}

}  // namespace swimscope::library
