#pragma once

#include <memory>
#include <mutex>

#include "engine/base/time.h"
#include "engine/sim/frame/lab_frame.h"

namespace swimscope::session {

/// Stores the latest lab frame for readers on any thread and throttles frame building. Frames are
/// due at most 60 times per second and take only a small share of the engine thread's time.
class FrameSlot {
public:
    /// Returns the latest frame. Thread-safe.
    std::shared_ptr<const sim::LabFrame> latest() const;
    /// Publishes a frame that was built between `buildStart` and `now`.
    void publish(std::shared_ptr<const sim::LabFrame> frame, base::Instant buildStart,
                 base::Instant now);
    base::Instant nextFrameTime() const { return m_nextDue; }

private:
    mutable std::mutex m_mutex;
    std::shared_ptr<const sim::LabFrame> m_frame;
    base::Instant m_nextDue{};
};

}  // namespace swimscope::session
