#include "engine/watch/watcher.h"

#include <algorithm>
#include <utility>

#include "engine/watch/doctor.h"
#include "engine/watch/enquiry.h"
#include "engine/watch/link_survey.h"
#include "engine/watch/peek_activity.h"
#include "engine/watch/pulse.h"
#include "engine/watch/tap.h"
#include "engine/watch/watcher_impl.h"

namespace swimscope::watch {

void Watcher::Impl::furnish() {
    activities.push_back(std::make_unique<PeekActivity>(context));
    activities.push_back(std::make_unique<Doctor>(context));
    activities.push_back(std::make_unique<EnquiryActivity>(context));
    activities.push_back(std::make_unique<TapActivity>(context));
    activities.push_back(std::make_unique<LinkSurvey>(context));
    activities.push_back(std::make_unique<PulseActivity>(context));
}

void Watcher::Impl::command(base::Instant at, CommandId id, Command command) {
    now = at;
    if (std::holds_alternative<Stop>(command)) {
        for (const auto& activity : activities) {
            activity->stop(at);
        }
        context.settle(id, /*ok=*/true, base::sentence("stopped"));
        return;
    }
    if (!offer([&](Activity& activity) { return activity.command(at, id, command); })) {
        context.settle(id, /*ok=*/false, base::sentence("this watcher can not do that"));
    }
}

void Watcher::Impl::datagram(base::Instant at, const base::Endpoint& from, base::BytesView bytes) {
    now = at;
    sender = from;
    bytesReceived += bytes.size();
    decoder.decode(bytes, context.security, *this);
}

void Watcher::Impl::message(wire::MessageType type, base::BytesView body) {
    using wire::MessageType;
    scratch.clear();
    // What nobody waits for is late or somebody else's, and no fault of its sender.
    const auto pass = [&](const auto& decoded, auto offerTo) {
        if (!decoded) {
            reject(base::sentence(
                "a {0} message can not be read: {1}",
                std::string_view(wire::messageTypeName(static_cast<std::uint8_t>(type))),
                decoded.error().sentence()));
            return;
        }
        offer([&](Activity& activity) { return offerTo(activity, *decoded); });
    };
    switch (type) {
        case MessageType::Ack:
            return pass(wire::decodeAck(body, scratch), [&](Activity& activity, const auto& ack) {
                return activity.ack(now, sender, ack);
            });
        case MessageType::Nack:
            return pass(wire::decodeNack(body, scratch), [&](Activity& activity, const auto& nack) {
                return activity.nack(now, sender, nack);
            });
        case MessageType::Ping:
            return pass(wire::decodePing(body, scratch), [&](Activity& activity, const auto& ping) {
                return activity.ping(now, sender, ping);
            });
        case MessageType::Alive:
        case MessageType::Suspect:
        case MessageType::Dead:
        case MessageType::User:
            if (keepsGossip) {
                gossip.push_back({sender, type, base::toBytes(body)});
            }
            offer([&](Activity& activity) { return activity.gossip(now, sender, type, body); });
            return;
        default:
            return;
    }
}

void Watcher::Impl::fault(wire::PacketFault fault, const base::Words& why, base::BytesView) {
    const std::string name = wire::packetFaultName(fault);
    reject(why.empty() ? base::sentence("a datagram can not be read ({0})", name)
                       : base::sentence("a datagram can not be read ({0}): {1}", name, why));
}

void Watcher::Impl::reject(base::Words reason) {
    ++context.rejected;
    context.tell(Rejected{sender, std::move(reason)});
}

Watcher::Watcher(Options options, wire::Security security, std::uint64_t seed)
    : m_impl(std::make_unique<Impl>(options, std::move(security), seed)) {}

Watcher::~Watcher() = default;

void Watcher::command(base::Instant now, CommandId id, Command command) {
    m_impl->command(now, id, std::move(command));
}

void Watcher::setSecurity(wire::Security security) {
    m_impl->context.security = std::move(security);
}

void Watcher::setSelf(const base::Endpoint& self, std::optional<base::Endpoint> other) {
    m_impl->context.options.self = self;
    m_impl->context.options.otherSelf = other;
}

void Watcher::setOwnNode(const base::Endpoint& at, std::function<ViewRef(base::Instant)> read) {
    m_impl->context.own = {at, std::move(read)};
}

void Watcher::takeEvents(std::vector<Event>& out) {
    out.clear();
    out.swap(m_impl->context.events);
}

void Watcher::keepGossip(bool on) {
    m_impl->keepsGossip = on;
    m_impl->gossip.clear();
}

void Watcher::takeGossip(std::vector<GossipMessage>& out) {
    out.clear();
    out.swap(m_impl->gossip);
}

Watcher::Counters Watcher::counters() const {
    const Context& context = m_impl->context;
    Counters counters;
    counters.peeks = context.peeks;
    counters.failed = context.failed;
    counters.pings = context.pings;
    counters.borrowed = context.borrowed;
    counters.gossip = context.gossip;
    counters.datagramsSent = context.sender.datagrams();
    counters.bytesSent = context.sender.bytes();
    counters.bytesReceived = m_impl->bytesReceived;
    counters.rejected = context.rejected;
    return counters;
}

void Watcher::datagram(base::Instant now, const base::Endpoint& from, base::BytesView bytes) {
    m_impl->datagram(now, from, bytes);
}

void Watcher::datagramFailed(base::Instant now, const base::Endpoint& to,
                             const machine::NetworkError& error) {
    m_impl->offer([&](Activity& activity) { return activity.undelivered(now, to, error); });
}

void Watcher::streamOpened(base::Instant now, machine::ExchangeId id) {
    m_impl->offer([&](Activity& activity) { return activity.opened(now, id); });
}

void Watcher::streamAccepted(base::Instant, machine::ExchangeId id, const base::Endpoint&) {
    m_impl->context.sender.close(id);
}

void Watcher::streamData(base::Instant now, machine::ExchangeId id, base::BytesView bytes) {
    m_impl->bytesReceived += bytes.size();
    m_impl->offer([&](Activity& activity) { return activity.data(now, id, bytes); });
}

void Watcher::streamEnded(base::Instant now, machine::ExchangeId id) {
    m_impl->offer([&](Activity& activity) { return activity.ended(now, id); });
}

void Watcher::streamFailed(base::Instant now, machine::ExchangeId id,
                           const machine::NetworkError& error) {
    m_impl->offer([&](Activity& activity) { return activity.failed(now, id, error); });
}

void Watcher::resolved(base::Instant now, machine::ResolveId id,
                       std::span<const base::Endpoint> addresses, const base::Words& why) {
    m_impl->offer([&](Activity& activity) { return activity.resolved(now, id, addresses, why); });
}

void Watcher::expire(base::Instant now) {
    for (const auto& activity : m_impl->activities) {
        activity->expire(now);
    }
}

std::optional<base::Instant> Watcher::deadline() const {
    std::optional<base::Instant> first;
    for (const auto& activity : m_impl->activities) {
        const auto due = activity->deadline();
        if (due && (!first || *due < *first)) {
            first = due;
        }
    }
    return first;
}

void Watcher::takeActions(std::vector<machine::Action>& out) {
    m_impl->context.sender.take(out);
}

}  // namespace swimscope::watch
