#include <map>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "engine/monitor/capture/file/capture_reader.h"
#include "engine/monitor/diagnosis/status/cluster_status.h"
#include "tests/support/sha256.h"

// tests/vectors/pcap/README.md has the expected values.
namespace swimscope::capture::real_capture_test {
namespace {

using diagnosis::Verdict;
using testing::ElementsAre;
using testing::Pair;

struct Contents {
    CaptureSummary summary;
    /// By name and address.
    std::map<std::string, Verdict> nodes;
    std::vector<events::MessageRecord> messages;

    void add(const events::FeedRecord& record) {
        if (const auto* update = record.as<events::StatusUpdate>()) {
            nodes.clear();
            for (const diagnosis::MemberStatus& node : update->status->members) {
                nodes[std::string(node.name()) + " " + node.address().toString()] = node.verdict();
            }
        }
        if (const auto* message = record.as<events::MessageRecord>()) {
            messages.push_back(*message);
        }
    }
};

Contents readContents(const std::string& name, wire::Security security = {}) {
    const std::string path = SWIMSCOPE_VECTORS "/pcap/" + name;
    EXPECT_TRUE(isCaptureFile(path));
    Contents contents;
    CaptureReader reader(std::move(security), [&](const CaptureStep& step) {
        contents.summary = step.summary;
        for (const events::FeedRecord& record : step.records) {
            contents.add(record);
        }
        return true;
    });
    reader.read(path);
    return contents;
}

wire::Security makeSecurity(std::string label, std::string_view key = "0123456789abcdef") {
    const std::vector<base::Bytes> keys{base::toBytes(key)};
    return {*wire::Keyring::create(keys, keys.front()), std::move(label)};
}

TEST(RealCapture, FollowsEncryptedBroadcastsWithOrWithoutTheLabel) {
    for (const char* label : {"lab", ""}) {
        const Contents contents = readContents("encrypted.pcap", makeSecurity(label));
        EXPECT_FALSE(contents.summary.notice);
        EXPECT_EQ(contents.summary.frameCount, 165u);
        EXPECT_EQ(contents.summary.packetCount, 121u + 4);
        EXPECT_THAT(contents.nodes, ElementsAre(Pair("n1 10.4.0.1:7946", Verdict::Alive),
                                                Pair("n2 10.4.0.2:7946", Verdict::Alive),
                                                Pair("n3 10.4.0.3:7946", Verdict::Left)));
        ASSERT_EQ(contents.messages.size(), 2u);
        EXPECT_EQ(base::asText(*contents.messages[0].payload), "color 1 red\n");
        EXPECT_EQ(contents.messages[0].origin(), "n2");
        EXPECT_EQ(contents.messages[0].counts, events::RecipientCounts{.sent = 2});
        EXPECT_EQ(contents.messages[0].copyCount, 60u);
        EXPECT_EQ(contents.messages[1].origin(), "n3");
        EXPECT_EQ(contents.messages[1].copyCount, 60u);
    }
}

TEST(RealCapture, ReportsAWrongKeyOrLabel) {
    const auto readNotice = [](wire::Security security) {
        return readContents("encrypted.pcap", std::move(security)).summary.notice.value().kind;
    };
    EXPECT_EQ(readNotice({}), CaptureNotice::Kind::KeyNeeded);
    EXPECT_EQ(readNotice(makeSecurity("lab", "fedcba9876543210")), CaptureNotice::Kind::KeyNeeded);
    EXPECT_EQ(readNotice(makeSecurity("prod")), CaptureNotice::Kind::OtherLabel);
}

TEST(RealCapture, CountsIpv6TrafficOnTwoInterfacesOnce) {
    const Contents contents = readContents("ipv6_any.pcap");
    EXPECT_FALSE(contents.summary.notice);
    EXPECT_EQ(contents.summary.packetCount, 13u + 3);
    EXPECT_THAT(contents.nodes, ElementsAre(Pair("n1 [fd00::1]:7946", Verdict::Alive),
                                            Pair("n2 [fd00::2]:7946", Verdict::Alive)));
    ASSERT_EQ(contents.messages.size(), 2u);
    EXPECT_EQ(test::sha256Hex(*contents.messages[0].payload).substr(0, 16), "64b16cca477b7344");
    EXPECT_THAT(contents.messages[0].transmissions,
                ElementsAre(events::Transmission{.from = "n2", .to = "n1", .isFirstCopy = true}));
    EXPECT_EQ(base::asText(*contents.messages[1].payload), "hello");
    EXPECT_THAT(contents.messages[1].transmissions,
                ElementsAre(events::Transmission{
                    .from = "n1", .to = "n2", .isTcp = true, .isFirstCopy = true}));
}

}  // namespace
}  // namespace swimscope::capture::real_capture_test
