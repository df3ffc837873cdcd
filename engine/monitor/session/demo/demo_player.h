#pragma once

#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "engine/common/net/timer_set.h"
#include "engine/monitor/session/demo/demo_narrator.h"

namespace swimscope::session {

/// Sets the rate of the demo's clock, and runs the narrator on that clock. Use only on the loop's
/// thread.
class DemoPlayer {
public:
    /// A probe then lasts long enough to read its captions.
    static constexpr double kSlowMotionRate = 0.2;

    using NodeLister = std::function<std::vector<NarratedNode>()>;

    /// `loop` must have a shared clock. `options` and `security` are those of the nodes.
    DemoPlayer(net::Loop& loop, const swim::Options& options, wire::Security security,
               NodeLister listNodes);

    DemoPlayback playback() const;
    void setPlaying(bool isPlaying);
    void setSlowMotion(bool isSlowMotion);
    /// Runs at normal speed until the next caption, or else for one protocol period, and pauses.
    void step();

    /// See DemoNarrator. Start a story before the nodes handle any input that the action causes.
    void followNode(const std::string& subject, DemoNarrator::Plot plot, DemoCaption action);
    void followMessage(DemoMessage message, bool isRelayed);
    void handleEvent(const std::string& node, const swim::Event& event);
    void handleMessage(const std::string& node, base::BytesView bytes);
    void handlePacket(const base::Endpoint& from, const base::Endpoint& to, base::BytesView bytes);

private:
    void tick();
    void endStep();
    base::Phrase findBlockReason() const;

    net::Loop& m_loop;
    net::SharedClock& m_clock;
    const base::Duration m_probeInterval;
    const wire::Security m_security;
    const NodeLister m_listNodes;
    DemoNarrator m_narrator;
    net::TimerSet m_timer;
    /// The speed that setPlaying() resumes with.
    bool m_isSlowMotion = false;
    /// Set during a step, to the time at which it ends if no caption is pending.
    std::optional<base::Instant> m_stepEnd;
};

}  // namespace swimscope::session
