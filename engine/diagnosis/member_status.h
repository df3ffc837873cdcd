#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "engine/apps/event.h"
#include "engine/apps/member_role.h"
#include "engine/apps/user_state.h"
#include "engine/base/cow_array.h"
#include "engine/base/shared.h"
#include "engine/base/time.h"
#include "engine/diagnosis/state/verdict.h"
#include "engine/diagnosis/suspicion_record.h"
#include "engine/wire/identity.h"

namespace swimscope::diagnosis {

/// A time in which a member did not answer, or was dead for all.
struct Absence {
    base::Instant from{};
    base::Instant until{};
    /// Its host was there, and its port was closed: the process was gone.
    bool refused = false;
    /// It said goodbye before, so that somebody wanted it.
    bool graceful = false;

    bool operator==(const Absence&) const = default;
};

/// What a member went through, as far as we saw it: nearly all of a cluster have nothing of it.
struct MemberHistory {
    /// The last ones that are over, at most kMaxAbsences; and the one that lasts.
    std::vector<Absence> absences;
    std::optional<Absence> currentAbsence;
    /// When it raised its incarnation though nothing about it changed: it refuted a doubt. The last
    /// ones, at most kMaxRefutations.
    std::vector<base::Instant> refutations;
    /// Times in which it answered us, and half of the others or more did not hold it alive: the
    /// last ones that are over, at most kMaxAbsences, and since when one lasts.
    std::vector<Absence> disputes;
    std::optional<base::Instant> disputedSince;
    /// Who was the first to doubt it, as far as we saw it happen; nothing when nobody doubts it, or
    /// when it was so before anybody was asked.
    std::optional<FirstSuspicion> firstSuspicion;

    bool operator==(const MemberHistory&) const = default;
};

/// All that is known and concluded of a member beside who it is. Of a large cluster most members
/// have the same, and share it.
struct NodeEvaluation {
    NodeVerdict nodeVerdict;
    /// Since when the verdict is this; `sinceIsUpperBound` when it was so already as we first could
    /// see it, so that only the latest possible beginning is known.
    base::Instant since{};
    bool sinceIsUpperBound = false;
    /// Present witnesses, the member itself among them, that say what the verdict says.
    std::uint32_t agreeing = 0;
    /// All present witnesses: members whose table is new enough to count (Analyzer). One that
    /// does not list the member agrees that it is dead or has left.
    std::uint32_t voters = 0;
    /// Present members that hold it suspect or dead, and those that gossip names as its accusers;
    /// at most kMaxNamedSuspecters.
    std::vector<std::string> suspectedBy;
    base::Shared<MemberHistory> history;
    std::uint32_t incarnation = 0;
    /// A table has listed it. If not, only an application's list names it, or an earlier start knew
    /// it: its identity then holds a name, and at most an address.
    bool hasRecord = false;
    base::Shared<apps::MemberRole> role;
    /// The user has acknowledged that the node is dead. The verdict is not affected.
    bool acknowledged = false;
    /// Another node of ours: never a finding.
    bool isSwimscope = false;
    /// What Serf's own list says: "alive", "leaving", "left", "failed"; "" where there is none.
    std::string_view serfStatus;
    /// Its places in the rings of Loki, Mimir, Tempo and Cortex, as RingMembership has them.
    base::Shared<apps::Tags> ring;
    /// What its application's state holds that nobody here can show.
    std::vector<apps::UndecodedPart> undecodedParts;
    /// It was not there when we began to look.
    std::optional<base::Instant> joinedAt;
    /// No present table lists it any more, since then.
    std::optional<base::Instant> reapedSince;
    /// As sinceIsUpperBound, of `forgottenSince`.
    bool reapedSinceIsUpperBound = false;
    /// The last time that it answered us in any way.
    std::optional<base::Instant> lastResponse;
    /// Of our pings by datagram, the share without an answer, 0 to 1; nothing before enough pings.
    std::optional<double> loss;
    /// How often it came back from suspect or dead since the record began.
    std::uint32_t flaps = 0;
    /// It or we were away: a link of it that failed until then, or before, says nothing of now.
    std::optional<base::Instant> linksValidFrom;

    Verdict verdict() const { return nodeVerdict.verdict; }
    bool operator==(const NodeEvaluation&) const;
};

/// One member, whoever still lists it. A member that was ever seen stays until it has left or was
/// replaced. Two words, which refer to what never changes; it is one class because
/// it only reads them.
class MemberStatus {
public:
    /// A row that is not filled yet; nothing may be asked of it but identity() and evaluation().
    MemberStatus() = default;
    MemberStatus(wire::IdentityRef identity, base::Ref<NodeEvaluation> evaluation)
        : m_identity(std::move(identity)), m_evaluation(std::move(evaluation)) {}
    MemberStatus(wire::IdentityRef identity, NodeEvaluation evaluation);

    /// The newest that anybody holds.
    const wire::IdentityRef& identity() const { return m_identity; }
    /// Its address as text while nobody could tell who answers there.
    std::string_view name() const { return m_identity->name(); }
    base::Endpoint address() const { return m_identity->address(); }

    const base::Ref<NodeEvaluation>& evaluation() const { return m_evaluation; }
    Verdict verdict() const { return m_evaluation->verdict(); }
    const NodeVerdict& nodeVerdict() const { return m_evaluation->nodeVerdict; }
    base::Instant since() const { return m_evaluation->since; }
    bool sinceIsUpperBound() const { return m_evaluation->sinceIsUpperBound; }
    std::uint32_t agreeing() const { return m_evaluation->agreeing; }
    std::uint32_t voters() const { return m_evaluation->voters; }
    const std::vector<std::string>& suspectedBy() const { return m_evaluation->suspectedBy; }
    const base::Shared<MemberHistory>& history() const { return m_evaluation->history; }
    std::uint32_t incarnation() const { return m_evaluation->incarnation; }
    bool hasRecord() const { return m_evaluation->hasRecord; }
    const base::Shared<apps::MemberRole>& role() const { return m_evaluation->role; }
    bool acknowledged() const { return m_evaluation->acknowledged; }
    bool isSwimscope() const { return m_evaluation->isSwimscope; }
    std::string_view serfStatus() const { return m_evaluation->serfStatus; }
    const base::Shared<apps::Tags>& ring() const { return m_evaluation->ring; }
    const std::vector<apps::UndecodedPart>& undecodedParts() const {
        return m_evaluation->undecodedParts;
    }
    const std::optional<base::Instant>& joinedAt() const { return m_evaluation->joinedAt; }
    const std::optional<base::Instant>& reapedSince() const { return m_evaluation->reapedSince; }
    bool reapedSinceIsUpperBound() const { return m_evaluation->reapedSinceIsUpperBound; }
    const std::optional<base::Instant>& lastResponse() const { return m_evaluation->lastResponse; }
    const std::optional<double>& loss() const { return m_evaluation->loss; }
    std::uint32_t flaps() const { return m_evaluation->flaps; }
    const std::optional<base::Instant>& linksValidFrom() const {
        return m_evaluation->linksValidFrom;
    }

    /// Gone, and no table has its address: only an application's list remembers its name.
    bool isAddressLost() const {
        return verdict() == Verdict::Dead && m_identity->ipBytes().empty();
    }
    /// It refers to the very same: so does a member of which nothing new is known.
    bool operator==(const MemberStatus&) const = default;

private:
    wire::IdentityRef m_identity;
    base::Ref<NodeEvaluation> m_evaluation;
};
using MemberStatuses = base::CowArray<MemberStatus, 64>;

}  // namespace swimscope::diagnosis
