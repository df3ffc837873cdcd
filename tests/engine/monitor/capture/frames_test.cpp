// Tests tunnels, and the frames that a capture keeps for saving.
#include <filesystem>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "engine/monitor/capture/pcap/frame_log.h"
#include "engine/monitor/capture/pcap/limits.h"
#include "tests/support/capture_builder.h"

namespace swimscope::capture::frames_test {
namespace {

using test::CaptureBuilder;
using test::CaptureFlow;
using test::encodeBigEndian;
using test::TemporaryCapture;
using testing::ElementsAre;
using testing::HasSubstr;

CaptureFlow makeFlow(const char* from, const char* to) {
    return {base::Endpoint::parse(from).value_or(base::Endpoint()),
            base::Endpoint::parse(to).value_or(base::Endpoint())};
}
CaptureFlow podFlow() {
    return makeFlow("10.244.0.1:7946", "10.244.1.2:7946");
}
CaptureFlow hostFlow() {
    return makeFlow("192.0.2.1:50000", "192.0.2.2:8472");
}

struct Reader : PayloadSink {
    explicit Reader(const std::string& path) {
        log.setNodes({podFlow().to});
        const base::Status result = readPcap(path, *this);
        error = result ? "" : result.error().english();
    }
    void handlePayload(const TransportPayload& payload) final {
        payloads.push_back(payload.to.toString() + " " + std::string(base::asText(payload.bytes)));
    }
    void handleFrame(const CapturedFrame& frame, const base::Endpoint& from,
                     const base::Endpoint& to) final {
        log.add(frame, from, to);
    }
    bool handleProgress(const ReadProgress& /*progress*/) final { return true; }

    FrameLog log;
    std::vector<std::string> payloads;
    std::string error;
};

std::string withEthernet(const std::string& packet) {
    return std::string(12, '\0') + encodeBigEndian(0x0800, 2) + packet;
}
std::string withVxlan(const std::string& packet) {
    return encodeBigEndian(0x0800'0000'0000'0100, 8) + withEthernet(packet);
}

/// Returns `packet` in each kind of tunnel.
std::vector<std::string> listTunneled(const std::string& packet) {
    const CaptureFlow hosts = hostFlow();
    const std::string option = encodeBigEndian(0x0102'8001'0000'0001, 8);
    return {
        hosts.udpPacket(withVxlan(packet)),
        makeFlow("[fd00::1]:50000", "[fd00::2]:4789").udpPacket(withVxlan(packet)),
        hosts.udpPacket(encodeBigEndian(0x8800'0007'0000'0100, 8) + withEthernet(packet)),
        hosts.udpPacket(encodeBigEndian(0x0200'6558'0000'0100, 8) + option + withEthernet(packet)),
        hosts.udpPacket(encodeBigEndian(0x0000'0800'0000'0100, 8) + packet),
        hosts.ipPacket(packet, {.protocol = 4}),
        hosts.udpPacket(withVxlan(hosts.ipPacket(packet, {.protocol = 4})))};
}

void addFragments(CaptureBuilder& capture, const CaptureFlow& flow, const std::string& data) {
    constexpr std::size_t kSize = 104;
    const std::string whole = flow.withUdpHeader(data);
    for (std::size_t offset = 0; offset < whole.size(); offset += kSize) {
        capture.addIp(flow.ipPacket(whole.substr(offset, kSize),
                                    {.id = flow.to.port,
                                     .fragmentOffset = offset,
                                     .hasMoreFragments = offset + kSize < whole.size()}));
    }
}

TEST(Tunnels, APacketCountsOnceWithOrWithoutItsInnerFrame) {
    const std::string packet = podFlow().udpPacket("gossip", {.id = 7});
    for (const std::string& outer : listTunneled(packet)) {
        for (const bool hasInnerFrame : {false, true}) {
            CaptureBuilder capture(CaptureBuilder::Link::CookedV2);
            if (hasInnerFrame) {
                capture.addIp(packet);
            }
            capture.interfaceIndex = 2;
            capture.addIp(outer);
            EXPECT_THAT(Reader(TemporaryCapture(capture.bytes()).path()).payloads,
                        ElementsAre("10.244.1.2:7946 gossip"));
        }
    }
}

TEST(Tunnels, CarryTcpAndCanBeFragmented) {
    CaptureBuilder capture;
    const CaptureFlow flow = podFlow();
    capture.addIp(hostFlow().udpPacket(withVxlan(flow.tcpPacket(CaptureFlow::kSyn, 0))));
    const std::string text(300, 'x');
    addFragments(capture, hostFlow(), withVxlan(flow.tcpPacket(CaptureFlow::kFin, 1, text)));
    const Reader reader(TemporaryCapture(capture.bytes()).path());
    EXPECT_THAT(reader.payloads, ElementsAre("10.244.1.2:7946 " + text));
    EXPECT_EQ(reader.log.copy().frames.size(), 5U);
}

TEST(Tunnels, AUserMessageThatStartsLikeVxlanStaysAMessage) {
    CaptureBuilder capture;
    const std::string message = encodeBigEndian(0x0800'0000'0000'0100, 8) + std::string(60, 'x');
    capture.addUdp(podFlow(), message);
    EXPECT_THAT(Reader(TemporaryCapture(capture.bytes()).path()).payloads,
                ElementsAre("10.244.1.2:7946 " + message));
}

TEST(SavedCapture, HasOnlyTheFramesOfTheNodesAndIsPrivate) {
    CaptureBuilder capture(CaptureBuilder::Link::CookedV2);
    const CaptureFlow foreign = makeFlow("10.244.0.1:53", "10.244.1.2:53");
    const std::string large(300, 'g');
    capture.addUdp(podFlow(), "ping");
    capture.addUdp(foreign, "secret");
    addFragments(capture, foreign, std::string(300, 's'));
    addFragments(capture, podFlow(), large);
    capture.addTcp(podFlow(), "push", "pull");
    capture.addTcp(foreign, "secret");
    const TemporaryCapture original(capture.bytes());
    const SavedFrames saved = Reader(original.path()).log.copy();
    EXPECT_FALSE(saved.write(original.path())) << "a capture cannot be produced again";

    const TemporaryCapture output("");
    std::filesystem::remove(output.path());
    ASSERT_TRUE(saved.write(output.path()));
    using std::filesystem::perms;
    EXPECT_EQ(std::filesystem::status(output.path()).permissions(),
              perms::owner_read | perms::owner_write);
    const Reader reread(output.path());
    EXPECT_THAT(reread.payloads, ElementsAre("10.244.1.2:7946 ping", "10.244.1.2:7946 " + large,
                                             "10.244.1.2:7946 push", "10.244.0.1:7946 pull"));
    EXPECT_EQ(reread.log.copy().frames.front().time, capture.time);
}

TEST(SavedCapture, CountsTheFramesThatNewerOnesDisplace) {
    FrameLog log;
    log.setNodes({podFlow().to});
    const base::Bytes bytes(kMaxFrameLogBytes / 1000);
    for (int i = 0; i < 1200; ++i) {
        log.add({.time = base::WallTime(std::chrono::seconds(i)), .bytes = bytes}, {},
                podFlow().to);
    }
    const SavedFrames saved = log.copy();
    EXPECT_EQ(saved.frames.size(), 999U);
    EXPECT_EQ(saved.discardedCount, 201U);
    EXPECT_EQ(saved.frames.back().time, base::WallTime(std::chrono::seconds(1199)));
}

TEST(UnreadableCapture, AMergedOrCompressedFileGetsACommand) {
    const auto makeBlock = [](int type, const std::string& body) {
        const std::string size = encodeBigEndian(body.size() + 12, 4);
        return encodeBigEndian(type, 4) + size + body + size;
    };
    const auto makeInterface = [&](int linkType, int snapshotLength) {
        return makeBlock(1, encodeBigEndian(linkType, 2) + encodeBigEndian(snapshotLength, 6));
    };
    const std::string start =
        makeBlock(0x0a0d0d0a, encodeBigEndian(0x1a2b3c4d'0001'0000, 8) + std::string(8, '\xff')) +
        makeInterface(1, 262144);
    EXPECT_THAT(Reader(TemporaryCapture(start + makeInterface(113, 262144)).path()).error,
                HasSubstr("different link types"));
    EXPECT_THAT(Reader(TemporaryCapture(start + makeInterface(1, 65535)).path()).error,
                HasSubstr("editcap"));

    const TemporaryCapture compressed("\x1f\x8b\x08");
    const std::string path = compressed.path() + ".pcap.gz";
    std::filesystem::copy_file(compressed.path(), path);
    EXPECT_TRUE(isCaptureFile(path));
    EXPECT_THAT(Reader(path).error, HasSubstr("gunzip"));
    std::filesystem::remove(path);
}

}  // namespace
}  // namespace swimscope::capture::frames_test
