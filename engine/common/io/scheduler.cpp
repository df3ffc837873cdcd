#include "engine/common/io/scheduler.h"

#include <utility>

namespace swimscope::io {

Wait::~Wait() {
    dequeue();
    if (m_signal && m_signal->m_waiter == this) {
        m_signal->m_waiter = nullptr;
    }
}

bool Wait::await_ready() const {
    return m_deadline <= m_scheduler.now() || (m_signal && m_signal->m_isSet);
}

void Wait::await_suspend(std::coroutine_handle<> task) {
    m_task = task;
    if (m_signal) {
        base::check(!m_signal->hasWaiter());
        m_signal->m_waiter = this;
    }
    if (m_deadline != base::Instant::max()) {
        enqueue(m_scheduler.m_timers, m_deadline);
    }
}

void Wait::await_resume() {
    if (m_signal) {
        m_signal->m_isSet = false;
    }
}

void Wait::enqueue(Queue& queue, base::Instant time) {
    dequeue();
    m_queue = &queue;
    m_position = queue.emplace(time, this);
}

void Wait::dequeue() {
    if (m_queue) {
        m_queue->erase(m_position);
        m_queue = nullptr;
    }
}

void Wait::resume() {
    dequeue();
    m_task.resume();
}

void Scheduler::runNotified() {
    while (!m_notified.empty()) {
        m_notified.begin()->second->resume();
    }
}

void Scheduler::expire(base::Instant now) {
    setTime(now);
    while (!m_timers.empty() && m_timers.begin()->first <= now) {
        m_timers.begin()->second->resume();
    }
    runNotified();
}

std::optional<base::Instant> Scheduler::deadline() const {
    if (m_timers.empty()) {
        return std::nullopt;
    }
    return m_timers.begin()->first;
}

void Signal::notify() {
    if (m_waiter && !m_isSet) {
        m_waiter->enqueue(m_scheduler.m_notified, m_scheduler.now());
    }
    m_isSet = true;
}

DeferredCall::DeferredCall(Scheduler& scheduler, Function function)
    : m_signal(scheduler), m_task(run(scheduler, std::move(function))) {}

Task<> DeferredCall::run(Scheduler& scheduler, Function function) {
    while (true) {
        co_await m_signal.wait();
        function(scheduler.now());
    }
}

}  // namespace swimscope::io
