#include <utility>

#include <gtest/gtest.h>

#include "engine/watch/known_members.h"
#include "engine/watch/limits.h"
#include "tests/support/row_builder.h"

namespace swimscope::watch {
namespace {

using test::placeOf;

Row row(const std::string& name, std::uint8_t number, Belief belief,
        std::uint32_t incarnation = 1) {
    return test::rowAt(name, placeOf(number), belief, incarnation);
}

ViewRef view(std::string observer, std::vector<Row> rows) {
    return std::make_shared<const View>(test::viewFrom(std::move(observer), {}, std::move(rows)));
}

TEST(KnownMembers, LiveAsLongAsOneCurrentViewSaysSo) {
    KnownMembers contacts(7946);
    contacts.learn(view("a", {row("a", 1, Belief::Alive), row("b", 2, Belief::Suspect)}));
    contacts.learn(view("b", {row("a", 1, Belief::Alive), row("b", 2, Belief::Alive)}));
    EXPECT_EQ(contacts.living(), 2u);

    contacts.learn(view("a", {row("a", 1, Belief::Alive), row("b", 2, Belief::Dead)}));
    EXPECT_TRUE(contacts.find("b")->living());
    contacts.forget("b");
    EXPECT_FALSE(contacts.find("b")->living());
    EXPECT_EQ(contacts.living(), 1u);
}

TEST(KnownMembers, KeepTheAddressOfTheNewestRecord) {
    KnownMembers contacts(7946);
    contacts.learn(view("a", {row("b", 2, Belief::Alive, 5)}));
    contacts.learn(view("b", {row("b", 3, Belief::Alive, 6)}));
    contacts.learn(view("c", {row("b", 2, Belief::Dead, 5)}));
    EXPECT_EQ(contacts.find("b")->address(), placeOf(3));
    EXPECT_EQ(contacts.at(placeOf(3))->name(), "b");
    EXPECT_EQ(contacts.at(placeOf(2)), nullptr);
}

/// A /64 holds more hosts than anybody could ask.
TEST(KnownMembers, AsManyHostsOfASeedsNetworkAreAskedOverIpv6AsOverIpv4) {
    const auto here = [](const char* text) { return base::IpAddress::parse(text).value(); };
    KnownMembers contacts(7946);
    contacts.allowStrangers(0);
    View made;
    made.observer = "a";
    made.rows.edit() = {row("a", 1, Belief::Alive)};
    made.rows.edit()[0].identity = wire::Identity::of({"a", {here("fd00::1:1"), 7946}, {}, {}});
    contacts.learn(std::make_shared<const View>(made));
    contacts.allowNetworkOf(here("fd00::1"));
    EXPECT_TRUE(contacts.mayBeAsked({here("fd00::ff"), 7946}));
    EXPECT_FALSE(contacts.mayBeAsked({here("fd00::1:1"), 7946}));
}

TEST(KnownMembers, ARowWithoutAPortMeansTheDefaultOne) {
    KnownMembers contacts(8301);
    View made;
    made.observer = "a";
    made.rows.edit() = {row("a", 1, Belief::Alive)};
    made.rows.edit()[0].identity =
        wire::Identity::of({"a", {base::IpAddress::v4(10, 0, 0, 1), 0}, {}, {}});
    contacts.learn(std::make_shared<const View>(made));
    EXPECT_EQ(contacts.find("a")->address().port, 8301);
}

TEST(KnownMembers, WhomNobodyNamesAnyMoreIsForgotten) {
    KnownMembers contacts(7946);
    contacts.learn(view("a", {row("a", 1, Belief::Alive), row("b", 2, Belief::Dead)}));
    EXPECT_NE(contacts.find("b"), nullptr);
    contacts.learn(view("a", {row("a", 1, Belief::Alive)}));
    EXPECT_EQ(contacts.find("b"), nullptr);
    contacts.forget("a");
    EXPECT_TRUE(contacts.all().empty());
    EXPECT_EQ(contacts.living(), 0u);
}

TEST(KnownMembers, AViewOfSomebodyUnknownCountsUntilItIsKnownWhoThatIs) {
    KnownMembers contacts(7946);
    contacts.learn(view("", {row("a", 1, Belief::Alive), row("b", 2, Belief::Alive)}));
    EXPECT_EQ(contacts.living(), 2u);
    contacts.learn(view("a", {row("a", 1, Belief::Alive), row("b", 2, Belief::Dead)}));
    EXPECT_EQ(contacts.living(), 1u);
    EXPECT_EQ(contacts.find("a")->livingIn, 1u);
}

TEST(KnownMembers, MoreNamesThanTheLimitAreLeftOut) {
    KnownMembers contacts(7946);
    std::vector<Row> rows;
    for (std::size_t i = 0; i < kMaxHosts + 5; ++i) {
        rows.push_back(row("n" + std::to_string(100000 + i), 1, Belief::Alive));
    }
    contacts.learn(view("a", rows));
    EXPECT_EQ(contacts.all().size(), kMaxHosts);
    EXPECT_EQ(contacts.living(), kMaxHosts);
    // The last ones get room when the first ones go, and all counts stay right.
    contacts.learn(view("b", {rows.begin() + 10, rows.end()}));
    contacts.learn(view("a", {rows.begin() + 10, rows.end()}));
    contacts.learn(view("b", {rows.end() - 1, rows.end()}));
    contacts.forget("a");
    contacts.forget("b");
    EXPECT_TRUE(contacts.all().empty());
    EXPECT_EQ(contacts.living(), 0u);
}

TEST(KnownMembers, WhomThereWasNoRoomForComesInOnceOthersHaveGone) {
    KnownMembers contacts(7946);
    std::vector<Row> rows;
    for (std::size_t i = 0; i < kMaxHosts + 5; ++i) {
        rows.push_back(row("n" + std::to_string(100000 + i), 1, Belief::Alive));
    }
    contacts.learn(view("a", rows));
    const std::vector<Row> fewer(rows.begin() + 10, rows.end());
    contacts.learn(view("a", fewer));
    contacts.learn(view("a", fewer));
    EXPECT_EQ(contacts.all().size(), fewer.size());
    EXPECT_EQ(contacts.living(), fewer.size());
    EXPECT_NE(contacts.find(fewer.back().name()), nullptr);
}

TEST(KnownMembers, ARoundOfTheLivingGoesOnForEver) {
    KnownMembers contacts(7946);
    EXPECT_EQ(contacts.pingableAfter(""), nullptr);
    contacts.learn(view("a", {row("a", 1, Belief::Alive), row("b", 2, Belief::Dead),
                              row("c", 3, Belief::Suspect)}));
    EXPECT_EQ(contacts.pingableAfter("")->name(), "a");
    EXPECT_EQ(contacts.pingableAfter("a")->name(), "c");
    EXPECT_EQ(contacts.pingableAfter("c")->name(), "a");
}

TEST(KnownMembers, TheirVersionGrowsWithEveryChangeAndOnlyThen) {
    KnownMembers contacts(7946);
    contacts.learn(view("a", {row("a", 1, Belief::Alive)}));
    const auto version = contacts.version();
    contacts.learn(view("a", {row("a", 1, Belief::Alive)}));
    EXPECT_EQ(contacts.version(), version);
    contacts.learn(view("a", {row("a", 9, Belief::Alive)}));
    EXPECT_GT(contacts.version(), version);
}

TEST(KnownMembers, StrangersAreAskedOnlyWhileTheyAreFew) {
    const auto at = [](std::uint8_t network, std::uint8_t host) {
        return base::Endpoint{base::IpAddress::v4(10, 0, network, host), 7946};
    };
    KnownMembers contacts(7946);
    contacts.allowNetworkOf(at(0, 1).ip);
    contacts.allowStrangers(2);
    std::vector<Row> rows;
    for (const std::uint8_t number : {1, 2, 3}) {
        rows.push_back(test::rowAt("a" + std::to_string(number), at(0, number), Belief::Alive));
    }
    rows.push_back(test::rowAt("b", at(9, 1), Belief::Alive));
    rows.push_back(test::rowAt("c", at(9, 2), Belief::Dead));
    contacts.learn(view("a1", rows));
    EXPECT_TRUE(contacts.mayBeAsked(at(9, 1)));
    EXPECT_EQ(contacts.pingableAfter("a3")->name(), "b");

    rows.push_back(test::rowAt("d", at(9, 3), Belief::Alive));
    contacts.learn(view("a1", rows));
    EXPECT_FALSE(contacts.mayBeAsked(at(9, 1)));
    EXPECT_TRUE(contacts.mayBeAsked(at(0, 77)));
    EXPECT_EQ(contacts.pingableAfter("a3")->name(), "a1");
    contacts.allowNetworkOf(at(9, 200).ip);
    EXPECT_TRUE(contacts.mayBeAsked(at(9, 1)));
}

TEST(KnownMembers, WhoMovesOrWhoseNetworkIsAllowedIsAStrangerOrNotAccordingly) {
    KnownMembers contacts(7946);
    contacts.allowStrangers(0);
    contacts.allowNetworkOf(placeOf(1).ip);
    contacts.learn(view("a", {row("a", 1, Belief::Alive)}));
    EXPECT_EQ(contacts.leftAlone(), 0u);
    const base::Endpoint far{base::IpAddress::v4(10, 9, 9, 9), 7946};
    contacts.learn(view("a", {test::rowAt("a", far, Belief::Alive, /*incarnation=*/2)}));
    EXPECT_EQ(contacts.leftAlone(), 1u);
    EXPECT_FALSE(contacts.mayBeAsked(*contacts.find("a")));
    contacts.allowNetworkOf(far.ip);
    EXPECT_EQ(contacts.leftAlone(), 0u);
    EXPECT_TRUE(contacts.mayBeAsked(*contacts.find("a")));
}

}  // namespace
}  // namespace swimscope::watch
