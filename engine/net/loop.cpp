#include "engine/net/loop.h"

#include <utility>

#include <asio/executor_work_guard.hpp>
#include <asio/io_context.hpp>
#include <asio/post.hpp>
#include <asio/steady_timer.hpp>

#include "engine/platform/process.h"

namespace swimscope::net {

struct Loop::Impl {
    Impl() {
        // Asio opens its internal file descriptors when the first timer or socket is created, and
        // throws if that fails. Create a timer here so that any exception comes from the
        // constructor, where the caller can catch it, and not later from the loop's thread.
        const asio::steady_timer first(context);
    }

    // Concurrency hint of 1: one thread runs the context, and other threads only post to it.
    asio::io_context context{1};
    asio::executor_work_guard<asio::io_context::executor_type> work =
        asio::make_work_guard(context);
    const base::Duration start = platform::timeSinceBoot();
};

Loop::Loop() : m_impl(std::make_unique<Impl>()) {}

Loop::~Loop() = default;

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
    return base::Instant(platform::timeSinceBoot() - m_impl->start);
}

asio::io_context& Loop::context() {
    return m_impl->context;
}

}  // namespace swimscope::net
