#pragma once

#include <memory>
#include <mutex>

#include "engine/base/time.h"
#include "engine/sim/frame/lab_frame.h"

namespace swimscope::session {

/// The newest picture of a lab, which any thread may look at, and when its maker may make the next
/// one: at most 60 times a second, and so that most of its time is left for other work.
class FrameSlot {
public:
    /// Any thread.
    std::shared_ptr<const sim::LabFrame> get() const;
    /// `frame` was made from `begun` to `now`.
    void put(std::shared_ptr<const sim::LabFrame> frame, base::Instant buildStart,
             base::Instant now);
    base::Instant nextDue() const { return m_nextDue; }

private:
    mutable std::mutex m_mutex;
    std::shared_ptr<const sim::LabFrame> m_frame;
    base::Instant m_nextDue{};
};

}  // namespace swimscope::session
