#include "engine/simulator/lab/play/playback.h"

#include <algorithm>
#include <utility>

#include "engine/simulator/lab/limits.h"
#include "engine/simulator/lab/picture/scene_layout.h"
#include "engine/simulator/lab/run/pacing.h"
#include "engine/simulator/lab/scene/packet_decoder.h"

namespace swimscope::lab {

namespace {

/// Limits the time for which one call blocks the front end.
constexpr std::uint64_t kPlaybackSliceEvents = 4'000;
/// On a loaded host, the run slows down instead of skipping packets.
constexpr base::Duration kMaxFrameTime = std::chrono::milliseconds(100);
constexpr base::Duration kCaptionReadingTime = std::chrono::seconds(4);
/// Maximum number of packets with an arrow and a label.
constexpr std::size_t kMaxFocusPackets = 8;
constexpr base::Instant kLastRunInstant(kMaxRunTime);

bool isInScene(const Scene& scene, HostId host) {
    return host != kNoHost && host <= scene.nodes.size();
}

/// Returns the actions of a run that can be repeated with `protocol`. Another protocol sends other
/// packets, so a dropped packet has no equivalent there.
std::vector<Action> selectActionsFor(const Run& run, sim::Protocol protocol) {
    std::vector<Action> actions = run.actions();
    if (protocol != run.protocol()) {
        std::erase_if(actions, [](const Action& action) {
            return std::holds_alternative<sim::DropPacket>(action.fault);
        });
    }
    return actions;
}

/// Adds a lost packet whose flight has ended to the focus of `scene`.
void keepLostPacket(Scene& scene, Packet packet) {
    const auto replacesPacket = [&](const Packet& other) {
        const bool isLost = other.lostAt && *other.lostAt <= scene.at;
        return isLost && other.to == packet.to && other.kind == packet.kind;
    };
    if (const auto newer = std::ranges::find_if(scene.packets, replacesPacket);
        newer != scene.packets.end()) {
        scene.focus.push_back(newer->id);
        return;
    }
    // The picture draws only packets in flight.
    const base::Duration age = scene.at - packet.arrival;
    packet.sent += age;
    packet.arrival += age;
    *packet.lostAt += age;
    scene.focus.push_back(packet.id);
    scene.packets.push_back(std::move(packet));
}

}  // namespace

Playback::Playback() {
    auto lesson = std::make_shared<Lesson>();
    lesson->script.cluster.nodes = 1;
    open(std::move(lesson), sim::Protocol::Swim, {}, {});
}

void Playback::setChangeCallback(std::function<void()> callback) {
    m_onChange = std::move(callback);
}

void Playback::open(std::shared_ptr<const Lesson> lesson, sim::Protocol protocol,
                    std::vector<Action> actions, base::Instant at) {
    m_run.reset();
    m_lesson = std::move(lesson);
    m_isPlaying = false;
    m_end = {};
    m_moments.clear();
    restart(protocol, std::move(actions), at);
}

void Playback::restart(sim::Protocol protocol, std::vector<Action> actions, base::Instant at) {
    m_selection.packet = 0;
    m_run = std::make_unique<Run>(*m_lesson, protocol, std::move(actions));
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

void Playback::select(const SceneSelection& selection) {
    m_selection = selection;
    if (selection.packet != 0) {
        m_isPlaying = false;
    } else {
        m_isFollowing = false;
    }
    publish();
}

SceneSelection Playback::selection() const {
    const Moment* moment = findFollowedMoment();
    const HostId host = moment ? moment->subject : m_selection.node;
    return {isInScene(m_scene, host) ? host : kNoHost, m_selection.packet};
}

HostId Playback::inspectedNode() const {
    const HostId selected = selection().node;
    const Moment* moment = findFollowedMoment();
    if (selected != kNoHost && moment && isInScene(m_scene, moment->actor)) {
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

const Moment* Playback::findFollowedMoment() const {
    const std::vector<Moment>& moments = m_run->narrator().moments();
    return m_isNarrated && m_isFollowing && !moments.empty() ? &moments.back() : nullptr;
}

bool Playback::isShowingMoment() const {
    const std::vector<Moment>& moments = m_run->narrator().moments();
    return m_isNarrated && !moments.empty() && moments.back().at == m_run->now();
}

bool Playback::isShowingResult() const {
    const std::optional<ExerciseResult> result = m_run->exerciseResult();
    // The run pauses at the end of the frame in which the result occurs.
    const base::Duration frame = kMaxFrameTime * std::max(m_speed, 1u);
    return !m_isNarrated && result && m_run->now() - result->at <= frame;
}

void Playback::setPlaying(bool isPlaying) {
    m_isPlaying = isPlaying;
    m_readingTime = {};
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
        advanceToNextMoment(*m_run);
    } else {
        advanceOneStep(*m_run, m_selection.node);
    }
    publish();
}

base::Status Playback::apply(const sim::Fault& fault) {
    if (isSeeking()) {
        return base::Error{
            base::phrase("Cannot apply the action: the lab has not reached the selected time yet")};
    }
    if (const base::Status status = m_run->apply(fault); !status) {
        return base::Error{base::phrase("Cannot apply the action: {0}", status.error().text)};
    }
    m_end = m_run->now();
    m_moments.clear();
    m_readingTime = kCaptionReadingTime;
    followNarration();
    return {};
}

void Playback::undo() {
    const std::span<const Action> applied = m_run->appliedActions();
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
    restart(protocol, selectActionsFor(*m_run, protocol), targetTime());
}

void Playback::continueSeek() {
    if (m_run->advance(*m_seekTarget, kPlaybackSliceEvents)) {
        m_seekTarget.reset();
    }
}

void Playback::playInSlowMotion(base::Duration elapsed) {
    if (isShowingMoment() && m_readingTime > elapsed) {
        m_readingTime -= elapsed;
        return;
    }
    advanceInSlowMotion(*m_run, m_selection.node, elapsed);
    m_readingTime = kCaptionReadingTime;
}

void Playback::tick(base::Duration elapsed) {
    if (!isMoving()) {
        return;
    }
    elapsed = std::clamp(elapsed, base::Duration(), kMaxFrameTime);
    if (isSeeking()) {
        continueSeek();
    } else if (m_speed == kSlowMotion) {
        playInSlowMotion(elapsed);
    } else {
        m_run->advance(std::min(m_run->now() + elapsed * m_speed, kLastRunInstant),
                       kPlaybackSliceEvents);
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
    // Without a narration, a lost packet is the only sign that an action has failed.
    if (!m_isNarrated && !m_run->appliedActions().empty()) {
        if (const std::optional<Packet> lost = m_run->recorder().findUndeliveredPacket()) {
            keepLostPacket(m_scene, *lost);
        }
    }
    chooseFocus();
    if (m_onChange) {
        m_onChange();
    }
}

/// At full speed, a label would be visible for only a few frames.
void Playback::chooseFocus() {
    if (isSeeking() || (m_isPlaying && m_speed != kSlowMotion)) {
        return;
    }
    const auto addPackets = [this](const auto& isWanted) {
        for (const Packet& packet : m_scene.packets) {
            if (m_scene.focus.size() < kMaxFocusPackets && isWanted(packet) &&
                std::ranges::count(m_scene.focus, packet.id) == 0) {
                m_scene.focus.push_back(packet.id);
            }
        }
    };
    addPackets([this](const Packet& packet) { return packet.id == m_selection.packet; });
    if (isShowingResult()) {
        // A lost packet is what the answer has led to, so no other label may cover it.
        addPackets(
            [this](const Packet& packet) { return packet.lostAt && *packet.lostAt <= m_scene.at; });
        if (m_scene.focus.empty()) {
            // A plain ping or ack would look like the consequence of the answer.
            addPackets([this](const Packet& packet) {
                return !packet.data.empty() ||
                       std::ranges::count(packet.updates, m_selection.node, &Entry::subject) > 0;
            });
        }
        return;
    }
    const Moment* moment = findFollowedMoment();
    if (moment && isShowingMoment() && moment->kind != Moment::Kind::Action) {
        // Other labels would distract from the caption.
        addPackets([moment](const Packet& packet) {
            return std::ranges::count(moment->packets, packet.id) > 0;
        });
        return;
    }
    addPackets([this](const Packet& packet) { return concernsNode(packet, m_selection.node); });
    if (!m_isPlaying && m_scene.nodes.size() <= SceneLayout::kMaxNodesWithValues) {
        addPackets([](const Packet&) { return true; });
    }
}

}  // namespace swimscope::lab
