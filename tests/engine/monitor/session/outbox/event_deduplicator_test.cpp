#include "engine/monitor/session/outbox/event_deduplicator.h"

#include <gtest/gtest.h>

namespace swimscope::session {
namespace {

app_protocols::UserEvent event(const std::string& name, std::uint64_t lamport, bool past) {
    app_protocols::UserEvent event;
    event.name = name;
    event.payload = base::toBytes("v1");
    event.lamport = lamport;
    event.historical = past;
    return event;
}

TEST(UserEventDeduplicator, ReportsReplayedEventOnce) {
    UserEventDeduplicator dedup;
    EXPECT_TRUE(dedup.add(event("deploy", 3, /*past=*/true)));
    EXPECT_TRUE(dedup.add(event("deploy", 4, /*past=*/false)));
    EXPECT_FALSE(dedup.add(event("deploy", 3, /*past=*/true))) << "replayed after a rejoin";
    EXPECT_FALSE(dedup.add(event("deploy", 4, /*past=*/true)))
        << "already received as a live event";
    EXPECT_TRUE(dedup.add(event("deploy", 5, /*past=*/true)))
        << "sent while the local node was not a member";
}

TEST(UserEventDeduplicator, IgnoresReplayOfOwnEvent) {
    UserEventDeduplicator dedup;
    dedup.recordSent("deploy", base::asBytes("v1"));
    EXPECT_TRUE(dedup.add(event("restart", 3, /*past=*/true)));
    EXPECT_FALSE(dedup.add(event("deploy", 4, /*past=*/true)));
    EXPECT_FALSE(dedup.add(event("deploy", 4, /*past=*/true)))
        << "replayed again after another rejoin";
    EXPECT_TRUE(dedup.add(event("deploy", 5, /*past=*/true))) << "another node sent the same event";
}

TEST(UserEventDeduplicator, AlwaysReportsLiveEvent) {
    UserEventDeduplicator dedup;
    EXPECT_TRUE(dedup.add(event("deploy", 3, /*past=*/true)));
    EXPECT_TRUE(dedup.add(event("deploy", 3, /*past=*/false)));
}

}  // namespace
}  // namespace swimscope::session
