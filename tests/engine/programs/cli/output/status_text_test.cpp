#include "engine/programs/cli/output/status_text.h"

#include <gtest/gtest.h>

#include "engine/common/base/format.h"
#include "engine/programs/cli/output/feed_text.h"
#include "poll_builder.h"

namespace swimscope::cli {
namespace {

using diagnosis::Verdict;
using namespace std::chrono_literals;

const WallAnchor kAnchor{base::Instant(0s), {}};

bool containsText(const std::string& text, std::string_view part) {
    return text.find(part) != std::string::npos;
}

TEST(StatusText, DoesNotCallAFailedNodeThatIsMarkedAsLeftRemoved) {
    const auto removed = withChange(makeMember("b", {Verdict::Left}), [](auto& evaluation) {
        diagnosis::MemberHistory history;
        history.failedAt.emplace();
        evaluation.history = history;
        evaluation.serfStatus = app_protocols::SerfStatus::Left;
    });
    const std::string text =
        membersText(makeStatus({makeMember("a", {Verdict::Left}), removed}), kAnchor);
    EXPECT_TRUE(text.starts_with("2 nodes: 2 left (1 after failure)\n")) << text;
    EXPECT_NE(text.find("left (failed)"), std::string::npos) << text;
    EXPECT_EQ(text.find("removed"), std::string::npos) << text;
}

TEST(StatusText, CallsANodeUnreachableUnlessItsHostHasRefused) {
    for (const bool isRefused : {false, true}) {
        const auto silent = withChange(makeMember("b", {Verdict::Dead}), [&](auto& evaluation) {
            diagnosis::MemberHistory history;
            history.currentAbsence = diagnosis::Absence{.refused = isRefused};
            evaluation.history = history;
        });
        const std::string text = membersText(makeStatus({silent}), kAnchor);
        EXPECT_EQ(containsText(text, "unreachable, marked dead"), !isRefused) << text;
    }
}

TEST(StatusText, CallsOnlyTheSubjectOfAHangHung) {
    const auto makeSilent = [](const char* name) {
        return withChange(makeMember(name, {Verdict::Dead}), [](auto& evaluation) {
            diagnosis::MemberHistory history;
            history.currentAbsence = diagnosis::Absence{};
            evaluation.history = history;
        });
    };
    diagnosis::ClusterStatus status = makeStatus({makeSilent("db"), makeSilent("web")});
    diagnosis::Finding hang;
    hang.cause = diagnosis::CauseCode::Hung;
    hang.nodes = {"db"};
    status.findings.push_back(hang);
    const std::string text = membersText(status, kAnchor);
    EXPECT_TRUE(containsText(text, "db    10.0.0.9:7946  hung, marked dead")) << text;
    EXPECT_TRUE(containsText(text, "web   10.0.0.9:7946  unreachable, marked dead")) << text;
}

TEST(StatusText, PrintsCountsAndSortsBySeverity) {
    const std::string text =
        membersText(makeStatus({makeMember("a", {Verdict::Alive}),
                                makeMember("b\x1b[2J", {Verdict::Dead}, 1, 1),
                                makeMember("c", {Verdict::Alive, /*disputed=*/true, false}, 1, 2),
                                makeMember("d", {Verdict::Alive, false, /*indirect=*/true})}),
                    kAnchor);
    EXPECT_EQ(text.rfind("4 nodes: 2 alive, 1 dead, 1 disputed\n", 0), 0u) << text;
    const std::size_t dead = text.find("b\\x1b[2J  10.0.0.9:7946  dead");
    const std::size_t disputed = text.find("alive, disputed    1/2");
    const std::size_t unverified = text.find("alive, unverified");
    EXPECT_LT(dead, disputed) << text;
    EXPECT_LT(disputed, unverified) << text;
    EXPECT_LT(unverified, text.find("a         10.0.0.9:7946  alive")) << text;
    EXPECT_FALSE(containsText(text, "\x1b"));
}

TEST(StatusText, SortsNumbersInNamesByValue) {
    const std::string text = membersText(
        makeStatus({makeMember("n10", {Verdict::Alive}), makeMember("n2", {Verdict::Alive})}),
        kAnchor);
    EXPECT_LT(text.find("n2"), text.find("n10")) << text;
}

TEST(StatusText, ShowsNoRttForDeadOrUnpingedNodes) {
    const PingResults pings{{"dead", {"dead", {}, diagnosis::PingOutcome::Acked, 1ms}}};
    for (const auto& member :
         {makeMember("dead", {Verdict::Dead}), makeMember("unpinged", {Verdict::Alive})}) {
        const std::string text = membersText(makeStatus({member}), kAnchor, &pings);
        EXPECT_TRUE(containsText(text, "2/2    - ")) << text;
    }
}

TEST(StatusText, ShowsTypeVersionAndDatacenterOfAgents) {
    const diagnosis::MemberStatus plain = makeMember("a", {Verdict::Alive});
    EXPECT_FALSE(containsText(membersText(makeStatus({plain}), kAnchor), "TYPE"));
    app_protocols::MemberRole role;
    role.product = "Consul";
    role.isAgent = true;
    role.role = "server";
    role.version = "1.20.1";
    role.datacenter = "dc1";
    const auto agent = withChange(plain, [&](auto& evaluation) { evaluation.role = role; });
    const std::string text = membersText(makeStatus({agent}), kAnchor);
    EXPECT_TRUE(containsText(text, "TYPE    VERSION  DC ")) << text;
    EXPECT_TRUE(containsText(text, "server  1.20.1   dc1")) << text;
}

TEST(StatusText, ListsDisagreeingObservers) {
    const auto status = [](wire::NodeState ofA, wire::NodeState ofB) {
        return makeStatus(
            {makeMember("a", {Verdict::Alive}), makeMember("b\x1b[2J", {Verdict::Alive})},
            {makeView("a", ofA), makeView("b", ofB)});
    };
    EXPECT_FALSE(
        containsText(membersText(status(wire::NodeState::Alive, wire::NodeState::Alive), kAnchor),
                     "alive according to"));
    const std::string text =
        membersText(status(wire::NodeState::Suspect, wire::NodeState::Alive), kAnchor);
    EXPECT_TRUE(containsText(text, "alive according to b; suspect according to a")) << text;
}

TEST(StatusText, OmitsTheDisagreementsOfAPartition) {
    auto status =
        makeStatus({makeMember("a", {Verdict::Alive}), makeMember("b\x1b[2J", {Verdict::Alive})},
                   {makeView("a", wire::NodeState::Dead), makeView("b", wire::NodeState::Alive)});
    status.findings.emplace_back().cause = diagnosis::CauseCode::Partition;
    EXPECT_FALSE(containsText(membersText(status, kAnchor), "according to"));
}

TEST(StatusText, ListsADisagreementAboutALeftNodeOnlyIfItIsListedAsLive) {
    const auto hasDisagreement = [](wire::NodeState other) {
        const auto status =
            makeStatus({makeMember("a", {Verdict::Left}), makeMember("b\x1b[2J", {Verdict::Left})},
                       {makeView("a", wire::NodeState::Left), makeView("b", other)});
        return membersText(status, kAnchor).find("left according to") != std::string::npos;
    };
    EXPECT_FALSE(hasDisagreement(wire::NodeState::Dead));
    EXPECT_TRUE(hasDisagreement(wire::NodeState::Alive));
}

TEST(StatusText, MarksUnknownStartTime) {
    diagnosis::MemberStatus died = makeMember("a", {Verdict::Dead});
    diagnosis::MemberStatus found = makeMember("b", {Verdict::Dead});
    found = withChange(found, [](diagnosis::NodeEvaluation& evaluation) {
        evaluation.isStartTimeEstimated = true;
    });
    const std::string both = membersText(makeStatus({died, found}), kAnchor);
    EXPECT_TRUE(containsText(
        both, "since " + base::formatTime(kAnchor.wall, base::TimeStyle::Millisecond).substr(0, 8)))
        << both;
    EXPECT_TRUE(containsText(
        both, "since before " +
                  base::formatTime(kAnchor.wall, base::TimeStyle::Millisecond).substr(0, 8)))
        << both;
    EXPECT_FALSE(containsText(membersText(makeStatus({found}), kAnchor), "since"))
        << "no start time is known after the first poll";
}

TEST(StatusText, PrintsFindingWithEvidenceAndAdvice) {
    const diagnosis::Finding finding = makeFinding();
    EXPECT_EQ(
        incidentsText({}, diagnosis::groupIncidents({&finding}), kAnchor),
        "warning (code partition), began at " +
            base::formatTime(kAnchor.wall, base::TimeStyle::Millisecond).substr(0, 8) +
            ": Network partition\n    Group 1: a\n    Group 2: b\n    -> Check the network.\n");
    EXPECT_EQ(incidentsText({}, {}, kAnchor), "");
}

}  // namespace
}  // namespace swimscope::cli
