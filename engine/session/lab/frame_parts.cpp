#include "engine/session/lab/frame_parts.h"

#include <algorithm>

#include "engine/session/limits.h"

namespace swimscope::session {

namespace {

bool isUnlistedEverywhere(const diagnosis::Tally& tally) {
    return tally.absent > 0 && tally.absent == tally.total();
}

}  // namespace

void fillProbeState(const swim::Node& node, const HostLookup& findHost, sim::LabNode& labNode) {
    const swim::TimerSnapshot timers = node.timerSnapshot();
    labNode.health = timers.health;
    labNode.incarnation = timers.incarnation;
    labNode.nextProbe = timers.nextProbe;
    if (labNode.nextProbe) {
        labNode.periodStart = *labNode.nextProbe - node.options().probeInterval;
    }
    if (!timers.probeTarget.empty()) {
        labNode.probeTarget = findHost(timers.probeTarget);
        labNode.probeDeadline = timers.probeDeadline;
    }
}

void fillReportedState(const swim::MemberTable& table, swim::Slot row, sim::LabNode& labNode) {
    if (row == swim::MemberTable::kNone) {
        labNode.incarnation = 0;
        return;
    }
    labNode.reportedState = table.state(row);
    labNode.incarnation = table.incarnation(row);
    labNode.suspicion = findSuspicion(table, row);
}

std::optional<sim::LabSuspicion> findSuspicion(const swim::MemberTable& table, swim::Slot row) {
    const swim::Suspicion* suspicion =
        row == swim::MemberTable::kNone ? nullptr : table.suspicion(row);
    if (suspicion == nullptr) {
        return std::nullopt;
    }
    return sim::LabSuspicion{suspicion->start(),         suspicion->deadline(),
                             suspicion->confirmations(), suspicion->expectedConfirmationCount(),
                             suspicion->minTimeout(),    suspicion->maxTimeout()};
}

void keepEarlierSuspicion(std::optional<sim::LabSuspicion>& labNode,
                          const std::optional<sim::LabSuspicion>& other) {
    if (other && (!labNode || other->deadline < labNode->deadline)) {
        labNode = other;
    }
}

VerdictCalculator::VerdictCalculator(const sim::StateTally& states,
                                     const std::vector<sim::TimelineMark>& marks,
                                     std::size_t running, base::Instant now)
    : m_states(states), m_marks(marks), m_running(running), m_now(now) {}

diagnosis::NodeVerdict VerdictCalculator::computeNodeVerdict(sim::HostId subject, bool isRunning) {
    const std::array<std::uint32_t, 4>& against = m_states.stateCounts(subject);
    diagnosis::VerdictInputs votes;
    diagnosis::Tally& tally = votes.tally;
    tally.suspect = against[static_cast<std::size_t>(swim::State::Suspect)];
    tally.dead = against[static_cast<std::size_t>(swim::State::Dead)];
    tally.left = against[static_cast<std::size_t>(swim::State::Left)];
    tally.absent = m_states.unlistedCount(subject);
    const std::size_t voters = m_running - (isRunning && m_running > 0 ? 1 : 0);
    tally.alive = static_cast<std::uint32_t>(voters - std::min<std::size_t>(voters, tally.total()));
    votes.responds = isRunning && voters == 0;
    votes.isRecentJoin = m_states.isNewcomer(subject);
    if (isRunning && votes.isRecentJoin && isUnlistedEverywhere(tally)) {
        return {};
    }
    if (tally.dead + tally.left + tally.absent == 0) {
        votes.previous = diagnosis::Verdict::Alive;
        return diagnosis::computeVerdict(votes);
    }
    const sim::TimelineMark* last = lastTimelineMark(subject);
    if (last != nullptr && last->kind == sim::TimelineMarkKind::Left) {
        votes.previous = diagnosis::Verdict::Left;
        votes.hasLeft = true;
    }
    votes.hasPersistentConflict = diagnosis::hasConflict(tally, /*responds=*/false) &&
                                  (last == nullptr || m_now - last->at > kLabPropagationTime);
    return diagnosis::computeVerdict(votes);
}

const sim::TimelineMark* VerdictCalculator::lastTimelineMark(sim::HostId host) {
    if (m_lastMarks.empty()) {
        m_lastMarks.resize(1);
        for (const sim::TimelineMark& mark : m_marks) {
            if (mark.host >= m_lastMarks.size()) {
                m_lastMarks.resize(mark.host + 1);
            }
            m_lastMarks[mark.host] = &mark;
        }
    }
    return host < m_lastMarks.size() ? m_lastMarks[host] : nullptr;
}

std::optional<swim::State> toSwimState(const diagnosis::NodeVerdict& verdict) {
    const swim::State state = diagnosis::toNodeState(verdict.verdict);
    return state == swim::State::Unknown ? std::nullopt : std::optional(state);
}

ReportedStateList listReportedStates(const sim::StateTally& tally, std::size_t hosts) {
    auto states = std::make_shared<std::vector<sim::LabReportedState>>();
    ReportedStateList list;
    list.truncated = tally.hasOverflowed();
    const auto add = [&](const sim::LabReportedState& entry) {
        if (states->size() < kMaxFrameStates) {
            states->push_back(entry);
        } else {
            list.truncated = true;
        }
    };
    for (sim::HostId observer = 1; observer <= hosts; ++observer) {
        for (const auto& [subject, state] : tally.reportedStates(observer)) {
            add({observer, subject, state});
        }
        for (const sim::HostId subject : tally.unlistedMembers(observer)) {
            add({observer, subject, std::nullopt});
        }
    }
    list.states = std::move(states);
    return list;
}

}  // namespace swimscope::session
