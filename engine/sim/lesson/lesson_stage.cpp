#include "engine/sim/lesson/lesson_stage.h"

#include <algorithm>

#include "engine/sim/lesson/lesson_recorder.h"
#include "engine/sim/script/script_line.h"
#include "engine/sim/script/script_player.h"

namespace swimscope::sim {

namespace {

/// These limits keep a picture legible and let a lesson open within about a second.
constexpr std::size_t kMaxLessonNodes = 40;
constexpr std::size_t kMaxLessonSteps = 100;
constexpr std::uint64_t kMaxLessonEvents = 100'000;

bool matchesMoment(const LessonPacket& packet, const PacketMoment& moment) {
    const auto isUpdate = [&moment](const LessonEntry& update) {
        return update.subject == moment.update->subject && update.state == moment.update->state;
    };
    return packet.kind == moment.kind.value_or(packet.kind) && packet.isTcp == moment.isTcp &&
           packet.isLost == moment.isLost &&
           (moment.from == kNoHost || packet.from == moment.from) &&
           (moment.to == kNoHost || packet.to == moment.to) &&
           (!moment.update || std::ranges::any_of(packet.updates, isUpdate)) &&
           (moment.data.empty() || std::ranges::count(packet.data, moment.data) > 0);
}

/// Runs the cluster from one moment to the next. Each operator returns false if its moment does not
/// occur.
class MomentFinder {
public:
    MomentFinder(Cluster& cluster, LessonRecorder& recorder, base::Instant end)
        : m_cluster(cluster), m_recorder(recorder), m_end(end) {}

    /// Returns the packet of the current moment.
    const std::optional<LessonPacket>& focus() const { return m_focus; }

    bool operator()(const TimeMoment& moment) {
        m_focus.reset();
        return runUntil((moment.isRelative ? m_cluster.now() : base::Instant()) + moment.time);
    }

    bool operator()(const PacketMoment& moment) {
        const std::vector<LessonPacket>& packets = m_recorder.packets();
        const base::Instant start = m_cluster.now();
        for (std::size_t next = 0; true; ++next) {
            while (next == packets.size()) {
                if (!step(m_end)) {
                    return false;
                }
            }
            const LessonPacket packet = packets[next];
            const bool isInTime =
                moment.isReply ? m_focus && packet.sent == m_focus->arrival : packet.sent >= start;
            if (isInTime && matchesMoment(packet, moment)) {
                m_focus = packet;
                return runUntil(packet.sent + (packet.arrival - packet.sent) / 2);
            }
        }
    }

    bool operator()(const StateMoment& moment) {
        m_focus.reset();
        const auto hasState = [&](HostId observer) {
            const auto entry = m_recorder.findEntry(observer, moment.subject);
            return (entry ? std::optional(entry->state) : std::nullopt) == moment.state;
        };
        while (!std::ranges::all_of(moment.observers, hasState)) {
            if (!step(m_end)) {
                return false;
            }
        }
        return true;
    }

    bool runUntil(base::Instant time) {
        if (time < m_cluster.now() || time > m_end) {
            return false;
        }
        while (step(time)) {
        }
        if (m_cluster.stepCount() >= kMaxLessonEvents) {
            return false;
        }
        m_cluster.runUntil(time);
        return true;
    }

private:
    bool step(base::Instant limit) {
        if (m_cluster.nextEventTime() > limit || m_cluster.stepCount() >= kMaxLessonEvents ||
            !m_cluster.step()) {
            return false;
        }
        m_recorder.collectTcpMessages();
        return true;
    }

    Cluster& m_cluster;
    LessonRecorder& m_recorder;
    const base::Instant m_end;
    std::optional<LessonPacket> m_focus;
};

void addTraffic(const std::vector<LessonPacket>& packets, LessonScene& scene) {
    const LessonPacket& focus = *scene.focus;
    for (const LessonPacket& packet : packets) {
        const bool isFocus =
            packet.sent == focus.sent && packet.from == focus.from && packet.to == focus.to;
        // Nacks cannot be switched off, but they are not part of SWIM.
        if (packet.sent < focus.arrival && packet.arrival > focus.sent && !isFocus &&
            !packet.isLost && packet.kind != LessonPacket::Kind::Nack) {
            scene.traffic.push_back(packet);
        }
    }
}

}  // namespace

base::Status stageLesson(Script& script) {
    if (script.steps.empty()) {
        return {};
    }
    const auto added = std::ranges::count_if(script.entries, [](const ScriptEntry& entry) {
        const auto* fault = std::get_if<Fault>(&entry.content);
        return fault && std::holds_alternative<AddHost>(*fault);
    });
    const base::Error tooLarge{addLinePrefix(
        1, base::phrase("a lesson supports at most {0} nodes, {1} steps and {2} simulation events",
                        kMaxLessonNodes, kMaxLessonSteps, kMaxLessonEvents))};
    if (script.cluster.nodes + static_cast<std::size_t>(added) > kMaxLessonNodes ||
        script.steps.size() > kMaxLessonSteps) {
        return tooLarge;
    }
    Cluster cluster(script.cluster);
    ScriptPlayer player(cluster, script);
    LessonRecorder recorder(cluster);
    const base::Instant end(script.duration);
    MomentFinder finder(cluster, recorder, end);
    for (LessonStep& step : script.steps) {
        if (std::visit(finder, step.moment)) {
            step.scene = recorder.captureScene();
            step.scene.focus = finder.focus();
        } else if (cluster.stepCount() < kMaxLessonEvents) {
            return base::Error{
                addLinePrefix(step.line, base::phrase("this moment does not occur between the "
                                                      "previous step and the end of the run"))};
        }
    }
    if (!finder.runUntil(end)) {
        return tooLarge;
    }
    for (LessonStep& step : script.steps) {
        step.scene.nodes.resize(cluster.size());
        if (step.scene.focus) {
            addTraffic(recorder.packets(), step.scene);
        }
    }
    player.finish();
    return player.failures().empty() ? base::Status() : base::Error{player.failures().front()};
}

}  // namespace swimscope::sim
