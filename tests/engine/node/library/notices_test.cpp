#include "engine/node/library/notices.h"

#include <vector>

#include <gtest/gtest.h>

#include "engine/node/library/limits.h"

namespace swimscope::library {
namespace {

TEST(NoticeFormatter, RateLimitsEachKindSeparately) {
    const swim::Member member{swim::Identity::create({"a"}), 1, swim::State::Alive};
    const std::vector<swim::Event> events{swim::PeerInputRejected{{}, base::verbatim("invalid")},
                                          swim::NodeNameConflict{member, {}},
                                          swim::UdpBlocked{"a"}};
    NoticeFormatter formatter;
    const base::Instant start{};
    for (const swim::Event& event : events) {
        EXPECT_TRUE(formatter.format(start, event));
        EXPECT_FALSE(formatter.format(start + kWarningInterval / 2, event));
        EXPECT_TRUE(formatter.format(start + kWarningInterval, event));
    }
}

TEST(NoticeFormatter, DoesNotClaimThatThePeerOfAnErrorHasSentAMessage) {
    const swim::PeerInputRejected event{{base::IpAddress::v4(10, 0, 0, 1), 7946},
                                        base::verbatim("outgoing push/pull failed")};
    EXPECT_EQ(NoticeFormatter().format({}, event).value().text,
              "communication error with 10.0.0.1:7946: outgoing push/pull failed");
}

TEST(NoticeFormatter, ReportsARefutation) {
    const swim::Member member{swim::Identity::create({"a"}), 2, swim::State::Alive};
    const auto notice = NoticeFormatter().format({}, swim::NodeRefuted{member});
    EXPECT_EQ(notice.value().text, "a refuted a suspicion");
    EXPECT_EQ(notice.value().level, NoticeLevel::Info);
}

}  // namespace
}  // namespace swimscope::library
