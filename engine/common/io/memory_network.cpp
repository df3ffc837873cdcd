#include "engine/common/io/memory_network.h"

#include <algorithm>
#include <optional>
#include <queue>
#include <set>
#include <utility>
#include <variant>

#include "engine/common/base/localized_text.h"
#include "engine/common/base/random.h"

namespace swimscope::io {

namespace {

using Link = std::pair<base::Endpoint, base::Endpoint>;

/// Converts an IPv4-mapped address to plain IPv4, so that both forms find the same host.
base::Endpoint unmappedEndpoint(const base::Endpoint& at) {
    return {at.ip.unmapped(), at.port};
}

struct Host {
    /// Index in order of attachment.
    std::size_t number = 0;
    base::Endpoint address;
    /// Null after the host is detached.
    StateMachine* machine = nullptr;
    std::function<void(base::Instant)> onDrained;
    bool draining = false;
    bool frozen = false;
    std::vector<std::function<void(StateMachine&)>> deferredInputs;
    std::uint64_t lastAccepted = 0;
};

struct ScheduledTask {
    base::Instant when;
    std::uint64_t order = 0;
    std::shared_ptr<std::function<void()>> callback;
    bool operator<(const ScheduledTask& other) const {
        return std::pair(when, order) > std::pair(other.when, other.order);
    }
};

/// One end of a stream. `host` is null if the connection has no peer.
struct StreamEnd {
    Host* host = nullptr;
    ExchangeId id;
    bool operator<(const StreamEnd& other) const {
        return std::pair(host->number, id) < std::pair(other.host->number, other.id);
    }
};

}  // namespace

struct MemoryNetwork::Impl {
    using Input = std::function<void(StateMachine&)>;

    Impl(MemoryNetwork& owner, std::uint64_t seed) : network(owner), random(seed) {}

    void schedule(base::Duration wait, std::function<void()> callback) {
        pending.push(ScheduledTask{now + wait, ++order,
                                   std::make_shared<std::function<void()>>(std::move(callback))});
    }
    Host* findHost(const base::Endpoint& address) const {
        const auto found = hostsByAddress.find(unmappedEndpoint(address));
        return found == hostsByAddress.end() ? nullptr : found->second;
    }
    void deliver(Host& host, Input input);
    void drain(Host& host);
    base::Instant nextEventTime() const;
    void step();

    void perform(Host& from, SendDatagram& send);
    void perform(Host& from, const OpenStream& open);
    void perform(Host& from, SendOnStream& send);
    void perform(Host& from, const CloseStream& close);
    void perform(Host& from, const Resolve& request);
    void fail(const StreamEnd& end, base::Duration after, NetworkError reason);

    MemoryNetwork& network;
    base::Random random;
    base::Instant now{std::chrono::hours(1)};
    /// In order of attachment, which is also the order in which timers fire.
    std::vector<std::unique_ptr<Host>> hosts;
    std::map<base::Endpoint, Host*> hostsByAddress;
    std::priority_queue<ScheduledTask> pending;
    std::uint64_t order = 0;
    /// Maps each open stream end to the opposite end.
    std::map<StreamEnd, StreamEnd> streams;
    std::set<Link> cutDatagrams;
    std::set<Link> cutStreams;
    /// Responses that state machines have written to the streams opened by exchange().
    std::map<StreamEnd, base::Bytes> externalOutput;
};

void MemoryNetwork::Impl::deliver(Host& host, Input input) {
    if (host.machine == nullptr) {
        return;
    }
    if (host.frozen) {
        host.deferredInputs.push_back(std::move(input));
        return;
    }
    input(*host.machine);
    drain(host);
}

void MemoryNetwork::Impl::drain(Host& host) {
    if (host.draining) {
        return;
    }
    host.draining = true;
    std::vector<Action> actions;
    for (bool first = true; host.machine != nullptr; first = false) {
        host.machine->takeActions(actions);
        if (actions.empty() && !first) {
            break;
        }
        for (Action& action : actions) {
            std::visit([&](auto& callback) { perform(host, callback); }, action);
        }
        if (host.onDrained) {
            host.onDrained(now);
        }
    }
    host.draining = false;
}

base::Instant MemoryNetwork::Impl::nextEventTime() const {
    base::Instant next = pending.empty() ? base::Instant::max() : pending.top().when;
    for (const auto& host : hosts) {
        if (host->machine != nullptr && !host->frozen) {
            next = std::min(next, host->machine->deadline().value_or(base::Instant::max()));
        }
    }
    return next;
}

void MemoryNetwork::Impl::step() {
    while (!pending.empty() && pending.top().when <= now) {
        const auto callback = pending.top().callback;
        pending.pop();
        (*callback)();
    }
    // NOLINTNEXTLINE(modernize-loop-convert): a callback can attach more hosts.
    for (std::size_t i = 0; i < hosts.size(); ++i) {
        Host& host = *hosts[i];
        const auto deadline = host.machine != nullptr ? host.machine->deadline() : std::nullopt;
        if (!host.frozen && deadline && *deadline <= now) {
            deliver(host, [this](StateMachine& machine) { machine.expire(now); });
        }
    }
}

void MemoryNetwork::Impl::perform(Host& from, SendDatagram& send) {
    if (network.onPacket) {
        network.onPacket(from.address, send.to, send.bytes);
    }
    if (cutDatagrams.contains({from.address, unmappedEndpoint(send.to)}) ||
        random.nextBelow(100) < network.lossPercent) {
        return;
    }
    schedule(network.delay,
             [this, source = from.address, to = send.to, bytes = std::move(send.bytes)] {
                 if (Host* host = findHost(to)) {
                     deliver(*host, [this, source, bytes](StateMachine& machine) {
                         machine.datagram(now, source, bytes);
                     });
                 }
             });
}

void MemoryNetwork::Impl::perform(Host& from, const OpenStream& open) {
    const StreamEnd end{&from, open.id};
    Host* to = findHost(open.to);
    const bool cutOff = cutStreams.contains({from.address, unmappedEndpoint(open.to)});
    if (to == nullptr || cutOff) {
        streams[end] = {};
        fail(end, cutOff ? open.timeout : network.delay,
             cutOff ? NetworkError{Failure::TimedOut, base::verbatim("timed out")}
                    : NetworkError{Failure::Refused, base::verbatim("connection refused")});
        return;
    }
    const StreamEnd other{to, ExchangeId{to->lastAccepted += 2}};
    streams[end] = other;
    streams[other] = end;
    // Outbound connections use an ephemeral source port.
    const base::Endpoint source{from.address.ip, 40000};
    schedule(network.delay, [this, other, source] {
        deliver(*other.host, [this, other, source](StateMachine& machine) {
            machine.streamAccepted(now, other.id, source);
        });
    });
    schedule(2 * network.delay, [this, end] {
        if (streams.contains(end)) {
            deliver(*end.host,
                    [this, end](StateMachine& machine) { machine.streamOpened(now, end.id); });
        }
    });
}

void MemoryNetwork::Impl::perform(Host& from, SendOnStream& send) {
    if (const auto external = externalOutput.find(StreamEnd{&from, send.id});
        external != externalOutput.end()) {
        external->second.insert(external->second.end(), send.bytes.begin(), send.bytes.end());
        return;
    }
    const auto found = streams.find(StreamEnd{&from, send.id});
    if (found == streams.end() || found->second.host == nullptr) {
        return;
    }
    schedule(network.delay,
             [this, to = found->second, bytes = std::move(send.bytes), payload = send.payload] {
                 if (!streams.contains(to)) {
                     return;
                 }
                 deliver(*to.host, [this, id = to.id, bytes, payload](StateMachine& machine) {
                     if (payload) {
                         machine.streamPayload(now, id, payload);
                     } else {
                         machine.streamData(now, id, bytes);
                     }
                 });
             });
}

void MemoryNetwork::Impl::perform(Host& from, const CloseStream& close) {
    const auto found = streams.find(StreamEnd{&from, close.id});
    if (found == streams.end()) {
        return;
    }
    const StreamEnd to = found->second;
    streams.erase(found);
    if (to.host != nullptr) {
        schedule(network.delay, [this, to] {
            if (streams.contains(to)) {
                deliver(*to.host,
                        [this, to](StateMachine& machine) { machine.streamEnded(now, to.id); });
            }
        });
    }
}

void MemoryNetwork::Impl::perform(Host& from, const Resolve& request) {
    const auto found = network.names.find(request.host);
    const auto addresses =
        found == network.names.end() ? std::vector<base::Endpoint>() : found->second;
    schedule(network.delay, [this, &from, id = request.id, addresses] {
        deliver(from, [this, id, addresses](StateMachine& machine) {
            machine.resolved(now, id, addresses,
                             addresses.empty() ? base::verbatim("host not found") : base::Phrase());
        });
    });
}

void MemoryNetwork::Impl::fail(const StreamEnd& end, base::Duration after, NetworkError reason) {
    schedule(after, [this, end, reason = std::move(reason)] {
        deliver(*end.host, [this, end, reason](StateMachine& machine) {
            if (streams.erase(end) > 0) {
                machine.streamFailed(now, end.id, reason);
            }
        });
    });
}

MemoryNetwork::MemoryNetwork(std::uint64_t seed) : m_impl(std::make_unique<Impl>(*this, seed)) {}

MemoryNetwork::~MemoryNetwork() = default;

base::Instant MemoryNetwork::now() const {
    return m_impl->now;
}

void MemoryNetwork::attach(const base::Endpoint& at, StateMachine& machine,
                           std::function<void(base::Instant)> onDrained) {
    auto host = std::make_unique<Host>();
    host->number = m_impl->hosts.size();
    host->address = unmappedEndpoint(at);
    host->machine = &machine;
    host->onDrained = std::move(onDrained);
    m_impl->hostsByAddress[host->address] = host.get();
    m_impl->hosts.push_back(std::move(host));
}

void MemoryNetwork::detach(const base::Endpoint& at) {
    Host* host = m_impl->findHost(at);
    if (host == nullptr) {
        return;
    }
    m_impl->hostsByAddress.erase(host->address);
    host->machine = nullptr;
    for (const auto& [end, other] : m_impl->streams) {
        if (end.host == host && other.host != nullptr) {
            m_impl->fail(other, delay,
                         {Failure::Reset, base::verbatim("connection reset by peer")});
        }
    }
}

void MemoryNetwork::flush(const base::Endpoint& at) {
    if (Host* host = m_impl->findHost(at)) {
        m_impl->drain(*host);
    }
}

void MemoryNetwork::freeze(const base::Endpoint& at) {
    if (Host* host = m_impl->findHost(at)) {
        host->frozen = true;
    }
}

void MemoryNetwork::thaw(const base::Endpoint& at) {
    Host* host = m_impl->findHost(at);
    if (host == nullptr) {
        return;
    }
    host->frozen = false;
    for (auto& input : std::exchange(host->deferredInputs, {})) {
        m_impl->deliver(*host, std::move(input));
    }
    m_impl->deliver(*host, [this](StateMachine& machine) { machine.expire(now()); });
}

void MemoryNetwork::cutDatagrams(const base::Endpoint& a, const base::Endpoint& b) {
    m_impl->cutDatagrams.insert({unmappedEndpoint(a), unmappedEndpoint(b)});
    m_impl->cutDatagrams.insert({unmappedEndpoint(b), unmappedEndpoint(a)});
}

void MemoryNetwork::cut(const base::Endpoint& a, const base::Endpoint& b) {
    cutDatagrams(a, b);
    m_impl->cutStreams.insert({unmappedEndpoint(a), unmappedEndpoint(b)});
    m_impl->cutStreams.insert({unmappedEndpoint(b), unmappedEndpoint(a)});
}

void MemoryNetwork::heal() {
    m_impl->cutDatagrams.clear();
    m_impl->cutStreams.clear();
}

void MemoryNetwork::inject(const base::Endpoint& at, const base::Endpoint& from,
                           base::BytesView bytes) {
    if (Host* host = m_impl->findHost(at)) {
        m_impl->deliver(*host, [this, from, bytes = base::toBytes(bytes)](StateMachine& machine) {
            machine.datagram(now(), from, bytes);
        });
    }
}

base::Bytes MemoryNetwork::exchange(const base::Endpoint& at, const base::Endpoint& from,
                                    base::BytesView request) {
    Host* host = m_impl->findHost(at);
    if (host == nullptr || host->frozen) {
        return {};
    }
    const StreamEnd end{host, ExchangeId{host->lastAccepted += 2}};
    m_impl->externalOutput[end];
    m_impl->deliver(*host,
                    [&](StateMachine& machine) { machine.streamAccepted(now(), end.id, from); });
    m_impl->deliver(*host,
                    [&](StateMachine& machine) { machine.streamData(now(), end.id, request); });
    m_impl->deliver(*host, [&](StateMachine& machine) { machine.streamEnded(now(), end.id); });
    return std::move(m_impl->externalOutput.extract(end).mapped());
}

void MemoryNetwork::run(base::Duration duration) {
    runUntil([] { return false; }, duration);
}

bool MemoryNetwork::runUntil(const std::function<bool()>& done, base::Duration timeout) {
    const base::Duration longest = (base::Instant::max() - m_impl->now) / 2;
    const base::Instant end = m_impl->now + std::clamp(timeout, base::Duration{}, longest);
    while (!done()) {
        const base::Instant next = m_impl->nextEventTime();
        if (next > end) {
            m_impl->now = end;
            return done();
        }
        m_impl->now = std::max(m_impl->now, next);
        m_impl->step();
    }
    return true;
}

}  // namespace swimscope::io
