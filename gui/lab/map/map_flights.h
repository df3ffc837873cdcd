#pragma once

#include <cstddef>
#include <cstdint>
#include <utility>
#include <vector>

#include "engine/sim/frame/lab_frame.h"

namespace swimscope::gui {

/// A message to draw, with its progress from 0 (at the sender) to 1 (at the receiver).
struct VisibleFlight {
    sim::LabMessage message;
    double progress = 0;
    /// Opacity of the cross that marks a lost message, fading from 1 to 0. Zero if no cross is
    /// drawn.
    double crossOpacity = 0;
};

/// Selects and animates the messages drawn on the map. A flight is the animation of one message
/// from sender to receiver. While the lab is paused, each message is at its exact position in
/// virtual time. While the lab runs, flights that would be too fast to see are stretched to a
/// minimum duration. If there are too many flights, those of the hosts passed to
/// setPreferredHosts() have priority.
class MapFlights {
public:
    static constexpr std::size_t kMaxVisible = 300;
    static constexpr std::size_t kReservedForPreferred = 60;
    /// Minimum duration of a flight animation, in wall-clock milliseconds.
    static constexpr double kMinFlightMs = 160;
    /// How long a message stays visible with reduced motion, in wall-clock milliseconds.
    static constexpr double kStaticFlightMs = 500;
    /// Fraction of the path at which a lost message stops. A cross then marks that point for
    /// kLostLingerMs.
    static constexpr double kLostAt = 0.55;
    static constexpr double kLostLingerMs = 600;

    /// Gives priority to messages sent or received by either host.
    void setPreferredHosts(sim::HostId first, sim::HostId second) { m_preferred = {first, second}; }
    /// Processes a frame received at wall-clock time `wallMs`. With `reduceMotion`, messages are
    /// drawn without animation.
    void update(const sim::LabFrame& frame, double wallMs, bool reduceMotion);
    /// Advances the animation to `wallMs`, which must not decrease.
    void advanceTo(double wallMs);
    void clear();

    const std::vector<VisibleFlight>& visible() const { return m_visible; }
    /// Returns the number of messages that are in flight but not drawn.
    std::size_t omittedCount() const { return m_omitted; }

private:
    struct Flight {
        sim::LabMessage message;
        double startMs = 0;
        /// Animation length in wall-clock milliseconds, or 0 if the position follows virtual time.
        double durationMs = 0;
        bool lost = false;
        double stopsAt = 1;
    };

    bool involvesPreferredHost(const sim::LabMessage& message) const;
    void addNewMessages(const sim::LabFrame& frame, base::Instant since, double wallMs);
    /// Returns the maximum number of message animations that may be active once this frame
    /// (simulation snapshot) is processed. Under heavy traffic, one frame may add only a share of
    /// the total capacity. Otherwise a single frame would use up the capacity, and all animations
    /// would start and end together.
    std::size_t computeCapacity(const sim::LabFrame& frame, base::Instant since,
                                double wallMs) const;
    void addFlight(const sim::LabMessage& message, double wallMs, bool lost = false);
    void markLost(std::uint64_t serial);
    bool isFinished(const Flight& flight, double wallMs) const;
    VisibleFlight toVisibleFlight(const Flight& flight, double wallMs) const;
    void showPausedFrame(const sim::LabFrame& frame);

    std::vector<Flight> m_flights;
    std::vector<VisibleFlight> m_visible;
    /// Wall-clock arrival times of the messages that are not drawn.
    std::vector<double> m_skipped;
    std::pair<sim::HostId, sim::HostId> m_preferred{sim::kNoHost, sim::kNoHost};
    base::Instant m_now{};
    sim::BranchId m_branch = sim::kNoBranch;
    double m_speed = 1;
    std::size_t m_capacity = kMaxVisible;
    /// Wall-clock time of the last frame.
    double m_lastFrameMs = 0;
    bool m_running = false;
    bool m_reducedMotion = false;
    std::size_t m_omitted = 0;
    /// Number of in-flight messages that the simulator left out of its snapshot because of the size
    /// limit.
    std::size_t m_omittedFromFrame = 0;
};

}  // namespace swimscope::gui
