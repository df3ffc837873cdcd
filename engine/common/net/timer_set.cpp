#include "engine/common/net/timer_set.h"

#include <algorithm>
#include <list>
#include <utility>

#include <asio/io_context.hpp>
#include <asio/steady_timer.hpp>

#include "engine/common/net/shared_clock.h"

namespace swimscope::net {

struct TimerSet::Pending : std::enable_shared_from_this<Pending> {
    struct Timer {
        asio::steady_timer timer;
        base::Instant deadline;
        std::function<void()> work;
    };

    explicit Pending(Loop& eventLoop) : loop(eventLoop) {}
    void wait(std::list<Timer>::iterator entry);

    Loop& loop;
    std::list<Timer> timers;
};

void TimerSet::Pending::wait(std::list<Timer>::iterator entry) {
    const double rate = loop.clock() ? loop.clock()->rate() : 1;
    const base::Duration remaining = entry->deadline - loop.now();
    if (rate == 1 || remaining <= base::Duration::zero()) {
        entry->timer.expires_after(remaining);
    } else if (rate == 0) {
        entry->timer.expires_at(asio::steady_timer::time_point::max());
    } else {
        entry->timer.expires_after(std::chrono::ceil<base::Duration>(remaining / rate));
    }
    // Asio cannot cancel a handler that is already queued, so each handler checks its owner.
    entry->timer.async_wait([owner = weak_from_this(), entry](const asio::error_code&) {
        std::shared_ptr<Pending> self = owner.lock();
        if (!self) {
            return;
        }
        if (self->loop.now() < entry->deadline) {
            // The rate has changed.
            self->wait(entry);
            return;
        }
        const std::function<void()> work = std::move(entry->work);
        self->timers.erase(entry);
        self.reset();
        work();
    });
}

TimerSet::TimerSet(Loop& loop) : m_loop(loop), m_followsRate(loop.clock() != nullptr) {
    if (m_followsRate) {
        m_loop.addTimers(*this);
    }
}

TimerSet::~TimerSet() {
    if (m_followsRate) {
        m_loop.removeTimers(*this);
    }
}

void TimerSet::after(base::Duration delay, std::function<void()> work) {
    if (!m_pending) {
        m_pending = std::make_shared<Pending>(m_loop);
    }
    if (delay <= base::Duration::zero()) {
        m_loop.post([owner = std::weak_ptr(m_pending), work = std::move(work)] {
            if (!owner.expired()) {
                work();
            }
        });
        return;
    }
    const base::Instant now = m_loop.now();
    const base::Instant deadline = now + std::min(delay, base::Instant::max() - now);
    m_pending->wait(m_pending->timers.insert(
        m_pending->timers.end(),
        {asio::steady_timer(m_loop.context()), deadline, std::move(work)}));
}

void TimerSet::reschedule() {
    if (m_pending) {
        for (Pending::Timer& entry : m_pending->timers) {
            entry.timer.cancel();
        }
    }
}

}  // namespace swimscope::net
