#include "engine/session/lab/message_parts.h"

#include <gtest/gtest.h>

#include "engine/wire/message_codec.h"
#include "engine/wire/packet_codec.h"

namespace swimscope::session {
namespace {

std::string findField(const DecodedMessage& part, const std::string& name) {
    for (const auto& [field, value] : part.fields) {
        if (field.english() == name) {
            return value.english();
        }
    }
    return "none";
}

TEST(MessageParts, SplitsPingWithPiggybackedGossip) {
    wire::Ping ping;
    ping.seqNo = 7;
    ping.node = "n-0002";
    const auto first = wire::encoded(ping);
    const auto second = wire::encoded(wire::Suspect{3, "n-0004", "n-0001"});
    const base::BytesView messages[] = {first, second};
    wire::PacketOptions options;
    options.compress = false;
    const auto parts = decodeMessageParts(wire::encodePacket(messages, {}, options), {});
    ASSERT_EQ(parts.size(), 2u);
    EXPECT_EQ(parts[0].kind.english(), "ping");
    EXPECT_EQ(findField(parts[0], "node"), "n-0002");
    EXPECT_EQ(findField(parts[0], "sequence number"), "7");
    EXPECT_EQ(parts[1].kind.english(), "suspect");
    EXPECT_EQ(findField(parts[1], "incarnation"), "3");
    EXPECT_EQ(findField(parts[1], "from"), "n-0001");
}

TEST(MessageParts, MarksGarbageAsUnreadable) {
    const auto parts = decodeMessageParts(base::toBytes("\x07\xff\xff"), {});
    ASSERT_FALSE(parts.empty());
    EXPECT_EQ(parts[0].kind.english(), "malformed");
    EXPECT_TRUE(decodeMessageParts({}, {}).empty() ||
                decodeMessageParts({}, {})[0].kind.english() == "malformed");
}

}  // namespace
}  // namespace swimscope::session
