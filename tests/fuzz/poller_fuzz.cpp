#include <algorithm>
#include <array>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <variant>
#include <vector>

#include "engine/monitor/poller/poller.h"
#include "engine/node/wire/message_codec.h"
#include "engine/node/wire/packet_codec.h"
#include "engine/node/wire/stream_codec.h"
#include "tests/fuzz/fuzz_input.h"
#include "tests/fuzz/fuzz_security.h"
#include "tests/fuzz/fuzz_target.h"

/// Fuzzes a complete poller. The input is decoded into a sequence of commands, raw bytes, valid
/// responses, network failures and clock jumps. The poller must send only requests, complete each
/// command once and never return a deadline in the past.
namespace swimscope::fuzz {
namespace {

using namespace std::chrono_literals;

constexpr std::array<std::string_view, 4> kPolledNames = {"a", "b", "c", ""};

base::Endpoint makePolledEndpoint(std::size_t number) {
    return {base::IpAddress::v4(10, 0, 0, static_cast<std::uint8_t>(number + 1)), 7946};
}

class PollerHarness final : public wire::PacketSink {
public:
    explicit PollerHarness(FuzzInput& input)
        : m_input(input),
          m_security(input.below(kSecurities)),
          m_poller(makeOptions(input), makeSecurity(m_security), input.word()) {}

    void next() {
        switch (m_input.below(10)) {
            case 0:
                return datagram(base::toBytes(m_input.take(m_input.byte() * std::size_t{8})));
            case 1:
                return command(anyCommand());
            case 2:
                return gossip();
            case 3:
            case 4:
                return answerPing();
            case 5:
            case 6:
                return stream();
            case 7:
                return resolve();
            case 8:
                return advanceTime(base::Duration(1ms) * m_input.word());
            default:
                return waitForDeadline();
        }
    }
    /// Stops the poller and checks that every command completed exactly once.
    void finish() {
        command(poller::StopPolling{});
        advanceTime(30s);
        waitForDeadline();
        advanceTime(60s);
        for (const auto& [id, resultCount] : m_resultCounts) {
            // FetchMembers commands are not canceled by a stop and may still be pending.
            require(resultCount == 1 || m_fetches.contains(id));
        }
    }

private:
    static poller::PollerOptions makeOptions(FuzzInput& input) {
        poller::PollerOptions options;
        options.streamTimeout = 1s;
        if (input.flag()) {
            options.self = makePolledEndpoint(9);
        }
        return options;
    }

    void drain() {
        m_poller.takeActions(m_actions);
        for (const io::Action& action : m_actions) {
            if (const auto* sent = std::get_if<io::SendDatagram>(&action)) {
                m_decoder.decode(sent->bytes, securities()[m_security], *this);
            } else if (const auto* open = std::get_if<io::OpenStream>(&action)) {
                m_dialed.push_back(open->id);
            } else if (const auto* close = std::get_if<io::CloseStream>(&action)) {
                std::erase(m_dialed, close->id);
                m_open.erase(close->id);
            } else if (const auto* request = std::get_if<io::Resolve>(&action)) {
                m_lookups.push_back(request->id);
            }
        }
        m_poller.takeEvents(m_events);
        for (const poller::PollerEvent& event : m_events) {
            const auto* result = std::get_if<poller::PollerResult>(&event);
            if (result != nullptr && result->final) {
                require(++m_resultCounts[result->id] == 1);
            }
        }
    }
    // Validates a message sent by the poller.
    void onMessage(wire::MessageType type, base::BytesView body) override {
        wire::Scratch scratch;
        if (type == wire::MessageType::Ping) {
            const auto ping = wire::decodePing(body, scratch);
            require(static_cast<bool>(ping));
            remember(ping->seqNo, {});
            return;
        }
        require(type == wire::MessageType::IndirectPing);
        const auto ping = wire::decodeIndirectPing(body, scratch);
        require(static_cast<bool>(ping));
        remember(ping->seqNo, std::string(ping->node));
    }
    void onPacketFault(wire::PacketFault, const base::LocalizedText&, base::BytesView) override {
        require(false);
    }
    void remember(std::uint32_t seqNo, std::string name) {
        if (m_sent.size() >= 64) {
            m_sent.erase(m_sent.begin());
        }
        m_sent.emplace_back(seqNo, std::move(name));
    }

    void advanceTime(base::Duration by) {
        m_now += by;
        m_poller.expire(m_now);
        drain();
        const auto deadline = m_poller.deadline();
        require(!deadline || *deadline > m_now);
    }
    void waitForDeadline() {
        if (const auto deadline = m_poller.deadline()) {
            advanceTime(std::max(*deadline - m_now, base::Duration{}));
        }
    }

    void datagram(const base::Bytes& bytes) {
        m_poller.datagram(m_now, makePolledEndpoint(m_input.below(4)), bytes);
        drain();
    }
    void send(const base::Bytes& message) {
        const base::BytesView views[] = {message};
        datagram(wire::encodePacket(views, securities()[m_security], {}));
    }
    std::string_view name() { return kPolledNames[m_input.below(kPolledNames.size())]; }
    void gossip() {
        const std::uint32_t incarnation = m_input.byte() % 4;
        switch (m_input.below(3)) {
            case 0:
                return send(wire::encoded(wire::Suspect{incarnation, name(), name()}));
            case 1:
                return send(wire::encoded(wire::Dead{incarnation, name(), name()}));
            default:
                m_addr = base::toBytes(m_input.take(m_input.below(18)));
                return send(
                    wire::encoded(wire::Alive{incarnation, name(), m_addr, 7946, m_addr, m_addr}));
        }
    }
    /// Sends an ack, nack or ping, usually matching one of the poller's recent requests.
    void answerPing() {
        std::pair<std::uint32_t, std::string> entry{m_input.word(), std::string(name())};
        if (!m_sent.empty()) {
            entry = m_sent[m_input.below(m_sent.size())];
        }
        switch (m_input.below(3)) {
            case 0:
                return send(wire::encoded(wire::Ack{entry.first, m_input.take(m_input.below(8))}));
            case 1:
                return send(wire::encoded(wire::Nack{entry.first}));
            default: {
                wire::Ping ping;
                ping.seqNo = m_input.word();
                ping.node = entry.second;
                m_addr = base::toBytes(m_input.take(m_input.below(18)));
                ping.sourceAddr = m_addr;
                ping.sourcePort = m_input.word();
                ping.sourceNode = name();
                return send(wire::encoded(ping));
            }
        }
    }

    base::Bytes pushPull() {
        std::array<base::Bytes, 4> addresses;
        std::vector<wire::PushNodeState> nodes;
        const std::size_t count = m_input.below(5);
        for (std::size_t i = 0; i < count; ++i) {
            addresses[i] = base::toBytes(makePolledEndpoint(m_input.below(4)).ip.bytes());
            wire::PushNodeState node;
            node.name = kPolledNames[i];
            node.addr = addresses[i];
            node.port = 7946;
            node.incarnation = m_input.byte() % 8u;
            node.state = m_input.byte() % 6;
            node.vsn = m_input.take(m_input.below(8));
            nodes.push_back(node);
        }
        return wire::encodePushPull(/*join=*/false, nodes, m_input.take(m_input.below(16)));
    }
    base::Bytes streamBytes() {
        const wire::Security& security = securities()[m_security];
        switch (m_input.below(5)) {
            case 0:
                return base::toBytes(m_input.take(m_input.byte() * std::size_t{8}));
            case 1:
                return wire::encodeStream(wire::encoded(wire::Err{"no"}), security, m_input.flag(),
                                          {});
            case 2:
                return wire::encodeStream(wire::encoded(wire::Ack{m_input.byte(), std::nullopt}),
                                          security, m_input.flag(), {});
            default:
                return wire::encodeStream(pushPull(), security, m_input.flag(), {});
        }
    }
    void stream() {
        if (m_dialed.empty()) {
            return;
        }
        const io::ExchangeId id = m_dialed[m_input.below(m_dialed.size())];
        if (!m_open.contains(id)) {
            return openOrFail(id);
        }
        const base::Bytes bytes = streamBytes();
        const std::size_t cut = bytes.empty() ? 0 : m_input.word() % bytes.size();
        m_poller.streamData(m_now, id, base::BytesView(bytes).first(cut));
        drain();
        m_poller.streamData(m_now, id, base::BytesView(bytes).subspan(cut));
        drain();
        if (m_input.flag()) {
            std::erase(m_dialed, id);
            m_poller.streamEnded(m_now, id);
            drain();
        }
    }
    void openOrFail(io::ExchangeId id) {
        if (m_input.byte() % 4 == 0) {
            std::erase(m_dialed, id);
            m_poller.streamFailed(
                m_now, id,
                m_input.flag()
                    ? io::NetworkError{io::Failure::Refused, base::verbatim("connection refused")}
                    : io::NetworkError{io::Failure::TimedOut, base::verbatim("timed out")});
        } else {
            m_open.insert(id);
            m_poller.streamOpened(m_now, id);
        }
        drain();
    }
    void resolve() {
        if (m_lookups.empty()) {
            return;
        }
        const io::ResolveId id = m_lookups.back();
        m_lookups.pop_back();
        const std::array addresses = {makePolledEndpoint(m_input.below(4)),
                                      makePolledEndpoint(m_input.below(4))};
        m_poller.resolved(m_now, id, std::span(addresses).first(m_input.below(3)),
                          base::verbatim("no such name"));
        drain();
    }

    std::string nextAddress() {
        return m_input.byte() % 4 == 0 ? std::string(base::asText(m_input.take(6)))
                                       : makePolledEndpoint(m_input.below(4)).toString();
    }
    poller::PollerCommand anyCommand() {
        switch (m_input.below(7)) {
            case 0:
                return poller::FetchMembers{nextAddress()};
            case 1:
                return poller::PollCluster{{nextAddress(), nextAddress()},
                                           base::Duration(1s) * m_input.below(3)};
            case 2:
                return poller::SampleGossip{static_cast<double>(m_input.byte())};
            case 3:
                return m_input.below(2) == 0 ? poller::PollerCommand(poller::MeasureConnectivity{})
                                             : poller::SampleLinks{};
            case 4:
                return poller::RunReverseProbes{base::Duration(1s) * m_input.below(3)};
            case 5:
                return poller::CheckEndpoint{nextAddress(), std::string(name())};
            default:
                return poller::StopPolling{};
        }
    }
    void command(poller::PollerCommand command) {
        const poller::PollerCommandId id = ++m_commands;
        m_resultCounts[id] = 0;
        if (std::holds_alternative<poller::FetchMembers>(command)) {
            m_fetches.insert(id);
        }
        m_poller.submitCommand(m_now, id, std::move(command));
        drain();
    }

    FuzzInput& m_input;
    std::size_t m_security;
    poller::Poller m_poller;
    base::Instant m_now{1s};
    wire::PacketDecoder m_decoder;
    std::vector<io::Action> m_actions;
    std::vector<poller::PollerEvent> m_events;
    std::vector<io::ExchangeId> m_dialed;
    std::set<io::ExchangeId> m_open;
    std::vector<io::ResolveId> m_lookups;
    /// Sequence numbers and target names of the poller's most recent pings.
    std::vector<std::pair<std::uint32_t, std::string>> m_sent;
    std::map<poller::PollerCommandId, int> m_resultCounts;
    std::set<poller::PollerCommandId> m_fetches;
    poller::PollerCommandId m_commands = 0;
    base::Bytes m_addr;
};

}  // namespace
}  // namespace swimscope::fuzz

SWIMSCOPE_FUZZ_TARGET(poller) {
    using namespace swimscope;
    /// Longer runs have not found additional bugs.
    constexpr int kMaxSteps = 400;
    fuzz::FuzzInput input(base::BytesView(data, size));
    fuzz::PollerHarness harness(input);
    for (int step = 0; step < kMaxSteps && !input.empty(); ++step) {
        harness.next();
    }
    harness.finish();
    return 0;
}
