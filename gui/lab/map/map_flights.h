#pragma once

#include <cstddef>
#include <cstdint>
#include <utility>
#include <vector>

#include "engine/sim/frame/lab_frame.h"

namespace swimscope::gui {

/// A message as it is shown: where on its way, from 0 at the sender to 1.
struct VisibleFlight {
    sim::LabMessage message;
    double progress = 0;
    /// It stopped here; from 1 to 0 as its cross fades.
    double crossOpacity = 0;
};

/// Which messages are on the map just now. While a lab stands still each is exactly where it is in
/// virtual time. While it runs most are too quick to be seen, so each is drawn for as long as an
/// eye needs; and of very many some are drawn, those about chosen nodes first.
class MapFlights {
public:
    static constexpr std::size_t kMaxVisible = 300;
    static constexpr std::size_t kReservedForPreferred = 60;
    /// Milliseconds of real time that a flight takes at least.
    static constexpr double kMinFlightMs = 160;
    /// So long a chord stands where nothing may move.
    static constexpr double kStaticFlightMs = 500;
    /// A lost message stops at this share of its way, and its cross stays for a while.
    static constexpr double kLostAt = 0.55;
    static constexpr double kLostLingerMs = 600;

    /// Messages from or to these come first.
    void setPreferredHosts(sim::HostId first, sim::HostId second) { m_preferred = {first, second}; }
    /// A new frame, at `wall` milliseconds of real time. `still`: nothing moves by itself.
    void update(const sim::LabFrame& frame, double wallMs, bool reduceMotion);
    /// At `wall`, which never goes back.
    void advanceTo(double wallMs);
    void clear();

    const std::vector<VisibleFlight>& visible() const { return m_visible; }
    /// Under way as well, but not drawn.
    std::size_t omittedCount() const { return m_omitted; }

private:
    struct Flight {
        sim::LabMessage message;
        double begin = 0;
        /// Milliseconds of real time; 0 when virtual time says where it is.
        double length = 0;
        bool lost = false;
        double stopsAt = 1;
    };

    bool isPreferred(const sim::LabMessage& message) const;
    void addNewMessages(const sim::LabFrame& frame, base::Instant since, double wallMs);
    /// How many may fly after this frame. Where each brings more than fit, one frame does not take
    /// all places: they would all fly, land and be gone at the same time.
    std::size_t computeCapacity(const sim::LabFrame& frame, base::Instant since,
                                double wallMs) const;
    void addFlight(const sim::LabMessage& message, double wallMs, bool lost = false);
    void markLost(std::uint64_t serial);
    bool isFinished(const Flight& flight, double wallMs) const;
    VisibleFlight toVisibleFlight(const Flight& flight, double wallMs) const;
    void showPausedFrame(const sim::LabFrame& frame);

    std::vector<Flight> m_flights;
    std::vector<VisibleFlight> m_visible;
    /// When those that are not drawn would have landed.
    std::vector<double> m_skipped;
    std::pair<sim::HostId, sim::HostId> m_preferred{sim::kNoHost, sim::kNoHost};
    base::Instant m_now{};
    sim::BranchId m_branch = sim::kNoBranch;
    double m_speed = 1;
    std::size_t m_capacity = kMaxVisible;
    /// When the last frame came.
    double m_lastFrameMs = 0;
    bool m_running = false;
    bool m_reducedMotion = false;
    std::size_t m_omitted = 0;
    /// Those that not even the frame had room for.
    std::size_t m_omittedFromFrame = 0;
};

}  // namespace swimscope::gui
