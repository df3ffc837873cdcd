#include "engine/session/lab/frame_slot.h"

#include <algorithm>

#include "engine/session/limits.h"

namespace swimscope::session {

std::shared_ptr<const sim::LabFrame> FrameSlot::latest() const {
    const std::lock_guard lock(m_mutex);
    return m_frame;
}

void FrameSlot::publish(std::shared_ptr<const sim::LabFrame> frame, base::Instant buildStart,
                        base::Instant now) {
    m_nextDue = now + std::max(kFrameInterval, (now - buildStart) * kFrameDelayFactor);
    // Swap so that the old frame is destroyed after the lock is released.
    const std::lock_guard lock(m_mutex);
    m_frame.swap(frame);
}

}  // namespace swimscope::session
