#pragma once

#include <functional>
#include <memory>

#include "engine/common/net/loop.h"

namespace swimscope::net {

/// Delayed callbacks that belong to one object. No callback runs after cancel() or the destructor,
/// so a callback may capture the object that owns the set. Use only on the loop's thread.
class TimerSet {
public:
    explicit TimerSet(Loop& loop);
    ~TimerSet();
    TimerSet(const TimerSet&) = delete;
    TimerSet& operator=(const TimerSet&) = delete;

    /// Calls `work` once after `delay` on the loop's clock, or as soon as possible if `delay` is
    /// not positive. Never calls it from inside this function. `work` may cancel or destroy the
    /// set.
    void after(base::Duration delay, std::function<void()> work);
    /// Cancels all pending callbacks. The set remains usable.
    void cancel() { m_pending.reset(); }
    /// Adapts the pending callbacks to a new rate of the loop's clock.
    void reschedule();

private:
    struct Pending;

    Loop& m_loop;
    const bool m_followsRate;
    std::shared_ptr<Pending> m_pending;
};

}  // namespace swimscope::net
