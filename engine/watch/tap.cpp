#include "engine/watch/tap.h"

#include <algorithm>
#include <utility>

#include "engine/watch/borrow_budget.h"
#include "engine/watch/limits.h"
#include "engine/wire/message_codec.h"

namespace swimscope::watch {

namespace {

template <typename T>
Heard accusation(GossipKind kind, const T& message) {
    Heard heard;
    heard.kind = kind;
    heard.node = message.node;
    heard.incarnation = message.incarnation;
    heard.from = message.from;
    return heard;
}

Heard announcement(const wire::Alive& alive) {
    Heard heard;
    heard.kind = GossipKind::Alive;
    heard.node = alive.node;
    heard.incarnation = alive.incarnation;
    heard.address = {base::IpAddress::fromBytes(alive.addr).value_or(base::IpAddress{}).unmapped(),
                     alive.port};
    heard.bytes = base::toBytes(alive.meta);
    return heard;
}

template <typename T, typename Read>
std::optional<Heard> readAs(const base::Result<T>& decoded, base::Words& why, Read read) {
    if (!decoded) {
        why = decoded.error();
        return std::nullopt;
    }
    return read(*decoded);
}

}  // namespace

std::optional<Heard> readGossip(wire::MessageType type, base::BytesView body, base::Words& why) {
    wire::Scratch scratch;
    switch (type) {
        case wire::MessageType::Alive:
            return readAs(wire::decodeAlive(body, scratch), why, announcement);
        case wire::MessageType::Suspect:
            return readAs(wire::decodeSuspect(body, scratch), why, [](const wire::Suspect& said) {
                return accusation(GossipKind::Suspect, said);
            });
        case wire::MessageType::Dead:
            return readAs(wire::decodeDead(body, scratch), why, [](const wire::Dead& said) {
                return accusation(GossipKind::Dead, said);
            });
        case wire::MessageType::User: {
            Heard heard;
            heard.kind = GossipKind::User;
            heard.bytes = base::toBytes(body);
            return heard;
        }
        default:
            why = base::sentence("no gossip message");
            return std::nullopt;
    }
}

bool TapActivity::command(base::Instant now, CommandId id, const Command& command) {
    const auto* tap = std::get_if<Tap>(&command);
    if (tap == nullptr) {
        return false;
    }
    if (tap->perSecond < 0) {
        context().settle(
            id, /*ok=*/true,
            m_id ? base::sentence("the tap is off") : base::sentence("there was no tap"));
        stop(now);
        return true;
    }
    if (m_id) {
        context().settle(*m_id, /*ok=*/true, base::sentence("another tap takes over"));
    }
    const Options& options = context().options;
    const double wanted = tap->perSecond > 0 ? tap->perSecond : options.tapPerSecond;
    const double rate = std::min(wanted, options.maxTapPerSecond);
    if (rate < wanted) {
        context().tell(Outcome{
            id, /*final=*/false, /*ok=*/true,
            base::sentence("no more than {0} pings a second are sent", static_cast<int>(rate))});
    }
    m_id = id;
    m_between = betweenAt(rate);
    m_next = now;
    expire(now);
    return true;
}

void TapActivity::stop(base::Instant) {
    if (m_id) {
        context().settle(*m_id, /*ok=*/true, base::sentence("stopped"));
    }
    m_id.reset();
    m_sent.clear();
    m_missed.clear();
    m_again.clear();
}

/// Every other ping at most is out of turn.
const KnownMember* TapActivity::whoIsNext() {
    while (!std::exchange(m_wasAgain, false) && !m_again.empty()) {
        const KnownMember* again = context().contacts.find(m_again.front());
        m_again.pop_front();
        if (again != nullptr && again->living()) {
            m_wasAgain = true;
            return again;
        }
    }
    const KnownMember* next = context().contacts.pingableAfter(m_last);
    if (next != nullptr) {
        m_last = next->name();
    }
    return next;
}

void TapActivity::missed(const std::string& name) {
    if (++m_missed[name] <= kTapAgain && m_id) {
        m_again.push_back(name);
    }
}

void TapActivity::pingNext(base::Instant now) {
    const KnownMember* next = whoIsNext();
    if (next == nullptr) {
        return;
    }
    const std::uint32_t seqNo = context().sender.nextSeqNo();
    if (m_sent.add(seqNo, now + context().options.pingTimeout,
                   {std::string(next->name()), next->address(), now})) {
        ++context().pings;
        context().sender.ping(next->address(), seqNo, next->name());
    }
}

bool TapActivity::ack(base::Instant now, const base::Endpoint&, const wire::Ack& ack) {
    auto sent = m_sent.take(ack.seqNo);
    if (!sent) {
        return false;
    }
    m_missed.erase(sent->name);
    const base::Duration rtt = now - sent->at;
    context().tell(Pinged{std::move(sent->name), sent->to, rtt,
                          base::toBytes(ack.payload.value_or(base::BytesView{}))});
    return true;
}

bool TapActivity::gossip(base::Instant, const base::Endpoint& from, wire::MessageType type,
                         base::BytesView body) {
    if (!m_id) {
        return false;
    }
    ++context().gossip;
    base::Words why;
    auto heard = readGossip(type, body, why);
    if (!heard) {
        ++context().rejected;
        context().tell(
            Rejected{from, base::sentence("a gossip message can not be read: {0}", why)});
        return true;
    }
    if (const KnownMember* teller = context().contacts.at(from)) {
        heard->teller = teller->name();
    }
    heard->tellerAddress = from;
    m_book.enter(*heard);
    context().tell(std::move(*heard));
    return true;
}

void TapActivity::expire(base::Instant now) {
    while (auto lost = m_sent.takeDue(now)) {
        missed(lost->name);
        context().tell(Pinged{std::move(lost->name), lost->to, std::nullopt, {}});
    }
    if (m_id && now >= m_next) {
        pingNext(now);
        // What was slept through is not caught up.
        m_next = std::max(m_next + m_between, now);
        if (m_next == now) {
            m_next = now + m_between;
        }
    }
}

std::optional<base::Instant> TapActivity::deadline() const {
    const auto lost = m_sent.deadline();
    if (!m_id) {
        return lost;
    }
    return lost ? std::min(*lost, m_next) : m_next;
}

}  // namespace swimscope::watch
