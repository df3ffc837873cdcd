#include "engine/monitor/recording/codec/member_delta.h"

#include <algorithm>
#include <cmath>

#include "engine/monitor/recording/codec/mapping.h"
#include "engine/monitor/recording/codec/matrix_delta.h"

namespace swimscope::recording::codec {

namespace {

using diagnosis::ClusterStatus;
using diagnosis::MemberStatus;
using diagnosis::NodeEvaluation;

constexpr base::Duration kResponseTimeUnit = std::chrono::milliseconds(100);
constexpr double kLossRateSteps = 1000;

void map(Mapper& mapper, pb::Absence& pb, diagnosis::Absence& value) {
    PB_FIELD(from, from);
    PB_FIELD(until, until);
    PB_FIELD(refused, refused);
    PB_FIELD(graceful, graceful);
}

void map(Mapper& mapper, pb::FirstSuspicion& pb, diagnosis::FirstSuspicion& value) {
    PB_FIELD(suspecter, suspecter);
    PB_FIELD(at, at);
    PB_FIELD(from_gossip, fromGossip);
}

void map(Mapper& mapper, pb::MemberHistory& pb, diagnosis::MemberHistory& value) {
    PB_REPEATED_MESSAGE(absences, absences);
    PB_OPTIONAL_MESSAGE(current_absence, currentAbsence);
    PB_REPEATED(refutations, refutations);
    PB_REPEATED_MESSAGE(disputes, disputes);
    PB_OPTIONAL(disputed_since, disputedSince);
    PB_OPTIONAL_MESSAGE(first_suspicion, firstSuspicion);
    PB_OPTIONAL(failed_at, failedAt);
}

/// Omits the fields that are numbers of a MemberRow.
void map(Mapper& mapper, pb::NodeEvaluation& pb, NodeEvaluation& value) {
    PB_FIELD(verdict, nodeVerdict.verdict);
    PB_FIELD(is_disputed, nodeVerdict.disputed);
    PB_FIELD(is_indirect, nodeVerdict.indirect);
    PB_FIELD(since, since);
    PB_FIELD(is_start_time_estimated, isStartTimeEstimated);
    PB_REPEATED(suspected_by, suspectedBy);
    value.history.modify([&](diagnosis::MemberHistory& history) {
        pb.set_history(mapper.mapShared<pb::MemberHistory>(pb.history(), history, map));
    });
    PB_FIELD(incarnation, incarnation);
    PB_FIELD(was_ever_listed, wasEverListed);
    value.role.modify([&](app_protocols::MemberRole& role) {
        pb.set_role(mapper.mapShared<pb::MemberRole>(pb.role(), role, codec::map));
    });
    PB_FIELD(is_acknowledged, isAcknowledged);
    PB_FIELD(is_swimscope_node, isVisitor);
    PB_FIELD(serf_status, serfStatus);
    mapTags(mapper, *pb.mutable_product_tags(), value.productTags);
    PB_FIELD(is_registered, isRegistered);
    PB_REPEATED_MESSAGE(undecoded_parts, undecodedParts);
    PB_OPTIONAL(joined_at, joinedAt);
    PB_OPTIONAL(reaped_since, reapedSince);
    PB_FIELD(is_reap_time_estimated, isReapTimeEstimated);
    PB_FIELD(flap_count, flapCount);
    PB_OPTIONAL(link_failure_cutoff, linkFailureCutoff);
}

/// Maps the shared part of an evaluation, and sets the size of the row.
void mapEvaluation(Mapper& mapper, MemberRow& row, NodeEvaluation& evaluation) {
    const std::uint64_t start = mapper.expansion();
    std::uint64_t& stored = row.numbers[MemberRow::Evaluation];
    stored = mapper.mapShared<pb::NodeEvaluation>(static_cast<Reference>(stored), evaluation, map);
    row.bytes = mapper.expansion() - start;
}

void writeVolatileFields(const NodeEvaluation& evaluation, std::uint64_t responders,
                         MemberRow& row) {
    row.numbers[MemberRow::UncountedObservers] = responders - evaluation.observerCount;
    row.numbers[MemberRow::DisagreeingObservers] =
        std::uint64_t{evaluation.observerCount} - evaluation.agreeingObserverCount;
    row.numbers[MemberRow::LastResponse] = 0;
    if (evaluation.lastResponse) {
        const base::Instant time = std::clamp(*evaluation.lastResponse, {}, kMaxInstant);
        row.numbers[MemberRow::LastResponse] =
            1 + static_cast<std::uint64_t>(time.time_since_epoch() / kResponseTimeUnit);
    }
    row.numbers[MemberRow::LossRate] = 0;
    if (evaluation.lossRate) {
        const double steps = std::clamp(*evaluation.lossRate, 0.0, 1.0) * kLossRateSteps;
        row.numbers[MemberRow::LossRate] = 1 + static_cast<std::uint64_t>(std::lround(steps));
    }
}

void readVolatileFields(Mapper& mapper, const MemberRow& row, std::uint64_t responders,
                        NodeEvaluation& evaluation) {
    const std::uint64_t observers = responders - row.numbers[MemberRow::UncountedObservers];
    convert(mapper, observers, evaluation.observerCount);
    convert(mapper, observers - row.numbers[MemberRow::DisagreeingObservers],
            evaluation.agreeingObserverCount);
    constexpr auto kMaxUnits =
        static_cast<std::uint64_t>(kMaxInstant.time_since_epoch() / kResponseTimeUnit);
    const std::uint64_t units = row.numbers[MemberRow::LastResponse];
    evaluation.lastResponse.reset();
    if (units > 0 && mapper.require(units - 1 <= kMaxUnits)) {
        evaluation.lastResponse =
            mapper.origin() + static_cast<std::int64_t>(units - 1) * kResponseTimeUnit;
    }
    const std::uint64_t steps = row.numbers[MemberRow::LossRate];
    evaluation.lossRate.reset();
    if (steps > 0) {
        evaluation.lossRate = static_cast<double>(steps - 1) / kLossRateSteps;
        mapper.require(evaluation.lossRate <= 1.0);
    }
}

/// Limits the memory that the evaluations of one status retain.
void checkRetainedSize(Mapper& mapper, const std::vector<MemberRow>& rows) {
    std::uint64_t bytes = 0;
    for (const MemberRow& row : rows) {
        bytes += row.bytes;
    }
    mapper.require(bytes <= mapper.maxEntryExpansion());
}

/// Accounts for the rows that a delta inserts and removes.
void chargeRows(Mapper& mapper, const pb::MemberDelta& pb, std::size_t rowsBefore) {
    const std::size_t rows = rowsBefore + static_cast<std::size_t>(pb.inserted_size());
    mapper.tables().peakRowCount = std::max(mapper.tables().peakRowCount, rows);
    if (pb.inserted_size() > 0 || pb.removed_size() > 0) {
        // The members and the names of the matrix are no longer shared with the previous status.
        mapper.charge(rows, 2 * sizeof(MemberStatus));
    }
}

/// The accessors of the fields of pb::MemberDelta, indexed by MemberRow::Field.
using Delta = pb::MemberDelta;
constexpr std::array kReadFields{&Delta::identity,
                                 &Delta::evaluation,
                                 &Delta::uncounted_observers,
                                 &Delta::disagreeing_observers,
                                 &Delta::last_response,
                                 &Delta::loss_rate};
constexpr std::array kWriteFields{&Delta::mutable_identity,
                                  &Delta::mutable_evaluation,
                                  &Delta::mutable_uncounted_observers,
                                  &Delta::mutable_disagreeing_observers,
                                  &Delta::mutable_last_response,
                                  &Delta::mutable_loss_rate};

RowOrigins encodeRowOrigins(pb::MemberDelta& pb, const diagnosis::MemberStatuses& before,
                            const diagnosis::MemberStatuses& after) {
    RowOrigins origins;
    std::vector<std::size_t> removed;
    std::vector<std::size_t> inserted;
    std::size_t old = 0;
    for (const MemberStatus& member : after) {
        while (old < before.size() && before[old].name() < member.name()) {
            removed.push_back(old++);
        }
        if (old < before.size() && before[old].name() == member.name()) {
            origins.push_back(old++);
        } else {
            inserted.push_back(origins.size());
            origins.push_back(kNewRow);
        }
    }
    while (old < before.size()) {
        removed.push_back(old++);
    }
    encodeRowIndexes(removed, *pb.mutable_removed());
    encodeRowIndexes(inserted, *pb.mutable_inserted());
    return origins;
}

/// Also sets MemberChanges::removed.
RowOrigins decodeRowOrigins(Mapper& mapper, const pb::MemberDelta& pb,
                            const diagnosis::MemberStatuses& before, MemberChanges& changes) {
    std::vector<bool> isRemoved(before.size());
    for (const std::size_t row : decodeRowIndexes(mapper, pb.removed(), before.size())) {
        isRemoved[row] = true;
        changes.removed.emplace_back(before[row].name());
    }
    const auto added = static_cast<std::size_t>(pb.inserted_size());
    if (!mapper.charge(added, sizeof(MemberRow) + sizeof(NodeEvaluation))) {
        return {};
    }
    RowOrigins origins(before.size() - changes.removed.size() + added);
    for (const std::size_t row : decodeRowIndexes(mapper, pb.inserted(), origins.size())) {
        origins[row] = kNewRow;
    }
    std::size_t old = 0;
    for (std::size_t row = 0; row < origins.size() && mapper.isValid(); ++row) {
        if (origins[row] != kNewRow) {
            while (isRemoved[old]) {
                ++old;
            }
            origins[row] = old++;
        }
    }
    return origins;
}

/// Returns the identity of each row, and sets MemberChanges::inserted.
std::vector<wire::IdentityRef> decodeIdentities(Mapper& mapper, const std::vector<MemberRow>& rows,
                                                const RowOrigins& origins,
                                                const diagnosis::MemberStatuses& before,
                                                MemberChanges& changes) {
    const std::vector<MemberRow>& oldRows = mapper.tables().members;
    std::vector<wire::IdentityRef> identities(rows.size());
    for (std::size_t row = 0; row < rows.size() && mapper.isValid(); ++row) {
        const std::size_t old = origins[row];
        const std::uint64_t stored = rows[row].numbers[MemberRow::Identity];
        if (old != kNewRow && oldRows[old].numbers[MemberRow::Identity] == stored) {
            identities[row] = before[old].identity();
            continue;
        }
        convert(mapper, static_cast<Reference>(stored), identities[row]);
        if (old == kNewRow) {
            changes.inserted.push_back(identities[row]);
        } else {
            mapper.require(identities[row]->name() == before[old].name());
        }
    }
    const bool mayBeUnsorted = !changes.inserted.empty();
    for (std::size_t row = 1; mayBeUnsorted && row < rows.size() && mapper.isValid(); ++row) {
        mapper.require(identities[row - 1]->name() < identities[row]->name());
    }
    return identities;
}

}  // namespace

void encodeMembersAndMatrix(Mapper& mapper, pb::StatusDelta& pb, const ClusterStatus& before,
                            const ClusterStatus& after) {
    pb::MemberDelta members;
    const RowOrigins origins = encodeRowOrigins(members, before.members, after.members);
    chargeRows(mapper, members, before.members.size());
    const bool hasOtherResponders = before.matrix.responderCount() != after.matrix.responderCount();
    const std::vector<MemberRow> oldRows = reorderRows(mapper.tables().members, origins);
    std::vector<MemberRow> rows = oldRows;
    // In a large cluster, most members share their evaluation with the previous member.
    const MemberStatus* previous = nullptr;
    for (std::size_t row = 0; row < rows.size(); ++row) {
        const MemberStatus& member = after.members[row];
        const MemberStatus* old = origins[row] == kNewRow ? nullptr : &before.members[origins[row]];
        if (previous && previous->evaluation() == member.evaluation()) {
            rows[row] = rows[row - 1];
            rows[row].bytes = 0;
        } else if (!old || old->evaluation() != member.evaluation() || hasOtherResponders) {
            NodeEvaluation evaluation = *member.evaluation();
            mapEvaluation(mapper, rows[row], evaluation);
        }
        wire::IdentityRef identity = member.identity();
        rows[row].numbers[MemberRow::Identity] = convert(mapper, 0, identity);
        writeVolatileFields(*member.evaluation(), after.matrix.responderCount(), rows[row]);
        if (!old || *old != member || hasOtherResponders) {
            mapper.charge(sizeof(MemberRow) + 2 * sizeof(NodeEvaluation));
        }
        mapper.require(!previous || previous->name() < member.name());
        previous = &member;
    }
    for (std::size_t field = 0; field < MemberRow::FieldCount; ++field) {
        const auto select = [field](const std::vector<MemberRow>& all) {
            std::vector<std::uint64_t> numbers;
            for (const MemberRow& row : all) {
                numbers.push_back(row.numbers[field]);
            }
            return numbers;
        };
        if (pb::RowChanges changes = encodeRowChanges(select(oldRows), select(rows));
            changes.rows_size() > 0) {
            *(members.*kWriteFields[field])() = std::move(changes);
        }
    }
    checkRetainedSize(mapper, rows);
    mapper.tables().members = std::move(rows);
    if (members.ByteSizeLong() > 0) {
        *pb.mutable_members() = std::move(members);
    }
    encodeMatrix(mapper, *pb.mutable_matrix(), before.matrix, after.matrix, origins);
    if (pb.matrix().ByteSizeLong() == 0) {
        pb.clear_matrix();
    }
}

void decodeMembersAndMatrix(Mapper& mapper, const pb::StatusDelta& pb, const ClusterStatus& before,
                            ClusterStatus& after) {
    MemberChanges changes;
    const RowOrigins origins = decodeRowOrigins(mapper, pb.members(), before.members, changes);
    chargeRows(mapper, pb.members(), before.members.size());
    if (!mapper.isValid()) {
        return;
    }
    const std::vector<MemberRow>& oldRows = mapper.tables().members;
    std::vector<MemberRow> rows = reorderRows(oldRows, origins);
    for (std::size_t field = 0; field < MemberRow::FieldCount; ++field) {
        decodeRowChanges(
            mapper, (pb.members().*kReadFields[field])(), rows.size(),
            [&](std::size_t row, std::uint64_t change) { rows[row].numbers[field] += change; });
    }
    std::vector<wire::IdentityRef> identities =
        decodeIdentities(mapper, rows, origins, before.members, changes);
    if (mapper.isValid()) {
        decodeMatrix(mapper, pb.matrix(), before.matrix, after.matrix, origins, changes);
    }

    const std::size_t responders = after.matrix.responderCount();
    const auto hasSameEvaluation = [](const MemberRow& a, const MemberRow& b) {
        return std::equal(a.numbers.begin() + MemberRow::Evaluation, a.numbers.end(),
                          b.numbers.begin() + MemberRow::Evaluation);
    };
    if (!changes.inserted.empty() || !changes.removed.empty()) {
        after.members = {};
        after.members.grow(rows.size());
    }
    after.counts = {};
    for (std::size_t row = 0; row < rows.size() && mapper.isValid(); ++row) {
        const std::size_t old = origins[row];
        base::Ref<NodeEvaluation> shared;
        if (old != kNewRow && hasSameEvaluation(rows[row], oldRows[old]) &&
            responders == before.matrix.responderCount()) {
            shared = before.members[old].evaluation();
        } else if (row > 0 && hasSameEvaluation(rows[row], rows[row - 1])) {
            shared = after.members[row - 1].evaluation();
            rows[row].bytes = 0;
        } else {
            NodeEvaluation evaluation;
            if (old != kNewRow && oldRows[old].bytes > 0 &&
                rows[row].numbers[MemberRow::Evaluation] ==
                    oldRows[old].numbers[MemberRow::Evaluation]) {
                mapper.charge(oldRows[old].bytes);
                evaluation = *before.members[old].evaluation();
            } else {
                mapEvaluation(mapper, rows[row], evaluation);
            }
            readVolatileFields(mapper, rows[row], responders, evaluation);
            shared = base::Ref<NodeEvaluation>::make(std::move(evaluation));
        }
        after.counts.add(shared->nodeVerdict);
        if (MemberStatus member(std::move(identities[row]), std::move(shared));
            after.members[row] != member) {
            mapper.charge(sizeof(MemberStatus));
            after.members.edit(row) = std::move(member);
        }
    }
    checkRetainedSize(mapper, rows);
    mapper.tables().members = std::move(rows);
}

}  // namespace swimscope::recording::codec
