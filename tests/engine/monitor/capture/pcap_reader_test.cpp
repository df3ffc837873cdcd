#include "engine/monitor/capture/pcap/pcap_reader.h"

#include <functional>
#include <random>
#include <vector>

#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <sys/stat.h>
#include <unistd.h>

#include "engine/common/platform/terminal.h"
#include "engine/monitor/capture/pcap/limits.h"
#include "tests/support/allocated_bytes.h"
#include "tests/support/capture_builder.h"

namespace swimscope::capture::pcap_test {
namespace {

using namespace std::chrono_literals;
using test::CaptureBuilder;
using test::CaptureFlow;
using test::encodeBigEndian;
using test::TemporaryCapture;
using testing::ElementsAre;
using testing::HasSubstr;
using Link = CaptureBuilder::Link;
using enum CaptureFlow::TcpFlag;

const CaptureFlow kV4{*base::Endpoint::parse("10.0.0.1:40000"),
                      *base::Endpoint::parse("10.0.0.2:7946")};
const CaptureFlow kV6{*base::Endpoint::parse("[fd00::2]:40000"),
                      *base::Endpoint::parse("[fd00::1]:7946")};

struct Collector : PayloadSink {
    void handlePayload(const TransportPayload& payload) override {
        // The tests send foreign traffic to this port.
        if (payload.to.port != 443) {
            data.emplace_back(base::asText(payload.bytes));
            payloads.emplace_back(payload).bytes = {};
        }
    }
    bool handleProgress(const ReadProgress& update) override {
        progress.push_back(update);
        return onProgress(update);
    }
    void read(const std::string& path) {
        const base::Status result = readPcap(path, *this);
        error = result ? "" : result.error().english();
    }

    std::function<bool(const ReadProgress&)> onProgress = [](const ReadProgress&) { return true; };
    std::vector<std::string> data;
    std::vector<TransportPayload> payloads;
    std::vector<ReadProgress> progress;
    std::string error;
};

Collector collect(const std::string& bytes) {
    Collector collector;
    collector.read(TemporaryCapture(bytes).path());
    return collector;
}

std::vector<std::string> readData(const CaptureBuilder& capture) {
    const Collector collector = collect(capture.bytes());
    EXPECT_EQ(collector.error, "");
    return collector.data;
}

std::string makeText(std::size_t size) {
    std::string text;
    while (text.size() < size) {
        text += std::to_string(text.size());
    }
    return text.substr(0, size);
}

std::string makeFragment(const CaptureFlow& flow, std::uint16_t id, const std::string& data,
                         std::size_t offset) {
    const std::string whole = flow.withUdpHeader(data);
    return flow.ipPacket(
        whole.substr(offset, 104),
        {.id = id, .fragmentOffset = offset, .hasMoreFragments = offset + 104 < whole.size()});
}

CaptureFlow makeForeignFlow(std::size_t number) {
    return {{base::IpAddress::v4(10, 1, 0, number >> 16), static_cast<std::uint16_t>(number)},
            {kV4.to.ip, 443}};
}

TEST(PcapFrames, ReadsEveryLinkTypeAndIpVersion) {
    for (const Link link :
         {Link::Loopback, Link::Ethernet, Link::RawIp, Link::CookedV1, Link::CookedV2}) {
        for (const CaptureFlow& flow : {kV4, kV6}) {
            CaptureBuilder capture(link);
            capture.time += 123456789ns;
            capture.addUdp(flow, "ping");
            capture.addTcp(flow, makeText(5000), "pull");
            const Collector read = collect(capture.bytes());
            ASSERT_THAT(read.data, ElementsAre("ping", makeText(5000), "pull"));
            const auto is = [&](TransportPayload::Kind kind, const CaptureFlow& ends) {
                return testing::FieldsAre(kind, capture.time, ends.from, ends.to, testing::_,
                                          std::nullopt);
            };
            using enum TransportPayload::Kind;
            EXPECT_THAT(read.payloads, ElementsAre(is(Udp, flow), is(TcpRequest, flow),
                                                   is(TcpResponse, flow.reversed())));
        }
    }
}

TEST(PcapFrames, SkipsVlanTagsPaddingAndOptions) {
    CaptureBuilder capture;
    const std::string padding(12, '\0');
    capture.addFrame(padding + encodeBigEndian(0x88a8'0001'8100'0002, 8) +
                     encodeBigEndian(0x0800, 2) + kV4.udpPacket("vlan") + padding);
    std::string withOptions = kV4.ipPacket("\1\1\1\1" + kV4.withUdpHeader("options"), {});
    withOptions[0] = 0x46;
    capture.addIp(withOptions);
    const std::string hopByHop = "\x3c\x01" + std::string(14, '\0');
    const std::string destination = "\x11" + std::string(7, '\0');
    capture.addIp(
        kV6.ipPacket(hopByHop + destination + kV6.withUdpHeader("extended"), {.protocol = 0}));
    capture.addHandshake(kV4);
    capture.addIp(kV4.tcpPacket(kAck, 0) + padding);
    capture.addIp(kV4.tcpPacket(kAck, 0, "tcp") + padding);
    EXPECT_THAT(readData(capture), ElementsAre("vlan", "options", "extended", "tcp"));
}

TEST(PcapFrames, IgnoresIcmpErrorsAndShortFrames) {
    CaptureBuilder capture;
    capture.addIp(
        kV4.ipPacket("\3\3" + std::string(6, '\0') + kV4.udpPacket("x"), {.protocol = 1}));
    capture.addIp(
        kV6.ipPacket("\1\4" + std::string(6, '\0') + kV6.udpPacket("x"), {.protocol = 58}));
    for (const std::string& packet : {kV4.udpPacket("ping"), kV6.udpPacket("ping")}) {
        for (std::size_t size = 1; size < packet.size(); ++size) {
            capture.addIp(packet.substr(0, size));
        }
    }
    EXPECT_THAT(readData(capture), ElementsAre());
}

TEST(PcapFrames, ReportsTheSnapshotLength) {
    CaptureBuilder capture(Link::Ethernet, 96);
    capture.addUdp(kV4, makeText(55));
    capture.addIp(makeFragment(kV4, 1, makeText(200), 0));
    capture.addIp(makeFragment(kV4, 1, makeText(200), 104));
    capture.addTcp(kV4, makeText(3000), makeText(3000));
    capture.addUdp(kV4, makeText(54));
    const Collector read = collect(capture.bytes());
    ASSERT_THAT(read.data,
                ElementsAre(makeText(54), makeText(54), makeText(42), makeText(42), makeText(54)));
    for (std::size_t i = 0; i < 4; ++i) {
        EXPECT_EQ(read.payloads[i].cutAt, 96u);
    }
    EXPECT_FALSE(read.payloads[4].cutAt);
}

TEST(PcapFragments, ReassemblesInterleavedPacketsInAnyOrder) {
    const std::string first = makeText(300);
    const std::string second(300, 'b');
    for (const CaptureFlow& flow : {kV4, kV6}) {
        std::vector<std::size_t> offsets{0, 48, 104, 208};
        do {
            CaptureBuilder capture;
            for (const std::size_t offset : offsets) {
                capture.addIp(makeFragment(flow, 1, first, offset));
                capture.addIp(makeFragment(flow, 2, second, offset));
                capture.addIp(makeFragment(flow.reversed(), 1, second, offset));
            }
            EXPECT_THAT(readData(capture), ElementsAre(first, second, second));
        } while (std::next_permutation(offsets.begin(), offsets.end()));
    }
}

TEST(PcapFragments, DoesNotMixPacketsWithAReusedId) {
    CaptureBuilder capture;
    capture.addIp(makeFragment(kV4, 1, std::string(200, 'a'), 104));
    capture.time += 3s;
    capture.addIp(makeFragment(kV4, 1, makeText(200), 0));
    capture.addIp(makeFragment(kV4, 1, makeText(200), 104));
    EXPECT_THAT(readData(capture), ElementsAre(makeText(200)));
}

TEST(PcapDuplicates, CountsAForwardedPacketOnceOnlyInACookedCapture) {
    for (const Link link : {Link::Ethernet, Link::CookedV1, Link::CookedV2}) {
        for (const CaptureFlow& flow : {kV4, kV6}) {
            CaptureBuilder capture(link);
            for (const std::uint8_t ttl : {64, 63}) {
                capture.addIp(flow.udpPacket("a", {.id = 7, .ttl = ttl}));
                capture.addIp(makeFragment(flow, 8, makeText(200), 0));
                capture.addIp(makeFragment(flow, 8, makeText(200), 104));
                capture.time += 1ms;
                ++capture.interfaceIndex;
            }
            EXPECT_EQ(readData(capture).size(), link == Link::Ethernet ? 4u : 2u);
        }
    }
}

TEST(PcapDuplicates, KeepsRetransmissions) {
    CaptureBuilder capture(Link::CookedV2);
    capture.addIp(kV4.udpPacket("a", {.id = 1}));
    capture.addIp(kV4.udpPacket("a", {.id = 2}));
    capture.addIp(kV4.reversed().udpPacket("a", {.id = 1}));
    capture.addIp(kV4.udpPacket("b", {.id = 1}));
    capture.time += 1001us;
    capture.addIp(kV4.udpPacket("a", {.id = 1}));
    for (const std::uint32_t index : {1, 2, 1, 2}) {
        capture.interfaceIndex = index;
        capture.addUdp(kV6, "six");
    }
    EXPECT_THAT(readData(capture), ElementsAre("a", "a", "a", "b", "a", "six", "six"));
}

TEST(PcapTcp, ReassemblesShuffledOverlappingSegmentsAcrossTheWraparound) {
    const std::string text = makeText(1000);
    for (unsigned seed = 1; seed <= 100; ++seed) {
        SCOPED_TRACE("seed " + std::to_string(seed));
        std::mt19937 random(seed);
        const std::uint32_t start = 0u - random() % 1200;
        CaptureBuilder capture;
        capture.addHandshake(kV4, start);
        for (const CaptureFlow& flow : {kV4, kV4.reversed()}) {
            std::vector<std::string> packets{flow.tcpPacket(kFin, start + 1000)};
            for (std::uint32_t i = 0; i < 15; ++i) {
                const std::uint32_t offset = i % 10 * 100;
                packets.push_back(flow.tcpPacket(kAck, start + offset,
                                                 text.substr(offset, 100 + random() % 150)));
            }
            std::ranges::shuffle(packets, random);
            for (const std::string& packet : packets) {
                capture.addIp(packet);
            }
        }
        capture.addUdp(kV4, "later");
        ASSERT_THAT(readData(capture), ElementsAre(text, text, "later"));
    }
}

TEST(PcapTcp, PassesARequestWhenItEnds) {
    const std::string endings[] = {
        kV4.tcpPacket(kFin, 4), kV4.tcpPacket(kReset, 4), kV4.reversed().tcpPacket(kReset, 0),
        kV4.reversed().tcpPacket(kAck, 0, "pull"), kV4.tcpPacket(kSyn, 5000)};
    for (const std::string& ending : endings) {
        CaptureBuilder capture;
        capture.addHandshake(kV4);
        capture.addIp(kV4.tcpPacket(kAck, 0, "push"));
        capture.addUdp(kV4, "before");
        capture.addIp(ending);
        capture.addUdp(kV4, "after");
        std::vector<std::string> data = readData(capture);
        std::erase(data, "pull");
        EXPECT_THAT(data, ElementsAre("before", "push", "after"));
    }
}

TEST(PcapTcp, PassesTheStartBeforeAGapAfterTenIdleSeconds) {
    CaptureBuilder capture;
    capture.addHandshake(kV4);
    capture.time += 1s;
    const base::WallTime sent = capture.time;
    capture.addIp(kV4.tcpPacket(kAck, 0, "start"));
    capture.time += 9s;
    capture.addIp(kV4.tcpPacket(kFin, 100, "end"));
    capture.time += 9s;
    capture.addIp(kV4.reversed().tcpPacket(kAck, 0));
    capture.addUdp(kV4, "before");
    capture.time += 2s;
    capture.addUdp(kV4, "after");
    const Collector read = collect(capture.bytes());
    ASSERT_THAT(read.data, ElementsAre("before", "start", "after"));
    EXPECT_EQ(read.payloads[1].time, sent);
}

TEST(PcapTcp, PassesOnlyTheFirstExchangeAfterEachHandshake) {
    CaptureBuilder capture;
    capture.addIp(kV4.tcpPacket(kAck, 0, "no handshake"));
    for (const std::uint32_t start : {5000, 100}) {
        capture.addHandshake(kV4, start);
        capture.addIp(kV4.tcpPacket(kAck, start, "pu"));
        capture.addHandshake(kV4, start);
        capture.addIp(kV4.tcpPacket(kAck, start + 2, "sh"));
        capture.addIp(kV4.reversed().tcpPacket(kAck, start, "pu"));
        capture.addIp(kV4.tcpPacket(kAck, start, "push"));
        capture.addIp(kV4.reversed().tcpPacket(kAck, start + 2, "ll"));
    }
    capture.addIp(kV4.tcpPacket(kAck, 104, "second"));
    capture.addIp(kV4.reversed().tcpPacket(kAck, 104, "second"));
    EXPECT_THAT(readData(capture), ElementsAre("push", "pull", "push", "pull"));
}

TEST(PcapTcp, ReadsOffloadedSegmentsWithoutALength) {
    for (const CaptureFlow& flow : {kV4, kV6}) {
        CaptureBuilder capture;
        capture.addHandshake(flow);
        capture.addIp(flow.tcpPacket(kAck, 0, makeText(70000))
                          .replace(flow.from.ip.isV4() ? 2 : 4, 2, 2, '\0'));
        EXPECT_THAT(readData(capture), ElementsAre(makeText(70000)));
    }
}

/// Reads a request between whose halves `addNoise` is called `count` times. Returns the largest
/// growth of the heap in bytes.
std::size_t readAmidNoise(std::size_t count,
                          const std::function<void(CaptureBuilder&, std::size_t)>& addNoise) {
    CaptureBuilder capture;
    const TemporaryCapture file("");
    capture.addHandshake(kV4);
    capture.addIp(kV4.tcpPacket(kAck, 0, "pu"));
    for (std::size_t i = 0; i < count; ++i) {
        addNoise(capture, i);
        if (i % 100 == 0) {
            file.append(capture.takeBytes());
        }
    }
    capture.addIp(kV4.tcpPacket(kFin, 2, "sh"));
    file.append(capture.takeBytes());

    const std::size_t before = test::allocatedBytes();
    std::size_t peak = before;
    Collector collector;
    collector.onProgress = [&](const ReadProgress&) {
        peak = std::max(peak, test::allocatedBytes());
        return true;
    };
    collector.read(file.path());
    EXPECT_THAT(collector.data, ElementsAre("push"));
    return peak - before;
}

TEST(PcapLimits, BulkTransfersDoNotDisplaceAShortRequest) {
    const std::string data(32000, 'x');
    const auto addSegment = [&](CaptureBuilder& capture, std::size_t i) {
        const CaptureFlow flow = makeForeignFlow(i % 10);
        capture.addIp(flow.tcpPacket(i < 10 ? kSyn : kAck, i / 10 * data.size(), data));
    };
    EXPECT_LT(readAmidNoise(3000, addSegment), kMaxTcpMemory + (1 << 20));
}

TEST(PcapLimits, ASynFloodDoesNotDisplaceAnActiveConnection) {
    const auto addSyn = [](CaptureBuilder& capture, std::size_t i) {
        capture.addIp(makeForeignFlow(i).tcpPacket(kSyn, 0));
        if (i % 10000 == 0) {
            capture.addIp(kV4.tcpPacket(kAck, 0, "pu"));
        }
    };
    EXPECT_LT(readAmidNoise(2 * kMaxTcpConnections, addSyn), 14u << 20);
}

TEST(PcapLimits, DiscardsIncompleteFragments) {
    const std::string data(1400, 'x');
    const auto addFragments = [&](CaptureBuilder& capture, std::size_t i) {
        capture.addIp(
            kV4.ipPacket(data, {.id = static_cast<std::uint16_t>(i), .fragmentOffset = 8}));
    };
    const auto addOverlaps = [&](CaptureBuilder& capture, std::size_t i) {
        capture.addIp(kV6.ipPacket(data, {.fragmentOffset = 8 + 8 * i}));
    };
    EXPECT_LT(readAmidNoise(2000, addFragments), 1u << 20);
    EXPECT_LT(readAmidNoise(2000, addOverlaps), 1u << 20);
}

TEST(PcapFile, LimitsTheTimesOfPcapng) {
    const auto number = encodeBigEndian;
    const auto makeBlock = [&](int type, const std::string& body) {
        return number(type, 4) + number(body.size() + 12, 4) + body + number(body.size() + 12, 4);
    };
    const std::string resolutionOfOneSecond = number(0x0009'0001'0000'0000, 8);
    std::string bytes = makeBlock(0x0a0d0d0a, number(0x1a2b3c4d'0001'0000, 8) + number(~0ull, 8)) +
                        makeBlock(1, number(static_cast<int>(Link::RawIp), 2) + number(0, 6) +
                                         resolutionOfOneSecond);
    for (const std::uint64_t seconds : {1000ull, 1ull << 62, 1ull << 63}) {
        bytes += makeBlock(6, number(0, 4) + number(seconds, 8) + number(32, 4) + number(32, 4) +
                                  kV4.udpPacket("ping"));
    }
    EXPECT_TRUE(isCaptureFile(TemporaryCapture(bytes).path()));
    const Collector read = collect(bytes);
    ASSERT_EQ(read.payloads.size(), 3u) << read.error;
    EXPECT_EQ(read.payloads[0].time, base::WallTime(1000s));
    EXPECT_EQ(read.payloads[1].time, std::chrono::sys_days(2200y / 1 / 1));
    EXPECT_EQ(read.payloads[2].time, base::WallTime());
}

TEST(PcapFile, PassesEverythingBeforeTheDamage) {
    CaptureBuilder capture;
    capture.addHandshake(kV4);
    capture.addIp(kV4.tcpPacket(kAck, 0, "push"));
    const Collector cut = collect(capture.bytes() + "abc");
    EXPECT_THAT(cut.data, ElementsAre("push"));
    EXPECT_EQ(cut.error, "the input ends in the middle of a frame");
    const Collector damaged = collect(capture.bytes() + std::string(100, 'x'));
    EXPECT_THAT(damaged.data, ElementsAre("push"));
    EXPECT_THAT(damaged.error, HasSubstr("the data is damaged"));
}

TEST(PcapFile, ExplainsWhyAnInputIsUnreadable) {
    EXPECT_EQ(collect("").error, "the input is empty");
    EXPECT_THAT(collect("12:00:00 IP 10.0.0.1").error, HasSubstr("no valid pcap or pcapng header"));
    EXPECT_EQ(collect(CaptureBuilder(Link{105}).bytes()).error,
              "the link type 802.11 is not supported");
    for (const auto& [path, reason] : {std::pair("/", "Is a directory"),
                                       {"/no/file", "No such file"},
                                       {"/dev/ptmx", "terminal"}}) {
        Collector collector;
        collector.read(path);
        EXPECT_THAT(collector.error, HasSubstr(reason));
        EXPECT_FALSE(isCaptureFile(path));
    }
    EXPECT_FALSE(isCaptureFile(TemporaryCapture("SQLite format 3").path()));
}

TEST(PcapFile, ReportsProgressAndStops) {
    CaptureBuilder capture;
    for (int i = 0; i < 2500; ++i) {
        capture.addUdp(kV4, "ping");
    }
    const Collector whole = collect(capture.bytes());
    ASSERT_EQ(whole.progress.size(), 3u);
    EXPECT_NEAR(whole.progress[0].fraction.value(), 0.4, 0.1);
    EXPECT_THAT(whole.progress[2], testing::FieldsAre(2500u, testing::_, 1.0, false, false));

    Collector stopped;
    stopped.onProgress = [](const ReadProgress&) { return false; };
    stopped.read(TemporaryCapture(capture.bytes()).path());
    EXPECT_EQ(stopped.data.size(), 1000u);
    EXPECT_EQ(stopped.error, "");
}

/// Replaces standard input with a pipe. The parameter is a path of that pipe.
class PcapPipe : public testing::TestWithParam<const char*> {
protected:
    PcapPipe() { ::dup2(m_pipe->reader.get(), STDIN_FILENO); }
    ~PcapPipe() override { ::dup2(m_savedInput.get(), STDIN_FILENO); }

    const platform::Descriptor m_savedInput = platform::duplicate(STDIN_FILENO);
    std::optional<platform::Pipe> m_pipe = platform::createPipe();
};

TEST_P(PcapPipe, PassesEachPacketBeforeItWaits) {
    EXPECT_TRUE(isCaptureFile(GetParam()));
    CaptureBuilder capture;
    Collector collector;
    std::size_t written = 0;
    collector.onProgress = [&](const ReadProgress& progress) {
        EXPECT_EQ(collector.data.size(), written);
        EXPECT_FALSE(progress.fraction);
        if (written < 3) {
            capture.addUdp(kV4, std::to_string(++written));
            platform::writeAll(m_pipe->writer.get(), capture.takeBytes());
        } else {
            m_pipe.reset();
        }
        return true;
    };
    collector.read(GetParam());
    EXPECT_THAT(collector.data, ElementsAre("1", "2", "3"));
    EXPECT_EQ(collector.error, "");
}

TEST_P(PcapPipe, StopsAfterAnyByte) {
    CaptureBuilder capture;
    capture.addUdp(kV4, "ping");
    for (std::size_t size = 0; size <= capture.bytes().size(); ++size) {
        platform::writeAll(m_pipe->writer.get(), capture.bytes().substr(0, size));
        Collector collector;
        collector.onProgress = [](const ReadProgress& progress) { return !progress.isWaiting; };
        collector.read(GetParam());
        EXPECT_EQ(collector.error, "") << size;
        EXPECT_EQ(collector.data.size(), size / capture.bytes().size());
    }
}

TEST_P(PcapPipe, ReportsAWriterThatSendsNothing) {
    m_pipe.reset();
    Collector collector;
    collector.read(GetParam());
    EXPECT_EQ(collector.error, "the input is empty");
}

INSTANTIATE_TEST_SUITE_P(Paths, PcapPipe, testing::Values("-", "/dev/fd/0"));

TEST(PcapFifo, WaitsForAWriterUntilStopped) {
    const TemporaryCapture fifo("");
    std::filesystem::remove(fifo.path());
    ASSERT_EQ(::mkfifo(fifo.path().c_str(), 0600), 0);
    EXPECT_TRUE(isCaptureFile(fifo.path()));

    Collector stopped;
    stopped.onProgress = [&](const ReadProgress&) { return stopped.progress.size() < 2; };
    stopped.read(fifo.path());
    EXPECT_EQ(stopped.error, "");

    CaptureBuilder capture;
    capture.addUdp(kV4, "ping");
    Collector collector;
    collector.onProgress = [&](const ReadProgress&) {
        fifo.append(capture.takeBytes());
        return true;
    };
    collector.read(fifo.path());
    EXPECT_THAT(collector.data, ElementsAre("ping"));
    EXPECT_EQ(collector.error, "");
}

}  // namespace
}  // namespace swimscope::capture::pcap_test
