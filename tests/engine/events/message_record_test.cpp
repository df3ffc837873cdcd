#include "engine/events/message_record.h"

#include <gtest/gtest.h>

namespace swimscope::events {
namespace {

TEST(MessageResult, NamesTheSampleOnlyIfAllOfItIsConfirmed) {
    MessageRecord message{
        .counts = {.confirmed = 25, .unknown = 475, .checked = 20, .checkedConfirmed = 20}};
    EXPECT_EQ(formatMessageResult(message).english(), "Confirmed on all 20 checked, of 500");
    --message.counts.checkedConfirmed;
    EXPECT_EQ(formatMessageResult(message).english(), "500 nodes: 25 confirmed, 475 unknown");
}

TEST(MessagePreview, EscapesTextFromPeers) {
    const MessageRecord message{.header = MessageHeader{.name = "a\x1b[2J"},
                                .payload = base::toBytes("b\nc")};
    EXPECT_EQ(previewMessage(message, 80).english().find_first_of("\x1b\n"), std::string::npos);
}

}  // namespace
}  // namespace swimscope::events
