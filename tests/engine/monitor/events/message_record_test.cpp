#include "engine/monitor/events/message_record.h"

#include <gtest/gtest.h>

namespace swimscope::events {
namespace {

TEST(MessageResult, NamesTheSampleOnlyIfAllOfItIsConfirmed) {
    MessageRecord message{
        .counts = {.confirmed = 25, .unknown = 475, .checked = 20, .checkedConfirmed = 20}};
    EXPECT_EQ(formatMessageResult(message).english(), "Confirmed on all 20 checked, of 500");
    --message.counts.checkedConfirmed;
    EXPECT_EQ(formatMessageResult(message).english(), "Confirmed by 25 of 500");
}

TEST(MessageResult, CountsCopiesOnlyWhileTheMessageCirculates) {
    MessageRecord message{.delivery = Delivery::BestEffort, .copyCount = 48, .senderCount = 6};
    EXPECT_TRUE(formatMessageResult(message).empty());
    EXPECT_EQ(formatCopies(message).english(), "48 copies from 6 senders");
    message.copyCount = 731;
    EXPECT_EQ(formatMessageResult(message).english(), "731 copies from 6 senders");
    EXPECT_TRUE(formatCopies(message).empty());
}

TEST(MessageResult, DoesNotHideThatNoNodeAnsweredAQuery) {
    const MessageRecord message{.direction = MessageDirection::Outgoing,
                                .delivery = Delivery::Query,
                                .counts = {.sent = 4, .unknown = 2}};
    EXPECT_EQ(formatMessageResult(message).english(), "Confirmed by 0 of 6");
}

TEST(MessagePreview, EscapesTextFromPeers) {
    const MessageRecord message{.header = MessageHeader{.name = "a\x1b[2J"},
                                .payload = base::toBytes("b\nc")};
    EXPECT_EQ(previewMessage(message, 80).english().find_first_of("\x1b\n"), std::string::npos);
}

}  // namespace
}  // namespace swimscope::events
