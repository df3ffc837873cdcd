#include "tests/studies/checks/row_invariants.h"

#include <string>
#include <variant>

#include "engine/simulator/sim/cluster/trace_hash.h"

namespace swimscope::sim {

namespace {

bool isLive(const TrackedRow& row) {
    return row.state == swim::State::Alive || row.state == swim::State::Suspect;
}

std::string formatRow(const std::optional<TrackedRow>& row) {
    if (!row) {
        return "not listed";
    }
    return std::string(swim::stateName(row->state)) + " " + std::to_string(row->incarnation);
}

std::string subjectName(const RowChange& change) {
    return change.truth.host(change.subject).name;
}

}  // namespace

void MonotonicIncarnations::onEvent(const RowChange& change, Violations& violations) {
    if (!change.hasFullHistory || !change.before || !change.after) {
        return;
    }
    const TrackedRow& before = *change.before;
    const TrackedRow& after = *change.after;
    const bool revived = !isLive(before) && isLive(after);
    const bool decreased = after.incarnation < before.incarnation;
    const bool staleRevival = revived && after.incarnation <= before.incarnation;
    if (before.address == after.address && (revived ? staleRevival : decreased)) {
        violations.add({name(), change.observer, change.now,
                        subjectName(change) + " changed from " + formatRow(before) + " to " +
                            formatRow(after)});
    }
}

void LegalTransitions::onEvent(const RowChange& change, Violations& violations) {
    if (!change.hasFullHistory || change.subject == kNoHost) {
        return;
    }
    const auto& before = change.before;
    const bool absent = !before;
    const bool ended = before && !isLive(*before);
    const bool alive = before && before->state == swim::State::Alive;
    const bool suspect = before && before->state == swim::State::Suspect;
    bool legal = true;
    if (std::holds_alternative<swim::NodeJoined>(change.event)) {
        legal = absent || ended;
    } else if (std::holds_alternative<swim::NodeSuspected>(change.event) ||
               std::holds_alternative<swim::NodeUpdated>(change.event)) {
        legal = alive;
    } else if (std::holds_alternative<swim::SuspicionConfirmed>(change.event) ||
               std::holds_alternative<swim::NodeRefuted>(change.event)) {
        legal = suspect;
    } else if (std::holds_alternative<swim::NodeDied>(change.event) ||
               std::holds_alternative<swim::NodeLeft>(change.event)) {
        legal = alive || suspect;
    } else if (std::holds_alternative<swim::NodeReaped>(change.event)) {
        legal = ended;
    }
    if (!legal) {
        violations.add({name(), change.observer, change.now,
                        subjectName(change) + " made an illegal transition from " +
                            formatRow(before) + " to " + formatRow(change.after)});
    }
}

void OneMetaPerIncarnation::onEvent(const RowChange& change, Violations& violations) {
    const bool announces = std::holds_alternative<swim::NodeJoined>(change.event) ||
                           std::holds_alternative<swim::NodeRefuted>(change.event) ||
                           std::holds_alternative<swim::NodeUpdated>(change.event);
    if (!announces || change.subject == kNoHost || change.member == nullptr ||
        change.truth.host(change.subject).generation > 1) {
        return;
    }
    const swim::Identity& identity = *change.member->identity;
    const auto versions = identity.versions().bytes();
    const std::uint64_t announced = stableHash(identity.meta()) ^ (stableHash(versions) * 3) ^
                                    (stableHash(identity.ipBytes()) * 5) ^ identity.port();
    const std::uint64_t key = std::uint64_t{change.subject} << 32 | change.member->incarnation;
    const auto [found, isNew] = m_seen.try_emplace(key, announced);
    if (!isNew && found->second != announced) {
        violations.add({name(), change.observer, change.now,
                        subjectName(change) + " has conflicting alive messages at incarnation " +
                            std::to_string(change.member->incarnation)});
    }
}

void SelfAlwaysAlive::onEvent(const RowChange& change, Violations& violations) {
    if (change.subject != change.observer || !change.after ||
        change.after->state == swim::State::Alive) {
        return;
    }
    const ActualHostState& host = change.truth.host(change.observer);
    if (host.running && !host.leaving) {
        violations.add({name(), change.observer, change.now,
                        host.name + " is running but lists itself as " + formatRow(change.after)});
    }
}

void OneEventPerChange::onEvent(const RowChange& change, Violations& violations) {
    const bool changes = std::holds_alternative<swim::NodeJoined>(change.event) ||
                         std::holds_alternative<swim::NodeSuspected>(change.event) ||
                         std::holds_alternative<swim::NodeRefuted>(change.event) ||
                         std::holds_alternative<swim::NodeDied>(change.event) ||
                         std::holds_alternative<swim::NodeLeft>(change.event);
    if (changes && change.hasFullHistory && change.before && change.after &&
        change.before->state == change.after->state) {
        violations.add({name(), change.observer, change.now,
                        "a duplicate event reports that " + subjectName(change) + " is " +
                            formatRow(change.after)});
    }
}

void OneEventPerChange::auditMemberList(const GroundTruth&, HostId observer, base::Instant now,
                                        std::span<const swim::Member> table,
                                        std::span<const std::optional<TrackedRow>> expected,
                                        Violations& violations) {
    for (std::size_t i = 0; i < table.size() && i < expected.size(); ++i) {
        if (!expected[i] || expected[i]->state != table[i].state) {
            violations.add({name(), observer, now,
                            "the member list shows that " + std::string(table[i].name()) + " is " +
                                swim::stateName(table[i].state) + ", but the events imply " +
                                formatRow(expected[i])});
        }
    }
}

}  // namespace swimscope::sim
