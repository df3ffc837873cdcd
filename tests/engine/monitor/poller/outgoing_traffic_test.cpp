#include <algorithm>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <tuple>
#include <variant>
#include <vector>

#include <gtest/gtest.h>

#include "engine/node/wire/packet_codec.h"
#include "engine/node/wire/stream_codec.h"
#include "engine/simulator/sim/cluster/trace_hash.h"
#include "tests/support/polled_cluster.h"

/// Verifies that the poller is read-only by decoding all traffic that it sends during long runs.
namespace swimscope::poller {
namespace {

using test::PolledCluster;
using namespace std::chrono_literals;

/// Decodes the poller's outgoing traffic as a member would and fails on unexpected messages.
class TrafficValidator final : public wire::PacketSink {
public:
    explicit TrafficValidator(const sim::SecurityConfig& secrets)
        : m_security(secrets.toWireSecurity()) {}

    void inspect(const io::Action& action) {
        if (const auto* datagram = std::get_if<io::SendDatagram>(&action)) {
            ++datagrams;
            m_messages = 0;
            m_decoder.decode(datagram->bytes, m_security, *this);
            EXPECT_EQ(m_messages, 1);
        } else if (const auto* data = std::get_if<io::SendOnStream>(&action)) {
            auto& bytes = m_streams[data->id];
            bytes.insert(bytes.end(), data->bytes.begin(), data->bytes.end());
        } else if (const auto* close = std::get_if<io::CloseStream>(&action)) {
            finish(close->id);
        }
    }
    /// Validates the streams that are still open.
    void finish() {
        while (!m_streams.empty()) {
            finish(m_streams.begin()->first);
        }
    }

    void onMessage(wire::MessageType type, base::BytesView body) override {
        ++m_messages;
        wire::Scratch scratch;
        if (type == wire::MessageType::Ping) {
            EXPECT_TRUE(wire::decodePing(body, scratch));
            ++pings;
        } else {
            EXPECT_EQ(type, wire::MessageType::IndirectPing) << static_cast<int>(type);
            EXPECT_TRUE(wire::decodeIndirectPing(body, scratch));
            ++indirectPings;
        }
    }
    void onPacketFault(wire::PacketFault, const base::LocalizedText& reason,
                       base::BytesView) override {
        ADD_FAILURE() << "undecodable packet: " << reason;
    }

    std::uint64_t datagrams = 0;
    std::uint64_t pings = 0;
    std::uint64_t indirectPings = 0;
    std::uint64_t pushPulls = 0;
    std::uint64_t streamPings = 0;
    std::uint64_t protocolChecks = 0;

private:
    void finish(io::ExchangeId id) {
        const auto found = m_streams.find(id);
        if (found == m_streams.end()) {
            return;
        }
        const base::Bytes bytes = std::move(found->second);
        m_streams.erase(found);
        const wire::Security plain;
        if (bytes.empty() || isSingleRequest(bytes, m_security) || isSingleRequest(bytes, plain) ||
            isProtocolCheck(bytes)) {
            return;
        }
        ADD_FAILURE() << "TCP message is not a request: " << base::toHex(bytes);
    }

    /// Returns true if the stream contains exactly one empty push/pull or ping.
    bool isSingleRequest(const base::Bytes& bytes, const wire::Security& security) {
        using Decoder = wire::StreamDecoder;
        Decoder decoder(security, Decoder::Role::Acceptor);
        if (decoder.feed(base::BytesView(bytes).first(bytes.size() - 1)) !=
                Decoder::Progress::NeedMore ||
            decoder.feed(base::BytesView(bytes).last(1)) != Decoder::Progress::Done) {
            return false;
        }
        if (const auto* pushPull = std::get_if<wire::PushPull>(&decoder.message())) {
            ++pushPulls;
            EXPECT_EQ(pushPull->header.nodes, 0);
            EXPECT_EQ(pushPull->header.userStateLen, 0);
            EXPECT_FALSE(pushPull->header.join);
            EXPECT_EQ(pushPull->nodes.size(), 0u);
            EXPECT_TRUE(pushPull->userState.empty());
            return true;
        }
        ++streamPings;
        return std::holds_alternative<wire::Ping>(decoder.message());
    }

    /// Returns true for the non-memberlist byte sequences that endpoint checks use to detect other
    /// protocols.
    bool isProtocolCheck(const base::Bytes& bytes) {
        const std::string_view text = base::asText(bytes);
        const bool lines =
            std::all_of(text.begin(), text.end(), [](char c) { return c == '\r' || c == '\n'; });
        const bool tls = bytes.size() > 2 && bytes[0] == 0x16 && bytes[1] == 0x03;
        const bool dskit =
            bytes[0] == 0x02 &&
            (bytes.size() == 1 || isSingleRequest({bytes.begin() + 1, bytes.end()}, m_security));
        const bool halfLabel = bytes == base::Bytes{0xf4} || bytes == base::Bytes{0xf4, 1, 1};
        ++protocolChecks;
        return lines || tls || dskit || halfLabel;
    }

    wire::Security m_security;
    wire::PacketDecoder m_decoder;
    std::map<io::ExchangeId, base::Bytes> m_streams;
    int m_messages = 0;
};

/// Hashes the members' events, excluding those that the poller's requests cause directly.
class MemberEventHasher final : public sim::RunListener {
public:
    void onEvent(const sim::HostEvent& record) override {
        if (std::holds_alternative<swim::PushPullDone>(record.event) ||
            std::holds_alternative<swim::PeerInputRejected>(record.event)) {
            return;
        }
        hash.add(record.instant, record.observer, record.event);
    }
    sim::TraceHash hash;
};

/// The contents of one node's member list.
using MemberListSnapshot =
    std::vector<std::tuple<std::string, std::string, std::uint32_t, int, std::string>>;
std::map<std::string, MemberListSnapshot> memberLists(const sim::Cluster& cluster) {
    std::map<std::string, MemberListSnapshot> all;
    for (sim::HostId id = 1; id <= cluster.size(); ++id) {
        const sim::Host& host = cluster.host(id);
        if (!host.isRunning()) {
            continue;
        }
        MemberListSnapshot& table = all[host.name()];
        for (const swim::Member& member : host.node().members()) {
            table.emplace_back(member.identity->name(), member.identity->address().toString(),
                               member.incarnation, static_cast<int>(member.state),
                               base::toHex(member.identity->meta()));
            EXPECT_NE(member.identity->address().ip, test::kPollerAddress.ip)
                << host.name() << " lists the poller";
        }
        std::sort(table.begin(), table.end());
    }
    return all;
}

sim::ClusterOptions thirtyNodeCluster(std::vector<base::Bytes> keys = {}, std::string label = {}) {
    auto options = test::convergedCluster(30, /*seed=*/11);
    options.security.keys = std::move(keys);
    options.security.label = std::move(label);
    return options;
}

/// Schedules an hour of crashes, leaves, restarts, metadata updates, broadcasts and process hangs.
void planFaults(sim::Cluster& cluster, bool hangs = true) {
    const auto at = [&cluster](base::Duration when, sim::Fault fault) {
        cluster.scheduleAt(base::Instant{} + when, [&cluster, fault] {
            EXPECT_TRUE(cluster.apply(fault)) << "cannot apply the fault";
        });
    };
    for (int round = 0; round < 5; ++round) {
        const base::Duration start = 1min + round * 11min;
        const auto host = static_cast<sim::HostId>(2 + 5 * round);
        at(start, sim::Kill{host});
        at(start + 40s, sim::SetMeta{static_cast<sim::HostId>(host + 1), base::Bytes{1, 2, 3}});
        at(start + 2min, sim::Restart{host, round % 2 == 1, std::nullopt});
        at(start + 3min, sim::LeaveGracefully{static_cast<sim::HostId>(host + 2)});
        at(start + 4min,
           sim::BroadcastText{host, base::Bytes{7, static_cast<std::uint8_t>(round)}});
        at(start + 5min, sim::Restart{static_cast<sim::HostId>(host + 2), false, std::nullopt});
        if (hangs) {
            at(start + 6min, sim::Pause{static_cast<sim::HostId>(host + 3)});
            at(start + 6min + 20s, sim::Resume{static_cast<sim::HostId>(host + 3)});
        }
    }
}

TEST(OutgoingTraffic, PollingDoesNotAffectMemberEvents) {
    const auto run = [](bool polled) {
        sim::Cluster* cluster = nullptr;
        std::unique_ptr<PolledCluster> with;
        std::unique_ptr<sim::Cluster> without;
        MemberEventHasher members;
        TrafficValidator validator({});
        if (polled) {
            with = std::make_unique<PolledCluster>(thirtyNodeCluster());
            with->recordsEvents = false;
            with->spy.onAction = [&validator](const io::Action& action) {
                validator.inspect(action);
            };
            cluster = &with->cluster;
        } else {
            without = std::make_unique<sim::Cluster>(thirtyNodeCluster());
            cluster = without.get();
        }
        cluster->addListener(&members);
        // Do not inject hangs. The poller would ping a hung node, and the node would ack after
        // resuming. Gossip piggybacked on those acks would use up retransmissions, so the runs with
        // and without the poller would differ.
        planFaults(*cluster, /*hangs=*/false);
        if (polled) {
            with->command(PollCluster{{with->addressOf(1)}, 5s});
        }
        cluster->runFor(1h);
        validator.finish();
        EXPECT_EQ(validator.pushPulls > 5000, polled);
        EXPECT_EQ(validator.datagrams, validator.pings);
        EXPECT_GT(members.hash.eventCount(), 1000u);
        return std::pair(members.hash.value(), memberLists(*cluster));
    };
    EXPECT_TRUE(run(false) == run(true));
}

/// Runs all poller activities for `length` and validates the traffic. Then compares the final
/// member lists with those of a run without a poller.
void runAllActivities(const sim::ClusterOptions& clusterOptions, base::Duration length) {
    sim::Cluster baseline(clusterOptions);
    planFaults(baseline);
    baseline.runFor(length);

    PollerOptions options;
    options.self = test::kPollerAddress;
    TrafficValidator validator(clusterOptions.security);
    PolledCluster polled(clusterOptions, options);
    polled.recordsEvents = false;
    polled.spy.onAction = [&validator](const io::Action& action) { validator.inspect(action); };
    planFaults(polled.cluster);
    polled.command(PollCluster{{polled.addressOf(1)}, 20s});
    polled.command(SampleGossip{});
    polled.command(SampleLinks{});
    polled.command(RunReverseProbes{30s});
    for (int minute = 1; minute < 60; minute += 7) {
        polled.cluster.scheduleAt(base::Instant{} + minute * 1min, [&polled, minute] {
            const auto host = static_cast<sim::HostId>(1 + minute % 30);
            polled.command(CheckEndpoint{polled.addressOf(host), minute % 2 == 0 ? "wrong" : ""});
            polled.command(FetchMembers{polled.addressOf(host)});
        });
    }
    polled.cluster.runFor(length);
    validator.finish();
    const auto minutes = static_cast<std::uint64_t>(length / 1min);
    EXPECT_GT(validator.pushPulls, 50 * minutes);
    EXPECT_GT(validator.pings, 200 * minutes);
    // Link sampling sends one indirect probe per second, and the reverse probes add as many.
    EXPECT_GT(validator.indirectPings, 100 * minutes);
    EXPECT_EQ(validator.pings + validator.indirectPings, validator.datagrams);
    EXPECT_EQ(validator.datagrams, polled.poller().counters().datagramsSent);
    EXPECT_EQ(memberLists(polled.cluster), memberLists(baseline));
}

TEST(OutgoingTraffic, AllActivitiesSendOnlyRequests) {
    runAllActivities(thirtyNodeCluster(), 1h);
}

TEST(OutgoingTraffic, SendsOnlyRequestsWithKeyAndLabel) {
    runAllActivities(thirtyNodeCluster({base::Bytes(16, 'k')}, "lab"), 20min);
}

}  // namespace
}  // namespace swimscope::poller
