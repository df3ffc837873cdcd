#include "engine/diagnosis/evidence.h"

#include <algorithm>
#include <iterator>

#include "engine/diagnosis/places.h"
#include "engine/diagnosis/wording.h"
#include "engine/swim/transition.h"

namespace swimscope::diagnosis {

namespace {

/// One lost answer is none; two in a row are, where somebody looks again.
constexpr std::uint32_t kFailures = 2;
constexpr base::Duration kFailingFor = std::chrono::seconds(5);

class Collector {
public:
    explicit Collector(const Evidence& evidence)
        : m_evidence(evidence), m_situation(evidence.situation) {}

    std::vector<Symptom> collect() {
        for (std::size_t witness = 0; witness < m_situation.witnesses(); ++witness) {
            const auto row = m_situation.opinions().findMember(m_situation.name(witness));
            m_guests += row && m_situation.status(*row).swimscope() ? 1 : 0;
        }
        for (const std::size_t member : m_situation.notable()) {
            m_member = member;
            const MemberStatus& status = m_situation.status(m_member);
            if (!status.swimscope()) {
                heldByOthers(status);
                ofContact(status);
            }
        }
        for (const Finding& link : m_evidence.badLinks) {
            m_all.push_back({SymptomKind::Unlinked, link.nodes.front(),
                             link.nodes.size() > 1 ? link.nodes[1] : std::string(), link.text,
                             link.since});
        }
        return std::move(m_all);
    }

private:
    void heldByOthers(const MemberStatus& status) {
        const Tally tally = m_situation.opinions().tally(m_member);
        const bool left = status.verdict() == Verdict::Left && !status.judgement().disputed;
        if (left || (tally.alive == tally.all() && tally.all() > 0) || onlyGuestsDeny(tally)) {
            return gossip(status);
        }
        if (tally.listed() == 0) {
            return forgotten(status);
        }
        // A doubt about somebody who answers speaks of the one who has it as well.
        const std::string by = m_situation.answers(m_member)
                                   ? m_evidence.accusations.beganWith(m_situation, m_member)
                                   : std::string();
        if (tally.dead > 0) {
            add(SymptomKind::HeldDead,
                status.incarnation() == swim::kLastIncarnation
                    ? sentence("{0} is held dead by {1} of {2} at the highest incarnation there "
                               "is: no refutation is possible",
                               status.name(), tally.dead, observers(tally.all()))
                    : sentence("{0} is held dead by {1} of {2}", status.name(), tally.dead,
                               observers(tally.all())),
                doubts()[m_member].dead, by);
        }
        if (tally.suspect > 0) {
            add(SymptomKind::HeldSuspect,
                sentence("{0} is suspected by {1} of {2}", status.name(), tally.suspect,
                         observers(tally.all())),
                doubts()[m_member].suspect, by);
        } else if (tally.dead == 0) {
            gossip(status);
        }
        if (tally.dead == 0 && tally.left + tally.absent > 0) {
            const Sides sides = m_situation.sides(m_member);
            leftAndAnswers(status, sides);
            missing(status, sides);
        }
    }

    /// Our own nodes come and go, and what they have not learnt yet is nobody's trouble.
    bool onlyGuestsDeny(const Tally& tally) const {
        const std::size_t denials = tally.all() - tally.alive;
        if (m_guests == 0 || denials > m_guests || tally.alive == 0) {
            return false;
        }
        const Sides sides = m_situation.sides(m_member);
        const auto isGuest = [this](std::size_t witness) {
            const auto row = m_situation.opinions().findMember(m_situation.name(witness));
            return row && m_situation.status(*row).swimscope();
        };
        return std::all_of(sides.dead.begin(), sides.dead.end(), isGuest) &&
               std::all_of(sides.suspect.begin(), sides.suspect.end(), isGuest) &&
               std::all_of(sides.left.begin(), sides.left.end(), isGuest) &&
               std::all_of(sides.absent.begin(), sides.absent.end(), isGuest);
    }

    /// Its own table came after they had called it left for longer than news travels.
    void leftAndAnswers(const MemberStatus& status, const Sides& sides) {
        if (sides.left.empty() || !sides.dead.empty() || !m_situation.answers(m_member)) {
            return;
        }
        // Whose table is from before it came back has not been asked about it.
        const auto own = m_situation.find(status.name());
        base::Instant back = own ? m_situation.since(m_member, *own) : base::Instant{};
        if (!status.past()->absences.empty()) {
            back = std::max(back, status.past()->absences.back().until);
        }
        back += m_situation.settle();
        std::vector<std::size_t> asked;
        std::copy_if(
            sides.left.begin(), sides.left.end(), std::back_inserter(asked),
            [&](std::size_t witness) { return m_situation.view(witness).askedAt >= back; });
        const MemberContact* contact = m_situation.contacts().find(status.name());
        const base::Instant first = earliest(sides.left);
        const base::Instant due = first + m_situation.settle();
        if (asked.empty() || !contact || !contact->read || *contact->read < due) {
            return m_situation.wait(std::max(due, back));
        }
        add(SymptomKind::HeldDead,
            sentence("{0} answers us, and has left for {1} of {2}", status.name(), asked.size(),
                     observers(sides.all())),
            first);
    }

    void forgotten(const MemberStatus& status) {
        // One look cannot tell it from somebody who has just come.
        const base::Instant due =
            status.past()->deniedSince.value_or(m_situation.now()) + m_situation.settle();
        if (status.past()->deniedSince && m_situation.once() && m_situation.now() < due) {
            m_situation.wait(due);
        } else if (status.past()->deniedSince) {
            add(SymptomKind::Missing,
                sentence("{0} answers us, and nobody else lists it", status.name()),
                *status.past()->deniedSince);
        }
        if (status.verdict() != Verdict::Dead) {
            return;
        }
        add(SymptomKind::Forgotten,
            status.serfStatus() == "failed"
                ? sentence("{0} failed, and the cluster's tables have forgotten it", status.name())
                : sentence("{0} was a member, and nobody lists it any more", status.name()),
            status.since());
    }

    /// Somebody suspects it by gossip's words, and no table shows it yet.
    void gossip(const MemberStatus& status) {
        if (!m_evidence.accusations.stillHeard(m_situation, status.name())) {
            return;
        }
        const std::vector<std::string> accusers = m_evidence.accusations.accusers(status.name());
        if (!accusers.empty()) {
            base::Instant first = m_situation.now();
            for (const Accusation& one : m_evidence.accusations.standing(status.name())) {
                first = std::min(first, one.at);
            }
            add(SymptomKind::HeldSuspect,
                sentence("{0} is suspected by {1}, as gossip has it", status.name(),
                         listed(accusers)),
                first);
        }
    }

    void missing(const MemberStatus& status, const Sides& sides) {
        if (sides.absent.empty() || sides.alive.empty() || !sides.dead.empty() ||
            !sides.left.empty()) {
            return;
        }
        // Who looks once does not wait for table exchanges, only for gossip.
        const base::Duration patience =
            m_situation.once() ? m_situation.settle() : m_situation.repair();
        std::vector<std::size_t> without;
        for (const std::size_t witness : sides.absent) {
            if (m_situation.settled(m_member, witness, sides.alive, patience)) {
                without.push_back(witness);
            }
        }
        // Whom we call dead is missed, whoever has just begun to list it.
        if (without.empty() && status.verdict() == Verdict::Dead && sides.dead.empty()) {
            without = sides.absent;
        }
        if (!without.empty()) {
            add(SymptomKind::Missing,
                plural(without.size(), "{0} is missing at {1} of {2}: {3} does not list it",
                       "{0} is missing at {1} of {2}: {3} do not list it", status.name(),
                       without.size(), observers(sides.all()), listed(m_situation.names(without))),
                earliest(without),
                without.size() == 1 ? m_situation.name(without.front()) : std::string());
        }
    }

    void ofContact(const MemberStatus& status) {
        const MemberContact* contact = m_situation.contacts().find(status.name());
        if (!contact || status.verdict() == Verdict::Left) {
            return;
        }
        // What failed before it came back says nothing of now.
        if (contact->failing() && (m_situation.once() || contact->failedLast >= status.since())) {
            const bool sure = m_situation.once() ||
                              (contact->failures >= kFailures &&
                               m_situation.now() >= *contact->failedSince + kFailingFor) ||
                              contact->how == watch::NoAnswer::Refused ||
                              contact->how == watch::NoAnswer::Forbidden ||
                              contact->how == watch::NoAnswer::NoNetwork;
            if (sure) {
                add(SymptomKind::Unread,
                    sentence("{0} at {1} could not be read: {2}", status.name(),
                             contact->address.toString(), contact->why),
                    *contact->failedSince);
            }
        }
        refutations(status);
        const bool streamsOnly = contact->takesStreamsOnly();
        if (contact->failing() || contact->misplaced() ||
            (!streamsOnly && !contact->losesPings()) ||
            sharesPlace(m_situation, m_evidence.names, m_member)) {
            return;
        }
        if (streamsOnly) {
            add(SymptomKind::NoAck,
                sentence("{0} pings to {1} in a row were lost", contact->lostInARow, status.name()),
                contact->lostSince.value_or(*contact->readUnpinged));
        } else {
            add(SymptomKind::LosesPings,
                sentence("pings to {0} are lost now and then", status.name()), m_situation.now());
        }
    }

    void refutations(const MemberStatus& status) {
        if (m_situation.flaps(m_member) && !m_situation.someLosePings()) {
            const auto doubters = m_evidence.accusations.doubters(status.name());
            add(SymptomKind::Refutes,
                sentence("others lost {0} and found it again, {1} times", status.name(),
                         m_situation.returns(m_member)),
                status.past()->refutations.empty() ? status.past()->denials.front().from
                                                   : status.past()->refutations.front(),
                doubters.size() == 1 ? *doubters.begin() : std::string());
        }
    }

    /// Since when somebody has held each member dead, or suspect.
    struct Doubts {
        base::Instant dead = base::Instant::max();
        base::Instant suspect = base::Instant::max();
    };
    /// Read for all at once and table by table: that is how they lie in memory.
    const std::vector<Doubts>& doubts() {
        if (!m_doubts.empty()) {
            return m_doubts;
        }
        m_doubts.resize(m_situation.members());
        std::vector<std::size_t> doubted;
        for (const std::size_t member : m_situation.notable()) {
            const Tally tally = m_situation.opinions().tally(member);
            if (tally.dead + tally.suspect > 0) {
                doubted.push_back(member);
            }
        }
        for (std::size_t witness = 0; witness < m_situation.witnesses(); ++witness) {
            const auto own = m_situation.opinions().findMember(m_situation.name(witness));
            const OpinionTable::Voice voice = m_situation.voice(witness);
            for (const std::size_t member : doubted) {
                const auto held = voice.held(member);
                if (member == own ||
                    (held != watch::Belief::Dead && held != watch::Belief::Suspect)) {
                    continue;
                }
                base::Instant& first =
                    held == watch::Belief::Dead ? m_doubts[member].dead : m_doubts[member].suspect;
                first = std::min(first, voice.since(member));
            }
        }
        return m_doubts;
    }

    base::Instant earliest(const std::vector<std::size_t>& witnesses) const {
        base::Instant first = m_situation.now();
        for (const std::size_t witness : witnesses) {
            first = std::min(first, m_situation.since(m_member, witness));
        }
        return first;
    }

    void add(SymptomKind kind, base::Sentence text, base::Instant since, std::string other = {}) {
        m_all.push_back({kind, std::string(m_situation.member(m_member)), std::move(other),
                         std::move(text), since});
    }

    const Evidence& m_evidence;
    const Situation& m_situation;
    std::size_t m_member = 0;
    /// Observers that are nodes of ours.
    std::size_t m_guests = 0;
    std::vector<Doubts> m_doubts;
    std::vector<Symptom> m_all;
};

}  // namespace

std::vector<Symptom> collectSymptoms(const Evidence& evidence) {
    return Collector(evidence).collect();
}

}  // namespace swimscope::diagnosis
