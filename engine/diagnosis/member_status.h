#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "engine/base/cow_array.h"
#include "engine/base/shared.h"
#include "engine/base/time.h"
#include "engine/diagnosis/accusation.h"
#include "engine/diagnosis/verdict.h"
#include "engine/dialect/event.h"
#include "engine/dialect/member_role.h"
#include "engine/dialect/peek_state.h"
#include "engine/wire/identity.h"

namespace swimscope::diagnosis {

/// A time in which a member did not answer, or was dead for all.
struct Absence {
    base::Instant from{};
    base::Instant until{};
    /// Its host was there, and its port was closed: the process was gone.
    bool refused = false;
    /// It said goodbye before, so that somebody wanted it.
    bool goodbye = false;

    bool operator==(const Absence&) const = default;
};

/// What a member went through, as far as we saw it: nearly all of a cluster have nothing of it.
struct MemberPast {
    /// The last ones that are over, at most kMaxAbsences; and the one that lasts.
    std::vector<Absence> absences;
    std::optional<Absence> away;
    /// When it raised its incarnation though nothing about it changed: it refuted a doubt. The last
    /// ones, at most kMaxRefutations.
    std::vector<base::Instant> refutations;
    /// Times in which it answered us, and half of the others or more did not hold it alive: the
    /// last ones that are over, at most kMaxAbsences, and since when one lasts.
    std::vector<Absence> denials;
    std::optional<base::Instant> deniedSince;
    /// Who was the first to doubt it, as far as we saw it happen; nothing when nobody doubts it, or
    /// when it was so before anybody was asked.
    std::optional<FirstNotice> noticedFirst;

    bool operator==(const MemberPast&) const = default;
};

/// All that is known and concluded of a member beside who it is. Of a large cluster most members
/// have the same, and share it.
struct Assessment {
    Judgement judgement;
    /// Since when the verdict is this; `sinceBefore` when it was so already as we first could see
    /// it, so that only the latest possible beginning is known.
    base::Instant since{};
    bool sinceBefore = false;
    /// Present witnesses, the member itself among them, that say what the verdict says.
    std::uint32_t agree = 0;
    /// All present witnesses: members whose table is new enough to count (ClusterRecord). One that
    /// does not list the member agrees that it is dead or has left.
    std::uint32_t of = 0;
    /// Present members that hold it suspect or dead, and those that gossip names as its accusers;
    /// at most kMaxNamedAccusers.
    std::vector<std::string> accusers;
    base::Shared<MemberPast> past;
    std::uint32_t incarnation = 0;
    /// A table has listed it. If not, only an application's list names it, or an earlier start knew
    /// it: its identity then holds a name, and at most an address.
    bool recorded = false;
    base::Shared<dialect::MemberRole> role;
    /// The user has acknowledged that the node is dead. The verdict is not affected.
    bool acknowledged = false;
    /// Another node of ours: never a finding.
    bool swimscope = false;
    /// What Serf's own list says: "alive", "leaving", "left", "failed"; "" where there is none.
    std::string_view serfStatus;
    /// Its places in the rings of Loki, Mimir, Tempo and Cortex, as RingPlaces has them.
    base::Shared<dialect::Tags> ring;
    /// What its application's state holds that nobody here can show.
    std::vector<dialect::UnreadPart> unreadParts;
    /// It was not there when we began to look.
    std::optional<base::Instant> came;
    /// No present table lists it any more, since then.
    std::optional<base::Instant> forgottenSince;
    /// As sinceBefore, of `forgottenSince`.
    bool forgottenBefore = false;
    /// The last time that it answered us in any way.
    std::optional<base::Instant> lastAnswer;
    /// Of our pings by datagram, the share without an answer, 0 to 1; nothing before enough pings.
    std::optional<double> loss;
    /// How often it came back from suspect or dead since the record began.
    std::uint32_t flaps = 0;
    /// It or we were away: a link of it that failed until then, or before, says nothing of now.
    std::optional<base::Instant> linksFrom;

    Verdict verdict() const { return judgement.verdict; }
    bool operator==(const Assessment&) const;
};

/// One member, whoever still lists it. A member that was ever seen stays until it has left or was
/// replaced. Two words, which refer to what never changes; it is one class because
/// it only reads them.
class MemberStatus {
public:
    /// A row that is not filled yet; nothing may be asked of it but identity() and assessment().
    MemberStatus() = default;
    MemberStatus(wire::IdentityRef identity, base::Ref<Assessment> assessment)
        : m_identity(std::move(identity)), m_assessment(std::move(assessment)) {}
    MemberStatus(wire::IdentityRef identity, Assessment assessment);

    /// The newest that anybody holds.
    const wire::IdentityRef& identity() const { return m_identity; }
    /// Its address as text while nobody could tell who answers there.
    std::string_view name() const { return m_identity->name(); }
    base::Endpoint address() const { return m_identity->address(); }

    const base::Ref<Assessment>& assessment() const { return m_assessment; }
    Verdict verdict() const { return m_assessment->verdict(); }
    const Judgement& judgement() const { return m_assessment->judgement; }
    base::Instant since() const { return m_assessment->since; }
    bool sinceBefore() const { return m_assessment->sinceBefore; }
    std::uint32_t agree() const { return m_assessment->agree; }
    std::uint32_t of() const { return m_assessment->of; }
    const std::vector<std::string>& accusers() const { return m_assessment->accusers; }
    const base::Shared<MemberPast>& past() const { return m_assessment->past; }
    std::uint32_t incarnation() const { return m_assessment->incarnation; }
    bool recorded() const { return m_assessment->recorded; }
    const base::Shared<dialect::MemberRole>& role() const { return m_assessment->role; }
    bool acknowledged() const { return m_assessment->acknowledged; }
    bool swimscope() const { return m_assessment->swimscope; }
    std::string_view serfStatus() const { return m_assessment->serfStatus; }
    const base::Shared<dialect::Tags>& ring() const { return m_assessment->ring; }
    const std::vector<dialect::UnreadPart>& unreadParts() const {
        return m_assessment->unreadParts;
    }
    const std::optional<base::Instant>& came() const { return m_assessment->came; }
    const std::optional<base::Instant>& forgottenSince() const {
        return m_assessment->forgottenSince;
    }
    bool forgottenBefore() const { return m_assessment->forgottenBefore; }
    const std::optional<base::Instant>& lastAnswer() const { return m_assessment->lastAnswer; }
    const std::optional<double>& loss() const { return m_assessment->loss; }
    std::uint32_t flaps() const { return m_assessment->flaps; }
    const std::optional<base::Instant>& linksFrom() const { return m_assessment->linksFrom; }

    /// Gone, and no table has its address: only an application's list remembers its name.
    bool lost() const { return verdict() == Verdict::Dead && m_identity->ipBytes().empty(); }
    /// It refers to the very same: so does a member of which nothing new is known.
    bool operator==(const MemberStatus&) const = default;

private:
    wire::IdentityRef m_identity;
    base::Ref<Assessment> m_assessment;
};
using MemberStatuses = base::CowArray<MemberStatus, 64>;

}  // namespace swimscope::diagnosis
