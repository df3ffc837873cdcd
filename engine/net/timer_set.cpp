#include "engine/net/timer_set.h"

#include <list>
#include <utility>

#include <asio/io_context.hpp>
#include <asio/steady_timer.hpp>

namespace swimscope::net {

struct TimerSet::Pending {
    std::list<asio::steady_timer> timers;
};

void TimerSet::after(base::Duration delay, std::function<void()> work) {
    if (!m_pending) {
        m_pending = std::make_shared<Pending>();
    }
    // Asio cannot cancel a handler that is already queued, so each handler checks its owner.
    const std::weak_ptr<Pending> owner = m_pending;
    if (delay <= base::Duration::zero()) {
        m_loop.post([owner, work = std::move(work)] {
            if (!owner.expired()) {
                work();
            }
        });
        return;
    }
    const auto timer = m_pending->timers.emplace(m_pending->timers.end(), m_loop.context(), delay);
    timer->async_wait([owner, timer, work = std::move(work)](const asio::error_code&) {
        if (!owner.expired()) {
            owner.lock()->timers.erase(timer);
            work();
        }
    });
}

}  // namespace swimscope::net
