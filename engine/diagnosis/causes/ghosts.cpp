#include <algorithm>

#include "engine/diagnosis/causes/causes.h"
#include "engine/diagnosis/finding_ledger.h"
#include "engine/diagnosis/wording.h"
#include "engine/swim/transition.h"

namespace swimscope::diagnosis {

namespace {

using namespace std::chrono_literals;

/// The dead are forgotten after this, at the next end of a probe round (protocol.md 5.7): the WAN
/// profile's time, and a probe interval of the LAN profile for each member.
constexpr base::Duration kDeadKept = 60s;
constexpr base::Duration kProbeInterval = 1s;

std::vector<std::size_t> joined(std::vector<std::size_t> a, const std::vector<std::size_t>& b) {
    a.insert(a.end(), b.begin(), b.end());
    std::sort(a.begin(), a.end());
    return a;
}

struct Ghost {
    const Situation& situation;
    std::size_t member;
    std::string name;
    std::vector<std::size_t> holders;
    std::vector<std::size_t> gone;
    /// The highest incarnation that the others hold it dead or left at; nothing when none lists it.
    std::optional<std::uint32_t> buriedAt;

    std::uint32_t incarnation(std::size_t witness) const {
        return situation.row(member, witness)->incarnation;
    }
    std::size_t strongest() const {
        return *std::max_element(holders.begin(), holders.end(), [this](auto a, auto b) {
            return incarnation(a) < incarnation(b);
        });
    }
    bool wouldReturn() const { return !buriedAt || incarnation(strongest()) > *buriedAt; }
};

std::optional<std::uint32_t> highest(const Situation& situation, std::size_t member,
                                     const std::vector<std::size_t>& witnesses) {
    std::optional<std::uint32_t> found;
    for (const std::size_t witness : witnesses) {
        found = std::max(found.value_or(0), situation.row(member, witness)->incarnation);
    }
    return found;
}

Sentence goneFor(const Ghost& ghost, const Sides& sides) {
    const std::size_t gone = ghost.gone.size();
    Sentence all = observers(sides.all());
    if (sides.dead.size() >= sides.left.size() && sides.dead.size() >= sides.absent.size()) {
        return sentence("{0} is held dead by {1} of {2}", ghost.name, gone, all);
    }
    return sides.left.size() >= sides.absent.size()
               ? sentence("{0} has left for {1} of {2}", ghost.name, gone, all)
               : sentence("{0} is not listed any more by {1} of {2}", ghost.name, gone, all);
}

Sentence stillHolds(const Ghost& ghost) {
    const std::size_t strongest = ghost.strongest();
    Sentence said = sentence("{0} still holds it alive at incarnation {1}",
                             ghost.situation.name(strongest), ghost.incarnation(strongest));
    std::vector<std::string> others;
    for (const std::size_t holder : ghost.holders) {
        if (holder != strongest) {
            others.push_back(ghost.situation.name(holder));
        }
    }
    return others.empty() ? said
                          : plural(others.size(), "{0}, and so does {1}", "{0}, and so do {1}",
                                   said, listed(others));
}

Sentence whoBringsItBack(const Ghost& ghost) {
    const std::string who = ghost.situation.name(ghost.strongest());
    if (!ghost.buriedAt) {
        return sentence("{0}'s next table exchange brings it back: nobody else remembers its death",
                        who);
    }
    if (ghost.wouldReturn()) {
        return sentence("{0}'s next table exchange brings it back: its incarnation {1} beats {2}",
                        who, ghost.incarnation(ghost.strongest()), *ghost.buriedAt);
    }
    return sentence(
        "{0} cannot bring it back while the others remember its death at incarnation {1}, but can "
        "once they have forgotten it",
        who, *ghost.buriedAt);
}

Finding living(const Ghost& ghost, const Sides& sides) {
    FindingBuilder finding(CauseCode::Ghost, Severity::Warning, ghost.name);
    finding.text(sentence("{0}; {1}", goneFor(ghost, sides), stillHolds(ghost)));
    for (const std::size_t holder : ghost.holders) {
        const watch::Row& row = *ghost.situation.row(ghost.member, holder);
        finding.evidence(heldAt(ghost.situation.name(holder), row));
    }
    finding.evidence(whoBringsItBack(ghost))
        .advice(sentence("Check why {0} does not receive gossip. Removing {1} on other nodes has "
                         "no lasting effect while any node lists it as alive.",
                         ghost.situation.name(ghost.strongest()), ghost.name))
        .node(ghost.name)
        .nodes(ghost.situation.names(ghost.holders));
    return finding.build();
}

/// The others have forgotten it and these still bury it: harmless, a dead row is never believed.
Finding buried(const Situation& situation, std::size_t member, const Sides& sides) {
    const std::string_view name = situation.member(member);
    const std::vector<std::size_t> holders = joined(sides.dead, sides.left);
    FindingBuilder finding(CauseCode::Ghost, Severity::Info, name);
    finding.text(
        plural(holders.size(), "{0} is forgotten by {1} of {2}; {3} still lists it as gone",
               "{0} is forgotten by {1} of {2}; {3} still list it as gone", name,
               sides.absent.size(), observers(sides.all()), listed(situation.names(holders))));
    for (const std::size_t holder : holders) {
        finding.evidence(heldAt(situation.name(holder), *situation.row(member, holder)));
    }
    finding.evidence(sentence("a dead row is never believed by others, so nobody brings it back"))
        .advice(
            sentence("Nothing needs to be done; a probe round that never ends would explain it."))
        .node(name)
        .nodes(situation.names(holders));
    return finding.build();
}

bool findBuried(const Situation& situation, std::size_t member, const Sides& sides,
                std::vector<Finding>& out) {
    const std::vector<std::size_t> holders = joined(sides.dead, sides.left);
    const base::Duration patience =
        kDeadKept + 2 * kProbeInterval * static_cast<int>(situation.members());
    const bool settled = std::any_of(holders.begin(), holders.end(), [&](std::size_t holder) {
        return situation.settled(member, holder, sides.absent, patience);
    });
    if (settled) {
        out.push_back(buried(situation, member, sides));
    }
    return settled;
}

/// Some still hold alive who is gone for most.
void findLiving(const Situation& situation, std::size_t member, const Sides& sides,
                std::vector<Finding>& out) {
    Ghost ghost{situation, member, std::string(situation.member(member)), {}, {}, {}};
    ghost.gone = joined(joined(sides.dead, sides.left), sides.absent);
    ghost.buriedAt = highest(situation, member, joined(sides.dead, sides.left));
    if (ghost.gone.size() <= sides.holding()) {
        return;
    }
    const base::Duration patience = sides.absent.size() > sides.dead.size() + sides.left.size()
                                        ? situation.repair()
                                        : situation.settle();
    for (const std::size_t holder : joined(sides.alive, sides.suspect)) {
        if (situation.settled(member, holder, ghost.gone, patience)) {
            ghost.holders.push_back(holder);
        }
    }
    if (!ghost.holders.empty()) {
        out.push_back(living(ghost, sides));
    }
}

void ghost(const Situation& situation, std::size_t member, const Sides& sides, Hypotheses& out) {
    std::vector<Finding> found;
    if (sides.holding() == 0) {
        if (sides.absent.size() > sides.listed()) {
            findBuried(situation, member, sides, found);
        }
    } else {
        findLiving(situation, member, sides, found);
    }
    for (Finding& finding : found) {
        out.propose(std::move(finding),
                    std::vector<std::string>{std::string(situation.member(member))});
    }
}

/// It lives, and some hold it dead at an incarnation that it has not reached: it never heard of the
/// accusation, and refutes nothing.
void neverLearnt(const Situation& situation, std::size_t member, const Sides& sides,
                 Hypotheses& out) {
    std::vector<std::size_t> holders;
    std::uint32_t incarnation = 0;
    for (const std::size_t witness : joined(sides.dead, sides.suspect)) {
        const watch::Row& row = *situation.row(member, witness);
        if (row.incarnation > sides.own->incarnation) {
            holders.push_back(witness);
            incarnation = std::max(incarnation, row.incarnation);
        }
    }
    if (holders.empty()) {
        return;
    }
    const base::Instant due = situation.since(member, holders.front()) + situation.settle();
    if (situation.view(holders.front()).askedAt < due) {
        situation.wait(due);
        return;
    }
    const std::string_view name = situation.member(member);
    FindingBuilder finding(CauseCode::NeverLearnt, Severity::Warning, name);
    finding
        .text(plural(holders.size(),
                     "{0} is dead for {1} at incarnation {2} and lives at {3}: it never learnt of "
                     "the accusation",
                     "{0} is dead for {1} at incarnation {2} and lives at {3}: it never learnt of "
                     "the accusation",
                     name, listed(situation.names(holders)), incarnation, sides.own->incarnation))
        .advice(
            incarnation == swim::kLastIncarnation
                ? sentence("No refutation is possible: there is no higher incarnation. Restart {0} "
                           "once the others have forgotten it, which takes about a minute.",
                           name)
                : sentence("Let {0} join {1}: it then hears of its death and refutes it.", name,
                           situation.name(holders.front())))
        .culprit(name)
        .nodes(situation.names(holders));
    out.propose(finding.build());
}

/// A new machine under the name of a dead one: who knows the old address refuses the new one until
/// it has forgotten the old (protocol.md 4.4). False when it is no such thing.
bool replacedMachine(const Situation& situation, std::size_t member, const Sides& sides,
                     Hypotheses& out) {
    const base::Endpoint place = sides.own->identity->address();
    const auto own = situation.find(situation.member(member));
    std::vector<std::size_t> holders;
    // Behind a translation of addresses it only says that it is there.
    if (!own || !situation.view(*own).asked.reaches(place)) {
        return false;
    }
    for (const std::size_t witness : sides.dead) {
        if (!situation.row(member, witness)->identity->address().reaches(place)) {
            holders.push_back(witness);
        }
    }
    if (holders.empty()) {
        return false;
    }
    const std::string_view name = situation.member(member);
    const std::string before =
        situation.row(member, holders.front())->identity->address().toString();
    FindingBuilder finding(CauseCode::SameName, Severity::Warning, name);
    finding
        .text(sentence("{0} runs at {1}, and {2} refuse it there: they still know its name at {3}, "
                       "where it is dead",
                       name, place.toString(), observers(holders.size()), before))
        .advice(sentence("Wait: they forget the old address within a minute or so."))
        .culprit(name)
        .nodes(situation.names(holders));
    out.propose(finding.build());
    return true;
}

}  // namespace

void proposeGhosts(const Evidence& evidence, Hypotheses& out) {
    const Situation& situation = evidence.situation;
    for (const std::size_t member : situation.notable()) {
        const Tally tally = situation.opinions().tally(member);
        if (tally.alive == tally.all() || situation.status(member).swimscope()) {
            continue;
        }
        const Sides sides = situation.sides(member);
        if (sides.own) {
            if (!replacedMachine(situation, member, sides, out)) {
                neverLearnt(situation, member, sides, out);
            }
        } else if (!situation.answers(member)) {
            ghost(situation, member, sides, out);
        }
    }
}

}  // namespace swimscope::diagnosis
