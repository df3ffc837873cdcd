#include "tests/studies/checks/invariant_checker.h"

#include <cstdio>
#include <string_view>
#include <utility>
#include <variant>

#include "engine/simulator/sim/cluster/trace_hash.h"
#include "tests/studies/checks/row_invariants.h"
#include "tests/studies/checks/run_invariants.h"

namespace swimscope::sim {

namespace {

/// The member list change that an event describes.
struct RowUpdate {
    std::string_view name;
    const swim::Member* member = nullptr;
    bool reaped = false;
};

RowUpdate makeRowUpdate(const swim::Member& member) {
    return {member.name(), &member, false};
}

struct RowUpdateVisitor {
    RowUpdate operator()(const swim::NodeJoined& event) const {
        return makeRowUpdate(event.member);
    }
    RowUpdate operator()(const swim::NodeSuspected& event) const {
        return makeRowUpdate(event.member);
    }
    RowUpdate operator()(const swim::SuspicionConfirmed& event) const {
        return makeRowUpdate(event.member);
    }
    RowUpdate operator()(const swim::NodeRefuted& event) const {
        return makeRowUpdate(event.member);
    }
    RowUpdate operator()(const swim::NodeDied& event) const { return makeRowUpdate(event.member); }
    RowUpdate operator()(const swim::NodeLeft& event) const { return makeRowUpdate(event.member); }
    RowUpdate operator()(const swim::NodeUpdated& event) const {
        return makeRowUpdate(event.member);
    }
    RowUpdate operator()(const swim::NodeReaped& event) const {
        return {event.name, nullptr, true};
    }
    template <typename Other>
    RowUpdate operator()(const Other&) const {
        return {};
    }
};

TrackedRow makeRow(const swim::Member& member) {
    const base::Endpoint address = member.identity->address();
    return {member.state, member.incarnation,
            static_cast<std::uint32_t>(stableHash(address.ip.bytes()) ^ address.port)};
}

}  // namespace

InvariantChecker InvariantChecker::withAllInvariants(const ClusterOptions& options) {
    InvariantChecker checker;
    checker.add(std::make_unique<MonotonicIncarnations>());
    checker.add(std::make_unique<LegalTransitions>());
    checker.add(std::make_unique<OneMetaPerIncarnation>());
    checker.add(std::make_unique<SelfAlwaysAlive>());
    checker.add(std::make_unique<OneEventPerChange>());
    checker.add(std::make_unique<QueuesWithinLimits>());
    checker.add(std::make_unique<DeadlinesInFuture>());
    checker.add(std::make_unique<PacketsWithinBufferSize>(options));
    checker.add(std::make_unique<ProbeRateWithinLimit>(options));
    // With packet loss, any probe or broadcast can fail.
    if (options.link.loss == 0) {
        checker.add(std::make_unique<NoFalseDeath>());
        checker.add(std::make_unique<BroadcastsDelivered>(options.node.retransmitMult));
    }
    return checker;
}

bool InvariantChecker::hasFullHistory(HostId observer) const {
    return indexOf(observer) < m_trackedGeneration.size() &&
           m_trackedGeneration[indexOf(observer)] != 0;
}

void InvariantChecker::onBoot(const GroundTruth& truth, HostId host) {
    if (m_trackedGeneration.size() < truth.size()) {
        m_trackedGeneration.resize(truth.size(), 0);
    }
    m_trackedGeneration[indexOf(host)] = truth.host(host).generation;
}

void InvariantChecker::onNodeEvent(const GroundTruth& truth, HostId observer, base::Instant now,
                                   const swim::Event& event) {
    const RowUpdate update = std::visit(RowUpdateVisitor{}, event);
    RowChange change{truth, observer, now, event, kNoHost, update.member, {}, {}, true};
    if (!update.name.empty()) {
        change.subject = truth.find(update.name);
    }
    if (change.subject != kNoHost) {
        const std::uint32_t generation = truth.host(observer).generation;
        if (update.member != nullptr) {
            change.after = makeRow(*update.member);
        }
        const RowTracker::Entry seen =
            m_rows.exchange(observer, generation, change.subject, change.after);
        change.hasFullHistory = seen.hasHistory || hasFullHistory(observer);
        change.before = seen.row;
    }
    for (const auto& invariant : m_invariants) {
        invariant->onEvent(change, m_violations);
    }
}

void InvariantChecker::onSample(const GroundTruth& truth, HostId observer,
                                const NodeSample& sample) {
    for (const auto& invariant : m_invariants) {
        invariant->onSample(truth, observer, sample, m_violations);
    }
}

void InvariantChecker::onMessage(const MessageView& message) {
    for (const auto& invariant : m_invariants) {
        invariant->onMessage(message);
    }
}

void InvariantChecker::onFaultApplied(const GroundTruth& truth, base::Instant now,
                                      const Fault& fault) {
    for (const auto& invariant : m_invariants) {
        invariant->onFaultApplied(truth, now, fault, m_violations);
    }
}

void InvariantChecker::auditMemberList(const Cluster& cluster) {
    for (HostId id = 1; id <= cluster.size(); ++id) {
        if (!cluster.host(id).isRunning()) {
            continue;
        }
        const std::uint32_t generation = cluster.host(id).generation();
        const std::vector<swim::Member> members = cluster.host(id).node().members();
        std::vector<std::optional<TrackedRow>> expected;
        expected.reserve(members.size());
        for (const swim::Member& member : members) {
            const HostId subject = cluster.truth().find(member.name());
            const RowTracker::Entry seen = m_rows.find(id, generation, subject);
            const bool hasHistory = seen.hasHistory || hasFullHistory(id);
            expected.push_back(hasHistory ? seen.row : makeRow(member));
        }
        for (const auto& invariant : m_invariants) {
            invariant->auditMemberList(cluster.truth(), id, cluster.now(), members, expected,
                                       m_violations);
        }
    }
}

void InvariantChecker::finish(const Cluster& cluster) {
    constexpr std::size_t kMaxAuditedNodes = 300;
    if (cluster.size() <= kMaxAuditedNodes) {
        auditMemberList(cluster);
    }
    for (const auto& invariant : m_invariants) {
        invariant->onRunEnded(cluster.truth(), cluster.now(), m_violations);
    }
}

std::string InvariantChecker::describe(const GroundTruth& truth, const Violation& violation) {
    char time[32];
    std::snprintf(time, sizeof time, "%.6f", base::toSeconds(violation.instant.time_since_epoch()));
    const std::string nodeName =
        violation.observer == kNoHost ? "" : " " + truth.host(violation.observer).name;
    return std::string("at ") + time + " s" + nodeName + ": " + violation.text + " (" +
           violation.invariant + ")";
}

}  // namespace swimscope::sim
