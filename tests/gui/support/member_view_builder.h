#pragma once

#include <algorithm>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "engine/monitor/diagnosis/status/verdict.h"
#include "engine/node/app_protocols/member_role.h"
#include "engine/products/products.h"
#include "tests/gui/support/event_builder.h"

namespace swimscope::gui::test {

/// Fluent builder for one node's member list, with one add() call per entry.
class MemberViewBuilder {
public:
    explicit MemberViewBuilder(std::string observer) {
        m_view.address = swimscope::test::addressForName(observer);
        m_view.observer = std::move(observer);
    }
    MemberViewBuilder& add(const std::string& name, wire::NodeState state = wire::NodeState::Alive,
                           std::uint32_t incarnation = 1, const std::string& meta = {}) {
        auto record = wire::Identity::create(name, swimscope::test::addressForName(name),
                                             base::toBytes(std::string_view(meta)), {});
        m_view.rows.edit().push_back({std::move(record), incarnation, state});
        return *this;
    }
    /// Marks the member list as incomplete for the given reason.
    MemberViewBuilder& truncate(const std::string& reason) {
        m_view.partial = true;
        m_view.reason = base::verbatim(reason);
        return *this;
    }
    poller::MemberViewRef build(base::Instant at) const {
        auto view = std::make_shared<poller::MemberView>(m_view);
        std::ranges::sort(view->rows.edit(),
                          [](const auto& a, const auto& b) { return a.name() < b.name(); });
        view->requestedAt = at;
        view->receivedAt = at;
        return view;
    }

private:
    poller::MemberView m_view;
};

/// Computes one node's status from the member views, without any grace period.
inline diagnosis::MemberStatus memberStatus(const diagnosis::ClusterStatus& before,
                                            const diagnosis::ViewMatrix& matrix, std::size_t row,
                                            base::Instant now) {
    diagnosis::NodeEvaluation member;
    const std::string_view name = matrix.members()[row];
    wire::IdentityRef identity = wire::Identity::create({name});
    diagnosis::VerdictInputs votes;
    votes.tally = matrix.tally(row);
    votes.responds = matrix.findObserver(name).has_value();
    votes.hasPersistentConflict = diagnosis::hasConflict(votes.tally, votes.responds);
    member.nodeVerdict = diagnosis::computeVerdict(votes);
    member.observerCount = votes.tally.total() + (votes.responds ? 1 : 0);
    for (std::size_t observer = 0; observer < matrix.observers().size(); ++observer) {
        const poller::ViewRow* entry = matrix.row(row, observer);
        const std::string stateText = entry == nullptr ? "" : wire::stateName(entry->state);
        member.agreeingObserverCount +=
            stateText == diagnosis::verdictName(member.verdict()) ? 1 : 0;
        if (stateText == "suspect" || stateText == "dead") {
            member.suspectedBy.push_back(matrix.observers()[observer].text());
        }
    }
    if (const poller::ViewRow* newest = matrix.newestEntry(row)) {
        identity = newest->identity;
        member.incarnation = newest->incarnation;
        member.wasEverListed = true;
        member.role = products::all().describeMember(newest->identity->meta());
    } else {
        member.reapedSince = now;
    }
    const diagnosis::MemberStatus* previous = before.find(name);
    member.since =
        previous && previous->nodeVerdict() == member.nodeVerdict ? previous->verdictSince() : now;
    if (previous && *previous->identity() == *identity && *previous->evaluation() == member) {
        return *previous;
    }
    return {identity, std::move(member)};
}

/// Groups the polled nodes into partitions. Nodes that report each other as dead go into different
/// groups. Returns an empty list if there is only one group.
inline std::vector<std::vector<std::string>> findPartitionGroups(
    const diagnosis::ViewMatrix& matrix) {
    const auto reportsDead = [&](const std::string& a, const std::string& b) {
        const auto row = matrix.findMember(b);
        const poller::ViewRow* entry = row ? matrix.row(*row, *matrix.findObserver(a)) : nullptr;
        return entry != nullptr && entry->state == wire::NodeState::Dead;
    };
    std::vector<std::vector<std::string>> groups;
    for (const diagnosis::ObserverKey& observer : matrix.observers()) {
        const std::string& name = observer.text();
        const auto match = std::find_if(groups.begin(), groups.end(), [&](const auto& group) {
            return !reportsDead(name, group.front()) || !reportsDead(group.front(), name);
        });
        (match == groups.end() ? groups.emplace_back() : *match).push_back(name);
    }
    return groups.size() > 1 ? groups : std::vector<std::vector<std::string>>();
}

/// Adds a poll response for each view at the builder's current time, followed by the resulting
/// status update.
inline EventBuilder& addPollRound(EventBuilder& builder,
                                  const std::vector<MemberViewBuilder>& views) {
    auto status = std::make_shared<diagnosis::ClusterStatus>();
    status->at = builder.instant();
    status->matrix = builder.lastStatus->matrix;
    for (const MemberViewBuilder& viewBuilder : views) {
        const poller::MemberViewRef view = viewBuilder.build(builder.instant());
        status->matrix.updateView(view);
        builder.add(poller::PollerEvent(poller::FetchSucceeded{view}));
    }
    status->matrix.computeSummaries();
    for (std::size_t row = 0; row < status->matrix.members().size(); ++row) {
        status->members.append(
            memberStatus(*builder.lastStatus, status->matrix, row, builder.instant()));
        status->counts.add(status->members[row].nodeVerdict());
    }
    status->partitions = findPartitionGroups(status->matrix);
    builder.lastStatus = status;
    return builder.add(events::StatusEvaluated{status});
}

/// Returns the views of a cluster partitioned into {a, b, c} and {d, e}. Each group reports the
/// other as dead, and all nodes report x as left.
inline std::vector<MemberViewBuilder> partitionedCluster() {
    const std::vector<std::string> names{"a", "b", "c", "d", "e"};
    std::vector<MemberViewBuilder> views;
    for (std::size_t i = 0; i < names.size(); ++i) {
        MemberViewBuilder viewBuilder(names[i]);
        for (std::size_t k = 0; k < names.size(); ++k) {
            const bool same = (i < 3) == (k < 3);
            viewBuilder.add(names[k], same ? wire::NodeState::Alive : wire::NodeState::Dead, 1);
        }
        views.push_back(viewBuilder.add("x", wire::NodeState::Left));
    }
    return views;
}

}  // namespace swimscope::gui::test
