#include "engine/watch/peek_activity.h"

#include <algorithm>
#include <array>
#include <cstdio>
#include <utility>

#include "engine/base/seed.h"
#include "engine/watch/limits.h"

namespace swimscope::watch {

namespace {

/// As Sweep::restsWhenQuiet, by the number of rounds in a row that found nothing new.
constexpr std::array kRests{1, 3, 6};

std::string milliseconds(base::Duration duration) {
    char text[32];
    std::snprintf(text, sizeof text, "%.1f ms", base::toMilliseconds(duration));
    return text;
}

base::Sentence answerText(const View& view) {
    const std::string who = view.observer.empty() ? view.asked.toString() : view.observer;
    const base::Sentence listed = base::plural(
        view.rows.size(), "{0} lists {1} member, answered in {2}",
        "{0} lists {1} members, answered in {2}", who, view.rows.size(), milliseconds(view.took()));
    return view.partial ? base::sentence("{0}, partial: {1}", listed, view.why) : listed;
}

}  // namespace

SweepProgress PeekActivity::Standing::progress(base::Instant now,
                                               const KnownMembers& contacts) const {
    SweepProgress progress = round->progress(now);
    progress.leftAlone = contacts.leftAlone() - std::min(contacts.leftAlone(), strangersAsked);
    return progress;
}

bool PeekActivity::command(base::Instant now, CommandId id, const Command& command) {
    if (const auto* peek = std::get_if<Peek>(&command)) {
        begin(id, *peek);
    } else if (const auto* sweep = std::get_if<Sweep>(&command)) {
        begin(now, id, *sweep);
    } else if (const auto* seek = std::get_if<SeekMember>(&command)) {
        m_former.add(now, seek->name, seek->at);
        lookFor(seek->name, seek->at);
        context().settle(
            id, /*ok=*/true,
            base::sentence("{0} is looked for at {1}", seek->name, seek->at.toString()));
    } else {
        return false;
    }
    proceed(now);
    return true;
}

void PeekActivity::begin(CommandId id, const Peek& peek) {
    const auto seed = base::parseSeed(peek.at, context().options.defaultPort);
    if (!seed) {
        return context().settle(id, /*ok=*/false,
                                base::sentence("{0}: {1}", peek.at, seed.error().sentence()));
    }
    Request& request = m_requests[id];
    request = {peek.at, seed->name, {}, {}};
    if (seed->ip) {
        request.places.push_back({*seed->ip, seed->port});
        return tryNextPlace(id);
    }
    const auto lookup = context().sender.resolve(seed->host, seed->port);
    m_lookups.emplace(lookup, Lookup{id, peek.at, seed->name});
}

void PeekActivity::tryNextPlace(CommandId id) {
    Request& request = m_requests.at(id);
    if (request.places.empty()) {
        context().settle(id, /*ok=*/false, base::sentence("{0}: {1}", request.at, request.why));
        m_requests.erase(id);
        return;
    }
    m_readings.add({{request.places.front(), request.name}, id});
    request.places.pop_front();
}

void PeekActivity::begin(base::Instant now, CommandId id, const Sweep& sweep) {
    endStanding("replaced by another sweep");
    if (sweep.seeds.empty()) {
        return context().settle(id, /*ok=*/false,
                                base::sentence("a sweep begins somewhere: no seed was given"));
    }
    m_standing.emplace(Standing{});
    m_standing->id = id;
    m_standing->sweep = sweep;
    m_standing->every = sweep.every;
    context().contacts.allowStrangers(sweep.everywhere ? kMaxHosts : context().options.strangers);
    startRound(now);
}

void PeekActivity::stop(base::Instant now) {
    endStanding("stopped");
    proceed(now);
}

/// Ends the sweep and whatever goes on for it; peeks that somebody requested go on.
void PeekActivity::endStanding(const std::string& how) {
    if (!m_standing) {
        return;
    }
    std::erase_if(m_lookups, [](const auto& entry) { return !entry.second.request; });
    m_readings.dropRound();
    const std::uint64_t rounds = m_standing->rounds - (m_standing->round ? 1 : 0);
    context().settle(
        m_standing->id, m_standing->everAnswered,
        base::sentence("{0} after {1}", how, base::counted(rounds, "{0} round", "{0} rounds")));
    m_standing.reset();
}

/// Whoever answered before comes first, so that the silent delay nobody.
void PeekActivity::startRound(base::Instant now) {
    Standing& standing = *m_standing;
    KnownMembers& contacts = context().contacts;
    standing.nextRound.reset();
    standing.lookedForTheGone = false;
    standing.lastWork = now;
    standing.strangersAsked = 0;
    standing.round = std::make_unique<SweepRound>(
        standing.id, ++standing.rounds, now, standing.every,
        [&contacts](const base::Endpoint& place) { return contacts.mayBeAsked(place); });
    for (const std::string& seed : standing.sweep.seeds) {
        addSeed(seed);
    }
    m_former.add(now, contacts.takeForgotten());
    m_former.tidy(now, contacts);
    if (standing.rounds == 1) {
        return;
    }
    for (const bool answersUsually : {true, false}) {
        for (const KnownMember& contact : contacts.all()) {
            if (contact.living() && contacts.mayBeAsked(contact) &&
                answersUsually == (contacts.viewOf(contact.name()) != nullptr)) {
                standing.round->addKnown({contact.address(), std::string(contact.name())});
            }
        }
    }
    if (contacts.living() == 0) {
        // Nobody answered the last time: nobody has said that these are gone.
        for (const auto& [name, former] : m_former.all()) {
            if (former.lived) {
                standing.round->addKnown({former.address, name});
            }
        }
    }
}

void PeekActivity::addSeed(const std::string& text) {
    const auto seed = base::parseSeed(text, context().options.defaultPort);
    if (!seed) {
        m_standing->round->addUnusable(text, seed.error());
    } else if (seed->ip) {
        Target target{{*seed->ip, seed->port}, seed->name};
        if (target.name.empty()) {
            target.name = m_readings.residentOf(target.at);
        }
        if (target.name.empty()) {
            target.name = placedAt(target.at);
        }
        context().contacts.allowNetworkOf(target.at.ip);
        m_standing->round->add(target);
    } else {
        ++m_standing->lookups;
        const auto lookup = context().sender.resolve(seed->host, seed->port);
        m_lookups.emplace(lookup, Lookup{std::nullopt, text, seed->name});
    }
}

bool PeekActivity::resolved(base::Instant now, machine::ResolveId id,
                            std::span<const base::Endpoint> addresses, const base::Words& why) {
    const auto found = m_lookups.find(id);
    if (found == m_lookups.end()) {
        return false;
    }
    const Lookup lookup = std::move(found->second);
    m_lookups.erase(found);
    const auto usable = addresses.first(std::min(addresses.size(), kMaxPlacesOfName));
    const base::Words noAddress = why.empty() ? base::sentence("the name has no address")
                                              : base::sentence("the name has no address: {0}", why);
    if (lookup.request) {
        Request& request = m_requests.at(*lookup.request);
        request.places.assign(usable.begin(), usable.end());
        request.why = noAddress;
        tryNextPlace(*lookup.request);
    } else {
        --m_standing->lookups;
        for (const base::Endpoint& place : usable) {
            context().contacts.allowNetworkOf(place.ip);
            m_standing->round->add({place, lookup.name});
        }
        if (usable.empty()) {
            m_standing->round->addUnusable(lookup.text, noAddress);
        }
    }
    proceed(now);
    return true;
}

bool PeekActivity::ack(base::Instant now, const base::Endpoint&, const wire::Ack& ack) {
    const bool mine = m_readings.ack(now, ack);
    if (mine) {
        proceed(now);
    }
    return mine;
}

bool PeekActivity::undelivered(base::Instant now, const base::Endpoint& to,
                               const machine::NetworkError& error) {
    const bool mine = m_readings.undelivered(to, error);
    if (mine) {
        proceed(now);
    }
    return mine;
}

bool PeekActivity::opened(base::Instant now, machine::ExchangeId id) {
    Conversation* one = m_readings.on(id);
    if (one != nullptr) {
        one->opened(now);
        proceed(now);
    }
    return one != nullptr;
}

bool PeekActivity::data(base::Instant now, machine::ExchangeId id, base::BytesView bytes) {
    Conversation* one = m_readings.on(id);
    if (one != nullptr) {
        one->data(now, bytes);
        m_readings.keepMemoryBounded(now);
        proceed(now);
    }
    return one != nullptr;
}

bool PeekActivity::ended(base::Instant now, machine::ExchangeId id) {
    Conversation* one = m_readings.on(id);
    if (one != nullptr) {
        one->ended(now);
        proceed(now);
    }
    return one != nullptr;
}

bool PeekActivity::failed(base::Instant now, machine::ExchangeId id,
                          const machine::NetworkError& error) {
    Conversation* one = m_readings.on(id);
    if (one != nullptr) {
        one->failed(now, error);
        proceed(now);
    }
    return one != nullptr;
}

void PeekActivity::expire(base::Instant now) {
    if (m_standing && m_standing->nextRound && *m_standing->nextRound <= now) {
        startRound(now);
    }
    proceed(now);
}

std::optional<base::Instant> PeekActivity::deadline() const {
    const auto due = m_readings.deadline();
    if (!m_standing || !m_standing->nextRound) {
        return due;
    }
    return due ? std::min(*due, *m_standing->nextRound) : *m_standing->nextRound;
}

/// Does what can be done now.
void PeekActivity::proceed(base::Instant now) {
    do {
        m_readings.attend(now);
    } while (feedRound() || lookForTheGone());
    endRoundIfComplete(now);
}

bool PeekActivity::feedRound() {
    bool any = false;
    Target target;
    while (m_standing && m_standing->round && m_standing->round->next(target)) {
        if (!context().contacts.mayBeAsked(target.at)) {
            m_standing->round->leaveAlone(target);
            continue;
        }
        m_standing->strangersAsked += context().contacts.isStranger(target.at) ? 1 : 0;
        m_readings.add({target, std::nullopt});
        any = true;
    }
    return any;
}

/// Asks somebody who is held gone, with little patience; false when it is not to be asked.
bool PeekActivity::lookFor(const std::string& name, const base::Endpoint& place) {
    const base::IpAddress ip = place.ip.unmapped();
    const bool dialable =
        (ip.isV4() || ip.isV6()) && !ip.isUnspecified() && (m_local || !ip.isLoopback());
    const bool answered = m_standing && m_standing->round && m_standing->round->answeredAt(place);
    if (!dialable || answered || !context().contacts.mayBeAsked(place)) {
        return false;
    }
    m_readings.add({{place, name}, std::nullopt, /*heldGone=*/true});
    return true;
}

/// True when there is somebody to ask.
bool PeekActivity::lookForTheGone() {
    if (!roundComplete() || m_standing->lookedForTheGone) {
        return false;
    }
    m_standing->lookedForTheGone = true;
    if (m_readings.asksTheGone()) {
        return false;
    }
    bool any = false;
    for (const KnownMember& contact : context().contacts.all()) {
        if (context().contacts.mayBeAsked(contact) &&
            (!contact.living() ||
             m_standing->round->passedOver(std::string(contact.name()), contact.address()))) {
            any = lookFor(std::string(contact.name()), contact.address()) || any;
        }
    }
    for (const auto& [name, former] : m_former.all()) {
        any = lookFor(name, former.address) || any;
    }
    return any;
}

bool PeekActivity::roundComplete() const {
    return m_standing && m_standing->round && m_standing->lookups == 0 &&
           m_standing->round->complete();
}

/// A single sweep waits for whoever is held gone, since nothing else would tell.
void PeekActivity::endRoundIfComplete(base::Instant now) {
    const bool once = m_standing && m_standing->sweep.every <= base::Duration{};
    if (!roundComplete() || (once && m_readings.asksTheGone())) {
        return;
    }
    Standing& standing = *m_standing;
    SweepProgress done = standing.progress(now, context().contacts);
    const auto before = std::exchange(standing.known, context().contacts.version());
    const bool quiet = before == standing.known && done.failed == 0;
    const bool rests = standing.sweep.restsWhenQuiet && context().own.read && quiet;
    standing.quietRounds = rests ? std::min(standing.quietRounds + 1, kRests.size() - 1) : 0;
    standing.every = kRests[standing.quietRounds] * standing.sweep.every;
    done.every = standing.every;
    done.done = true;
    const std::unique_ptr<SweepRound> round = std::move(standing.round);
    context().tell(done);
    standing.everAnswered = standing.everAnswered || round->anybodyAnswered();
    if (!once) {
        // A round that took longer than the interval is followed at once, but not in its own
        // instant. Who looked in one fixed rhythm would never see what happens in the same one.
        const base::Duration pause =
            standing.every * static_cast<std::int64_t>(80 + context().random.below(41)) / 100;
        standing.nextRound =
            std::max(now + std::chrono::milliseconds(1), standing.lastWork + pause);
        context().tell(
            Outcome{standing.id, /*final=*/false, round->anybodyAnswered(), round->summary(now)});
        return;
    }
    m_readings.dropRound();
    context().settle(standing.id, round->anybodyAnswered(), round->summary(now));
    m_standing.reset();
}

std::string PeekActivity::placedAt(const base::Endpoint& place) const {
    const KnownMember* contact = context().contacts.at(place);
    return contact == nullptr ? std::string() : std::string(contact->name());
}

void PeekActivity::answered(base::Instant now, const Readings::Request& request,
                            const ViewRef& view) {
    m_local = m_local || view->asked.ip.unmapped().isLoopback();
    context().contacts.learn(view);
    context().tell(Answered{view});
    if (request.request) {
        context().settle(*request.request, /*ok=*/true, answerText(*view));
        m_requests.erase(*request.request);
    }
    if (m_standing && m_standing->round) {
        m_standing->lastWork = now;
        std::vector<Unanswered> unusable;
        m_standing->round->answered(request.target, *view, unusable);
        for (Unanswered& one : unusable) {
            context().tell(std::move(one));
        }
        tellProgress(now);
    }
}

void PeekActivity::unanswered(base::Instant now, const Readings::Request& request,
                              const MemberReading::Trouble& trouble) {
    ++context().failed;
    context().contacts.forget(request.target.name);
    context().tell(Unanswered{request.target.at, request.target.name, trouble.why, trouble.how,
                              request.heldGone});
    if (m_standing && trouble.how != NoAnswer::TimedOut && trouble.how != NoAnswer::Unresponsive) {
        m_standing->lastWork = now;
    }
}

void PeekActivity::failed(base::Instant now, const Readings::Request& request,
                          const MemberReading::Trouble& trouble) {
    if (m_standing && m_standing->round) {
        m_standing->round->failed(request.target, trouble.why);
        tellProgress(now);
    }
}

void PeekActivity::requestFailed(base::Instant, CommandId request,
                                 const MemberReading::Trouble& trouble) {
    m_requests.at(request).why = trouble.why;
    tryNextPlace(request);
}

/// Once for each peek that ended, the last one excepted: the end of the round says the same.
void PeekActivity::tellProgress(base::Instant now) {
    if (!roundComplete()) {
        context().tell(m_standing->progress(now, context().contacts));
    }
}

}  // namespace swimscope::watch
