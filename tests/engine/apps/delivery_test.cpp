#include "engine/apps/delivery.h"

#include <gtest/gtest.h>

#include "engine/apps/tags.h"

namespace swimscope::apps {
namespace {

Application detectFromTags(std::string_view name, const Tags& tags, std::string_view state) {
    return detectApplication(name, describeMember(encodeTagMap(tags)), state);
}

TEST(Delivery, DetectsTheApplication) {
    const Tags server{{"role", "consul"}, {"dc", "dc1"}};
    EXPECT_EQ(detectFromTags("a", {}, "serf"), Application::Serf);
    EXPECT_EQ(detectFromTags("a", server, "serf"), Application::Consul);
    EXPECT_EQ(detectFromTags("a.dc1", server, "serf"), Application::ConsulWan);
    EXPECT_EQ(detectFromTags("a", {{"role", "nomad"}, {"region", "r"}}, "serf"),
              Application::Nomad);
    EXPECT_EQ(detectFromTags("a", {{"swimscope", "1"}}, "serf"), Application::SwimscopeOnSerf);
    EXPECT_EQ(detectFromTags("a", {{"swimscope", "1"}}, "alertmanager"), Application::Swimscope);
    EXPECT_EQ(detectApplication("a", {}, "alertmanager"), Application::Alertmanager);
    MemberRole grafana;
    grafana.product = "Grafana";
    EXPECT_EQ(detectApplication("a", grafana, "plain"), Application::Alertmanager);
    EXPECT_EQ(detectApplication("a", {}, "dskit"), Application::Dskit);
    EXPECT_EQ(detectFromTags("a", {}, "plain"), Application::Unknown);
}

TEST(Delivery, RefusesTextThatTheApplicationDiscardsOrMisreads) {
    for (const Application application :
         {Application::Serf, Application::Consul, Application::ConsulWan, Application::Nomad,
          Application::Alertmanager, Application::Dskit}) {
        for (const bool envelope : {false, true}) {
            EXPECT_FALSE(checkMessage(application, base::asBytes("hello"), envelope));
        }
    }
    EXPECT_TRUE(checkMessage(Application::Unknown, base::asBytes("hello"), /*envelope=*/false));
    EXPECT_FALSE(checkMessage(Application::Unknown, {}, /*envelope=*/false));
}

TEST(Delivery, AcceptsMessagesInTheFormatOfTheApplication) {
    const base::Bytes part{0x0a, 3, 's', 'i', 'l', 0x12, 0};
    EXPECT_TRUE(checkMessage(Application::Alertmanager, part, /*envelope=*/false));
    EXPECT_FALSE(checkMessage(Application::Alertmanager, part, /*envelope=*/true));
    const base::Bytes pair{0x0a, 1, 'k', 0x1a, 1, 'c'};
    EXPECT_TRUE(checkMessage(Application::Dskit, pair, /*envelope=*/false));
    EXPECT_FALSE(checkMessage(Application::Dskit, pair, /*envelope=*/true));
}

TEST(Delivery, RefusesSerfProtocolBytesForSwimscopeNodesInASerfCluster) {
    const base::Bytes leaveIntent{0, 0x80};
    EXPECT_FALSE(checkMessage(Application::SwimscopeOnSerf, leaveIntent, /*envelope=*/false));
    EXPECT_TRUE(checkMessage(Application::SwimscopeOnSerf, leaveIntent, /*envelope=*/true));
    EXPECT_TRUE(checkMessage(Application::SwimscopeOnSerf, base::asBytes("hi"), false));
}

TEST(Delivery, RefusesUserEventsForServerPools) {
    EXPECT_TRUE(checkUserEvent(Application::Serf));
    EXPECT_TRUE(checkUserEvent(Application::Consul));
    EXPECT_FALSE(checkUserEvent(Application::ConsulWan));
    EXPECT_FALSE(checkUserEvent(Application::Nomad));
}

}  // namespace
}  // namespace swimscope::apps
