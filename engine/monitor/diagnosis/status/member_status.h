#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "engine/common/base/cow_array.h"
#include "engine/common/base/shared.h"
#include "engine/common/base/time.h"
#include "engine/monitor/diagnosis/status/suspicion_record.h"
#include "engine/monitor/diagnosis/status/verdict.h"
#include "engine/monitor/poller/decoded_state.h"
#include "engine/node/app_protocols/event.h"
#include "engine/node/app_protocols/member_role.h"
#include "engine/node/app_protocols/serf/serf_status.h"
#include "engine/node/wire/identity.h"

namespace swimscope::diagnosis {

using app_protocols::SerfStatus;

/// A period in which a member did not respond or was reported dead by all observers.
struct Absence {
    base::Instant from{};
    base::Instant until{};
    /// True if the host refused connections, which shows that the process had exited.
    bool refused = false;
    /// True if the member left gracefully, so the absence was intended.
    bool graceful = false;

    bool operator==(const Absence&) const = default;
};

/// The observed history of a member. It is empty for nearly all members.
struct MemberHistory {
    /// The most recent completed absences, at most kMaxAbsences, and the ongoing one.
    std::vector<Absence> absences;
    std::optional<Absence> currentAbsence;
    /// Times at which the member refuted a suspicion, seen as an incarnation increase without any
    /// other change. At most the last kMaxRefutations.
    std::vector<base::Instant> refutations;
    /// Periods in which the member responded but at least half of its peers did not report it as
    /// alive. `disputes` contains the last kMaxAbsences completed periods. `disputedSince` is the
    /// start of the ongoing period.
    std::vector<Absence> disputes;
    std::optional<base::Instant> disputedSince;
    /// The node that first suspected this member. Empty if the member is not suspected, or was
    /// already suspected when monitoring began.
    std::optional<FirstSuspicion> firstSuspicion;
    /// When the member was first suspected or failed. Kept if the member is then forced to leave.
    /// Empty after a graceful leave, and for a member that is gone while not observed.
    std::optional<base::Instant> failedAt;

    bool operator==(const MemberHistory&) const = default;
};

/// Everything known or derived about a member except its identity. In a large cluster, most members
/// share one instance.
struct NodeEvaluation {
    NodeVerdict nodeVerdict;
    /// When the current verdict began. If `isStartTimeEstimated` is set, this is when the state was
    /// first observed, and it may have begun earlier.
    base::Instant since{};
    bool isStartTimeEstimated = false;
    /// Number of recently fetched member lists, including the member's own, that agree with the
    /// verdict. A list that omits the member agrees with a dead or left verdict, but is in neither
    /// count while other lists have the member and none has it as live.
    std::uint32_t agreeingObserverCount = 0;
    /// Number of observers whose member list is recent enough to count toward the verdict. Zero for
    /// a member that is known only from the history.
    std::uint32_t observerCount = 0;
    /// Responding observers that report the member suspect or dead, and the suspecters named in
    /// gossip. At most kMaxNamedSuspecters.
    std::vector<std::string> suspectedBy;
    base::Shared<MemberHistory> history;
    std::uint32_t incarnation = 0;
    /// True if any member list has ever included the member. If false, the member is known only
    /// from application state, such as Serf's, or from an earlier run. Its identity then has a
    /// name, and what a poll or a lookup has revealed.
    bool wasEverListed = false;
    base::Shared<app_protocols::MemberRole> role;
    /// The user has acknowledged that the node is dead. The verdict is not affected.
    bool isAcknowledged = false;
    /// True for a Swimscope node in another program's cluster; see app_protocols::ClusterRole. Such
    /// a node is never reported as faulty.
    bool isVisitor = false;
    /// The status in Serf's member list, if there is one.
    std::optional<SerfStatus> serfStatus;
    /// Tags that only the product can read, such as the member's entries in hash rings.
    base::Shared<app_protocols::Tags> productTags;
    /// True if the member runs a registered instance; see InstanceRegistry.
    bool isRegistered = false;
    /// Parts of the member's application state that Swimscope cannot decode.
    std::vector<poller::UndecodedPart> undecodedParts;
    /// When the member joined. Empty if it was already there when monitoring began.
    std::optional<base::Instant> joinedAt;
    /// Time since which no responding observer has listed the member.
    std::optional<base::Instant> reapedSince;
    /// True if the member was already unlisted when first observed, so it may have been reaped
    /// before `reapedSince`.
    bool isReapTimeEstimated = false;
    /// Time of the member's last response of any kind.
    std::optional<base::Instant> lastResponse;
    /// Fraction of UDP pings that were lost, from 0 to 1. Empty until there are enough pings.
    std::optional<double> lossRate;
    /// Number of times that the member has recovered from suspect or dead since monitoring began.
    std::uint32_t flapCount = 0;
    /// Failed probes between this member and its peers up to this time are not reported as broken
    /// links, because the member or this host was down.
    std::optional<base::Instant> linkFailureCutoff;

    Verdict verdict() const { return nodeVerdict.verdict; }
    bool operator==(const NodeEvaluation&) const;
};

/// The identity and evaluation of one member. A member is kept until it has left or was replaced,
/// even if no observer lists it. The object holds just two references to immutable data.
class MemberStatus {
public:
    /// Creates an empty placeholder. Only identity() and evaluation() may be called on it.
    MemberStatus() = default;
    MemberStatus(wire::IdentityRef identity, base::Ref<NodeEvaluation> evaluation)
        : m_identity(std::move(identity)), m_evaluation(std::move(evaluation)) {}
    MemberStatus(wire::IdentityRef identity, NodeEvaluation evaluation);

    /// Returns the newest identity that any observer reports.
    const wire::IdentityRef& identity() const { return m_identity; }
    /// Returns the node name, or the address as text if the node is unidentified.
    std::string_view name() const { return m_identity->name(); }
    base::Endpoint address() const { return m_identity->address(); }

    const base::Ref<NodeEvaluation>& evaluation() const { return m_evaluation; }
    Verdict verdict() const { return m_evaluation->verdict(); }
    const NodeVerdict& nodeVerdict() const { return m_evaluation->nodeVerdict; }
    base::Instant verdictSince() const { return m_evaluation->since; }
    bool isStartTimeEstimated() const { return m_evaluation->isStartTimeEstimated; }
    std::uint32_t agreeingObserverCount() const { return m_evaluation->agreeingObserverCount; }
    std::uint32_t observerCount() const { return m_evaluation->observerCount; }
    const std::vector<std::string>& suspectedBy() const { return m_evaluation->suspectedBy; }
    const base::Shared<MemberHistory>& history() const { return m_evaluation->history; }
    std::uint32_t incarnation() const { return m_evaluation->incarnation; }
    bool wasEverListed() const { return m_evaluation->wasEverListed; }
    const base::Shared<app_protocols::MemberRole>& role() const { return m_evaluation->role; }
    bool isAcknowledged() const { return m_evaluation->isAcknowledged; }
    bool isVisitor() const { return m_evaluation->isVisitor; }
    /// Returns true for a visitor, and for a Swimscope node in a Swimscope cluster.
    bool runsSwimscope() const { return isVisitor() || role()->isSwimscope; }
    std::optional<SerfStatus> serfStatus() const { return m_evaluation->serfStatus; }
    const base::Shared<app_protocols::Tags>& productTags() const {
        return m_evaluation->productTags;
    }
    bool isRegistered() const { return m_evaluation->isRegistered; }
    const std::optional<base::Instant>& joinedAt() const { return m_evaluation->joinedAt; }
    const std::optional<base::Instant>& reapedSince() const { return m_evaluation->reapedSince; }
    bool isReapTimeEstimated() const { return m_evaluation->isReapTimeEstimated; }
    const std::optional<base::Instant>& lastResponseTime() const {
        return m_evaluation->lastResponse;
    }
    const std::optional<double>& lossRate() const { return m_evaluation->lossRate; }
    std::uint32_t flapCount() const { return m_evaluation->flapCount; }

    /// Returns true if the member failed and was then forced to leave, by force-leave or autopilot.
    /// Gossip shows only the leave, so this is false unless the failure was observed.
    bool wasRemoved() const {
        return verdict() == Verdict::Left && history()->failedAt && serfStatus();
    }
    /// Returns true if the member is dead and its address is unknown. This happens when memberlist
    /// has reaped the node and only the application, such as Serf, still lists its name.
    bool isDeadWithoutAddress() const {
        return verdict() == Verdict::Dead && m_identity->ipBytes().empty();
    }
    /// Returns true if the member was restored from an earlier run, has not responded since, and no
    /// observer has listed it in any way. Acknowledging such a member removes it.
    bool isOnlyInHistory() const {
        const bool isUnreported = observerCount() == 0 && incarnation() == 0 && !serfStatus();
        return reapedSince() && isUnreported && verdict() != Verdict::Unknown;
    }
    /// Returns true if the member was alive before a gap in the observation, and nothing has
    /// listed it since. It may have left or failed.
    bool isGoneUnobserved() const {
        const bool isUnlisted = verdict() == Verdict::Dead && reapedSince() && !serfStatus();
        return isUnlisted && isStartTimeEstimated() && !history()->failedAt;
    }
    /// Compares the references, not the values. An unchanged member keeps the same references.
    bool operator==(const MemberStatus&) const = default;

private:
    wire::IdentityRef m_identity;
    base::Ref<NodeEvaluation> m_evaluation;
};
using MemberStatuses = base::CowArray<MemberStatus, 64>;

}  // namespace swimscope::diagnosis
