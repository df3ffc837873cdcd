#include "engine/node/swim/membership/member_table.h"

#include <algorithm>
#include <functional>
#include <memory>
#include <set>
#include <string>

#include <gtest/gtest.h>

#include "engine/node/wire/message_codec.h"

namespace swimscope::swim {
namespace {

using namespace std::chrono_literals;

constexpr Versions kOld{1, 5, 2, 0, 0, 0};
constexpr Versions kNew{1, 5, 2, 2, 5, 4};

IdentityView viewNamed(std::string_view name, Versions versions = kOld) {
    return {name, {base::IpAddress::v4(10, 0, 0, 1), 7946}, {}, versions};
}

struct TableFixture {
    MemberTable table;
    base::Random random{3};

    explicit TableFixture(int count,
                          std::shared_ptr<SharedPools> pools = std::make_shared<SharedPools>())
        : table(std::move(pools)) {
        for (int i = 0; i < count; ++i) {
            add("n" + std::to_string(i));
        }
    }
    Slot add(const std::string& name, Versions versions = kOld) {
        return table.insert(viewNamed(name, versions), 1, State::Alive, base::Instant(1s), random);
    }
    void removeIf(const std::function<bool(std::string_view)>& shouldRemove) {
        table.reap([&](Slot row) { return shouldRemove(table.name(row)); }, [](Slot) {});
    }
    std::set<std::string> differences(const MemberTable& remote) const {
        std::set<std::string> names;
        table.forEachDifference(remote, [&](Slot row) { names.emplace(remote.name(row)); });
        return names;
    }
};

TEST(MemberTable, FindsOnlyInsertedMembers) {
    TableFixture fixture(1000);
    EXPECT_EQ(fixture.table.size(), 1000u);
    for (int i = 0; i < 1000; ++i) {
        const std::string name = "n" + std::to_string(i);
        const Slot row = fixture.table.find(name);
        ASSERT_NE(row, MemberTable::kNone);
        EXPECT_EQ(fixture.table.name(row), name);
    }
    EXPECT_EQ(fixture.table.find("n1000"), MemberTable::kNone);
    EXPECT_EQ(MemberTable().find("anybody"), MemberTable::kNone);
}

TEST(MemberTable, FindsByHashInTablesSharingPools) {
    const auto pools = std::make_shared<SharedPools>();
    const TableFixture here(3, pools);
    const TableFixture there(2, pools);
    const auto find = [](const TableFixture& in, std::string_view name) {
        const std::uint32_t hash = IdentityPool::hashName(name);
        in.table.prefetch(hash);
        return in.table.find(name, hash);
    };
    EXPECT_EQ(find(here, "n2"), here.table.find("n2"));
    EXPECT_EQ(find(there, "n2"), MemberTable::kNone);
    EXPECT_EQ(find(there, "n1"), find(here, "n1"));
    EXPECT_EQ(find(here, "missing"), MemberTable::kNone);
}

TEST(MemberTable, StoresRowFields) {
    TableFixture fixture(3);
    const Slot row = fixture.table.find("n1");
    fixture.table.setState(row, State::Suspect, base::Instant(-2s));
    fixture.table.setIncarnation(row, 4'000'000'000u);
    const base::Bytes meta{1, 2, 3};
    IdentityView view = viewNamed("n1", kNew);
    view.meta = meta;
    fixture.table.setIdentity(row, view);
    const Member member = fixture.table.member(row);
    EXPECT_EQ(member.state, State::Suspect);
    EXPECT_EQ(member.since, base::Instant(-2s));
    EXPECT_EQ(member.incarnation, 4'000'000'000u);
    EXPECT_TRUE(base::equal(member.identity->meta(), meta));
    EXPECT_EQ(member.identity->versions(), kNew);
    EXPECT_EQ(fixture.table.incarnation(fixture.table.find("n2")), 1u);
}

TEST(MemberTable, ReapRemovesOnlyMatchingRows) {
    TableFixture fixture(300);
    std::set<std::string> removed;
    fixture.table.reap([&](Slot row) { return fixture.table.name(row).back() == '7'; },
                       [&](Slot row) { removed.emplace(fixture.table.name(row)); });
    EXPECT_EQ(removed.size(), 30u);
    EXPECT_EQ(fixture.table.size(), 270u);
    for (int i = 0; i < 300; ++i) {
        const std::string name = "n" + std::to_string(i);
        EXPECT_EQ(fixture.table.find(name) == MemberTable::kNone, removed.contains(name)) << name;
    }
    fixture.add("n7");
    EXPECT_NE(fixture.table.find("n7"), MemberTable::kNone);
    EXPECT_EQ(fixture.table.size(), 271u);
}

TEST(MemberTable, CountsLiveMembers) {
    TableFixture fixture(3);
    EXPECT_EQ(fixture.table.liveCount(), 3u);
    fixture.table.setState(fixture.table.find("n1"), State::Suspect, base::Instant(1s));
    EXPECT_EQ(fixture.table.liveCount(), 3u);
    fixture.table.setState(fixture.table.find("n1"), State::Dead, base::Instant(2s));
    EXPECT_EQ(fixture.table.liveCount(), 2u);
    EXPECT_EQ(fixture.table.count(State::Dead), 1u);
    fixture.removeIf([](std::string_view name) { return name == "n1"; });
    EXPECT_EQ(fixture.table.liveCount(), 2u);
    EXPECT_EQ(fixture.table.count(State::Dead), 0u);
}

TEST(MemberTable, CountsVersions) {
    TableFixture fixture(2);
    const Slot row = fixture.add("newer", kNew);
    ASSERT_EQ(fixture.table.versionCounts().size(), 2u);
    EXPECT_EQ(fixture.table.versionCounts()[1].versions, kNew);
    EXPECT_EQ(fixture.table.versionCounts()[1].alive, 1u);
    fixture.table.setState(row, State::Dead, base::Instant(2s));
    EXPECT_EQ(fixture.table.versionCounts()[1].alive, 0u);
    EXPECT_EQ(fixture.table.versionCounts()[1].all, 1u);
    fixture.table.setIdentity(row, viewNamed("newer", kOld));
    ASSERT_EQ(fixture.table.versionCounts().size(), 1u);
    EXPECT_EQ(fixture.table.versionCounts()[0].alive, 2u);
    EXPECT_EQ(fixture.table.versionCounts()[0].all, 3u);
}

TEST(MemberTable, WireSizeMatchesEncodedEntries) {
    TableFixture fixture(3);
    fixture.table.setIncarnation(fixture.table.find("n0"), 70'000);
    fixture.table.setIncarnation(fixture.table.find("n1"), 200);
    std::size_t encoded = 0;
    fixture.table.forEach([&](Slot row) {
        const Identity& identity = fixture.table.identity(row);
        const auto vsn = identity.versions().bytes();
        wire::PushNodeState node;
        node.name = identity.name();
        node.addr = identity.ipBytes();
        node.port = identity.port();
        node.meta = identity.meta();
        node.incarnation = fixture.table.incarnation(row);
        node.vsn = vsn;
        encoded += wire::encoded(node).size();
    });
    EXPECT_EQ(fixture.table.wireSize(), encoded);
}

TEST(MemberTable, AliveSizeMatchesEncodedMessage) {
    TableFixture fixture(0);
    const base::Bytes meta(300, 7);
    const std::string longName(40, 'n');
    for (const std::uint32_t incarnation : {1u, 200u, 70'000u}) {
        for (const bool isLong : {false, true}) {
            const std::string name = (isLong ? longName : "n") + std::to_string(incarnation);
            IdentityView view = viewNamed(name, kOld);
            view.meta = isLong ? base::BytesView(meta) : base::BytesView();
            const Slot row = fixture.table.insert(view, incarnation, State::Alive,
                                                  base::Instant(1s), fixture.random);
            const auto vsn = kOld.bytes();
            EXPECT_EQ(fixture.table.aliveMessageSize(row),
                      wire::encoded(wire::Alive{incarnation, name, view.address.ip.bytes(),
                                                view.address.port, view.meta, vsn})
                          .size());
        }
    }
}

TEST(MemberTable, ChoosesDistinctMatchingRows) {
    for (const int size : {2, 5, 100}) {
        TableFixture fixture(size);
        const auto chosen = fixture.table.pickRandomRows(
            3, fixture.random, [&](Slot row) { return fixture.table.name(row) != "n0"; });
        EXPECT_EQ(chosen.size(), static_cast<std::size_t>(std::min(3, size - 1)));
        const std::set<Slot> different(chosen.begin(), chosen.end());
        EXPECT_EQ(different.size(), chosen.size());
        for (const Slot slot : chosen) {
            EXPECT_NE(fixture.table.name(slot), "n0");
        }
    }
}

TEST(MemberTable, RoundVisitsEachRowOnceInRandomOrder) {
    TableFixture fixture(200);
    std::vector<Slot> rounds[2];
    for (auto& round : rounds) {
        for (Slot row = 0;
             (row = fixture.table.nextProbeTarget(fixture.random)) != MemberTable::kNone;) {
            round.push_back(row);
        }
        EXPECT_EQ(std::set<Slot>(round.begin(), round.end()).size(), 200u);
        EXPECT_EQ(round.size(), 200u);
    }
    EXPECT_NE(rounds[0], rounds[1]);
}

TEST(MemberTable, SameSeedGivesSameProbeOrder) {
    TableFixture one(50);
    TableFixture other(50);
    for (int i = 0; i < 50; ++i) {
        EXPECT_EQ(one.table.name(one.table.nextProbeTarget(one.random)),
                  other.table.name(other.table.nextProbeTarget(other.random)));
    }
}

TEST(MemberTable, CopyIsIndependent) {
    TableFixture fixture(600);
    MemberTable copy(fixture.table);
    copy.setState(copy.find("n5"), State::Dead, base::Instant(9s));
    EXPECT_EQ(fixture.table.state(fixture.table.find("n5")), State::Alive);
    EXPECT_EQ(copy.state(copy.find("n5")), State::Dead);
    EXPECT_EQ(copy.size(), 600u);
    fixture.removeIf([](std::string_view name) { return name == "n6"; });
    EXPECT_EQ(copy.name(copy.find("n6")), "n6");
}

TEST(MemberTable, DifferencesSkipKnownAliveRows) {
    const auto pools = std::make_shared<SharedPools>(IdentityPool::Retention::Always);
    TableFixture local(4, pools);
    TableFixture remote(5, pools);
    EXPECT_EQ(local.differences(remote.table), std::set<std::string>{"n4"});
    remote.table.setIncarnation(remote.table.find("n1"), 2);
    local.table.setIncarnation(local.table.find("n2"), 2);
    remote.table.setState(remote.table.find("n3"), State::Suspect, base::Instant(3s));
    EXPECT_EQ(local.differences(remote.table), (std::set<std::string>{"n1", "n3", "n4"}));
    remote.table.setIdentity(remote.table.find("n0"), viewNamed("n0", kNew));
    EXPECT_TRUE(local.differences(remote.table).contains("n0"));
}

}  // namespace
}  // namespace swimscope::swim
