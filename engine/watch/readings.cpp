#include "engine/watch/readings.h"

#include <algorithm>
#include <utility>

#include "engine/watch/limits.h"

namespace swimscope::watch {

namespace {

/// Before a host that is still being read is looked at again.
constexpr base::Duration kBusyPause = std::chrono::milliseconds(10);

}  // namespace

void Readings::add(Request request) {
    (request.heldGone ? m_gone : m_ready).push_back(std::move(request));
}

void Readings::dropRound() {
    const auto ofRound = [](const Request& request) { return !request.request; };
    std::erase_if(m_ready, ofRound);
    m_gone.clear();
    std::erase_if(m_later, [&](const auto& entry) { return ofRound(entry.second); });
    for (auto next = m_running.begin(); next != m_running.end();) {
        const auto here = next++;
        here->second.ofRound = false;
        if (!here->second.request.request) {
            if (here->second.holdsSlot) {
                m_throttle.release();
            }
            m_running.erase(here);
        }
    }
}

bool Readings::asksTheGone() const {
    return !m_gone.empty() || std::any_of(m_running.begin(), m_running.end(), [](const auto& one) {
        return one.second.request.heldGone && !one.second.reading->settled();
    });
}

std::string Readings::residentOf(const base::Endpoint& place) const {
    const auto found = m_residents.find(place);
    return found == m_residents.end() ? std::string() : found->second.name;
}

Conversation* Readings::on(machine::ExchangeId id) {
    for (auto& [place, running] : m_running) {
        if (Conversation* found = running.reading->on(id)) {
            running.due = base::Instant::min();
            return found;
        }
    }
    return nullptr;
}

bool Readings::ack(base::Instant now, const wire::Ack& ack) {
    const auto found = std::find_if(m_running.begin(), m_running.end(), [&](auto& entry) {
        return entry.second.reading->ack(now, ack);
    });
    if (found == m_running.end()) {
        return false;
    }
    found->second.due = base::Instant::min();
    return true;
}

bool Readings::undelivered(const base::Endpoint& to, const machine::NetworkError& error) {
    const auto found = m_running.find(to);
    if (found == m_running.end() || !found->second.reading->undelivered(to, error)) {
        return false;
    }
    found->second.due = base::Instant::min();
    return true;
}

void Readings::attend(base::Instant now) {
    for (auto next = m_running.begin(); next != m_running.end();) {
        const auto here = next++;
        Running& running = here->second;
        if (now < running.due) {
            continue;
        }
        running.reading->expire(now);
        tellNews(now, running);
        if (running.holdsSlot && now >= running.reading->idleFrom()) {
            running.holdsSlot = false;
            m_throttle.release();
        }
        if (running.reading->over()) {
            const Running over = std::move(running);
            m_running.erase(here);
            finish(now, over);
        } else {
            running.due = dueOf(running);
        }
    }
    startAll(now);
}

base::Instant Readings::dueOf(const Running& running) {
    const base::Instant due = running.reading->deadline();
    return running.holdsSlot ? std::min(due, running.reading->idleFrom()) : due;
}

void Readings::tellNews(base::Instant now, Running& running) {
    MemberReading::News news = running.reading->takeNews();
    Target& target = running.request.target;
    if (target.name.empty() && news.trouble) {
        // The answers of others have said meanwhile who is there.
        target.name = m_owner.placedAt(target.at);
    }
    if (news.view) {
        running.ofRound = false;
        m_throttle.answered();
        m_owner.answered(now, running.request, news.view);
        running.request.request.reset();
    } else if (news.trouble) {
        if (m_context.contacts.viewOf(target.name) == nullptr) {
            m_throttle.askedInVain();
        }
        m_owner.unanswered(now, running.request, *news.trouble);
    }
    for (Pinged& ping : news.pings) {
        ping.node = ping.node.empty() ? target.name : ping.node;
        m_context.tell(std::move(ping));
    }
    if (running.request.request && running.reading->gaveUp()) {
        m_owner.requestFailed(now, *std::exchange(running.request.request, std::nullopt),
                              *running.reading->trouble());
    }
    if (running.ofRound && running.reading->settled()) {
        running.ofRound = false;
        m_owner.failed(now, running.request, *running.reading->trouble());
    }
}

void Readings::finish(base::Instant now, const Running& over) {
    const base::Endpoint& place = over.request.target.at;
    m_throttle.visited(now, place);
    if (m_residents.size() < kMaxHosts || m_residents.contains(place)) {
        m_residents[place] = over.reading->task().resident;
    }
}

void Readings::startAll(base::Instant now) {
    while (!m_later.empty() && m_later.begin()->first <= now) {
        m_ready.push_back(std::move(m_later.begin()->second));
        m_later.erase(m_later.begin());
    }
    m_nextSlot.reset();
    // Whoever is held gone takes no more than half of the slots, so that a round finds room.
    while (!m_ready.empty() ||
           (!m_gone.empty() && 2 * m_throttle.active() < m_context.options.concurrent)) {
        const auto slot = m_throttle.slotFrom(now);
        if (!slot || m_running.size() >= m_context.options.concurrent + kMaxSilent) {
            return;
        }
        if (*slot > now) {
            m_nextSlot = slot;
            return;
        }
        std::deque<Request>& from = m_ready.empty() ? m_gone : m_ready;
        Request request = std::move(from.front());
        from.pop_front();
        consider(now, std::move(request));
    }
}

void Readings::consider(base::Instant now, Request request) {
    const OwnNode& own = m_context.own;
    const bool isOwn = own.read && !request.request && request.target.at == own.at;
    if (const ViewRef table = isOwn ? own.read(now) : nullptr) {
        return m_owner.answered(now, request, table);
    }
    const auto running = m_running.find(request.target.at);
    const base::Instant from = m_throttle.hostFrom(request.target.at);
    if (running != m_running.end()) {
        Running& busy = running->second;
        if (!request.request && !request.heldGone && busy.reading->waits()) {
            // Nobody is asked twice at once: this round waits for the same answer.
            busy.ofRound = true;
            busy.reading->askAgain(now);
            tellNews(now, busy);
            busy.due = dueOf(busy);
        } else if (!request.heldGone) {
            m_later.emplace(now + kBusyPause, std::move(request));
        }
    } else if (from <= now) {
        start(now, std::move(request));
    } else if (!request.heldGone) {
        m_later.emplace(from, std::move(request));
    }
}

void Readings::start(base::Instant now, Request request) {
    const base::Endpoint place = request.target.at;
    MemberReading::Task task;
    task.at = place;
    task.expected = m_owner.placedAt(place);
    task.heldGone = request.heldGone;
    if (const auto known = m_residents.find(place); known != m_residents.end()) {
        task.resident = known->second;
    }
    if (task.resident.name.empty()) {
        task.resident.name = request.target.name;
    }
    m_throttle.begin(now);
    ++m_context.peeks;
    Running running;
    running.ofRound = !request.request && !request.heldGone;
    running.request = std::move(request);
    running.reading =
        std::make_unique<MemberReading>(now, m_context, m_identities, std::move(task));
    running.due = dueOf(running);
    m_running.emplace(place, std::move(running));
}

void Readings::keepMemoryBounded(base::Instant now) {
    std::size_t held = 0;
    Running* longest = nullptr;
    for (auto& [place, running] : m_running) {
        held += running.reading->held();
        if (longest == nullptr || running.reading->held() > longest->reading->held()) {
            longest = &running;
        }
    }
    if (held > kMaxHeld) {
        longest->reading->cut(now,
                              base::sentence("cut short: unfinished answers hold too many bytes"));
        longest->due = base::Instant::min();
    }
}

std::optional<base::Instant> Readings::deadline() const {
    std::optional<base::Instant> first = m_nextSlot;
    const auto sooner = [&first](base::Instant when) {
        first = first ? std::min(*first, when) : when;
    };
    for (const auto& [place, running] : m_running) {
        sooner(running.due);
    }
    if (!m_later.empty()) {
        sooner(m_later.begin()->first);
    }
    return first;
}

}  // namespace swimscope::watch
