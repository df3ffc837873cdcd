#include <array>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "engine/node/wire/message_codec.h"
#include "engine/node/wire/packet_codec.h"
#include "engine/node/wire/stream_codec.h"
#include "tests/fuzz/fuzz_input.h"
#include "tests/fuzz/fuzz_target.h"
#include "tests/fuzz/node_oracle.h"
#include "tests/support/virtual_host.h"

/// Fuzzes a complete node. The input is decoded into a sequence of raw packets and streams, valid
/// gossip about a few names (to reach states that random bytes cannot), commands, network failures
/// and clock jumps.
namespace swimscope::fuzz {
namespace {

using namespace std::chrono_literals;

constexpr std::array<std::string_view, 5> kNames = {"us", "a", "b", "c", "d"};
const base::Bytes kVsn{1, 5, 2, 0, 255, 0};

base::Endpoint makeEndpoint(std::size_t number) {
    return {base::IpAddress::v4(10, 0, 0, static_cast<std::uint8_t>(number + 1)), 7946};
}

class NodeHarness {
public:
    explicit NodeHarness(FuzzInput& input) : m_input(input), m_oracle("us") {
        wire::Security security = makeSecurity(input.below(kSecurities));
        constexpr std::array kTimings = {swim::Timing::Lan, swim::Timing::Wan, swim::Timing::Local};
        swim::Options options = swim::Options::preset(kTimings[input.below(3)]);
        options.name = "us";
        options.advertise = makeEndpoint(0);
        options.enableCompression = input.flag();
        if (input.flag()) {
            options.deadNodeReclaimTime = 10s;
            m_oracle.allowNameReclaim();
        }
        m_delegate.meta = base::toBytes(input.take(input.below(8)));
        if (input.flag()) {
            options.vetoAlive = [](const swim::PeerInfo&) { return std::nullopt; };
        }
        m_node =
            std::make_unique<swim::Node>(options, std::move(security), m_delegate, input.word());
        m_node->start(m_now);
        drain();
    }

    void next() {
        switch (m_input.below(12)) {
            case 0:
                return rawDatagram();
            case 1:
            case 2:
                return sendStateMessage();
            case 3:
                return pingOrAck();
            case 4:
                return acceptStream();
            case 5:
            case 6:
                return answerStream();
            case 7:
                return command();
            case 8:
                return resolve();
            case 9:
                m_node->datagramFailed(m_now, makeEndpoint(m_input.below(5)),
                                       {io::Failure::Unreachable, base::verbatim("no route")});
                return drain();
            case 10:
                return advanceTime(base::Duration(1ms) * m_input.word());
            default:
                return waitForDeadline();
        }
    }

private:
    void drain() {
        m_node->takeActions(m_actions);
        for (const io::Action& action : m_actions) {
            m_oracle.check(action);
            if (const auto* open = std::get_if<io::OpenStream>(&action)) {
                m_dialed.push_back(open->id);
            } else if (const auto* close = std::get_if<io::CloseStream>(&action)) {
                std::erase(m_dialed, close->id);
                std::erase(m_opened, close->id);
            } else if (const auto* request = std::get_if<io::Resolve>(&action)) {
                m_lookups.push_back(request->id);
            }
        }
        m_node->takeEvents(m_events);
        for (const swim::Event& event : m_events) {
            m_oracle.check(event);
        }
        m_oracle.check(*m_node);
    }

    void advanceTime(base::Duration by) {
        m_now += by;
        m_node->expire(m_now);
        drain();
        const auto deadline = m_node->deadline();
        require(!deadline || *deadline > m_now);
    }
    void waitForDeadline() {
        const auto deadline = m_node->deadline();
        if (deadline) {
            advanceTime(std::max(*deadline - m_now, base::Duration{}));
        }
    }

    void datagram(base::BytesView bytes) {
        m_node->datagram(m_now, makeEndpoint(m_input.below(5)), bytes);
        drain();
    }
    void rawDatagram() { datagram(m_input.take(m_input.byte() * std::size_t{8})); }
    void send(const base::Bytes& message) {
        const base::BytesView views[] = {message};
        wire::PacketOptions options;
        options.crc = m_input.flag();
        datagram(wire::encodePacket(views, m_node->security(), options));
    }

    std::string_view name() { return kNames[m_input.below(kNames.size())]; }
    /// Returns mostly small incarnations, so that they collide, and occasionally one near the
    /// maximum.
    std::uint32_t incarnation() {
        const std::uint8_t number = m_input.byte();
        return number < 250 ? number % 8u : 0xfffffff0u + number % 16u;
    }
    wire::Alive makeAlive() {
        const std::size_t nameIndex = m_input.below(kNames.size());
        const std::size_t addressIndex = m_input.flag() ? nameIndex : m_input.below(5);
        m_addr = base::toBytes(makeEndpoint(addressIndex).ip.bytes());
        m_meta = base::toBytes(m_input.take(m_input.below(4)));
        return {incarnation(), kNames[nameIndex], m_addr, 7946, m_meta, kVsn};
    }
    base::Bytes makeStateMessage() {
        switch (m_input.below(3)) {
            case 0:
                return wire::encoded(makeAlive());
            case 1:
                return wire::encoded(wire::Suspect{incarnation(), name(), name()});
            default:
                return wire::encoded(wire::Dead{incarnation(), name(), name()});
        }
    }
    void sendStateMessage() { send(makeStateMessage()); }
    void pingOrAck() {
        const auto seqNo = static_cast<std::uint32_t>(m_input.byte() % 32);
        switch (m_input.below(4)) {
            case 0: {
                wire::Ping ping;
                ping.seqNo = seqNo;
                ping.node = name();
                return send(wire::encoded(ping));
            }
            case 1: {
                wire::IndirectPing ping;
                ping.seqNo = seqNo;
                ping.node = name();
                m_addr = base::toBytes(makeEndpoint(m_input.below(5)).ip.bytes());
                ping.target = m_addr;
                ping.port = 7946;
                ping.nack = m_input.flag();
                return send(wire::encoded(ping));
            }
            case 2:
                return send(wire::encoded(wire::Ack{seqNo, std::nullopt}));
            default:
                return send(wire::encoded(wire::Nack{seqNo}));
        }
    }

    base::Bytes pushPull() {
        std::array<wire::Alive, 3> claims;
        std::array<std::array<base::Bytes, 2>, 3> storage;
        std::vector<wire::PushNodeState> nodes;
        const std::size_t count = m_input.below(4);
        for (std::size_t i = 0; i < count; ++i) {
            claims[i] = makeAlive();
            storage[i] = {m_addr, m_meta};
            nodes.push_back({claims[i].node, storage[i][0], 7946, storage[i][1],
                             claims[i].incarnation, m_input.byte() % 5, kVsn});
        }
        return wire::encodePushPull(m_input.flag(), nodes, m_input.take(m_input.below(16)));
    }
    base::Bytes streamBytes() {
        switch (m_input.below(4)) {
            case 0:
                return base::toBytes(m_input.take(m_input.byte() * std::size_t{8}));
            case 1:
                return wire::encodeStream(wire::encodeUserStream(m_input.take(m_input.byte())),
                                          m_node->security(), m_input.flag(), {});
            case 2:
                return wire::encodeStream(wire::encoded(wire::Ack{m_input.byte(), std::nullopt}),
                                          m_node->security(), m_input.flag(), {});
            default:
                return wire::encodeStream(pushPull(), m_node->security(), m_input.flag(), {});
        }
    }
    /// Delivers the bytes in two pieces to exercise every split position.
    void feed(io::ExchangeId id, const base::Bytes& bytes) {
        const std::size_t cut = bytes.empty() ? 0 : m_input.word() % bytes.size();
        m_node->streamData(m_now, id, base::BytesView(bytes).first(cut));
        drain();
        m_node->streamData(m_now, id, base::BytesView(bytes).subspan(cut));
        drain();
    }
    void end(io::ExchangeId id) {
        if (m_input.flag()) {
            m_node->streamEnded(m_now, id);
        } else {
            m_node->streamFailed(m_now, id,
                                 {io::Failure::Reset, base::verbatim("connection reset by peer")});
            m_oracle.streamFailed(id);
        }
        drain();
    }
    void acceptStream() {
        const io::ExchangeId id{m_accepted += 2};
        m_oracle.accepted(id);
        m_node->streamAccepted(m_now, id, makeEndpoint(m_input.below(5)));
        drain();
        feed(id, streamBytes());
        if (m_input.byte() % 8 != 0) {
            end(id);
        }
    }
    void answerStream() {
        if (m_dialed.empty()) {
            return;
        }
        const io::ExchangeId id = m_dialed[m_input.below(m_dialed.size())];
        if (!std::erase(m_opened, id) && m_input.byte() % 8 != 0) {
            m_opened.push_back(id);
            m_node->streamOpened(m_now, id);
            return drain();
        }
        std::erase(m_dialed, id);
        feed(id, streamBytes());
        end(id);
    }
    void resolve() {
        if (m_lookups.empty()) {
            return;
        }
        const io::ResolveId id = m_lookups.back();
        m_lookups.pop_back();
        const std::array addresses = {makeEndpoint(m_input.below(5)),
                                      makeEndpoint(m_input.below(5))};
        m_node->resolved(m_now, id, std::span(addresses).first(m_input.below(3)),
                         base::verbatim("no such name"));
        drain();
    }

    swim::Command anyCommand() {
        const std::string node(name());
        switch (m_input.below(11)) {
            case 0:
                return swim::Join{{makeEndpoint(m_input.below(5)).toString()}};
            case 1:
                return swim::Join{{"seed.example", std::string(base::asText(m_input.take(4)))}};
            case 2:
                m_oracle.leaving();
                return swim::Leave{};
            case 3:
                return swim::SendBestEffort{node, base::toBytes(m_input.take(m_input.byte()))};
            case 4:
                return swim::SendReliable{node, base::toBytes(m_input.take(m_input.byte()))};
            case 5:
                return swim::Broadcast{base::toBytes(m_input.take(m_input.byte()))};
            case 6:
                return swim::SendPing{node};
            case 7:
                m_delegate.meta = base::toBytes(m_input.take(m_input.below(8)));
                return swim::UpdateNode{};
            case 8:
                return swim::KeyAdd{base::toBytes(m_input.take(16))};
            case 9:
                return swim::KeyUse{base::toBytes(m_input.take(16))};
            default:
                return swim::KeyRemove{base::toBytes(m_input.take(16))};
        }
    }
    void command() {
        const swim::CommandId id = ++m_commands;
        m_oracle.commanded(id);
        m_node->submitCommand(m_now, id, anyCommand());
        drain();
    }

    FuzzInput& m_input;
    NodeOracle m_oracle;
    test::FakeDelegate m_delegate;
    std::unique_ptr<swim::Node> m_node;
    base::Instant m_now{1s};
    std::vector<io::Action> m_actions;
    std::vector<swim::Event> m_events;
    std::vector<io::ExchangeId> m_dialed;
    std::vector<io::ExchangeId> m_opened;
    std::vector<io::ResolveId> m_lookups;
    std::uint64_t m_accepted = 0;
    swim::CommandId m_commands = 0;
    base::Bytes m_addr;
    base::Bytes m_meta;
};

}  // namespace
}  // namespace swimscope::fuzz

SWIMSCOPE_FUZZ_TARGET(node) {
    using namespace swimscope;
    /// Limit the number of steps per input, because longer runs have not found additional bugs.
    constexpr int kMaxSteps = 400;
    fuzz::FuzzInput input(base::BytesView(data, size));
    fuzz::NodeHarness harness(input);
    for (int step = 0; step < kMaxSteps && !input.empty(); ++step) {
        harness.next();
    }
    return 0;
}
