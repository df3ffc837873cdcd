#include "gui/models/lab/lab_member_views.h"

#include <algorithm>
#include <utility>

#include "engine/diagnosis/state/member_tracker.h"
#include "engine/diagnosis/state/partitions.h"

namespace swimscope::gui {

namespace {

/// Maximum number of suspecting observers that the details panel names for one node. The matrix
/// still shows every observer.
constexpr std::size_t kMaxSuspecters = 16;

using sim::HostId;
using sim::HostStatus;

/// Returns the frame's reported states, sorted by the reporting observer and then by the node that
/// the report is about.
std::vector<sim::LabReportedState> sortStatesByObserver(const sim::LabFrame& frame) {
    std::vector<sim::LabReportedState> states = frame.reportedStates == nullptr
                                                    ? std::vector<sim::LabReportedState>()
                                                    : *frame.reportedStates;
    if (frame.externalNodes != nullptr) {
        states.insert(states.end(), frame.externalNodes->reportedStates.begin(),
                      frame.externalNodes->reportedStates.end());
    }
    std::sort(states.begin(), states.end(),
              [](const sim::LabReportedState& a, const sim::LabReportedState& b) {
                  return a.observer != b.observer ? a.observer < b.observer : a.subject < b.subject;
              });
    return states;
}

/// Returns when the observer's member list was read. The lab's own nodes are read for every display
/// snapshot, but external nodes (users' own programs) can only be polled periodically.
base::Instant responseTime(const sim::LabFrame& frame, HostId observer) {
    const bool polled =
        frame.externalNodes != nullptr && frame.externalNodes->lastPolled.contains(observer);
    return polled ? frame.externalNodes->lastPolled.at(observer) : frame.now;
}

/// Returns false for a node that has not started, or that has left and been reaped everywhere.
bool shouldShowNode(const sim::LabNode& node) {
    const bool listed = node.stateCounts[static_cast<std::size_t>(swim::State::Left)] > 0;
    return node.truth != HostStatus::NotStarted &&
           (node.verdict.verdict != diagnosis::Verdict::Left || listed);
}

/// Counts the observers whose member list agrees with the node's overall state (its verdict). An
/// observer that has reaped the node counts as reporting it dead or left.
void countAgreeingObservers(const diagnosis::ViewMatrix& matrix, std::size_t row,
                            diagnosis::NodeEvaluation& member) {
    for (std::size_t observer = 0; observer < matrix.observers().size(); ++observer) {
        const poller::ViewRow* entry = matrix.row(row, observer);
        const bool alive = entry != nullptr && entry->state == wire::NodeState::Alive;
        const bool suspect = entry != nullptr && entry->state == wire::NodeState::Suspect;
        bool agrees = !alive && !suspect;
        if (member.verdict() == diagnosis::Verdict::Alive) {
            agrees = alive;
        } else if (member.verdict() == diagnosis::Verdict::Suspect) {
            agrees = suspect;
        }
        member.agreeingObserverCount += agrees ? 1 : 0;
        const bool suspects =
            suspect || (entry != nullptr && entry->state == wire::NodeState::Dead);
        if (suspects && member.suspectedBy.size() < kMaxSuspecters) {
            member.suspectedBy.push_back(matrix.observers()[observer]);
        }
    }
    member.observerCount = static_cast<std::uint32_t>(matrix.observers().size());
}

}  // namespace

bool LabMemberViews::isObserver(const sim::LabFrame& frame, const sim::LabNode& node) {
    if (node.external) {
        return frame.externalNodes != nullptr && frame.externalNodes->lastPolled.contains(node.id);
    }
    switch (node.truth) {
        case HostStatus::NotStarted:
        case HostStatus::Killed:
        case HostStatus::Left:
            return false;
        case HostStatus::Running:
        case HostStatus::Paused:
        case HostStatus::Slow:
        case HostStatus::Isolated:
            break;
    }
    return true;
}

LabMemberViews::SelectedHosts LabMemberViews::selectNodes(const sim::LabFrame& frame) const {
    const bool all = frame.nodes.size() <= kMaxNodes;
    std::vector<bool> dissents(frame.nodes.size() + 1, false);
    std::vector<bool> disputed(frame.nodes.size() + 1, false);
    if (!all && frame.reportedStates != nullptr) {
        for (const sim::LabReportedState& entry : *frame.reportedStates) {
            dissents[entry.observer] = true;
            disputed[entry.subject] = true;
        }
    }
    SelectedHosts selection;
    std::vector<HostId> agreeing;
    for (const sim::LabNode& node : frame.nodes) {
        if (isObserver(frame, node)) {
            (all || dissents[node.id] ? selection.observers : agreeing).push_back(node.id);
        }
        if (shouldShowNode(node) && (all || disputed[node.id])) {
            selection.observed.push_back(node.id);
        }
    }
    selection.observers.insert(selection.observers.end(), agreeing.begin(), agreeing.end());
    selection.observers.resize(std::min(selection.observers.size(), kMaxNodes));
    selection.observed.resize(std::min(selection.observed.size(), kMaxNodes));
    std::sort(selection.observers.begin(), selection.observers.end());
    return selection;
}

void LabMemberViews::discardStaleViews(const sim::LabFrame& frame, const SelectedHosts& selection) {
    const bool observerRemoved =
        !std::includes(selection.observers.begin(), selection.observers.end(), m_observers.begin(),
                       m_observers.end());
    if (observerRemoved || frame.branch != m_branch || frame.now < m_now) {
        m_matrix = diagnosis::ViewMatrix();
    }
    m_observers = selection.observers;
    m_branch = frame.branch;
    m_now = frame.now;
}

void LabMemberViews::updateIdentities(const sim::LabFrame& frame) {
    if (frame.identities == m_identities && m_records.size() == frame.nodes.size()) {
        return;
    }
    m_identities = frame.identities;
    m_records.clear();
    for (std::size_t i = 0; i < frame.nodes.size(); ++i) {
        wire::IdentityView record;
        if (m_identities != nullptr && i < m_identities->size()) {
            record.name = (*m_identities)[i].name;
            record.address = (*m_identities)[i].address;
        }
        m_records.push_back(wire::Identity::create(record));
    }
}

void LabMemberViews::updateViews(const sim::LabFrame& frame, const SelectedHosts& selection) {
    const std::vector<sim::LabReportedState> states = sortStatesByObserver(frame);
    // Member lists must be sorted by name.
    std::vector<std::pair<wire::IdentityRef, HostId>> records;
    for (const HostId host : selection.observed) {
        records.emplace_back(hostIdentity(host), host);
    }
    std::sort(records.begin(), records.end(),
              [](const auto& a, const auto& b) { return a.first->name() < b.first->name(); });
    auto entry = states.begin();
    std::vector<std::optional<swim::State>> reported(frame.nodes.size() + 1);
    for (const HostId observer : selection.observers) {
        std::fill(reported.begin(), reported.end(), swim::State::Alive);
        while (entry != states.end() && entry->observer < observer) {
            ++entry;
        }
        for (; entry != states.end() && entry->observer == observer; ++entry) {
            reported[entry->subject] = entry->state;
        }
        auto view = std::make_shared<poller::MemberView>();
        view->observer = hostIdentity(observer)->name();
        view->requestedAt = responseTime(frame, observer);
        view->receivedAt = view->requestedAt;
        for (const auto& [record, host] : records) {
            if (reported[host]) {
                view->rows.edit().push_back(
                    {record, frame.nodes[sim::indexOf(host)].incarnation, *reported[host]});
            }
        }
        m_matrix.updateView(std::move(view));
    }
}

MemberViews LabMemberViews::compareViews(const sim::LabFrame& frame,
                                         const SelectedHosts& selection) const {
    MemberViews views;
    views.matrix = m_matrix;
    views.matrix.computeSummaries();
    const auto unknown = base::Ref<diagnosis::NodeEvaluation>::make();
    for (const std::string_view name : m_matrix.members()) {
        views.members.append({wire::Identity::create({name}), unknown});
    }
    for (const HostId host : selection.observed) {
        const sim::LabNode& node = frame.nodes[sim::indexOf(host)];
        const auto row = m_matrix.findMember(hostIdentity(host)->name());
        if (row) {
            diagnosis::NodeEvaluation member;
            member.wasEverListed = true;
            member.incarnation = node.incarnation;
            member.nodeVerdict = node.verdict;
            countAgreeingObservers(m_matrix, *row, member);
            views.members.edit(*row) = {hostIdentity(host), std::move(member)};
        }
    }
    const diagnosis::ReachabilityTracker none;
    const diagnosis::MemberTracker history(views.members);
    const diagnosis::ClusterSnapshot context(frame.now, views.matrix, history, none, {});
    const std::set<std::string> loneNodes;
    const diagnosis::Partitions partitions(context, loneNodes);
    if (partitions.isPartitioned()) {
        for (const auto& group : partitions.groups()) {
            views.partitions.push_back(context.responderNames(group));
        }
    }
    return views;
}

std::shared_ptr<const MemberViewsSnapshot> LabMemberViews::buildSnapshot(
    const sim::LabFrame& frame, std::chrono::system_clock::time_point wall) {
    const SelectedHosts selection = selectNodes(frame);
    discardStaleViews(frame, selection);
    updateIdentities(frame);
    updateViews(frame, selection);
    const auto now = std::chrono::duration_cast<std::chrono::milliseconds>(wall.time_since_epoch());
    auto snapshot =
        buildMemberViewsSnapshot(compareViews(frame, selection), {frame.now, now.count()});
    snapshot->nodes = frame.nodes.size();
    snapshot->isTruncated = frame.nodes.size() > kMaxNodes || frame.statesTruncated;
    return snapshot;
}

}  // namespace swimscope::gui
