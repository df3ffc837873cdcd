#include "engine/diagnosis/accusations.h"

#include <algorithm>
#include <iterator>
#include <set>
#include <utility>

#include "engine/diagnosis/finding_ledger.h"
#include "engine/diagnosis/limits.h"
#include "engine/diagnosis/wording.h"

namespace swimscope::diagnosis {

namespace {

using namespace std::chrono_literals;

/// A suspicion that nobody repeats any more is over after this: the longest suspicion timeout of a
/// LAN cluster of ten thousand.
constexpr base::Duration kSuspicionLasts = 96s;
/// Of two things that are seen this close to each other, either may have been the first.
constexpr base::Duration kAround = 20s;
constexpr base::Duration kRefuting = 15s;
constexpr base::Duration kGossipNeeds = 4s;
/// Accusations of this long ago say nothing about an accuser of today.
constexpr base::Duration kAccuserWindow = 10min;
/// Doubts that were wrong, and members they were about, from which it is no chance any more. In
/// simulations a culprit stands at an end of six doubts in ten or more, and whoever only bridges a
/// split at fewer.
constexpr std::size_t kMutualDoubts = 8;
constexpr std::size_t kMutualVictims = 3;
constexpr base::Duration kMutualWindow = 2min;

bool accusing(watch::Belief belief) {
    return belief == watch::Belief::Suspect || belief == watch::Belief::Dead;
}

/// Somebody doubts it for longer than a refutation takes.
bool lasts(const Situation& situation, std::size_t member) {
    const Sides sides = situation.sides(member);
    const auto old = [&](std::size_t witness) {
        return situation.once() || situation.now() > situation.since(member, witness) + kRefuting;
    };
    return std::any_of(sides.suspect.begin(), sides.suspect.end(), old) ||
           std::any_of(sides.dead.begin(), sides.dead.end(), old);
}

/// It has answered us since it was doubted.
bool answeredSince(const Situation& situation, std::string_view member, base::Instant at) {
    const MemberContact* contact = situation.contacts().find(member);
    const auto last = contact ? contact->lastAnswer() : std::nullopt;
    return last && *last > at && !contact->failing();
}

/// Its process was gone: who doubted it then was right.
bool wasAway(const MemberStatus& status, base::Instant at) {
    return std::any_of(
        status.past()->absences.begin(), status.past()->absences.end(),
        [at](const Absence& one) { return one.from <= at + kAround && at <= one.until + kAround; });
}

/// Most others did not hold it alive about then.
bool wasDenied(const Situation& situation, std::string_view name, base::Instant at) {
    const auto member = situation.opinions().findMember(name);
    if (!member) {
        return false;
    }
    const MemberStatus& status = situation.status(*member);
    return (status.past()->deniedSince && *status.past()->deniedSince <= at + kAround) ||
           std::any_of(status.past()->denials.begin(), status.past()->denials.end(),
                       [at](const Absence& one) {
                           return one.from <= at + kAround && at <= one.until + kAround;
                       });
}

}  // namespace

Sentence evidenceOf(const Accusation& accusation, const std::string& self) {
    const Sentence said = accusation.dead ? sentence("{0} declared it dead at incarnation {1}",
                                                     accusation.accuser, accusation.incarnation)
                                          : sentence("{0} suspects it at incarnation {1}",
                                                     accusation.accuser, accusation.incarnation);
    if (!self.empty() && accusation.accuser == self) {
        return sentence("{0}: that is our own node", said);
    }
    switch (accusation.hand) {
        case Hand::First:
            return sentence("{0}, first hand: it told us itself", said);
        case Hand::Retold:
            return accusation.teller == self
                       ? sentence("{0}, as our own node has heard", said)
                       : sentence("{0}, heard from {1}", said, accusation.teller);
        case Hand::Second:
            break;
    }
    return sentence("{0}, passed on: it has this from another's table", said);
}

Accusations::Case* Accusations::caseOf(std::string_view victim) {
    const auto known = m_cases.find(victim);
    if (known != m_cases.end()) {
        return &known->second;
    }
    if (m_cases.size() >= kMaxCases) {
        const auto closed = std::find_if(m_cases.begin(), m_cases.end(),
                                         [](const auto& entry) { return !entry.second.open; });
        if (closed == m_cases.end()) {
            return nullptr;
        }
        m_changed.erase(closed->first);
        m_cases.erase(closed);
    }
    return &m_cases[std::string(victim)];
}

void Accusations::reopen(std::string_view victim, Case& entry, std::uint32_t incarnation) {
    if (!entry.open || incarnation > entry.incarnation) {
        m_changed.emplace(victim);
        entry.first.reset();
        entry.before = false;
        entry.dead = false;
    }
    entry.open = true;
    entry.incarnation = std::max(entry.incarnation, incarnation);
}

bool Accusations::refute(std::string_view victim, std::uint32_t incarnation) {
    const auto known = m_cases.find(victim);
    if (known == m_cases.end() || incarnation <= known->second.incarnation) {
        return false;
    }
    const bool stood = known->second.open;
    closeAsWrong(known->first, known->second);
    known->second.incarnation = incarnation;
    return stood;
}

void Accusations::close(const std::string& victim, Case& entry) {
    if (std::exchange(entry.open, false)) {
        m_changed.insert(victim);
    }
}

void Accusations::closeAsWrong(const std::string& victim, Case& entry) {
    if (entry.open && entry.first) {
        if (entry.refuted.size() >= kMaxRefutations) {
            entry.refuted.erase(entry.refuted.begin());
        }
        entry.refuted.push_back(*entry.first);
    }
    close(victim, entry);
}

void Accusations::heard(base::Instant now, const watch::Heard& heard) {
    if (heard.kind == watch::GossipKind::Alive) {
        refute(heard.node, heard.incarnation);
        return;
    }
    const bool dead = heard.kind == watch::GossipKind::Dead;
    if (heard.kind == watch::GossipKind::User || (dead && heard.from == heard.node)) {
        return;
    }
    Case* entry = caseOf(heard.node);
    if (!entry || heard.incarnation < entry->incarnation) {
        return;
    }
    const Hand hand = heard.from == heard.node || (!dead && entry->open && entry->dead)
                          ? Hand::Second
                      : heard.from == heard.teller ? Hand::First
                                                   : Hand::Retold;
    reopen(heard.node, *entry, heard.incarnation);
    entry->dead = entry->dead || dead;
    entry->lastHeard = now;
    // A table that showed it before gossip could bring it is where it began: whoever merges that
    // table accuses in its own name.
    const bool sooner = entry->first && now > entry->first->at + kGossipNeeds;
    if (!entry->before &&
        (!entry->first || (!entry->first->told && hand != Hand::Second && !sooner))) {
        entry->first = FirstNotice{heard.from, now, /*told=*/true};
    }
    for (Accusation& known : entry->accusations) {
        if (known.accuser == heard.from && known.incarnation == heard.incarnation) {
            if (known.dead < dead || hand < known.hand) {
                m_changed.insert(heard.node);
            }
            known.dead = known.dead || dead;
            known.hand = std::min(known.hand, hand);
            return;
        }
    }
    if (entry->accusations.size() >= kMaxAccusations) {
        entry->accusations.erase(entry->accusations.begin());
    }
    m_changed.insert(heard.node);
    entry->accusations.push_back({heard.from, heard.incarnation, hand, dead, heard.teller, now});
}

void Accusations::answered(const OpinionTable& opinions, const watch::View& view) {
    const std::optional<std::size_t> column = opinions.findObserver(view.observer);
    if (!column) {
        return;
    }
    for (const watch::Row& row : view.rows) {
        if (!accusing(row.belief)) {
            continue;
        }
        Case* entry = caseOf(row.name());
        const auto observed = opinions.findMember(row.name());
        if (!entry || !observed || row.incarnation < entry->incarnation) {
            continue;
        }
        reopen(row.name(), *entry, row.incarnation);
        entry->dead = entry->dead || row.belief == watch::Belief::Dead;
        const bool turned = opinions.changed(*observed, *column);
        if (!entry->first && !entry->before) {
            entry->before = !turned;
            if (turned) {
                entry->first = FirstNotice{view.observer, view.answeredAt, /*told=*/false};
            }
        }
    }
    for (auto& [victim, entry] : m_cases) {
        const auto observed = opinions.findMember(victim);
        if (observed) {
            entry.listed = true;
            // Only a word for it can make those that most have said.
            const watch::Row* said = entry.open ? view.find(victim) : nullptr;
            if (said && said->belief == watch::Belief::Alive &&
                said->incarnation > entry.incarnation) {
                closeIfAlive(opinions, *observed, victim, entry);
            } else if (said && said->belief == watch::Belief::Alive) {
                withdraw(opinions, victim, entry, view.observer, view.askedAt);
            }
        } else if (entry.listed) {
            // Everybody forgot it; who takes the name next begins at incarnation 1 again.
            entry.listed = false;
            close(victim, entry);
            entry.incarnation = 0;
        }
    }
}

void Accusations::forget(const OpinionTable& opinions, std::string_view accuser) {
    for (auto& [victim, entry] : m_cases) {
        withdraw(opinions, victim, entry, accuser, base::Instant::max());
    }
}

void Accusations::withdraw(const OpinionTable& opinions, const std::string& victim, Case& entry,
                           std::string_view accuser, base::Instant until) {
    const auto withdrawn = std::erase_if(entry.accusations, [&](const Accusation& one) {
        return one.accuser == accuser && one.at < until;
    });
    if (withdrawn == 0) {
        return;
    }
    m_changed.insert(victim);
    const auto observed = opinions.findMember(victim);
    bool stands = !entry.accusations.empty();
    for (std::size_t column = 0; observed && column < opinions.observers().size(); ++column) {
        const watch::Row* row = opinions.row(*observed, column);
        stands = stands || (row && accusing(row->belief) && row->incarnation >= entry.incarnation);
    }
    if (!stands) {
        close(victim, entry);
    }
}

void Accusations::closeIfAlive(const OpinionTable& opinions, std::size_t observed,
                               const std::string& victim, Case& entry) {
    if (!entry.open) {
        return;
    }
    std::size_t alive = 0;
    std::uint32_t newest = 0;
    for (std::size_t column = 0; column < opinions.observers().size(); ++column) {
        const watch::Row* row = opinions.row(observed, column);
        if (row && row->belief == watch::Belief::Alive && row->incarnation > entry.incarnation) {
            newest = std::max(newest, row->incarnation);
            ++alive;
        }
    }
    if (2 * alive >= opinions.observers().size()) {
        closeAsWrong(victim, entry);
        entry.incarnation = newest;
    }
}

std::vector<std::string_view> Accusations::concerned() const {
    std::vector<std::string_view> all;
    all.reserve(m_cases.size());
    for (const auto& entry : m_cases) {
        all.emplace_back(entry.first);
    }
    return all;
}

std::optional<FirstNotice> Accusations::noticedFirst(std::string_view node) const {
    const auto known = m_cases.find(node);
    if (known == m_cases.end() || !known->second.open) {
        return std::nullopt;
    }
    return known->second.first;
}

std::vector<std::string> Accusations::accusers(std::string_view node) const {
    std::vector<std::string> names;
    const auto known = m_cases.find(node);
    if (known == m_cases.end() || !known->second.open) {
        return names;
    }
    for (const Accusation& accusation : known->second.accusations) {
        if (accusation.incarnation == known->second.incarnation) {
            names.push_back(accusation.accuser);
        }
    }
    return names;
}

std::vector<Accusation> Accusations::standing(std::string_view node) const {
    std::vector<Accusation> stand;
    const auto known = m_cases.find(node);
    if (known == m_cases.end() || !known->second.open) {
        return stand;
    }
    const auto& all = known->second.accusations;
    std::copy_if(all.begin(), all.end(), std::back_inserter(stand), [&](const Accusation& one) {
        return one.incarnation == known->second.incarnation;
    });
    std::stable_sort(stand.begin(), stand.end(),
                     [](const Accusation& a, const Accusation& b) { return a.hand < b.hand; });
    return stand;
}

std::vector<std::string> Accusations::takeChanged() {
    const auto changed = std::exchange(m_changed, {});
    return {changed.begin(), changed.end()};
}

bool Accusations::stillHeard(const Situation& situation, std::string_view victim) const {
    const auto known = m_cases.find(victim);
    if (known == m_cases.end() || !known->second.open || known->second.accusations.empty() ||
        situation.now() > known->second.lastHeard + kSuspicionLasts) {
        return false;
    }
    const Case& entry = known->second;
    if (!situation.opinions().findMember(victim)) {
        return true;
    }
    // Tables that were read after the gossip had time to arrive know better.
    std::size_t later = 0;
    for (std::size_t witness = 0; witness < situation.witnesses(); ++witness) {
        later += situation.view(witness).askedAt > entry.lastHeard + situation.settle() ? 1 : 0;
    }
    return 2 * later <= situation.witnesses();
}

std::vector<std::string> Accusations::victims() const {
    std::vector<std::string> names;
    for (const auto& [victim, entry] : m_cases) {
        if (entry.open) {
            names.push_back(victim);
        }
    }
    return names;
}

std::string Accusations::beganWith(const Situation& situation, std::size_t member) const {
    if (const auto first = noticedFirst(situation.member(member))) {
        return first->who;
    }
    const Tally tally = situation.opinions().tally(member);
    if (tally.suspect + tally.dead != 1) {
        return {};
    }
    const Sides sides = situation.sides(member);
    return situation.name(sides.dead.empty() ? sides.suspect.front() : sides.dead.front());
}

std::set<std::string> Accusations::doubters(std::string_view victim) const {
    std::set<std::string> names;
    if (const auto known = m_cases.find(victim); known != m_cases.end()) {
        for (const FirstNotice& notice : known->second.refuted) {
            names.insert(notice.who);
        }
    }
    return names;
}

void Accusations::weigh(const Situation& situation) {
    std::vector<std::string> victims;
    std::map<std::string_view, std::size_t> ends;
    std::size_t doubts = 0;
    std::size_t most = 0;
    for (const std::size_t member : situation.notable()) {
        const auto known = m_cases.find(situation.member(member));
        if (known == m_cases.end() || !situation.answers(member)) {
            continue;
        }
        bool late = false;
        for (const FirstNotice& notice : known->second.refuted) {
            if (situation.now() < notice.at + kMutualWindow &&
                !wasAway(situation.status(member), notice.at)) {
                late = true;
                ++doubts;
                most = std::max({most, ++ends[known->first], ++ends[notice.who]});
            }
        }
        if (late) {
            victims.push_back(known->first);
        }
    }
    // What was so a moment ago is so until somebody stands out.
    const bool mutual = m_mutual.empty() ? doubts >= kMutualDoubts && 9 * most <= 5 * doubts
                                         : 2 * doubts >= kMutualDoubts && 3 * most <= 2 * doubts;
    // In a rolling restart everybody is doubted once.
    const bool again = 2 * doubts >= 3 * victims.size();
    if (!mutual || !again || victims.size() < kMutualVictims) {
        victims.clear();
    }
    m_mutual = std::move(victims);
}

std::vector<FalseAccuser> Accusations::falseAccusers(const Situation& situation) const {
    std::map<std::string, FalseAccuser> accusers;
    std::size_t all = 0;
    const auto count = [&](const std::string& who, const std::string& victim, bool proven) {
        FalseAccuser& accuser = accusers[who];
        accuser.name = who;
        accuser.victims.insert(victim);
        if (proven) {
            accuser.proven.insert(victim);
        }
        ++accuser.doubts;
        ++all;
    };
    for (const std::size_t member : situation.notable()) {
        const std::string_view victim = situation.member(member);
        if (!situation.answers(member) || situation.status(member).swimscope()) {
            continue;
        }
        if (const auto known = m_cases.find(victim); known != m_cases.end()) {
            for (const FirstNotice& notice : known->second.refuted) {
                if (situation.now() < notice.at + kAccuserWindow &&
                    !wasAway(situation.status(member), notice.at) &&
                    !wasDenied(situation, notice.who, notice.at)) {
                    count(notice.who, std::string(victim), /*proven=*/true);
                }
            }
        }
        const Tally tally = situation.opinions().tally(member);
        if (tally.suspect + tally.dead == 0) {
            continue;
        }
        const auto first = noticedFirst(victim);
        // It is back, and not everybody has heard of that.
        if (first && wasAway(situation.status(member), first->at)) {
            continue;
        }
        if (situation.once() || !first || answeredSince(situation, victim, first->at)) {
            const std::string who = beganWith(situation, member);
            if (!who.empty() && !wasDenied(situation, who, situation.now())) {
                count(who, std::string(victim), lasts(situation, member));
                ++accusers[who].standing;
            }
        }
    }
    std::vector<FalseAccuser> found;
    for (auto& [name, accuser] : accusers) {
        accuser.ofAll = all;
        found.push_back(std::move(accuser));
    }
    return found;
}

}  // namespace swimscope::diagnosis
