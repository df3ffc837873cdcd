#include "engine/monitor/diagnosis/state/local_report.h"

#include <algorithm>
#include <utility>

#include "engine/monitor/diagnosis/state/member_evaluation.h"
#include "engine/monitor/diagnosis/state/propagation.h"

namespace swimscope::diagnosis {

namespace {

static_assert(wire::NodeState::Alive < wire::NodeState::Suspect &&
              wire::NodeState::Suspect < wire::NodeState::Dead &&
              wire::NodeState::Dead < wire::NodeState::Left);

/// How the polled member lists compare with one entry of the local node.
struct PeerComparison {
    /// True if any list has a higher incarnation, and if any has a later state.
    bool hasHigherIncarnation = false;
    bool hasLaterState = false;
    /// Number of lists polled after the local change, and how many of them list the member as dead.
    std::uint32_t recent = 0;
    std::uint32_t recentlyDead = 0;
    /// Number of lists polled after the propagation time, and how many of them are still behind.
    std::uint32_t converged = 0;
    std::uint32_t behind = 0;

    bool overridesEntry() const {
        return hasHigherIncarnation || (behind > 0 && 2 * behind >= converged);
    }
};

/// `aliveUntil` is the time from which a list that reports the member alive is outdated.
PeerComparison compareWithPeers(const EvaluationInputs& inputs, const RowUpdate& update,
                                const ViewCell& local, base::Instant aliveUntil) {
    using enum wire::NodeState;
    const ViewMatrix& matrix = inputs.matrix;
    const base::Duration propagation = estimateGossipPropagationTime(matrix.members().size());
    PeerComparison result;
    for (std::size_t i = 0; i < matrix.observers().size(); ++i) {
        if (!matrix.isResponding(i) || matrix.observers()[i].text() == inputs.self) {
            continue;
        }
        const poller::ViewRow* entry = matrix.row(update.row, i);
        // A list that omits the member agrees with a death, because dead entries are reaped.
        const wire::NodeState state = entry ? entry->state : Dead;
        bool isBehind = local.state == Alive;
        if (entry) {
            const auto version = std::pair(entry->incarnation, state);
            if (entry->incarnation > local.incarnation) {
                result.hasHigherIncarnation = true;
            }
            if (version > std::pair(local.incarnation, local.state)) {
                result.hasLaterState = true;
            }
            isBehind = state != local.state && version < std::pair(local.incarnation, local.state);
        }
        const base::Instant polledAt = matrix.view(i)->requestedAt;
        if (polledAt >= local.since) {
            ++result.recent;
            if (entry && state == Dead && !isBehind) {
                ++result.recentlyDead;
            }
        }
        if (polledAt >= (state == Alive ? aliveUntil : local.since) + propagation) {
            ++result.converged;
            if (isBehind) {
                ++result.behind;
            }
        }
    }
    return result;
}

LocalReport updateLocalReport(const std::optional<LocalReport>& before, const ViewCell& local,
                              bool isDegraded) {
    const bool isSameIncarnation = before && before->incarnation == local.incarnation;
    if (isSameIncarnation && before->state == local.state) {
        return *before;
    }
    // A leave comes from the member itself, so it does not depend on the local node's probes.
    LocalReport report{local.state, local.incarnation, local.since, local.since,
                       /*isTrusted=*/!isDegraded || local.state == wire::NodeState::Left};
    if (isSameIncarnation) {
        report.downSince = before->downSince;
    }
    return report;
}

bool hasRespondedSinceReport(const EvaluationInputs& inputs, const RowUpdate& update,
                             const ViewCell& local, const LocalReport& report) {
    if (local.state != wire::NodeState::Left) {
        return update.reach && update.reach->lastResponseTime() > report.downSince;
    }
    const auto column = inputs.matrix.selfColumn(update.row);
    return column && inputs.matrix.view(*column)->requestedAt > local.since &&
           !reportsSelfAsLeft(inputs.matrix, update.row);
}

/// Returns the entry that a standing report had, while a list is too old to include that change.
ViewCell findEntryOfStoppedNode(const EvaluationInputs& inputs, const RowUpdate& update,
                                const std::optional<LocalReport>& report) {
    if (!report || !report->isStanding) {
        return {};
    }
    const ViewCell entry{.state = report->state,
                         .incarnation = report->incarnation,
                         .listed = true,
                         .since = report->since};
    const PeerComparison peers = compareWithPeers(inputs, update, entry, report->downSince);
    return peers.converged < inputs.matrix.responderCount() ? entry : ViewCell();
}

}  // namespace

void applyLocalReport(const EvaluationInputs& inputs, RowUpdate& update, VerdictInputs& votes) {
    using enum wire::NodeState;
    const auto before = std::exchange(update.tracking.localReport, std::nullopt);
    if (update.name == inputs.self) {
        return;
    }
    const auto column =
        inputs.self.empty() ? std::nullopt : inputs.matrix.findObserver(inputs.self);
    const ViewCell local = column ? inputs.matrix.cell(update.row, *column)
                                  : findEntryOfStoppedNode(inputs, update, before);
    if (!local.listed) {
        return;
    }
    const bool isConnected = !column || inputs.matrix.isResponding(*column);
    if (local.state == Alive) {
        if (isConnected && votes.tally.alive < votes.tally.total()) {
            const PeerComparison peers = compareWithPeers(inputs, update, local, local.since);
            if (!peers.hasLaterState && !peers.overridesEntry()) {
                votes.localState = Alive;
                if (peers.behind == 0) {
                    votes.hasPersistentConflict = false;
                }
            }
        }
        return;
    }
    LocalReport& report = update.tracking.localReport.emplace(
        updateLocalReport(before, local, inputs.isLocalNodeDegraded || !isConnected));
    const auto isPeer = [&inputs](const std::string& name) { return name != inputs.self; };
    if (!report.isTrusted) {
        report.isTrusted = votes.tally.suspect + votes.tally.dead > 1 ||
                           std::ranges::any_of(inputs.suspicions.suspectedBy(update.name), isPeer);
    }
    const PeerComparison peers = compareWithPeers(inputs, update, local, report.downSince);
    const bool isCredible = isConnected && report.isTrusted && !peers.overridesEntry();
    report.isStanding =
        isCredible && !(votes.responds && hasRespondedSinceReport(inputs, update, local, report));
    if (!report.isStanding) {
        if (before && before->isStanding && peers.overridesEntry()) {
            // The previous verdict came from the overridden entry, so it must not break a tie.
            votes.previous.reset();
        }
        return;
    }
    const bool wasDead =
        votes.previous == Verdict::Dead && update.lastKnown->incarnation == local.incarnation;
    const bool isDeadForPeers = wasDead || 2 * peers.recentlyDead > peers.recent;
    votes.localState = isDeadForPeers ? std::max(local.state, Dead) : local.state;
    votes.hasPersistentConflict &= peers.behind > 0;
}

}  // namespace swimscope::diagnosis
