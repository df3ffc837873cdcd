#include "engine/monitor/capture/message_tracker.h"

#include <gtest/gtest.h>

namespace swimscope::capture::message_tracker_test {
namespace {

void receive(MessageTracker& tracker, const std::string& text, std::uint16_t port = 7946) {
    const base::Bytes bytes = base::toBytes(text);
    tracker.addReceived({}, {.from = {base::IpAddress::v4(10, 0, 0, 1), port}, .bytes = bytes},
                        events::MessageRecord{.payload = bytes}, [] { return std::string(); });
}

TEST(MessageTracker, AFloodClosesOldRecordsButNotAPendingSend) {
    MessageTracker tracker(/*maxBytes=*/100'000);
    const events::MessageId sent = tracker.makeId({});
    tracker.updateSent(
        {}, {.id = sent, .direction = events::MessageDirection::Outgoing, .isPending = true},
        /*isUrgent=*/true);
    tracker.addSentBytes(sent, base::asBytes("own"));
    for (int i = 0; i < 1000; ++i) {
        receive(tracker, std::to_string(i));
    }
    for (const char* text : {"0", "999", "own"}) {
        receive(tracker, text);
    }
    std::size_t records = 0;
    std::size_t copies = 0;
    while (const events::MessageRef record = tracker.takeRecord({})) {
        ++records;
        copies += record->copyCount;
    }
    EXPECT_EQ(records, 1002u);
    EXPECT_EQ(copies, 1003u);
}

TEST(MessageTracker, CountsMoreSendersThanItLists) {
    MessageTracker tracker(kMaxLiveMessageBytes);
    for (int i = 0; i < 2000; ++i) {
        receive(tracker, "a", static_cast<std::uint16_t>(i % 1000));
    }
    const events::MessageRef record = tracker.takeRecord({});
    ASSERT_TRUE(record);
    EXPECT_EQ(events::listMessageCaveats(*record).at(0).english(),
              "Only 256 of 1000 senders are listed");
}

}  // namespace
}  // namespace swimscope::capture::message_tracker_test
