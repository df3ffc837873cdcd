#include "engine/monitor/diagnosis/product/recipient.h"

#include <gtest/gtest.h>

#include "engine/node/app_protocols/tags.h"
#include "engine/products/products.h"

namespace swimscope::products {
namespace {

diagnosis::Recipient makeRecipient(std::string_view cluster, const app_protocols::Tags& tags = {},
                                   std::string_view name = "a") {
    return findRecipient(all(), all().find(cluster), name,
                         all().describeMember(app_protocols::encodeTagMap(tags)));
}

const app_protocols::Tags kConsulServerTags{{"role", "consul"}, {"dc", "dc1"}};
const app_protocols::Tags kNomadServerTags{{"role", "nomad"}, {"region", "r"}};
const app_protocols::Tags kSwimscopeTags{{"swimscope", "1"}};

TEST(Recipient, TagsSelectAProductOnlyWithinTheApplication) {
    EXPECT_EQ(makeRecipient("serf", kConsulServerTags).product, &all().find("consul"));
    EXPECT_EQ(makeRecipient("serf", kNomadServerTags).product, &all().find("nomad"));
    EXPECT_EQ(makeRecipient("plain", kConsulServerTags).product, &all().plain());
    EXPECT_TRUE(makeRecipient("alertmanager", kSwimscopeTags).acceptsAnyPayload());
}

TEST(Recipient, RefusesTextThatTheApplicationDiscardsOrMisreads) {
    const std::vector recipients{makeRecipient("serf"),
                                 makeRecipient("serf", kConsulServerTags),
                                 makeRecipient("serf", kConsulServerTags, "a.dc1"),
                                 makeRecipient("serf", kNomadServerTags),
                                 makeRecipient("alertmanager"),
                                 makeRecipient("dskit")};
    for (const diagnosis::Recipient& recipient : recipients) {
        EXPECT_FALSE(recipient.checkNonMemberMessage());
        for (const bool envelope : {false, true}) {
            EXPECT_FALSE(recipient.checkMessage(base::asBytes("hello"), envelope));
        }
    }
    EXPECT_TRUE(makeRecipient("plain").checkMessage(base::asBytes("hello"), /*envelope=*/false));
    EXPECT_FALSE(makeRecipient("plain").checkMessage({}, /*envelope=*/false));
}

TEST(Recipient, RefusesEvenTheOwnMessagesOfAReadOnlyProduct) {
    const base::Bytes part{0x0a, 3, 's', 'i', 'l', 0x12, 0};
    EXPECT_FALSE(makeRecipient("alertmanager").checkMessage(part, /*envelope=*/false));
    EXPECT_FALSE(makeRecipient("alertmanager", kSwimscopeTags).checkMessage(part, false));
    const base::Bytes pair{0x0a, 1, 'k', 0x1a, 1, 'c'};
    EXPECT_FALSE(makeRecipient("dskit").checkMessage(pair, /*envelope=*/false));
}

TEST(Recipient, RefusesSerfProtocolBytesForSwimscopeNodesInASerfCluster) {
    const diagnosis::Recipient node = makeRecipient("serf", kSwimscopeTags);
    const base::Bytes leaveIntent{0, 0x80};
    EXPECT_FALSE(node.checkMessage(leaveIntent, /*envelope=*/false));
    EXPECT_TRUE(node.checkMessage(leaveIntent, /*envelope=*/true));
    EXPECT_TRUE(node.checkMessage(base::asBytes("hi"), /*envelope=*/false));
}

TEST(Recipient, RefusesUserEventsForServerPools) {
    EXPECT_TRUE(makeRecipient("serf").checkUserEvent());
    EXPECT_TRUE(makeRecipient("serf", kConsulServerTags).checkUserEvent());
    EXPECT_TRUE(makeRecipient("serf", {{"role", "node"}, {"dc", "dc1"}}, "a.dc1").checkUserEvent());
    EXPECT_FALSE(makeRecipient("serf", kConsulServerTags, "a.dc1").checkUserEvent());
    EXPECT_FALSE(makeRecipient("serf", kNomadServerTags).checkUserEvent());
}

}  // namespace
}  // namespace swimscope::products
