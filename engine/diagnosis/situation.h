#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "engine/diagnosis/census.h"
#include "engine/diagnosis/cluster_status.h"
#include "engine/diagnosis/member_contacts.h"
#include "engine/diagnosis/member_traits.h"
#include "engine/diagnosis/opinion_table.h"
#include "engine/diagnosis/rhythm.h"

namespace swimscope::diagnosis {

class MemberBook;

/// How the witnesses hold one member: their numbers, in order. The member's own word is apart.
struct Sides {
    std::vector<std::size_t> alive;
    std::vector<std::size_t> suspect;
    std::vector<std::size_t> dead;
    std::vector<std::size_t> left;
    /// Whole answers that do not list it.
    std::vector<std::size_t> absent;
    /// The member answers us itself, and holds this about itself.
    const watch::Row* own = nullptr;

    std::size_t listed() const { return alive.size() + suspect.size() + dead.size() + left.size(); }
    std::size_t all() const { return listed() + absent.size(); }
    std::size_t holding() const { return alive.size() + suspect.size(); }
};

/// A moment in which causes are looked for: verdicts, present observers as witnesses, our contacts,
/// how long news travels. One class because each cause asks for all of these, about the same rows.
class Situation {
public:
    /// All borrowed but the rhythm.
    Situation(base::Instant now, const OpinionTable& opinions, const MemberBook& book,
              const MemberContacts& contacts, const Rhythm& rhythm);

    base::Instant now() const { return m_now; }
    /// Nobody looks again by itself.
    bool once() const { return m_rhythm.once(); }
    /// Everybody was asked at least once, so that who is silent here is no accident.
    bool wholeRound() const { return m_rhythm.wholeRound(); }
    const OpinionTable& opinions() const { return m_opinions; }
    const MemberContacts& contacts() const { return m_contacts; }

    std::size_t members() const { return m_members.size(); }
    /// As MemberBook::notable(). Whoever is not among them has no contact with us, no accusers, no
    /// table of its own and no past, and is neither left nor a node of ours that we ask.
    const std::vector<std::size_t>& notable() const { return m_notable; }
    const MemberTraits& traits(std::size_t member) const { return m_traits[member]; }
    const Census& census() const { return m_census; }
    std::string_view member(std::size_t number) const { return m_members[number].name(); }
    const MemberStatus& status(std::size_t member) const { return m_members[member]; }
    Verdict verdict(std::size_t member) const { return traits(member).verdict(); }
    /// It has answered us in this round.
    bool answers(std::size_t member) const;
    /// How often others lost it of late and found it again, though it went on answering us.
    std::int64_t returns(std::size_t member) const;
    /// So often that it is no chance.
    bool flaps(std::size_t member) const;
    /// Somebody loses datagrams; doubts and refutations everywhere follow from that.
    bool someLosePings() const { return m_someLosePings; }

    /// It answers with another of our keys than most do: it may be unable to read the others.
    bool writesWithOtherKey(std::string_view name) const;

    std::size_t witnesses() const { return m_witnesses.size(); }
    const std::string& name(std::size_t witness) const;
    const watch::View& view(std::size_t witness) const;
    /// The witness of that name.
    std::optional<std::size_t> find(std::string_view name) const;
    const watch::Row* row(std::size_t member, std::size_t witness) const;
    /// Nothing when it does not list the member.
    std::optional<watch::Belief> held(std::size_t member, std::size_t witness) const {
        return voice(witness).held(member);
    }
    OpinionTable::Voice voice(std::size_t witness) const {
        return m_opinions.voice(m_witnesses[witness]);
    }
    base::Instant since(std::size_t member, std::size_t witness) const;
    Sides sides(std::size_t member) const;
    std::vector<std::string> names(const std::vector<std::size_t>& witnesses) const;

    /// Gossip needs no longer to reach everybody: memberlist's retransmissions (protocol.md 5.5) at
    /// the slowest gossip interval of its profiles.
    base::Duration settle() const { return m_settle; }
    /// What gossip missed is repaired by table exchanges in about this time.
    base::Duration repair() const { return m_repair; }
    /// Whoever is doubted hears of it and refutes within this.
    static constexpr base::Duration kRefuting = std::chrono::seconds(8);
    static base::Duration settleOf(std::size_t members);
    static base::Duration repairOf(std::size_t members);

    /// The contradiction between a witness and the others about a member cannot be news on its way:
    /// both sides were asked again `patience` after the later of the two words was first seen.
    bool settled(std::size_t member, std::size_t witness, const std::vector<std::size_t>& others,
                 base::Duration patience) const;

    /// Something that differs now is judged when its observers are asked again after `due`. What
    /// takes longer than gossip is left to those who watch anyway.
    void wait(base::Instant due) const;
    /// The last of these moments; nothing when nothing waits.
    std::optional<base::Instant> waiting() const { return m_waiting; }

private:
    base::Instant m_now;
    const OpinionTable& m_opinions;
    const MemberStatuses& m_members;
    const std::vector<std::size_t>& m_notable;
    const std::vector<MemberTraits>& m_traits;
    const Census& m_census;
    const MemberContacts& m_contacts;
    Rhythm m_rhythm;
    /// Columns of the table, in order.
    std::vector<std::size_t> m_witnesses;
    /// By witness: it may know more than it told.
    std::vector<char> m_partial;
    /// The number of the key with which most answer; nothing when all answer in the clear.
    std::optional<std::size_t> m_usualKey;
    bool m_someLosePings = false;
    base::Duration m_settle;
    base::Duration m_repair;
    /// Noted by those who judge and otherwise only read.
    mutable std::optional<base::Instant> m_waiting;
};

}  // namespace swimscope::diagnosis
