#include <gtest/gtest.h>

#include "engine/common/base/random.h"
#include "engine/node/wire/packet_codec.h"
#include "engine/node/wire/stream_codec.h"
#include "tests/engine/node/swim/test_cluster.h"
#include "tests/support/vectors.h"

namespace swimscope::swim {
namespace {

/// Captures all packets on the network and decodes them into messages.
class SentMessages : public wire::PacketSink {
public:
    explicit SentMessages(VirtualNetwork& network, wire::Security security = {})
        : m_security(std::move(security)) {
        network.onPacket = [this](const auto&, const base::Endpoint& to, base::BytesView bytes) {
            m_to = to;
            m_decoder.decode(bytes, m_security, *this);
        };
    }
    struct Message {
        base::Endpoint to;
        wire::MessageType type;
        base::Bytes body;
    };
    std::vector<Message> messages;
    int faults = 0;

    const Message* first(wire::MessageType type) const {
        for (const auto& one : messages) {
            if (one.type == type) {
                return &one;
            }
        }
        return nullptr;
    }
    void onMessage(wire::MessageType type, base::BytesView body) override {
        messages.push_back({m_to, type, base::toBytes(body)});
    }
    void onPacketFault(wire::PacketFault, const base::LocalizedText&, base::BytesView) override {
        ++faults;
    }

private:
    wire::Security m_security;
    wire::PacketDecoder m_decoder;
    base::Endpoint m_to;
};

wire::Ping makePing(std::string_view node, std::uint32_t seqNo) {
    wire::Ping ping;
    ping.node = node;
    ping.seqNo = seqNo;
    return ping;
}

TEST(Packets, ProtocolVersionOneIgnoresPorts) {
    VirtualNetwork network;
    HostConfig config = namedConfig("a");
    config.options.versions.pCur = 1;
    Host& a = network.add(config);
    EXPECT_EQ(a.node->security().encryptionVersion(), 0);
    const auto ip = base::IpAddress::v4(10, 3, 3, 3);
    const base::Bytes vsn{1, 5, 2, 0, 255, 0};
    network.inject(a, kExternalAddress,
                   wire::encoded(wire::Alive{1, "x", ip.bytes(), 99, {}, vsn}));
    EXPECT_EQ(a.node->find("x")->identity->address().port, 7946);
    wire::PushNodeState node;
    node.name = "y";
    node.addr = ip.bytes();
    node.port = 99;
    node.incarnation = 1;
    node.vsn = vsn;
    network.exchange(a, kExternalAddress, wire::encodePushPull(false, std::vector{node}, {}));
    EXPECT_EQ(a.node->find("y")->identity->address().port, 7946);
}

wire::Alive makeAlive(std::string_view node, std::uint32_t incarnation, base::BytesView address) {
    static const base::Bytes versions{1, 5, 2, 0, 255, 0};
    return {incarnation, node, address, 7946, {}, versions};
}

TEST(Packets, CompoundEqualsIndividualMessages) {
    const auto first = base::IpAddress::v4(10, 3, 3, 3);
    const auto second = base::IpAddress::v4(10, 4, 4, 4);
    const base::Bytes meta{1, 2, 3};
    wire::Alive updated = makeAlive("x", 2, first.bytes());
    updated.meta = meta;
    const base::Bytes unusual{4, 0x86, 0xa3, 0x4e, 0x6f, 0x64, 0xa1, 0x61};
    const std::vector<base::Bytes> messages{
        wire::encoded(makeAlive("x", 1, first.bytes())),
        wire::encoded(makeAlive("x", 1, first.bytes())),
        wire::encoded(updated),
        unusual,
        wire::encoded(wire::Suspect{2, "x", "y"}),
        wire::encoded(makeAlive("x", 2, second.bytes())),
        wire::encoded(makeAlive("y", 7, second.bytes())),
        wire::encoded(makeAlive("a", 9, first.bytes())),
        wire::encoded(makeAlive("x", 0, first.bytes())),
    };
    std::vector<base::BytesView> inner{messages[5], messages[6]};
    const base::Bytes nested = wire::makeCompound(inner);
    std::vector<base::BytesView> parts(messages.begin(), messages.begin() + 5);
    parts.emplace_back(nested);
    parts.insert(parts.end(), messages.begin() + 7, messages.end());

    VirtualNetwork network;
    Host& together = network.add(namedConfig("a"));
    network.inject(together, kExternalAddress, wire::makeCompound(parts));
    VirtualNetwork other;
    Host& single = other.add(namedConfig("a"));
    for (const base::Bytes& message : messages) {
        other.inject(single, kExternalAddress, message);
    }
    for (const char* name : {"a", "x", "y"}) {
        const auto one = together.node->find(name);
        const auto same = single.node->find(name);
        ASSERT_TRUE(one && same) << name;
        EXPECT_EQ(one->incarnation, same->incarnation) << name;
        EXPECT_EQ(one->state, same->state) << name;
        EXPECT_EQ(one->identity->address(), same->identity->address()) << name;
        EXPECT_TRUE(base::equal(one->identity->meta(), same->identity->meta())) << name;
    }
    EXPECT_TRUE(base::equal(together.node->find("x")->identity->meta(), meta));
    EXPECT_EQ(together.node->counters().duplicates, 2u);
    EXPECT_EQ(single.node->counters().duplicates, 2u);
    EXPECT_EQ(together.node->counters().rejected, single.node->counters().rejected);
    EXPECT_TRUE(together.hasEvent<NodeNameConflict>());
    EXPECT_TRUE(single.hasEvent<NodeNameConflict>());
}

TEST(Packets, AcksPingAtPacketSource) {
    VirtualNetwork network;
    Host& a = network.add(namedConfig("a"));
    a.delegate.ack = base::Bytes{1, 2};
    SentMessages sent(network);
    network.inject(a, kExternalAddress, wire::encoded(makePing("a", 42)));
    const auto* ack = sent.first(wire::MessageType::Ack);
    ASSERT_NE(ack, nullptr);
    EXPECT_EQ(ack->to, kExternalAddress);
    wire::Scratch scratch;
    const auto decoded = wire::decodeAck(ack->body, scratch);
    EXPECT_EQ(decoded->seqNo, 42u);
    EXPECT_EQ(base::toHex(*decoded->payload), "0102");
}

TEST(Packets, AcksPingAtDeclaredSourceAddress) {
    VirtualNetwork network;
    Host& a = network.add(namedConfig("a"));
    SentMessages sent(network);
    wire::Ping ping = makePing("a", 1);
    const auto ip = base::IpAddress::v4(10, 7, 7, 7);
    ping.sourceAddr = ip.bytes();
    ping.sourcePort = 99;
    network.inject(a, kExternalAddress, wire::encoded(ping));
    ASSERT_NE(sent.first(wire::MessageType::Ack), nullptr);
    EXPECT_EQ(sent.first(wire::MessageType::Ack)->to, (base::Endpoint{ip, 99}));
}

TEST(Packets, DropsPingForOtherNodeWithoutRejection) {
    VirtualNetwork network;
    Host& a = network.add(namedConfig("a"));
    SentMessages sent(network);
    network.inject(a, kExternalAddress, wire::encoded(makePing("other", 1)));
    EXPECT_EQ(sent.first(wire::MessageType::Ack), nullptr);
    EXPECT_EQ(a.node->counters().misdirectedPings, 1u);
    EXPECT_EQ(a.node->counters().rejected, 0u);
}

TEST(Packets, RelaysIndirectPingAndAck) {
    VirtualNetwork network;
    Host& a = network.add(namedConfig("a"));
    Host& b = network.add(namedConfig("b"));
    SentMessages sent(network);
    wire::IndirectPing request;
    request.seqNo = 77;
    request.node = "b";
    request.target = b.address.ip.bytes();
    request.port = b.address.port;
    request.nack = true;
    network.inject(a, kExternalAddress, wire::encoded(request));
    network.run(1s);
    const wire::MessageType expected = wire::MessageType::Ack;
    bool relayed = false;
    wire::Scratch scratch;
    for (const auto& one : sent.messages) {
        relayed = relayed || (one.type == expected && one.to == kExternalAddress &&
                              wire::decodeAck(one.body, scratch)->seqNo == 77);
        EXPECT_NE(one.type, wire::MessageType::Nack);
    }
    EXPECT_TRUE(relayed);
}

TEST(Packets, NacksIndirectPingOnlyIfRequested) {
    for (const bool expected : {true, false}) {
        VirtualNetwork network;
        Host& a = network.add(namedConfig("a"));
        SentMessages sent(network);
        wire::IndirectPing request;
        request.seqNo = 78;
        request.node = "ghost";
        const auto nowhere = base::IpAddress::v4(10, 8, 8, 8);
        request.target = nowhere.bytes();
        request.port = 1;
        request.nack = expected;
        network.inject(a, kExternalAddress, wire::encoded(request));
        network.run(1s);
        const auto* nack = sent.first(wire::MessageType::Nack);
        EXPECT_EQ(nack != nullptr, expected);
        if (nack != nullptr) {
            EXPECT_EQ(nack->to, kExternalAddress);
        }
    }
}

TEST(Packets, RejectsShortVersions) {
    TestCluster pair(2);
    for (std::size_t length = 1; length <= 5; ++length) {
        const base::Bytes vsn(length, 1);
        const auto ip = base::IpAddress::v4(10, 5, 5, 5);
        const std::string name = "short" + std::to_string(length);
        pair.network.inject(pair.a(), kExternalAddress,
                            wire::encoded(wire::Alive{1, name, ip.bytes(), 7946, {}, vsn}));
        EXPECT_FALSE(pair.a().node->find(name));
    }
    EXPECT_EQ(pair.a().node->counters().rejected, 5u);
    pair.network.run(3s);
    EXPECT_EQ(pair.b().node->members().size(), 2u);
}

TEST(Packets, ListsButNeverUsesFiveByteAddress) {
    VirtualNetwork network;
    Host& a = network.add(namedConfig("a"));
    const base::Bytes unusual{1, 2, 3, 4, 5};
    const base::Bytes vsn{1, 5, 2, 0, 255, 0};
    network.inject(a, kExternalAddress,
                   wire::encoded(wire::Alive{1, "odd", unusual, 7946, {}, vsn}));
    EXPECT_EQ(a.stateOf("odd"), State::Alive);
    EXPECT_TRUE(network.runUntil([&] { return a.stateOf("odd") == State::Dead; }, 60s));
    const base::Bytes tooLong(17, 1);
    network.inject(a, kExternalAddress,
                   wire::encoded(wire::Alive{1, "long", tooLong, 7946, {}, vsn}));
    EXPECT_FALSE(a.node->find("long"));
}

TEST(Packets, DeliversUserMessageUnchanged) {
    VirtualNetwork network;
    Host& a = network.add(namedConfig("a"));
    network.inject(a, kExternalAddress, {8, 'h', 'i'});
    const auto received = a.all<MessageReceived>();
    ASSERT_EQ(received.size(), 1u);
    EXPECT_EQ(received[0].from, kExternalAddress);
    EXPECT_EQ(received[0].via, MessageTransport::Packet);
    EXPECT_EQ(base::asText(received[0].bytes), "hi");
}

TEST(Packets, CountsAndIgnoresDuplicates) {
    TestCluster pair(2);
    const Member before = *pair.a().node->find("b");
    const auto duplicates = pair.a().node->counters().duplicates;
    const auto vsn = before.identity->versions().bytes();
    for (int i = 0; i < 10; ++i) {
        pair.network.inject(pair.a(), kExternalAddress,
                            wire::encoded(wire::Alive{before.incarnation,
                                                      "b",
                                                      before.identity->ipBytes(),
                                                      before.identity->address().port,
                                                      {},
                                                      vsn}));
    }
    EXPECT_EQ(pair.a().node->counters().duplicates, duplicates + 10);
    EXPECT_EQ(pair.a().node->find("b")->identity, before.identity);
}

TEST(Packets, SurvivesFuzzedInput) {
    const std::uint64_t seed = 20240607;
    SCOPED_TRACE("seed " + std::to_string(seed));
    base::Random random(seed);
    TestCluster pair(2);
    std::vector<base::Bytes> samples;
    pair.network.onPacket = [&](const auto&, const auto&, base::BytesView bytes) {
        if (samples.size() < 200) {
            samples.push_back(base::toBytes(bytes));
        }
    };
    pair.network.submit(pair.b(), UpdateNode{});
    pair.network.run(5s);
    pair.network.onPacket = nullptr;
    ASSERT_FALSE(samples.empty());
    const auto golden = test::loadVectors("transitions_serf.json")["steps"];
    for (const auto& step : golden) {
        samples.push_back(test::hexBytes(step["hex"]));
    }
    for (int i = 0; i < 20000; ++i) {
        base::Bytes bytes;
        if (random.nextBelow(4) == 0) {
            bytes.resize(random.nextBelow(80));
            random.fill(bytes);
        } else {
            bytes = samples[random.nextBelow(samples.size())];
            for (std::uint64_t flips = random.nextBelow(4) + 1; flips > 0 && !bytes.empty();
                 --flips) {
                bytes[random.nextBelow(bytes.size())] = static_cast<std::uint8_t>(random.next());
            }
            if (random.nextBelow(5) == 0) {
                bytes.resize(random.nextBelow(bytes.size() + 1));
            }
        }
        if (random.nextBelow(10) == 0) {
            pair.network.exchange(pair.a(), kExternalAddress, bytes);
        } else {
            pair.network.inject(pair.a(), kExternalAddress, bytes);
        }
    }
    EXPECT_EQ(pair.a().stateOf("a"), State::Alive);
    const auto id = pair.network.submit(pair.a(), SendPing{"b"});
    pair.network.run(1s);
    EXPECT_TRUE(pair.a().result(id).has_value());
}

}  // namespace
}  // namespace swimscope::swim
