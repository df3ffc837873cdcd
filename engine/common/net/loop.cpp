#include "engine/common/net/loop.h"

#include <set>
#include <utility>

#include <asio/executor_work_guard.hpp>
#include <asio/io_context.hpp>
#include <asio/post.hpp>
#include <asio/steady_timer.hpp>

#include "engine/common/net/shared_clock.h"
#include "engine/common/net/timer_set.h"
#include "engine/common/platform/process.h"

namespace swimscope::net {

struct Loop::Impl {
    Impl() {
        // Asio opens its internal file descriptors when the first timer or socket is created, and
        // throws if that fails. Create a timer here so that any exception comes from the
        // constructor, where the caller can catch it, and not later from the loop's thread.
        const asio::steady_timer first(context);
    }

    std::shared_ptr<SharedClock> clock;
    std::set<TimerSet*> timerSets;
    // Concurrency hint of 1: one thread runs the context, and other threads only post to it.
    asio::io_context context{1};
    asio::executor_work_guard<asio::io_context::executor_type> work =
        asio::make_work_guard(context);
    const base::Duration start = platform::timeSinceBoot();
};

Loop::Loop() : Loop(nullptr) {}

Loop::Loop(std::shared_ptr<SharedClock> clock) : m_impl(std::make_unique<Impl>()) {
    m_impl->clock = std::move(clock);
    if (m_impl->clock) {
        m_impl->clock->addListener(this, [this] {
            post([this] {
                for (TimerSet* timers : m_impl->timerSets) {
                    timers->reschedule();
                }
            });
        });
    }
}

Loop::~Loop() {
    if (m_impl->clock) {
        m_impl->clock->removeListener(this);
    }
}

void Loop::addTimers(TimerSet& timers) {
    m_impl->timerSets.insert(&timers);
}

void Loop::removeTimers(TimerSet& timers) {
    m_impl->timerSets.erase(&timers);
}

void Loop::run() {
    m_impl->context.run();
}

void Loop::runUntil(const std::function<bool()>& done, base::Duration timeout) {
    const auto deadline = std::chrono::steady_clock::now() + timeout;
    while (!done() && m_impl->context.run_one_until(deadline) > 0) {
    }
}

void Loop::stop() {
    m_impl->context.stop();
}

void Loop::post(std::function<void()> work) {
    asio::post(m_impl->context, std::move(work));
}

void Loop::after(base::Duration delay, std::function<void()> work) {
    auto timer = std::make_shared<asio::steady_timer>(m_impl->context, delay);
    timer->async_wait([timer, work = std::move(work)](const asio::error_code& error) {
        if (!error) {
            work();
        }
    });
}

base::Instant Loop::now() const {
    if (m_impl->clock) {
        return m_impl->clock->now();
    }
    return base::Instant(platform::timeSinceBoot() - m_impl->start);
}

base::WallTime Loop::wallTime() const {
    if (m_impl->clock) {
        return m_impl->clock->wallTime();
    }
    return std::chrono::system_clock::now();
}

SharedClock* Loop::clock() const {
    return m_impl->clock.get();
}

asio::io_context& Loop::context() {
    return m_impl->context;
}

}  // namespace swimscope::net
