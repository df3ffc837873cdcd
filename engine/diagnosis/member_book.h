#pragma once

#include <array>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "engine/diagnosis/accusations.h"
#include "engine/diagnosis/census.h"
#include "engine/diagnosis/cluster_status.h"
#include "engine/diagnosis/member_contacts.h"
#include "engine/diagnosis/member_traits.h"
#include "engine/diagnosis/opinion_table.h"
#include "engine/diagnosis/own_remains.h"
#include "engine/diagnosis/ring_places.h"
#include "engine/diagnosis/serf_lists.h"

namespace swimscope::diagnosis {

/// What the state that a member keeps for its application tells of that member.
struct StateFacts {
    /// "Alertmanager" or "Grafana", whose metadata says nothing.
    std::string product;
    std::vector<dialect::UnreadPart> unread;
};
/// By observer, where there are any.
using StatesRead = std::map<std::string, StateFacts, std::less<>>;

/// What every member is and was: makes the verdicts of a moment, and tells what became of whom.
/// Whoever was ever seen has a row until it has left and is listed nowhere. It is
/// one class because each verdict rests on all that was known of the same row before.
class MemberBook {
public:
    /// What parts the observers.
    enum class Seam : std::uint8_t { None, Split, SeveralClusters };
    /// All of one moment.
    struct Sources {
        base::Instant now;
        /// An answer of before this counts no longer.
        base::Instant presentFrom;
        const OpinionTable& opinions;
        const MemberContacts& contacts;
        const Accusations& accusations;
        const SerfLists::Standings& serf;
        bool serfKnown = false;
        const RingPlaces& rings;
        const StatesRead& states;
        /// Somebody goes on asking, and has asked everybody once: from then on whoever is new has
        /// come.
        bool asksAgain = false;
        bool wholeRound = false;
        /// Our own node; "" when we have not joined.
        const std::string& self;
        const OwnRemains& remains;
        /// Observers are in groups: what they deny of each other is settled.
        Seam seam = Seam::None;
    };

    MemberBook() = default;
    /// Of members that somebody else has judged, one for each row of a table: all are notable.
    explicit MemberBook(MemberStatuses judged);

    /// One status for each row of the table, in its order.
    const MemberStatuses& judge(const Sources& sources);
    const MemberStatuses& members() const { return m_members; }
    /// Rows, in order, of whom anything is known but their record and that all who can tell hold
    /// them alive: hardly anybody of a large cluster whose members were not asked themselves.
    const std::vector<std::size_t>& notable() const { return m_notable; }
    /// Of each row.
    const std::vector<MemberTraits>& traits() const { return m_traits; }
    const Census& census() const { return *m_census; }
    /// Who was there, when that was one member; "" otherwise.
    std::string onlyOneAt(const base::Endpoint& address) const;
    /// What happened in the last judge().
    std::vector<Change> takeChanges();
    /// Rows that nobody needs any more.
    std::vector<std::string> takeGone() { return std::exchange(m_gone, {}); }
    /// Its row is gone.
    void forget(const std::string& member);

    /// See ClusterRecord::acknowledge().
    bool acknowledge(std::string_view member, bool acknowledged);
    /// One that was known at an earlier start; `since` may lie before the clock of this run began.
    void restore(MemberStatus status);

private:
    /// What the verdicts about calm members depend on beside the tables.
    struct Frame {
        std::string self;
        bool asksAgain = false;
        bool wholeRound = false;
        bool serfKnown = false;
        bool begun = false;

        bool operator==(const Frame&) const = default;
    };
    /// What is kept of a member beside its status, and is shown to nobody.
    struct Memory {
        /// While its verdict is unknown: the last assessment in which it was known.
        base::Ref<Assessment> known;
        /// Its status counts no more: if it keeps its row, it begins anew.
        bool forgotten = false;
        /// Since when its witnesses contradict each other.
        std::optional<base::Instant> contradictedSince;
        /// Serf's lists had it as failed; and since when none has it any more.
        bool failedForSerf = false;
        std::optional<base::Instant> unrememberedSince;
        /// Some of them held it dead or left, and do not merely miss it.
        bool denied = false;
        bool acknowledged = false;
        /// Of the last look, in the last frame: as isCalm().
        bool calm = false;
        /// Since when its verdict is known without a gap: a change is seen as it happens from then
        /// on.
        std::optional<base::Instant> watchedFrom;

        bool operator==(const Memory&) const = default;
    };
    /// A member that a look has just found calm, and its memory before: nothing if it is new.
    struct Precedent {
        std::size_t row = 0;
        base::Ref<Memory> before;
    };
    /// One look at one member.
    struct Look {
        std::size_t row = 0;
        std::string_view name;
        const MemberContact* contact = nullptr;
        /// Nothing when it is new.
        const MemberStatus* before = nullptr;
        /// The last one whose verdict was known, if any.
        base::Ref<Assessment> known;
        Memory memory;
        wire::IdentityRef identity;
        Assessment now;
    };

    /// All who can tell hold it alive, nothing else is known of it, and that was so before: then a
    /// look at it finds what it found before, however late it is. So are nearly all of a large
    /// cluster.
    bool isCalm(const Sources& sources, std::size_t row, const MemberStatus& status) const;
    static bool isUnremembered(const Sources& sources, bool unlisted, Look& look);
    /// Rows of whom anything is known beside what the tables say; some of them twice.
    static std::vector<std::size_t> spokenOf(const Sources& sources);
    void follow(const MemberNames& names);
    void placeRestored(const OpinionTable& opinions);
    std::optional<std::size_t> rowOf(std::string_view member) const;
    bool isNotable(std::size_t row) const;
    /// Only `judged` may have become or ceased to be notable.
    void followNotable(const std::vector<std::size_t>& judged);
    void judgeAll(const Sources& sources, bool sameFrame);
    void judge(const Sources& sources, std::size_t row);
    /// Gives a member what a look found of another one; false when a look could find otherwise.
    bool judgeAs(const Sources& sources, std::size_t row, const Precedent& precedent);
    Look begin(const Sources& sources, std::size_t row) const;
    void assess(const Sources& sources, Look& look);
    void followEnd(const Sources& sources, Look& look);
    base::Ref<Assessment> shared(Assessment assessment);
    void setStatus(std::size_t row, MemberStatus status);
    bool isNews(const Sources& sources, const MemberStatus* before) const;
    /// What is so now may have been so before anybody could see it.
    bool foundSo(base::Instant now, const Look& look) const;
    Testimony hear(const Sources& sources, Look& look) const;
    void identify(const watch::Row* newest, Look& look);
    void countVoices(const Sources& sources, const Testimony& testimony, Look& look) const;
    static void followAbsence(const Sources& sources, const Look& look, MemberPast& past);
    static void followLinks(Look& look);
    void followDenial(const Sources& sources, const Tally& tally, const Look& look,
                      MemberPast& past) const;
    void tell(base::Instant at, const Look& look, const MemberStatus& now);
    void tellArrival(base::Instant at, const MemberStatus& now);
    void tellVerdict(Verdict before, const MemberStatus& now);
    void tellIdentity(base::Instant at, const wire::Identity& before, const wire::Identity& now);
    void add(Change::Kind kind, Severity severity, base::Instant at, std::string_view node,
             base::Sentence text);

    /// In the order of names.
    MemberStatuses m_members;
    std::vector<base::Ref<Memory>> m_memories;
    /// Until the table has rows for them.
    std::vector<MemberStatus> m_restored;
    /// What was made last, for the next member that has the same.
    std::array<base::Ref<Assessment>, 64> m_lastAssessments;
    base::Ref<Memory> m_lastMemory;
    /// Rows that were not calm at the last look, and what OpinionTable::changes() was then.
    std::vector<std::size_t> m_restless;
    std::optional<std::uint64_t> m_tablesSeen;
    std::vector<std::size_t> m_notable;
    std::vector<MemberTraits> m_traits;
    /// Of m_traits; nothing only during judge().
    std::optional<Census> m_census = Census(m_traits);
    TraitsReader m_reader;
    /// The metadata that was read last, and what it says: many members have the same.
    wire::IdentityRef m_described;
    base::Shared<dialect::MemberRole> m_role;
    /// Who is present, and what it says: during judge().
    std::vector<std::pair<const std::string*, OpinionTable::Voice>> m_voices;
    /// By row, as spokenOf(): during judge().
    std::vector<bool> m_spokenOf;
    Frame m_frame;
    std::vector<Change> m_changes;
    std::vector<std::string> m_gone;
    /// Everybody who was there at the beginning is known.
    bool m_begun = false;
};

}  // namespace swimscope::diagnosis
