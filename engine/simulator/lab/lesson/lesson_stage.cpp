#include "engine/simulator/lab/lesson/lesson_stage.h"

#include <algorithm>
#include <span>

#include "engine/simulator/lab/limits.h"
#include "engine/simulator/lab/run/run.h"
#include "engine/simulator/lab/scene/member_entries.h"

namespace swimscope::lab {

namespace {

bool matchesMoment(const Packet& packet, const PacketMoment& moment) {
    const auto isUpdate = [&moment](const Entry& update) {
        return update.subject == moment.update->subject && update.state == moment.update->state;
    };
    const bool matchesType =
        packet.kind == moment.kind.value_or(packet.kind) && packet.isTcp == moment.isTcp;
    const bool matchesDelivery = packet.lostAt.has_value() == moment.isLost &&
                                 (packet.isRetransmission || !moment.isRetransmission);
    const bool matchesSender = moment.from == kNoHost || packet.from == moment.from;
    const bool matchesReceiver = moment.to == kNoHost || packet.to == moment.to;
    const bool matchesRoute = matchesSender && matchesReceiver;
    if (!matchesType || !matchesDelivery || !matchesRoute) {
        return false;
    }
    if (moment.update && std::ranges::none_of(packet.updates, isUpdate)) {
        return false;
    }
    return moment.data.empty() ||
           std::ranges::count(packet.data, moment.data, &DataRecord::pair) > 0;
}

base::Error makeSizeError() {
    return {sim::addLinePrefix(
        1, base::phrase("a lesson supports at most {0} nodes, {1} steps and {2} simulation events",
                        kMaxLessonNodes, kMaxLessonSteps, kMaxLessonEvents))};
}

/// Advances one run from moment to moment.
class Stager {
public:
    Stager(const Lesson& lesson, sim::Protocol protocol)
        : m_run(lesson, protocol), m_end(lesson.script.duration) {}

    const Run& run() const { return m_run; }

    /// Records the scenes of consecutive steps, and runs to the end of the script.
    base::Status stage(std::span<Step> steps) {
        for (Step& step : steps) {
            if (std::visit([this](const auto& moment) { return find(moment); }, step.moment)) {
                step.scene = m_run.recorder().captureScene();
                step.scene.packets.clear();
                for (const Packet& packet : m_focus) {
                    step.scene.focus.push_back(packet.id);
                }
            } else if (!isTooLong()) {
                return base::Error{sim::addLinePrefix(
                    step.line, base::phrase("this moment does not occur between the previous step "
                                            "and the end of the run"))};
            }
        }
        if (!runUntil(m_end)) {
            return makeSizeError();
        }
        for (Step& step : steps) {
            // Nodes that the script adds later already have their places.
            step.scene.nodes.resize(m_run.cluster().size());
            addPackets(step.scene);
        }
        return {};
    }

private:
    /// Each overload returns false if its moment does not occur.
    bool find(const TimeMoment& moment) {
        m_focus.clear();
        return runUntil((moment.isRelative ? m_run.now() : base::Instant()) + moment.time);
    }

    bool find(const PacketMoment& moment) {
        const base::Instant start = m_run.now();
        const auto isMatch = [&](const Packet& packet) {
            const bool isInTime = moment.isReply
                                      ? !m_focus.empty() && packet.sent == m_focus.front().arrival
                                      : packet.sent >= start;
            return isInTime && matchesMoment(packet, moment);
        };
        std::size_t next = 0;
        while (next == m_packets.size() || !isMatch(m_packets[next])) {
            if (next < m_packets.size()) {
                ++next;
            } else if (!step(m_end)) {
                return false;
            }
        }
        std::vector<Packet> focus{m_packets[next]};
        for (const Packet& packet : std::span(m_packets).subspan(next + 1)) {
            if (moment.includesAll && packet.sent == focus.front().sent && isMatch(packet)) {
                focus.push_back(packet);
            }
        }
        m_focus = std::move(focus);
        return runUntil(m_focus.front().halfway());
    }

    bool find(const StateMoment& moment) {
        m_focus.clear();
        const auto hasState = [&](HostId observer) {
            const auto entry = findEntry(m_run.cluster(), observer, moment.subject);
            return (entry ? std::optional(entry->state) : std::nullopt) == moment.state;
        };
        while (!std::ranges::all_of(moment.observers, hasState)) {
            if (!step(m_end)) {
                return false;
            }
        }
        return true;
    }

    bool isTooLong() const { return m_run.cluster().stepCount() >= kMaxLessonEvents; }

    bool runUntil(base::Instant time) {
        if (time < m_run.now() || time > m_end) {
            return false;
        }
        while (step(time)) {
        }
        return !isTooLong() && m_run.advance(time);
    }

    /// Runs the next instant. Returns false if it is after `limit`.
    bool step(base::Instant limit) {
        const base::Instant next = m_run.nextInstant();
        if (next > limit || isTooLong()) {
            return false;
        }
        m_run.advance(next);
        for (const Packet& packet : m_run.recorder().packets()) {
            if (packet.id > m_packets.size()) {
                m_packets.push_back(packet);
            }
        }
        return true;
    }

    /// Adds the packets in the focus, and those that an animation of their flight also shows.
    void addPackets(Scene& scene) const {
        if (scene.focus.empty()) {
            return;
        }
        const Packet& first = m_packets[scene.focus.front() - 1];
        for (const Packet& packet : m_packets) {
            const bool isInFocus = std::ranges::count(scene.focus, packet.id) > 0;
            const bool overlaps = packet.sent < first.arrival && packet.arrival > first.sent;
            if (isInFocus || (overlaps && !packet.lostAt)) {
                scene.packets.push_back(packet);
            }
        }
    }

    Run m_run;
    const base::Instant m_end;
    /// All packets so far, indexed by their ID minus 1.
    std::vector<Packet> m_packets;
    /// The packets of the current moment.
    std::vector<Packet> m_focus;
};

}  // namespace

base::Status stageLesson(Lesson& lesson) {
    if (lesson.steps.empty()) {
        return {};
    }
    if (countNodes(lesson.script) > kMaxLessonNodes || lesson.steps.size() > kMaxLessonSteps) {
        return makeSizeError();
    }
    const sim::Protocol ownProtocol = lesson.script.cluster.protocol;
    for (auto first = lesson.steps.begin(); first != lesson.steps.end();) {
        const auto last = std::find_if(first + 1, lesson.steps.end(),
                                       [](const Step& step) { return step.replay.has_value(); });
        Stager stager(lesson, first->replay.value_or(ownProtocol));
        if (auto status = stager.stage({first, last}); !status) {
            return status;
        }
        first = last;
    }
    Stager check(lesson, ownProtocol);
    if (auto status = check.stage({}); !status) {
        return status;
    }
    const std::vector<base::Phrase> problems = check.run().problems();
    return problems.empty() ? base::Status() : base::Error{problems.front()};
}

}  // namespace swimscope::lab
