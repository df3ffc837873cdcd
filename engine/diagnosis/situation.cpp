#include "engine/diagnosis/situation.h"

#include <algorithm>
#include <map>

#include "engine/diagnosis/member_book.h"
#include "engine/swim/options.h"

namespace swimscope::diagnosis {

namespace {

using namespace std::chrono_literals;

/// Nobody who looks once waits longer for a second look.
constexpr base::Duration kSoon = 10s;
/// The LAN profile's multiplier and push/pull interval, and the WAN profile's gossip interval.
constexpr std::uint32_t kRetransmitMult = 4;
constexpr base::Duration kGossipInterval = 500ms;
constexpr base::Duration kPushPullInterval = 30s;
/// So many returns within so long are no chance.
constexpr std::int64_t kReturns = 3;
constexpr base::Duration kFlapWindow = 10min;
constexpr base::Duration kOneReturn = 8s;
/// Whoever did not return for so long does not flap any more.
constexpr base::Duration kFlapsStill = 2min;

std::vector<std::size_t>& sideOf(watch::Belief belief, Sides& sides) {
    switch (belief) {
        case watch::Belief::Suspect:
            return sides.suspect;
        case watch::Belief::Dead:
            return sides.dead;
        case watch::Belief::Left:
            return sides.left;
        case watch::Belief::Alive:
        case watch::Belief::Unknown:
            break;
    }
    return sides.alive;
}

}  // namespace

base::Duration Situation::settleOf(std::size_t members) {
    return swim::retransmitLimit(kRetransmitMult, members) * kGossipInterval;
}

base::Duration Situation::repairOf(std::size_t members) {
    return 2 * swim::pushPullScale(kPushPullInterval, members);
}

Situation::Situation(base::Instant now, const OpinionTable& opinions, const MemberBook& book,
                     const MemberContacts& contacts, const Rhythm& rhythm)
    : m_now(now),
      m_opinions(opinions),
      m_members(book.members()),
      m_notable(book.notable()),
      m_traits(book.traits()),
      m_census(book.census()),
      m_contacts(contacts),
      m_rhythm(rhythm),
      m_settle(settleOf(m_members.size())),
      m_repair(repairOf(m_members.size())) {
    for (std::size_t i = 0; i < opinions.observers().size(); ++i) {
        if (opinions.isPresent(i)) {
            m_witnesses.push_back(i);
            m_partial.push_back(opinions.view(i)->partial ? 1 : 0);
        }
    }
    m_someLosePings = std::any_of(
        contacts.all().begin(), contacts.all().end(),
        [](const auto& entry) { return entry.second.losesPings() && !entry.second.misplaced(); });
    std::map<std::size_t, std::size_t> keys;
    for (const std::size_t witness : m_witnesses) {
        const watch::View& view = *opinions.view(witness);
        if (view.encrypted && ++keys[view.key] > (m_usualKey ? keys[*m_usualKey] : 0)) {
            m_usualKey = view.key;
        }
    }
}

bool Situation::writesWithOtherKey(std::string_view name) const {
    const auto witness = find(name);
    return witness && view(*witness).encrypted && view(*witness).key != m_usualKey;
}

bool Situation::answers(std::size_t member) const {
    const MemberStatus& status = m_members[member];
    return status.verdict() == Verdict::Alive && !status.judgement().unread;
}

std::int64_t Situation::returns(std::size_t member) const {
    const MemberStatus& status = m_members[member];
    std::vector<base::Instant> times = status.past()->refutations;
    for (const Absence& denial : status.past()->denials) {
        times.push_back(denial.until);
    }
    // What happened to an earlier process says nothing of this one.
    const auto& absences = status.past()->absences;
    const auto ended = std::find_if(absences.rbegin(), absences.rend(),
                                    [](const Absence& absence) { return absence.refused; });
    std::erase_if(times, [&](base::Instant time) {
        return ended != absences.rend() && time <= ended->until;
    });
    std::sort(times.begin(), times.end());
    // What is close together is one return, seen by one after the other.
    std::int64_t count = 0;
    base::Instant last{};
    for (const base::Instant time : times) {
        if (m_now < time + kFlapWindow && (count == 0 || time > last + kOneReturn)) {
            ++count;
            last = time;
        }
    }
    return count;
}

bool Situation::flaps(std::size_t member) const {
    const MemberStatus& status = m_members[member];
    base::Instant last{};
    if (!status.past()->refutations.empty()) {
        last = status.past()->refutations.back();
    }
    if (!status.past()->denials.empty()) {
        last = std::max(last, status.past()->denials.back().until);
    }
    // Who is gone flaps no more, and of whom nothing is known no more is told.
    return !status.swimscope() && !status.past()->away && status.verdict() != Verdict::Unknown &&
           m_now < last + kFlapsStill && returns(member) >= kReturns;
}

const std::string& Situation::name(std::size_t witness) const {
    return m_opinions.observers()[m_witnesses[witness]];
}

const watch::View& Situation::view(std::size_t witness) const {
    return *m_opinions.view(m_witnesses[witness]);
}

std::optional<std::size_t> Situation::find(std::string_view name) const {
    const std::optional<std::size_t> column = m_opinions.findObserver(name);
    const auto at = std::lower_bound(m_witnesses.begin(), m_witnesses.end(), column.value_or(0));
    if (!column || at == m_witnesses.end() || *at != *column) {
        return std::nullopt;
    }
    return static_cast<std::size_t>(at - m_witnesses.begin());
}

const watch::Row* Situation::row(std::size_t member, std::size_t witness) const {
    return m_opinions.row(member, m_witnesses[witness]);
}

base::Instant Situation::since(std::size_t member, std::size_t witness) const {
    return m_opinions.since(member, m_witnesses[witness]);
}

Sides Situation::sides(std::size_t member) const {
    Sides sides;
    const std::size_t own = find(this->member(member)).value_or(m_witnesses.size());
    for (std::size_t witness = 0; witness < m_witnesses.size(); ++witness) {
        const std::optional<watch::Belief> held = this->held(member, witness);
        if (witness == own) {
            sides.own = row(member, witness);
        } else if (held) {
            sideOf(*held, sides).push_back(witness);
        } else if (m_partial[witness] == 0) {
            sides.absent.push_back(witness);
        }
    }
    return sides;
}

std::vector<std::string> Situation::names(const std::vector<std::size_t>& witnesses) const {
    std::vector<std::string> names;
    names.reserve(witnesses.size());
    for (const std::size_t witness : witnesses) {
        names.push_back(name(witness));
    }
    return names;
}

bool Situation::settled(std::size_t member, std::size_t witness,
                        const std::vector<std::size_t>& others, base::Duration patience) const {
    base::Instant told = base::Instant::max();
    for (const std::size_t other : others) {
        told = std::min(told, since(member, other));
    }
    const base::Instant due = std::max(told, since(member, witness)) + patience;
    const auto askedAfter = [&](std::size_t other) { return view(other).askedAt >= due; };
    const auto again = std::count_if(others.begin(), others.end(), askedAfter);
    const bool both = !others.empty() && askedAfter(witness) &&
                      2 * static_cast<std::size_t>(again) >= others.size();
    if (!both && !others.empty() && patience <= kSoon) {
        wait(due);
    }
    return both;
}

void Situation::wait(base::Instant due) const {
    m_waiting = std::max(m_waiting.value_or(due), due);
}

}  // namespace swimscope::diagnosis
