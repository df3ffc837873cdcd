#pragma once

#include <utility>
#include <vector>

#include "engine/headless/wall_time.h"
#include "engine/observe/report.h"
#include "engine/watch/event.h"

namespace swimscope::headless {

/// What `observer` says of a and b, with `stateOfB` for b; b calls itself by a name that no
/// terminal should see as it is.
inline watch::ViewRef seenBy(const std::string& observer, watch::Belief stateOfB) {
    auto view = std::make_shared<watch::View>();
    view->observer = observer;
    view->asked = *base::Endpoint::parse(observer == "a" ? "10.0.0.1:7946" : "10.0.0.2:7946");
    view->wireBytes = 99;
    view->answeredAt = base::Instant(std::chrono::seconds(2));
    const auto row = [&](const std::string& name, const char* at, watch::Belief belief) {
        auto record = wire::Identity::of(name, *base::Endpoint::parse(at),
                                         base::toBytes(std::string_view("role=db")), {});
        view->rows.edit().push_back({record, 3, belief});
    };
    row("a", "10.0.0.1:7946", watch::Belief::Alive);
    row("b\x1b[2J", "10.0.0.2:7946", stateOfB);
    return view;
}

inline observe::Report reportAt(std::chrono::seconds at, observe::Event event) {
    return {0, base::Instant(at), std::chrono::system_clock::time_point(at), std::move(event)};
}

inline diagnosis::Finding aFinding(diagnosis::Severity severity = diagnosis::Severity::Warning) {
    diagnosis::Finding finding;
    finding.cause = diagnosis::CauseCode::Split;
    finding.severity = severity;
    finding.subject = "a|b";
    finding.text = base::verbatim("Two islands.");
    finding.evidence = {base::verbatim("a sees a"), base::verbatim("b sees b")};
    finding.advice = base::verbatim("Join them.");
    finding.nodes = {"a", "b"};
    return finding;
}

/// A member of whom `agree` of `of` say the same.
inline diagnosis::MemberStatus aMember(const std::string& name, diagnosis::Judgement judgement,
                                       std::uint32_t agree = 2, std::uint32_t of = 2) {
    diagnosis::Assessment member;
    member.judgement = judgement;
    member.agree = agree;
    member.of = of;
    return {wire::Identity::of({name, *base::Endpoint::parse("10.0.0.9:7946")}), member};
}

/// The same member, after `change` was made to what is known of it.
template <typename Change>
diagnosis::MemberStatus changed(const diagnosis::MemberStatus& member, Change change) {
    diagnosis::Assessment assessment = *member.assessment();
    change(assessment);
    return {member.identity(), assessment};
}

/// What follows from these views; members must come by name.
inline diagnosis::ClusterStatus aStatus(const std::vector<diagnosis::MemberStatus>& members,
                                        const std::vector<watch::ViewRef>& views = {}) {
    diagnosis::ClusterStatus status;
    for (const watch::ViewRef& view : views) {
        status.opinions.put(view);
    }
    for (const diagnosis::MemberStatus& member : members) {
        status.opinions.add(std::string(member.name()));
        status.counts.add(member.judgement());
        status.members.append(member);
    }
    status.opinions.settle();
    status.headline.healthy = true;
    return status;
}

inline observe::Concluded concluded(diagnosis::ClusterStatus status) {
    return {std::make_shared<const diagnosis::ClusterStatus>(std::move(status))};
}
/// The same with these findings, whoever the members are.
inline observe::Concluded concluded(std::vector<diagnosis::Finding> findings) {
    diagnosis::ClusterStatus status = aStatus({});
    status.at = base::Instant(std::chrono::seconds(3));
    status.findings = std::move(findings);
    return concluded(std::move(status));
}

}  // namespace swimscope::headless
