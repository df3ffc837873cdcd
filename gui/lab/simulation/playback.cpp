#include "gui/lab/simulation/playback.h"

#include <QDeadlineTimer>
#include <algorithm>

#include "engine/lab/limits.h"
#include "engine/lab/picture/scene_layout.h"
#include "engine/lab/run/comparison.h"
#include "engine/lab/run/pacing.h"
#include "engine/lab/scene/packet_decoder.h"
#include "gui/models/common/engine_text.h"

namespace swimscope::gui {

namespace {

constexpr std::chrono::milliseconds kFrameInterval(16);
/// Maximum time that one slice blocks the GUI thread, and the events between checks of the clock.
constexpr std::chrono::milliseconds kSliceTime(25);
constexpr std::uint64_t kEventsPerCheck = 500;
/// On a loaded host, the run slows down instead of skipping packets.
constexpr base::Duration kMaxFrameTime = std::chrono::milliseconds(100);
constexpr base::Duration kCaptionReadingTime = std::chrono::seconds(4);
/// Maximum number of packets with an arrow and a label.
constexpr std::size_t kMaxFocusPackets = 8;
constexpr base::Instant kLastRunInstant(lab::kMaxRunTime);

bool isInScene(const lab::Scene& scene, lab::HostId host) {
    return host != lab::kNoHost && host <= scene.nodes.size();
}

}  // namespace

Playback::Playback(QObject* parent) : QObject(parent) {
    m_timer.setInterval(kFrameInterval);
    m_timer.setTimerType(Qt::PreciseTimer);
    connect(&m_timer, &QTimer::timeout, this, &Playback::tick);
    auto lesson = std::make_shared<lab::Lesson>();
    lesson->script.cluster.nodes = 1;
    open(std::move(lesson), sim::Protocol::Swim, {}, {});
}

void Playback::open(std::shared_ptr<const lab::Lesson> lesson, sim::Protocol protocol,
                    std::vector<lab::Action> actions, base::Instant at) {
    m_run.reset();
    m_lesson = std::move(lesson);
    m_isPlaying = false;
    m_end = {};
    m_moments.clear();
    restart(protocol, std::move(actions), at);
}

void Playback::restart(sim::Protocol protocol, std::vector<lab::Action> actions, base::Instant at) {
    m_selection.packet = 0;
    m_run = std::make_unique<lab::Run>(*m_lesson, protocol, std::move(actions));
    seek(at);
}

void Playback::seek(base::Instant time) {
    time = std::clamp(time, base::Instant(), kLastRunInstant);
    if (time < m_run->now()) {
        restart(m_run->protocol(), m_run->actions(), time);
        return;
    }
    m_seekTarget = time;
    continueSeek();
    publish();
}

void Playback::select(const lab::SceneSelection& selection) {
    m_selection = selection;
    if (selection.packet != 0) {
        m_isPlaying = false;
    } else {
        m_isFollowing = false;
    }
    publish();
}

lab::SceneSelection Playback::selection() const {
    const lab::Moment* moment = findFollowedMoment();
    const lab::HostId host = moment ? moment->subject : m_selection.node;
    return {isInScene(m_scene, host) ? host : lab::kNoHost, m_selection.packet};
}

lab::HostId Playback::inspectedNode() const {
    const lab::HostId selected = selection().node;
    const lab::Moment* moment = findFollowedMoment();
    if (selected != lab::kNoHost && moment && isInScene(m_scene, moment->actor)) {
        return moment->actor;
    }
    return selected;
}

void Playback::setNarrated(bool isNarrated) {
    m_isNarrated = isNarrated;
}

void Playback::followNarration() {
    m_isFollowing = true;
    publish();
}

const lab::Moment* Playback::findFollowedMoment() const {
    const std::vector<lab::Moment>& moments = m_run->narrator().moments();
    return m_isNarrated && m_isFollowing && !moments.empty() ? &moments.back() : nullptr;
}

bool Playback::isShowingMoment() const {
    const std::vector<lab::Moment>& moments = m_run->narrator().moments();
    return m_isNarrated && !moments.empty() && moments.back().at == m_run->now();
}

void Playback::setPlaying(bool isPlaying) {
    m_isPlaying = isPlaying;
    m_readingTime = {};
    m_sinceTick.start();
    publish();
}

void Playback::setSpeed(std::uint32_t speed) {
    m_speed = speed;
    publish();
}

void Playback::step() {
    m_isPlaying = false;
    if (isSeeking()) {
        return;
    }
    if (m_isNarrated && m_run->narrator().isOpen()) {
        m_isFollowing = true;
        lab::advanceToNextMoment(*m_run);
    } else {
        lab::advanceOneStep(*m_run, m_selection.node);
    }
    publish();
}

void Playback::apply(const sim::Fault& fault) {
    if (isSeeking()) {
        Q_EMIT failed(tr("Cannot apply the action: the lab has not reached the selected time yet"));
        return;
    }
    if (const base::Status status = m_run->apply(fault); !status) {
        Q_EMIT failed(tr("Cannot apply the action: %1").arg(translatePhrase(status.error())));
        return;
    }
    m_end = m_run->now();
    m_moments.clear();
    m_readingTime = kCaptionReadingTime;
    followNarration();
}

void Playback::undo() {
    const std::span<const lab::Action> applied = m_run->appliedActions();
    if (applied.empty() || isSeeking()) {
        return;
    }
    m_isPlaying = false;
    m_end = applied.back().at;
    m_moments.clear();
    restart(m_run->protocol(), {applied.begin(), applied.end() - 1}, m_end);
}

void Playback::setProtocol(sim::Protocol protocol) {
    m_moments.clear();
    restart(protocol, lab::selectActionsFor(*m_run, protocol), targetTime());
}

bool Playback::advanceSlice(base::Instant time) {
    const QDeadlineTimer deadline(kSliceTime);
    while (!m_run->advance(time, kEventsPerCheck)) {
        if (deadline.hasExpired()) {
            return false;
        }
    }
    return true;
}

void Playback::continueSeek() {
    if (advanceSlice(*m_seekTarget)) {
        m_seekTarget.reset();
    }
    m_sinceTick.start();
}

void Playback::playInSlowMotion(base::Duration elapsed) {
    if (isShowingMoment() && m_readingTime > elapsed) {
        m_readingTime -= elapsed;
        return;
    }
    lab::advanceInSlowMotion(*m_run, m_selection.node, elapsed);
    m_readingTime = kCaptionReadingTime;
}

void Playback::tick() {
    const base::Duration elapsed =
        std::min(base::Duration(m_sinceTick.nsecsElapsed()), kMaxFrameTime);
    m_sinceTick.start();
    if (isSeeking()) {
        continueSeek();
    } else if (m_speed == kSlowMotion) {
        playInSlowMotion(elapsed);
    } else {
        advanceSlice(std::min(m_run->now() + elapsed * m_speed, kLastRunInstant));
    }
    publish();
}

void Playback::publish() {
    m_scene = m_run->recorder().captureScene();
    m_end = std::max(m_end, targetTime());
    if (m_run->narrator().moments().size() > m_moments.size()) {
        m_moments = m_run->narrator().moments();
    }
    if (m_run->now() >= kLastRunInstant) {
        m_isPlaying = false;
    }
    if (!m_scene.findPacket(m_selection.packet)) {
        m_selection.packet = 0;
    }
    if (!isSeeking()) {
        // The subject stays selected after an undo has removed its moments.
        m_selection = selection();
    }
    chooseFocus();
    if (!m_isPlaying && !isSeeking()) {
        m_timer.stop();
    } else if (!m_timer.isActive()) {
        m_timer.start();
    }
    Q_EMIT changed();
}

/// At full speed, a label would be visible for only a few frames.
void Playback::chooseFocus() {
    if (isSeeking() || (m_isPlaying && m_speed != kSlowMotion)) {
        return;
    }
    const auto addPackets = [this](const auto& isWanted) {
        for (const lab::Packet& packet : m_scene.packets) {
            if (m_scene.focus.size() < kMaxFocusPackets && isWanted(packet) &&
                std::ranges::count(m_scene.focus, packet.id) == 0) {
                m_scene.focus.push_back(packet.id);
            }
        }
    };
    addPackets([this](const lab::Packet& packet) { return packet.id == m_selection.packet; });
    const lab::Moment* moment = findFollowedMoment();
    if (moment && isShowingMoment() && moment->kind != lab::Moment::Kind::Action) {
        // Other labels would distract from the caption.
        addPackets([moment](const lab::Packet& packet) {
            return std::ranges::count(moment->packets, packet.id) > 0;
        });
        return;
    }
    addPackets(
        [this](const lab::Packet& packet) { return lab::concernsNode(packet, m_selection.node); });
    if (!m_isPlaying && m_scene.nodes.size() <= lab::SceneLayout::kMaxNodesWithValues) {
        addPackets([](const lab::Packet&) { return true; });
    }
}

}  // namespace swimscope::gui

#include "moc_playback.cpp"
