#include "engine/simulator/sim/cluster/host.h"

#include <algorithm>

#include "engine/common/base/prefetch.h"
#include "engine/simulator/sim/limits.h"

namespace swimscope::sim {

namespace {

std::size_t datagramBytes(const Input& input) {
    const auto* datagram = std::get_if<DatagramInput>(&input);
    return datagram == nullptr ? 0 : datagram->bytes.size();
}

void dispatchInput(io::StateMachine& machine, base::Instant now, DatagramInput& input) {
    machine.datagram(now, input.from, input.bytes);
}

void dispatchInput(io::StateMachine& machine, base::Instant now, StreamInput& input) {
    switch (input.kind) {
        case StreamInput::Kind::Accepted:
            machine.streamAccepted(now, input.id, input.from);
            return;
        case StreamInput::Kind::Opened:
            machine.streamOpened(now, input.id);
            return;
        case StreamInput::Kind::Data:
            if (input.data.payload != nullptr) {
                machine.streamPayload(now, input.id, input.data.payload);
                return;
            }
            machine.streamData(now, input.id, input.data.bytes);
            return;
        case StreamInput::Kind::Ended:
            machine.streamEnded(now, input.id);
            return;
        case StreamInput::Kind::Failed:
            machine.streamFailed(now, input.id, networkError(input.failure));
            return;
    }
}

void dispatchInput(io::StateMachine& machine, base::Instant now, ResolvedInput& input) {
    machine.resolved(now, input.id, input.addresses,
                     input.addresses.empty() ? base::phrase("host not found") : base::Phrase());
}

/// Makes the vetoes in `options` record their rejections in `application`.
void recordRejections(swim::Options& options, SimulatedApplication& application) {
    application.rejectedByMerge.clear();
    application.rejectedByAlive.clear();
    if (options.vetoMerge) {
        options.vetoMerge = [veto = options.vetoMerge,
                             &application](std::span<const swim::PeerInfo> peers) {
            auto reason = veto(peers);
            if (reason) {
                for (const swim::PeerInfo& peer : peers) {
                    application.rejectedByMerge.emplace(peer.identity->name());
                }
            }
            return reason;
        };
    }
    if (options.vetoAlive) {
        options.vetoAlive = [veto = options.vetoAlive, &application](const swim::PeerInfo& peer) {
            auto reason = veto(peer);
            if (reason) {
                application.rejectedByAlive.emplace(peer.identity->name());
            }
            return reason;
        };
    }
}

}  // namespace

void dispatchInput(io::StateMachine& machine, base::Instant now, Input& input) {
    std::visit([&](auto& item) { dispatchInput(machine, now, item); }, input);
}

void InputQueue::setDelay(Latency delay) {
    m_delay = delay;
    if (hasDelay()) {
        return;
    }
    m_lastReady = base::Instant{};
    for (QueuedInput& queued : m_inputs) {
        queued.readyAt = base::Instant{};
    }
}

std::optional<base::Instant> InputQueue::push(base::Instant now, Input input,
                                              base::Random& random) {
    const std::size_t bytes = datagramBytes(input);
    if (bytes > 0 && m_packetBytes + bytes > kSocketBuffer) {
        return std::nullopt;
    }
    m_packetBytes += bytes;
    // Preserve order: a delayed input also delays later inputs.
    m_lastReady = std::max(m_lastReady, now + m_delay.draw(random));
    m_inputs.push_back({m_lastReady, std::move(input)});
    return m_lastReady;
}

std::size_t InputQueue::countPackets() const {
    return static_cast<std::size_t>(std::ranges::count_if(m_inputs, [](const QueuedInput& queued) {
        return std::holds_alternative<DatagramInput>(queued.input);
    }));
}

std::optional<Input> InputQueue::takeReady(base::Instant now) {
    if (m_inputs.empty() || m_inputs.front().readyAt > now) {
        return std::nullopt;
    }
    Input input = std::move(m_inputs.front().input);
    m_inputs.pop_front();
    m_packetBytes -= datagramBytes(input);
    return input;
}

void InputQueue::clear() {
    m_inputs.clear();
    m_packetBytes = 0;
}

void SimulatedApplication::broadcasts(std::size_t overhead, std::size_t limit,
                                      std::vector<base::Bytes>& out) {
    if (store) {
        store->takeBroadcasts(overhead, limit, out);
    }
}

base::Bytes SimulatedApplication::localState(bool) {
    if (store) {
        return store->encodeState();
    }
    return agent ? agent->encode() : base::Bytes();
}

void SimulatedApplication::mergeRemoteState(base::BytesView state, bool) {
    if (store) {
        store->mergeState(base::asText(state));
    }
}

std::optional<base::Bytes> SimulatedApplication::ackPayload() {
    if (!store) {
        return std::nullopt;
    }
    const std::string text = "entries=" + std::to_string(store->listRecords().size());
    return base::Bytes(text.begin(), text.end());
}

Host::Host(HostId id, HostConfig config, base::Endpoint address)
    : m_id(id), m_config(std::move(config)), m_address(address) {
    m_application->meta = m_config.meta;
}

void Host::boot(std::uint64_t seed, std::shared_ptr<swim::SharedPools> pools) {
    ++m_generation;
    m_application->store = m_config.store;
    m_application->agent.reset();
    if (m_config.agent) {
        m_application->agent.emplace();
    }
    swim::Options options = m_config.options;
    options.name = m_config.nodeName.empty() ? m_config.name : m_config.nodeName;
    options.advertise = m_config.advertised.value_or(m_address);
    options.bindPort = m_address.port;
    options.nonceSource = wire::NonceSource::Seeded;
    recordRejections(options, *m_application);
    m_node = std::make_unique<swim::Node>(std::move(options), m_config.security.toWireSecurity(),
                                          *m_application, seed, std::move(pools));
}

void Host::halt() {
    m_node.reset();
    m_inbox.clear();
    m_outbox.clear();
    m_paused = false;
    disabled = Disable::Subsystem::None;
    armed.sequence = 0;
}

void Host::setIdentity(const std::string& nodeName, std::optional<base::Endpoint> address) {
    if (!nodeName.empty()) {
        m_config.nodeName = nodeName;
    }
    m_config.advertised = address;
}

void Host::prefetch(std::size_t step, bool forTimeout) const {
    if (step == 0) {
        base::prefetch(this);
        base::prefetch(&m_address);
        base::prefetch(&m_inbox);
        base::prefetch(&m_paused);
    } else if (step == 1) {
        base::prefetch(m_node.get());
    } else if (m_node != nullptr) {
        m_node->prefetch(step - 2, forTimeout);
    }
}

void Host::handle(base::Instant now, Input input) {
    dispatchInput(*m_node, now, input);
}

bool canPerform(const Host& host, const io::Action& action) {
    if (host.disabled == Disable::Subsystem::Tcp) {
        return !std::holds_alternative<io::OpenStream>(action);
    }
    if (std::holds_alternative<io::CloseStream>(action)) {
        return true;
    }
    // Simulate a process that is stuck in a callback: it still answers TCP pings but not
    // push/pulls. The two replies are distinguished by size, because an ack fits within this limit
    // and a member list does not.
    constexpr std::size_t kMaxAckSize = 96;
    const auto* written = std::get_if<io::SendOnStream>(&action);
    return written != nullptr && payloadSize(*written) <= kMaxAckSize;
}

}  // namespace swimscope::sim
