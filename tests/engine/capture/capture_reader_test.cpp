#include "engine/capture/file/capture_reader.h"

#include <gtest/gtest.h>

#include "engine/capture/file/limits.h"
#include "engine/capture/file/node_directory.h"
#include "tests/support/gossip_capture.h"

namespace swimscope::capture::capture_reader_test {
namespace {

base::Endpoint makeAddress(std::size_t port) {
    return {base::IpAddress::v4(10, 9, 0, 1), static_cast<std::uint16_t>(port)};
}

TEST(NodeDirectory, ListsAllNamesakesButExaminesOnlyTheNewest) {
    NodeDirectory nodes;
    const OverheardNode* const first = nodes.add("n", makeAddress(1));
    for (std::size_t port = 1; port <= kMaxCaptureNodes; ++port) {
        NodeDirectory::connect(nodes.add("n", makeAddress(port)), first);
    }
    EXPECT_EQ(nodes.list().size(), kMaxCaptureNodes);
    const std::vector<OverheardNode*> candidates = nodes.addName("n", first);
    ASSERT_EQ(candidates.size(), kMaxCandidateNodes);
    EXPECT_EQ(candidates.back()->address, makeAddress(kMaxCaptureNodes));
}

TEST(NodeDirectory, ANodeBehindNatTakesOverTheNameOfItsGuess) {
    NodeDirectory nodes;
    nodes.addAddress(makeAddress(1));
    nodes.addName("n", nullptr);
    nodes.add("n", makeAddress(1));
    OverheardNode* const node = nodes.add("n", makeAddress(2));
    OverheardNode* const namesake = nodes.add("n", makeAddress(3));
    nodes.setSource(node, makeAddress(1));
    EXPECT_EQ(nodes.list(),
              (NodeDirectory::NodesByName{{"n", node}, {"n (10.9.0.1:3)", namesake}}));
}

class CaptureReading : public testing::Test, public test::GossipCapture {
protected:
    enum class Ending { Complete, Stop, Abort };

    /// A stop or an abort follows the first step.
    void read(Ending ending) {
        spreads.clear();
        stepCount = 0;
        const auto handleStep = [&](const CaptureStep& step) {
            ++stepCount;
            for (const events::EventRecord& record : step.records) {
                if (const auto* update = std::get_if<events::SpreadUpdated>(&record.event)) {
                    spreads.push_back(*update->spread);
                }
            }
            return ending != Ending::Stop;
        };
        CaptureReader reader({}, handleStep,
                             [&] { return ending == Ending::Abort && stepCount > 0; });
        reader.read(test::TemporaryCapture(file.bytes()).path());
    }

    std::vector<events::Spread> spreads;
    int stepCount = 0;
};

TEST_F(CaptureReading, AStopFinishesTheOpenMessagesAndAnAbortDiscardsThem) {
    for (int i = 0; i < 3000; ++i) {
        send(1, 2, user(std::to_string(i)));
    }
    read(Ending::Stop);
    EXPECT_EQ(std::ranges::count_if(spreads, &events::Spread::isFinal), 1000);
    read(Ending::Abort);
    EXPECT_EQ(std::ranges::count_if(spreads, &events::Spread::isFinal), 0);
    EXPECT_EQ(stepCount, 1);
}

TEST_F(CaptureReading, UpdatesOfAMessageAreLinearInItsRecipients) {
    constexpr std::size_t kRecipients = 20'000;
    const std::string packet = encodePacket({user("a")});
    for (std::size_t i = 1; i <= kRecipients; ++i) {
        file.addUdp({address(1), makeAddress(i)}, packet);
    }
    read(Ending::Complete);
    ASSERT_FALSE(spreads.empty());
    EXPECT_EQ(spreads.back().reached.size(), kRecipients);
    std::size_t reported = 0;
    for (const events::Spread& spread : spreads) {
        reported += spread.transmissions.size();
    }
    EXPECT_LT(reported, 4 * kRecipients);
}

}  // namespace
}  // namespace swimscope::capture::capture_reader_test
