#include "engine/monitor/poller/known_members.h"

#include <utility>

#include <gtest/gtest.h>

#include "engine/monitor/poller/limits.h"
#include "tests/support/row_builder.h"

namespace swimscope::poller {
namespace {

using test::nodeAddress;

ViewRow row(const std::string& name, std::uint8_t number, wire::NodeState state,
            std::uint32_t incarnation = 1) {
    return test::makeRow(name, nodeAddress(number), state, incarnation);
}

MemberViewRef view(std::string observer, std::vector<ViewRow> rows) {
    return std::make_shared<const MemberView>(
        test::makeView(std::move(observer), {}, std::move(rows)));
}

TEST(KnownMembers, MemberIsLiveWhileAnyViewReportsItLive) {
    KnownMembers members(7946);
    members.addView(
        view("a", {row("a", 1, wire::NodeState::Alive), row("b", 2, wire::NodeState::Suspect)}));
    members.addView(
        view("b", {row("a", 1, wire::NodeState::Alive), row("b", 2, wire::NodeState::Alive)}));
    EXPECT_EQ(members.liveCount(), 2u);

    members.addView(
        view("a", {row("a", 1, wire::NodeState::Alive), row("b", 2, wire::NodeState::Dead)}));
    EXPECT_TRUE(members.find("b")->isLive());
    members.removeView("b");
    EXPECT_FALSE(members.find("b")->isLive());
    EXPECT_EQ(members.liveCount(), 1u);
}

TEST(KnownMembers, UsesAddressOfHighestIncarnation) {
    KnownMembers members(7946);
    members.addView(view("a", {row("b", 2, wire::NodeState::Alive, 5)}));
    members.addView(view("b", {row("b", 3, wire::NodeState::Alive, 6)}));
    members.addView(view("c", {row("b", 2, wire::NodeState::Dead, 5)}));
    EXPECT_EQ(members.find("b")->address(), nodeAddress(3));
    EXPECT_EQ(members.findByAddress(nodeAddress(3))->name(), "b");
    EXPECT_EQ(members.findByAddress(nodeAddress(2)), nullptr);
}

TEST(KnownMembers, UnchangedListRestoresAnAddress) {
    KnownMembers members(7946);
    const auto honest = view("a", {row("b", 2, wire::NodeState::Alive, 1)});
    members.addView(honest);
    members.addView(view("hostile", {row("b", 3, wire::NodeState::Alive, UINT32_MAX)}));
    members.removeView("hostile");
    members.addView(honest);
    EXPECT_EQ(members.find("b")->address(), nodeAddress(2));
    const std::uint64_t revision = members.revision();
    members.addView(honest);
    EXPECT_EQ(members.revision(), revision);
}

TEST(KnownMembers, IncarnationCountsOnlyWhileAListHasIt) {
    KnownMembers members(7946);
    members.addView(view("a", {row("b", 2, wire::NodeState::Alive, 1)}));
    members.addView(view("hostile", {row("b", 2, wire::NodeState::Alive, UINT32_MAX)}));
    members.removeView("hostile");
    members.addView(view("a", {row("b", 3, wire::NodeState::Alive, 2)}));
    EXPECT_EQ(members.find("b")->address(), nodeAddress(3));
}

/// Polling is limited to the seed's subnet. An IPv6 /64 is too large to be a useful limit, so the
/// subnet of an IPv6 seed is a /120.
TEST(KnownMembers, Ipv6SeedSubnetHasSameSizeAsIpv4) {
    const auto parseIp = [](const char* text) { return base::IpAddress::parse(text).value(); };
    KnownMembers members(7946);
    members.setOutsideHostLimit(0);
    MemberView made;
    made.observer = "a";
    made.rows.edit() = {row("a", 1, wire::NodeState::Alive)};
    made.rows.edit()[0].identity =
        wire::Identity::create({"a", {parseIp("fd00::1:1"), 7946}, {}, {}});
    members.addView(std::make_shared<const MemberView>(made));
    members.addSeedSubnet(parseIp("fd00::1"));
    EXPECT_TRUE(members.canPoll({parseIp("fd00::ff"), 7946}));
    EXPECT_FALSE(members.canPoll({parseIp("fd00::1:1"), 7946}));
}

TEST(KnownMembers, MissingPortUsesDefault) {
    KnownMembers members(8301);
    MemberView made;
    made.observer = "a";
    made.rows.edit() = {row("a", 1, wire::NodeState::Alive)};
    made.rows.edit()[0].identity =
        wire::Identity::create({"a", {base::IpAddress::v4(10, 0, 0, 1), 0}, {}, {}});
    members.addView(std::make_shared<const MemberView>(made));
    EXPECT_EQ(members.find("a")->address().port, 8301);
}

TEST(KnownMembers, RemovesUnlistedMembers) {
    KnownMembers members(7946);
    members.addView(
        view("a", {row("a", 1, wire::NodeState::Alive), row("b", 2, wire::NodeState::Dead)}));
    EXPECT_NE(members.find("b"), nullptr);
    members.addView(view("a", {row("a", 1, wire::NodeState::Alive)}));
    EXPECT_EQ(members.find("b"), nullptr);
    members.removeView("a");
    EXPECT_TRUE(members.all().empty());
    EXPECT_EQ(members.liveCount(), 0u);
}

TEST(KnownMembers, IdentifiedViewReplacesAnonymousView) {
    KnownMembers members(7946);
    members.addView(
        view("", {row("a", 1, wire::NodeState::Alive), row("b", 2, wire::NodeState::Alive)}));
    EXPECT_EQ(members.liveCount(), 2u);
    members.addView(
        view("a", {row("a", 1, wire::NodeState::Alive), row("b", 2, wire::NodeState::Dead)}));
    EXPECT_EQ(members.liveCount(), 1u);
    EXPECT_EQ(members.find("a")->liveCount, 1u);
}

TEST(KnownMembers, EnforcesMemberLimit) {
    KnownMembers members(7946);
    std::vector<ViewRow> rows;
    for (std::size_t i = 0; i < kMaxHosts + 5; ++i) {
        rows.push_back(row("n" + std::to_string(100000 + i), 1, wire::NodeState::Alive));
    }
    members.addView(view("a", rows));
    EXPECT_EQ(members.all().size(), kMaxHosts);
    EXPECT_EQ(members.liveCount(), kMaxHosts);
    // The excess members are admitted once others are removed, and the counts stay consistent.
    members.addView(view("b", {rows.begin() + 10, rows.end()}));
    members.addView(view("a", {rows.begin() + 10, rows.end()}));
    members.addView(view("b", {rows.end() - 1, rows.end()}));
    members.removeView("a");
    members.removeView("b");
    EXPECT_TRUE(members.all().empty());
    EXPECT_EQ(members.liveCount(), 0u);
}

TEST(KnownMembers, AdmitsExcessMembersWhenSpaceIsFreed) {
    KnownMembers members(7946);
    std::vector<ViewRow> rows;
    for (std::size_t i = 0; i < kMaxHosts + 5; ++i) {
        rows.push_back(row("n" + std::to_string(100000 + i), 1, wire::NodeState::Alive));
    }
    members.addView(view("a", rows));
    const std::vector<ViewRow> fewer(rows.begin() + 10, rows.end());
    members.addView(view("a", fewer));
    members.addView(view("a", fewer));
    EXPECT_EQ(members.all().size(), fewer.size());
    EXPECT_EQ(members.liveCount(), fewer.size());
    EXPECT_NE(members.find(fewer.back().name()), nullptr);
}

TEST(KnownMembers, NextPingableWrapsAround) {
    KnownMembers members(7946);
    EXPECT_EQ(members.nextPingable(""), nullptr);
    members.addView(
        view("a", {row("a", 1, wire::NodeState::Alive), row("b", 2, wire::NodeState::Dead),
                   row("c", 3, wire::NodeState::Suspect)}));
    EXPECT_EQ(members.nextPingable("")->name(), "a");
    EXPECT_EQ(members.nextPingable("a")->name(), "c");
    EXPECT_EQ(members.nextPingable("c")->name(), "a");
}

TEST(KnownMembers, VersionIncreasesOnlyOnChange) {
    KnownMembers members(7946);
    members.addView(view("a", {row("a", 1, wire::NodeState::Alive)}));
    const auto version = members.revision();
    members.addView(view("a", {row("a", 1, wire::NodeState::Alive)}));
    EXPECT_EQ(members.revision(), version);
    members.addView(view("a", {row("a", 9, wire::NodeState::Alive)}));
    EXPECT_GT(members.revision(), version);
}

TEST(KnownMembers, PollsOutsideHostsOnlyWithinLimit) {
    const auto at = [](std::uint8_t network, std::uint8_t host) {
        return base::Endpoint{base::IpAddress::v4(10, 0, network, host), 7946};
    };
    KnownMembers members(7946);
    members.addSeedSubnet(at(0, 1).ip);
    members.setOutsideHostLimit(2);
    std::vector<ViewRow> rows;
    for (const std::uint8_t number : {1, 2, 3}) {
        rows.push_back(
            test::makeRow("a" + std::to_string(number), at(0, number), wire::NodeState::Alive));
    }
    rows.push_back(test::makeRow("b", at(9, 1), wire::NodeState::Alive));
    rows.push_back(test::makeRow("c", at(9, 2), wire::NodeState::Dead));
    members.addView(view("a1", rows));
    EXPECT_TRUE(members.canPoll(at(9, 1)));
    EXPECT_EQ(members.nextPingable("a3")->name(), "b");

    rows.push_back(test::makeRow("d", at(9, 3), wire::NodeState::Alive));
    members.addView(view("a1", rows));
    EXPECT_FALSE(members.canPoll(at(9, 1)));
    EXPECT_TRUE(members.canPoll(at(0, 77)));
    EXPECT_EQ(members.nextPingable("a3")->name(), "a1");
    members.addSeedSubnet(at(9, 200).ip);
    EXPECT_TRUE(members.canPoll(at(9, 1)));
}

TEST(KnownMembers, UpdatesSubnetFlagOnMoveOrNewSeed) {
    KnownMembers members(7946);
    members.setOutsideHostLimit(0);
    members.addSeedSubnet(nodeAddress(1).ip);
    members.addView(view("a", {row("a", 1, wire::NodeState::Alive)}));
    EXPECT_EQ(members.skippedMemberCount(), 0u);
    const base::Endpoint far{base::IpAddress::v4(10, 9, 9, 9), 7946};
    members.addView(
        view("a", {test::makeRow("a", far, wire::NodeState::Alive, /*incarnation=*/2)}));
    EXPECT_EQ(members.skippedMemberCount(), 1u);
    EXPECT_FALSE(members.canPoll(*members.find("a")));
    members.addSeedSubnet(far.ip);
    EXPECT_EQ(members.skippedMemberCount(), 0u);
    EXPECT_TRUE(members.canPoll(*members.find("a")));
}

}  // namespace
}  // namespace swimscope::poller
