#include "engine/node/app_protocols/member_role.h"

#include <gtest/gtest.h>

#include "engine/common/base/phrase.h"
#include "engine/node/app_protocols/tags.h"
#include "engine/products/products.h"

namespace swimscope::products {
namespace {

using app_protocols::encodeTagMap;
using app_protocols::isSwimscope;
using app_protocols::MemberRole;
using app_protocols::Tags;

std::string forceLeaveCommand(std::string_view id, std::string_view name, const char* site = "") {
    MemberRole role;
    role.datacenter = site;
    return all().find(id).formatForceLeave(name, role);
}

std::string joinCommand(std::string_view id, std::string_view address) {
    return all().find(id).formatJoin(address);
}

MemberRole roleFromTags(const Tags& tags) {
    return all().describeMember(encodeTagMap(tags));
}

TEST(MemberRole, OnlyDskitHasZoneMetadata) {
    const diagnosis::Product& dskit = all().find("dskit");
    const base::Bytes zone{1, 1, 2, 'e', 'u'};
    EXPECT_EQ(dskit.decodeTags(zone), (app_protocols::Tags{{"zone", "eu"}}));
    EXPECT_EQ(dskit.decodeTags(base::Bytes{1, 2, 1, 'a'}),
              (app_protocols::Tags{{"routing", "bridge"}, {"zone", "a"}}));
    EXPECT_TRUE(dskit.decodeTags(base::Bytes{1, 1, 3, 'e', 'u'}).empty());
    EXPECT_TRUE(all().plain().decodeTags(zone).empty());
}

TEST(MemberRole, DescribesConsulServer) {
    const MemberRole server = roleFromTags({{"role", "consul"},
                                            {"dc", "fra"},
                                            {"segment", ""},
                                            {"ap", "default"},
                                            {"build", "1.15.4:85caa7b0"},
                                            {"id", "1ad2"},
                                            {"expect", "3"}});
    MemberRole expected;
    expected.product = "Consul";
    expected.productId = "consul";
    expected.isAgent = true;
    expected.role = "server";
    expected.datacenter = "fra";
    expected.partition = "default";
    expected.version = "1.15.4";
    expected.nodeId = "1ad2";
    expected.expect = "3";
    EXPECT_EQ(server, expected);
}

TEST(MemberRole, DescribesConsulClientWithSegment) {
    const MemberRole client = roleFromTags({{"role", "node"}, {"dc", "fra"}, {"segment", "alpha"}});
    EXPECT_EQ(client.product, "Consul");
    EXPECT_EQ(client.role, "client");
    EXPECT_EQ(client.segment, "alpha");
}

TEST(MemberRole, DescribesNomadServer) {
    const MemberRole server = roleFromTags(
        {{"role", "nomad"}, {"region", "eu"}, {"dc", "fra"}, {"build", "1.6.0"}, {"id", "77"}});
    EXPECT_EQ(server.product, "Nomad");
    EXPECT_EQ(server.role, "server");
    EXPECT_EQ(server.region, "eu");
    EXPECT_EQ(server.datacenter, "fra");
    EXPECT_EQ(server.version, "1.6.0");
    EXPECT_EQ(server.nodeId, "77");
}

TEST(MemberRole, DefaultsToSerfForOtherTags) {
    EXPECT_EQ(roleFromTags({{"role", "web"}}).product, "Serf");
    EXPECT_EQ(roleFromTags({{"role", "web"}}).role, "web");
    EXPECT_EQ(roleFromTags({}).product, "Serf");
}

TEST(MemberRole, IsEmptyWithoutTags) {
    EXPECT_EQ(all().describeMember(base::BytesView()), MemberRole{});
    EXPECT_EQ(all().describeMember(base::asBytes("hello")), MemberRole{});
}

TEST(MemberRole, SwimscopeTagTakesPrecedence) {
    const Tags tags{{"swimscope", "0.1.0"}, {"role", "consul"}, {"dc", "fra"}};
    EXPECT_TRUE(isSwimscope(encodeTagMap(tags)));
    EXPECT_EQ(roleFromTags(tags).product, "Swimscope");
    EXPECT_EQ(roleFromTags(tags).version, "0.1.0");
    EXPECT_TRUE(isSwimscope(base::asBytes("role=web swimscope=0.1.0")));
}

TEST(MemberRole, RequiresNonEmptySwimscopeTag) {
    EXPECT_FALSE(isSwimscope(base::BytesView()));
    EXPECT_FALSE(isSwimscope(encodeTagMap({{"watched-by", "swimscope"}})));
    EXPECT_FALSE(isSwimscope(encodeTagMap({{"swimscope", ""}})));
    EXPECT_FALSE(isSwimscope(base::asBytes("the swimscope host")));
}

TEST(ProductCommand, MatchesProduct) {
    EXPECT_EQ(forceLeaveCommand("consul", "db-1"), "consul force-leave db-1");
    EXPECT_EQ(forceLeaveCommand("nomad", "db-1.eu"), "nomad server force-leave db-1.eu");
    EXPECT_EQ(forceLeaveCommand("serf", "db-1"), "serf force-leave db-1");
    EXPECT_EQ(joinCommand("consul", "10.0.0.1:8301"), "consul join 10.0.0.1:8301");
    EXPECT_EQ(joinCommand("nomad", "10.0.0.1"), "nomad server join 10.0.0.1");
    EXPECT_EQ(joinCommand("serf", "10.0.0.1"), "serf join 10.0.0.1");
}

TEST(ProductCommand, IsEmptyForUnsupportedProducts) {
    for (const char* product : {"plain", "alertmanager", "dskit"}) {
        EXPECT_EQ(forceLeaveCommand(product, "db-1"), "");
        EXPECT_EQ(joinCommand(product, "10.0.0.1"), "");
    }
}

TEST(ProductCommand, AddsWanFlagForConsulWanPool) {
    EXPECT_EQ(forceLeaveCommand("consul", "db-1.fra", "fra"), "consul force-leave -wan db-1.fra");
    EXPECT_EQ(forceLeaveCommand("consul", "infra", "fra"), "consul force-leave infra");
    EXPECT_EQ(joinCommand("consul", "10.0.0.1:8302"), "consul join -wan 10.0.0.1:8302");
}

TEST(ProductCommand, QuotesUntrustedNames) {
    EXPECT_EQ(forceLeaveCommand("serf", "a b; rm -rf $HOME"),
              "serf force-leave 'a b; rm -rf $HOME'");
    EXPECT_EQ(forceLeaveCommand("serf", "it's"), "serf force-leave 'it'\\''s'");
    EXPECT_EQ(forceLeaveCommand("serf", "-prune"), "serf force-leave -- -prune");
    EXPECT_EQ(forceLeaveCommand("serf", "a\n'\\\xff"), "serf force-leave $'a\\012\\047\\134\\377'");
    EXPECT_EQ(base::verbatim(forceLeaveCommand("serf", "n\\x31")).english(),
              "serf force-leave $'n\\134x31'");
    EXPECT_EQ(forceLeaveCommand("serf", ""), "serf force-leave ''");
}

}  // namespace
}  // namespace swimscope::products
