#include "engine/watch/sweep.h"

#include <algorithm>
#include <cstdio>
#include <utility>

#include "engine/base/check.h"
#include "engine/watch/known_members.h"
#include "engine/watch/limits.h"

namespace swimscope::watch {

namespace {

/// Addresses kept of one name, in case the first fails.
constexpr std::size_t kMaxOtherPlaces = 3;
/// Failures spelled out in a summary.
constexpr std::size_t kMaxFailuresTold = 3;
constexpr std::size_t kMaxConsidered = 8 * kMaxHosts;

bool isUsable(const base::IpAddress& ip, const base::Endpoint& seenFrom) {
    return (ip.isV4() || ip.isV6()) && !ip.isUnspecified() &&
           (!ip.isLoopback() || seenFrom.ip.isLoopback());
}

/// Why an address that somebody names can not be asked; nothing when it can.
base::Sentence unusableBecause(const base::Endpoint& place, const base::Endpoint& seenFrom) {
    const base::IpAddress ip = place.ip.unmapped();
    if (!ip.isV4() && !ip.isV6()) {
        return base::sentence("it advertises no address");
    }
    if (ip.isUnspecified()) {
        return base::sentence("it advertises a wildcard address, which nobody can dial");
    }
    if (!isUsable(ip, seenFrom)) {
        return base::sentence(
            "it advertises a loopback address, where everybody finds nobody but itself");
    }
    return {};
}

std::string textOf(const Target& target) {
    return target.name.empty() ? target.at.toString()
                               : target.name + " (" + target.at.toString() + ")";
}

std::string durationText(base::Duration duration) {
    char text[32];
    const double ms = base::toMilliseconds(duration);
    if (ms < 1000) {
        std::snprintf(text, sizeof text, "%.1f ms", ms);
    } else {
        std::snprintf(text, sizeof text, "%.1f s", ms / 1000);
    }
    return text;
}

}  // namespace

SweepRound::SweepRound(CommandId id, std::uint64_t number, base::Instant startedAt,
                       base::Duration every, MayBeAsked mayBeAsked)
    : m_mayBeAsked(std::move(mayBeAsked)), m_startedAt(startedAt) {
    m_progress.id = id;
    m_progress.round = number;
    m_progress.every = every;
}

bool SweepRound::add(Target target) {
    if (full() || !m_places.emplace(target.at, Place::Waiting).second) {
        return false;
    }
    if (!target.name.empty()) {
        m_names[target.name].asking = true;
    }
    ++m_progress.known;
    m_waiting.push_back(std::move(target));
    return true;
}

void SweepRound::addKnown(const Target& target) {
    const auto named = m_names.find(target.name);
    if (named == m_names.end() || !named->second.asking) {
        add(target);
    } else if (named->second.others.size() < kMaxOtherPlaces) {
        named->second.others.push_back(target.at);
    }
}

void SweepRound::addUnusable(std::string_view seed, const base::Words& why) {
    ++m_progress.known;
    ++m_progress.asked;
    ++m_progress.failed;
    m_failures.emplace(seed, why);
}

bool SweepRound::next(Target& out) {
    if (m_waiting.empty()) {
        return false;
    }
    out = std::move(m_waiting.front());
    m_waiting.pop_front();
    m_places[out.at] = Place::Asked;
    ++m_progress.asked;
    return true;
}

void SweepRound::answered(const Target& asked, const View& view,
                          std::vector<Unanswered>& unusable) {
    countAnswer(asked);
    // Whoever answers where somebody else should be has still to be looked for at its own address.
    if (!view.observer.empty() && (view.expected.empty() || view.expected == view.observer)) {
        m_names[view.observer].answered = true;
    }
    if (!asked.name.empty()) {
        m_names[asked.name].asking = false;
    }
    for (const Row& row : view.rows) {
        view.fetchAhead(row);
        if (full()) {
            break;
        }
        if (!livingBelief(row.belief) || row.name().empty() || leavesAlone(row, view) ||
            m_considered.contains(row.identity.get())) {
            continue;
        }
        if (m_considered.size() < kMaxConsidered) {
            m_considered.emplace(row.identity.get(), row.identity);
        }
        consider(row, view, unusable);
    }
    lookElsewhere(view);
}

/// An address that nobody can dial is told even so.
bool SweepRound::leavesAlone(const Row& row, const View& view) const {
    const base::Endpoint place = row.identity->address();
    return m_mayBeAsked && !m_mayBeAsked(place) && isUsable(place.ip, view.asked);
}

void SweepRound::lookElsewhere(const View& view) {
    const Row* own = view.find(view.observer);
    if (own && own->identity->address().reaches(view.asked)) {
        m_someAtHome = true;
    } else if (own && unusableBecause(own->identity->address(), view.asked).empty()) {
        m_elsewhere.push_back({own->identity->address(), view.observer});
    }
    if (m_someAtHome) {
        for (const Target& home : std::exchange(m_elsewhere, {})) {
            add(home);
        }
    }
}

void SweepRound::countAnswer(const Target& asked) {
    const auto [place, isNew] = m_places.emplace(asked.at, Place::Asked);
    if (isNew) {
        ++m_progress.known;
        ++m_progress.asked;
    }
    if (place->second == Place::Failed) {
        --m_progress.failed;
        m_failures.erase(textOf(asked));
        place->second = Place::Asked;
    }
    if (place->second == Place::Asked) {
        ++m_progress.answered;
        place->second = Place::Answered;
    }
}

bool SweepRound::passedOver(const std::string& name, const base::Endpoint& place) const {
    const auto known = m_names.find(name);
    return !m_places.contains(place) && (known == m_names.end() || !known->second.answered);
}

bool SweepRound::answeredAt(const base::Endpoint& place) const {
    const auto found = m_places.find(place);
    return found != m_places.end() && found->second == Place::Answered;
}

void SweepRound::consider(const Row& row, const View& view, std::vector<Unanswered>& unusable) {
    const base::Endpoint place = row.identity->address();
    if (full() || m_places.contains(place)) {
        return;
    }
    Known& known = m_names[std::string(row.name())];
    if (known.answered) {
        return;
    }
    if (const base::Sentence why = unusableBecause(place, view.asked); !why.empty()) {
        if (!known.asking) {
            m_places.emplace(place, Place::Unusable);
            addUnusable(row.name(), why);
            unusable.push_back({place, std::string(row.name()), why, NoAnswer::NotAsked});
        }
    } else if (!known.asking) {
        add({place, std::string(row.name())});
    } else if (known.others.size() < kMaxOtherPlaces) {
        known.others.push_back(place);
    }
}

void SweepRound::failed(const Target& asked, const base::Words& why) {
    Place& place = m_places[asked.at];
    if (place != Place::Asked) {
        return;
    }
    place = Place::Failed;
    ++m_progress.failed;
    m_failures.insert_or_assign(textOf(asked), why);
    const auto named = m_names.find(asked.name);
    if (asked.name.empty() || named == m_names.end()) {
        return;
    }
    named->second.asking = false;
    while (!named->second.answered && !named->second.others.empty()) {
        const base::Endpoint other = named->second.others.front();
        named->second.others.erase(named->second.others.begin());
        if (add({other, asked.name})) {
            return;
        }
    }
}

void SweepRound::leaveAlone(const Target& target) {
    m_places[target.at] = Place::Unusable;
    --m_progress.known;
    --m_progress.asked;
    m_names[target.name].asking = false;
}

SweepProgress SweepRound::progress(base::Instant now) const {
    base::check(m_progress.answered + m_progress.failed <= m_progress.known);
    SweepProgress progress = m_progress;
    progress.took = now - m_startedAt;
    return progress;
}

base::Sentence SweepRound::summary(base::Instant now) const {
    const base::Sentence head =
        anybodyAnswered()
            ? base::sentence("{0} of {1} members answered in {2}", m_progress.answered,
                             m_progress.known, durationText(now - m_startedAt))
            : base::sentence("nobody answered");
    base::Sentence failures;
    std::size_t told = 0;
    for (const auto& [who, why] : m_failures) {
        if (++told > kMaxFailuresTold) {
            failures =
                base::sentence("{0}; and {1} more", failures, m_failures.size() - kMaxFailuresTold);
            break;
        }
        const base::Sentence failure = base::sentence("{0}: {1}", who, why);
        failures = failures.empty() ? failure : base::sentence("{0}; {1}", failures, failure);
    }
    return failures.empty() ? head : base::sentence("{0}: {1}", head, failures);
}

}  // namespace swimscope::watch
