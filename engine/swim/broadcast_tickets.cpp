#include "engine/swim/broadcast_tickets.h"

#include <algorithm>
#include <utility>

#include "engine/swim/limits.h"

namespace swimscope::swim {

namespace {

using PassedOn = Broadcast::PassedOn;

Reach reachOf(const MemberTable& table, Slot self, const std::set<base::Endpoint>& sentTo) {
    Reach reach;
    table.forEach([&](Slot row) {
        const State state = table.state(row);
        if (row != self && (state == State::Alive || state == State::Suspect)) {
            ++reach.others;
            reach.sentTo += sentTo.count(reachedAt(table.identity(row)));
        }
    });
    return reach;
}

base::Sentence sentText(const Reach& reach) {
    if (reach.others == 0) {
        return base::sentence("there is nobody else to tell");
    }
    return reach.sentTo == reach.others
               ? base::counted(reach.others, "sent to {0} other member, the only one",
                               "sent to all {0} other members")
               : base::sentence("sent to {0} of {1} other members", reach.sentTo, reach.others);
}

/// What becomes of the others, once nothing more is sent.
base::Sentence restText(const base::Sentence& sent, PassedOn passedOn) {
    switch (passedOn) {
        case PassedOn::ByNobody:
            return base::sentence("{0}; memberlist does not pass it on", sent);
        case PassedOn::BySwimscope:
            return base::sentence("{0}; only nodes of Swimscope pass it on", sent);
        case PassedOn::ByAll:
            return base::sentence("{0}, and these pass it on", sent);
    }
    return sent;
}

/// What happened to a broadcast, for whoever sent it.
Outcome newsOf(const BroadcastQueue::Note& note, const Reach& reach, PassedOn passedOn) {
    const bool everybody = reach.sentTo == reach.others;
    Outcome news{0, note.finished, /*ok=*/true, sentText(reach), std::nullopt, reach};
    if (note.replaced) {
        news.ok = false;
        news.text = base::sentence("dropped from the full queue; {0}", news.text);
    } else if (note.finished && !everybody) {
        news.ok = passedOn != PassedOn::ByNobody;
        news.text = restText(sentText(reach), passedOn);
    }
    return news;
}

}  // namespace

void BroadcastTickets::note(std::span<const BroadcastQueue::Note> notes, const base::Endpoint* to) {
    for (const auto& one : notes) {
        note(one, to);
    }
}

BroadcastTickets::Ticket BroadcastTickets::issue(Use use, CommandId command, base::Duration timeout,
                                                 Broadcast::PassedOn passedOn) {
    const Ticket ticket = ++m_last;
    m_holders.emplace(ticket, Holder{use, command, m_core.now, passedOn});
    if (timeout > base::Duration{}) {
        m_core.timers.set({TimerKind::Ticket, ticket},
                          m_core.now + std::min(timeout, kLongestTimeout));
    }
    return ticket;
}

void BroadcastTickets::note(const BroadcastQueue::Note& note, const base::Endpoint* to) {
    const auto found = m_holders.find(note.ticket);
    if (found == m_holders.end()) {
        return;
    }
    if (to != nullptr && !note.replaced) {
        found->second.sentTo.insert(*to);
    }
    const Holder holder = found->second;
    if (holder.use == Use::Broadcast) {
        Outcome news =
            newsOf(note, reachOf(m_core.table, m_core.self, holder.sentTo), holder.passedOn);
        news.id = holder.command;
        news.took = note.finished ? std::optional(m_core.now - holder.startedAt) : std::nullopt;
        m_core.emit(std::move(news));
    }
    if (!note.finished) {
        return;
    }
    m_holders.erase(found);
    m_core.timers.cancel({TimerKind::Ticket, note.ticket});
    finish(holder);
}

void BroadcastTickets::finish(const Holder& holder) {
    const base::Duration took = m_core.now - holder.startedAt;
    if (holder.use == Use::Leave) {
        m_core.outcome(holder.command, true, base::sentence("left; the others have been told"),
                       took);
    } else if (holder.use == Use::Update) {
        m_core.outcome(holder.command, true,
                       base::sentence("announced with incarnation {0}", m_core.incarnation), took);
    }
}

void BroadcastTickets::timedOut(Ticket ticket) {
    const auto found = m_holders.find(ticket);
    if (found == m_holders.end()) {
        return;
    }
    const Holder holder = found->second;
    m_holders.erase(found);
    const bool leaving = holder.use == Use::Leave;
    m_core.outcome(
        holder.command, false,
        leaving ? base::sentence("left, but the timeout came before the others were all told")
                : base::sentence("announced, but the timeout came before the others were all told"),
        m_core.now - holder.startedAt);
}

}  // namespace swimscope::swim
