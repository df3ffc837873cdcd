#pragma once

#include <utility>
#include <vector>

#include "engine/common/base/time.h"
#include "engine/monitor/diagnosis/status/cluster_status.h"
#include "engine/monitor/diagnosis/summary/headline.h"
#include "engine/monitor/events/feed.h"
#include "engine/monitor/poller/event.h"
#include "engine/programs/cli/output/wall_time.h"

namespace swimscope::cli {

/// Returns the member view of `observer`, which lists two members, "a" and "b". Member "b" has the
/// state `stateOfB`, and its name contains a terminal escape sequence.
inline poller::MemberViewRef makeView(const std::string& observer, wire::NodeState stateOfB) {
    auto view = std::make_shared<poller::MemberView>();
    view->observer = observer;
    view->address = *base::Endpoint::parse(observer == "a" ? "10.0.0.1:7946" : "10.0.0.2:7946");
    view->wireBytes = 99;
    view->receivedAt = base::Instant(std::chrono::seconds(2));
    const auto row = [&](const std::string& name, const char* at, wire::NodeState state) {
        auto record = wire::Identity::create(name, *base::Endpoint::parse(at),
                                             base::toBytes(std::string_view("role=db")), {});
        view->rows.edit().push_back({record, 3, state});
    };
    row("a", "10.0.0.1:7946", wire::NodeState::Alive);
    row("b\x1b[2J", "10.0.0.2:7946", stateOfB);
    return view;
}

inline events::FeedRecord recordAt(std::chrono::seconds at, events::FeedValue value) {
    return {base::Instant(at), base::WallTime(at), std::move(value)};
}

inline diagnosis::Finding makeFinding(diagnosis::Severity severity = diagnosis::Severity::Warning) {
    diagnosis::Finding finding;
    finding.id = "0badcafe";
    finding.cause = diagnosis::CauseCode::Partition;
    finding.severity = severity;
    finding.subject = "a|b";
    finding.text = base::verbatim("Network partition");
    finding.evidence = {base::verbatim("Group 1: a"), base::verbatim("Group 2: b")};
    finding.advice = base::verbatim("Check the network.");
    finding.nodes = {"a", "b"};
    return finding;
}

/// Returns a member with the given verdict. `of` is the number of observers, and `agree` is the
/// number that agree with the verdict.
inline diagnosis::MemberStatus makeMember(const std::string& name, diagnosis::NodeVerdict verdict,
                                          std::uint32_t agree = 2, std::uint32_t of = 2) {
    diagnosis::NodeEvaluation member;
    member.nodeVerdict = verdict;
    member.agreeingObserverCount = agree;
    member.observerCount = of;
    return {wire::Identity::create({name, *base::Endpoint::parse("10.0.0.9:7946")}), member};
}

/// Returns a copy of the member with `change` applied to its evaluation.
template <typename Change>
diagnosis::MemberStatus withChange(const diagnosis::MemberStatus& member, Change change) {
    diagnosis::NodeEvaluation evaluation = *member.evaluation();
    change(evaluation);
    return {member.identity(), evaluation};
}

/// Builds a cluster status from these members and views. The members must be sorted by name.
inline diagnosis::ClusterStatus makeStatus(const std::vector<diagnosis::MemberStatus>& members,
                                           const std::vector<poller::MemberViewRef>& views = {}) {
    diagnosis::ClusterStatus status;
    for (const poller::MemberViewRef& view : views) {
        status.matrix.updateView(view);
    }
    for (const diagnosis::MemberStatus& member : members) {
        status.matrix.addMember(std::string(member.name()));
        status.counts.add(member.nodeVerdict());
        status.members.append(member);
    }
    status.matrix.computeSummaries();
    status.headline.health = diagnosis::Health::Healthy;
    return status;
}

inline events::StatusUpdate statusUpdate(diagnosis::ClusterStatus status) {
    return {std::make_shared<const diagnosis::ClusterStatus>(std::move(status))};
}
/// Returns a status update with these findings and no members.
inline events::StatusUpdate statusUpdate(std::vector<diagnosis::Finding> findings) {
    diagnosis::ClusterStatus status = makeStatus({});
    status.at = base::Instant(std::chrono::seconds(3));
    status.findings = std::move(findings);
    status.headline = diagnosis::makeHeadline(status);
    return statusUpdate(std::move(status));
}

}  // namespace swimscope::cli
