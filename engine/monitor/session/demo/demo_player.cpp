#include "engine/monitor/session/demo/demo_player.h"

#include <utility>

#include "engine/common/base/format.h"
#include "engine/common/net/shared_clock.h"

namespace swimscope::session {

namespace {

constexpr base::Duration kNarratorInterval = std::chrono::milliseconds(20);

}  // namespace

DemoPlayer::DemoPlayer(net::Loop& loop, const swim::Options& options, wire::Security security,
                       NodeLister listNodes)
    : m_loop(loop),
      m_clock(*loop.clock()),
      m_probeInterval(options.probeInterval),
      m_security(std::move(security)),
      m_listNodes(std::move(listNodes)),
      m_narrator(options.probeInterval, options.probeTimeout),
      m_timer(loop) {}

DemoPlayback DemoPlayer::playback() const {
    const double rate = m_clock.rate();
    const bool isPlaying = rate > 0 && !m_stepEnd;
    // An outsider can have ended the slow motion.
    return {.isPlaying = isPlaying,
            .isStepping = m_stepEnd.has_value(),
            .isSlowMotion = isPlaying ? rate < 1 : m_isSlowMotion,
            .blockReason = findBlockReason(),
            .captions = m_narrator.captions()};
}

base::Phrase DemoPlayer::findBlockReason() const {
    if (!m_clock.hasOutsider()) {
        return {};
    }
    std::vector<std::string> programs;
    for (const NarratedNode& node : m_listNodes()) {
        if (!m_clock.hasUdpPort(node.address.port)) {
            programs.push_back(node.name);
        }
    }
    if (!programs.empty()) {
        return base::phrase("Cannot pause while another program is a member: {0}",
                            base::formatList(programs));
    }
    return base::phrase("Cannot pause: another program has polled or pinged the demo within {0}",
                        base::formatDuration(net::SharedClock::kOutsiderTimeout));
}

void DemoPlayer::setPlaying(bool isPlaying) {
    m_isSlowMotion = playback().isSlowMotion;
    m_stepEnd.reset();
    const double rate = m_isSlowMotion ? kSlowMotionRate : 1;
    m_clock.setRate(isPlaying ? rate : 0);
}

void DemoPlayer::setSlowMotion(bool isSlowMotion) {
    const bool isPlaying = playback().isPlaying;
    m_isSlowMotion = isSlowMotion;
    if (isPlaying) {
        m_clock.setRate(isSlowMotion ? kSlowMotionRate : 1);
    }
}

void DemoPlayer::step() {
    if (m_stepEnd || m_clock.hasOutsider()) {
        return;
    }
    m_isSlowMotion = playback().isSlowMotion;
    m_stepEnd = m_loop.now() + m_probeInterval;
    m_clock.setRate(1);
    tick();
}

void DemoPlayer::endStep() {
    if (m_stepEnd) {
        m_stepEnd.reset();
        m_clock.setRate(0);
    }
}

void DemoPlayer::followNode(const std::string& subject, DemoNarrator::Plot plot,
                            DemoCaption action) {
    endStep();
    m_narrator.followNode(m_loop.now(), subject, plot, std::move(action));
    tick();
}

void DemoPlayer::followMessage(DemoMessage message, bool isRelayed) {
    endStep();
    m_narrator.followMessage(m_loop.now(), std::move(message), isRelayed);
    tick();
}

void DemoPlayer::handleEvent(const std::string& node, const swim::Event& event) {
    m_narrator.handleEvent(m_loop.now(), node, event);
}

void DemoPlayer::handleMessage(const std::string& node, base::BytesView bytes) {
    m_narrator.handleMessage(m_loop.now(), node, bytes);
}

void DemoPlayer::handlePacket(const base::Endpoint& from, const base::Endpoint& to,
                              base::BytesView bytes) {
    if (m_narrator.isOpen()) {
        m_narrator.handlePacket(m_loop.now(), from, to, PacketContents::decode(bytes, m_security));
    }
}

void DemoPlayer::tick() {
    const std::size_t captionCount = m_narrator.captions().size();
    m_narrator.update(m_loop.now(), m_listNodes());
    const bool isOverdue = m_stepEnd && m_loop.now() >= *m_stepEnd && !m_narrator.hasNextCaption();
    if (isOverdue || m_narrator.captions().size() > captionCount) {
        endStep();
    }
    m_timer.cancel();
    if (m_stepEnd || m_narrator.hasNextCaption()) {
        m_timer.after(kNarratorInterval, [this] { tick(); });
    }
}

}  // namespace swimscope::session
