#include "engine/sim/tracking/explain.h"

#include <gtest/gtest.h>

#include "engine/sim/timeline/execution.h"
#include "tests/support/lab_scripts.h"

namespace swimscope::sim {
namespace {

swim::Member memberNamed(const std::string& name, std::uint32_t incarnation = 1) {
    return {swim::Identity::create({name}), incarnation, swim::State::Alive, {}};
}

std::string explanationText(const swim::Event& event, std::size_t known = 50,
                            std::optional<std::uint32_t> helpers = {}) {
    const swim::Options options = swim::Options::preset(swim::Timing::Lan);
    const auto explanation = explain(event, {"b-3", options, known, atSecond(10), {}, helpers});
    return explanation ? explanation->text.english() : "";
}

TEST(Explain, SuspicionIncludesCauseAndBothTimeouts) {
    EXPECT_EQ(explanationText(swim::Suspected{memberNamed("web-07"), "b-3", atSecond(50.8)}, 50, 3),
              "b-3 suspects web-07: no ack within 500 ms, none by way of 3 helpers, no answer by "
              "TCP; unless that is refuted, it will be declared dead in 41 s, in 6.8 s if 2 others "
              "agree");
    EXPECT_EQ(explanationText(swim::Suspected{memberNamed("web-07"), "a-1", atSecond(34)}, 3),
              "b-3 suspects web-07, because a-1 accuses it; unless that is refuted, it will be "
              "declared dead in 24 s");
}

TEST(Explain, SuspicionIncludesIndirectProbeCount) {
    const auto reason = [](std::optional<std::uint32_t> helpers) {
        const std::string text =
            explanationText(swim::Suspected{memberNamed("c"), "b-3", atSecond(34)}, 3, helpers);
        return text.substr(0, text.find(';'));
    };
    EXPECT_EQ(reason(1),
              "b-3 suspects c: no ack within 500 ms, none by way of 1 helper, no answer by TCP");
    EXPECT_EQ(reason(0),
              "b-3 suspects c: no ack within 500 ms, and nobody else to ask, no answer by TCP");
    EXPECT_EQ(reason({}), "b-3 suspects c, which is suspect or dead in a table that it got");
}

TEST(Explain, DistinguishesLocalAndRemoteConfirmation) {
    EXPECT_EQ(explanationText(swim::SuspicionConfirmed{memberNamed("c"), "b-3", 1, atSecond(14)}),
              "b-3 now suspects c by itself too; unless that is refuted, it will be declared dead "
              "in 4 s");
    EXPECT_EQ(
        explanationText(swim::SuspicionConfirmed{memberNamed("c"), "a", 1, atSecond(14)}),
        "b-3 hears that a suspects c too; unless that is refuted, it will be declared dead in "
        "4 s");
}

TEST(Explain, UsesDeadlineOfEvent) {
    const swim::Options options = swim::Options::preset(swim::Timing::Lan);
    const auto explanation =
        explain(swim::SuspicionConfirmed{memberNamed("c"), "a", 1, atSecond(14)},
                {"b", options, 50, atSecond(10)});
    ASSERT_TRUE(explanation);
    EXPECT_EQ(explanation->rule, Rule::Confirmation);
    EXPECT_EQ(explanation->deadline, atSecond(14));
}

TEST(Explain, NamesPeerWithEphemeralPort) {
    const swim::Options options = swim::Options::preset(swim::Timing::Lan);
    const swim::PushPullDone done{*base::Endpoint::parse("10.0.0.12:40000"), false, false, 3, 0};
    EXPECT_EQ(explanationText(done), "b-3 compared tables with 10.0.0.12:40000: 3 rows");
    const auto explanation = explain(
        done, {"b-3", options, 50, atSecond(10), [](const base::Endpoint& address) {
                   return address.ip == *base::IpAddress::parse("10.0.0.12") ? "n-0012" : "";
               }});
    ASSERT_TRUE(explanation);
    EXPECT_EQ(explanation->text.english(), "b-3 compared tables with n-0012: 3 rows");
}

TEST(Explain, DescribesEventsAboutSelf) {
    EXPECT_EQ(explanationText(swim::Left{memberNamed("b-3")}), "b-3 says goodbye and leaves");
    EXPECT_EQ(explanationText(swim::Updated{memberNamed("b-3", 2), {}}),
              "b-3 has new metadata, and tells them at incarnation 2");
    const swim::Options options = swim::Options::preset(swim::Timing::Lan);
    const auto explanation =
        explain(swim::Joined{memberNamed("web")},
                {"twin", options, 50, atSecond(10), {}, {}, /*nodeName=*/"web"});
    ASSERT_TRUE(explanation);
    EXPECT_EQ(explanation->text.english(), "twin starts");
}

TEST(Explain, DistinguishesSuspicionResults) {
    EXPECT_EQ(explanationText(swim::Died{memberNamed("c"), "b-3"}),
              "b-3 declares c dead: nobody refuted the suspicion in time");
    EXPECT_EQ(explanationText(swim::Died{memberNamed("c"), "a"}),
              "b-3 holds c dead, because a declares it so");
    EXPECT_EQ(explanationText(swim::Refuted{memberNamed("c", 4)}),
              "b-3 takes its suspicion back: c refuted it with incarnation 4");
    EXPECT_EQ(explanationText(swim::SelfRefuted{3, "a"}),
              "b-3 is accused by a, and says that it lives at incarnation 3");
}

TEST(Explain, NameConflictUsesHostNames) {
    const swim::Options options = swim::Options::preset(swim::Timing::Lan);
    const auto text = [&](const swim::Event& event) {
        return explain(event, {"twin",
                               options,
                               50,
                               atSecond(10),
                               [](const base::Endpoint& at) {
                                   return at == base::Endpoint{} ? "first" : "copy";
                               },
                               {},
                               "web"})
            ->text.english();
    };
    const base::Endpoint there = *base::Endpoint::parse("10.0.0.12:7946");
    EXPECT_EQ(text(swim::Conflict{memberNamed("c"), there}),
              "twin hears copy claim the name c, which first has, and keeps first");
    EXPECT_EQ(text(swim::Conflict{memberNamed("web"), there}),
              "twin hears that copy calls itself web too");
    EXPECT_EQ(text(swim::NameTaken{there}),
              "twin learns that copy has the name web already, and is not listed until the others "
              "forget that one");
    EXPECT_EQ(text(swim::NameTaken{}), "twin is listed under the name web now");
}

TEST(Explain, SkipsEventsWithoutRule) {
    EXPECT_EQ(explanationText(swim::CommandResult{}), "");
    EXPECT_EQ(explanationText(swim::MessageReceived{}), "");
}

TEST(Explain, ExplainsAllEventsAfterKill) {
    Execution run(parseLabScript(), {});
    std::size_t explained = 0;
    std::size_t eventCount = 0;
    run.setEventHandler([&](const events::EventRecord& report) {
        const auto& event = std::get<swim::Event>(report.event);
        const Host& host = run.cluster().host(report.observer);
        ++eventCount;
        explained +=
            explain(event, {host.name(), host.config().options, 8, report.instant}) ? 1 : 0;
    });
    ASSERT_TRUE(run.applyAction(Fault{Kill{3}}));
    run.advance({atSecond(20)}, kNoLimit);
    EXPECT_GT(eventCount, 0u);
    EXPECT_EQ(explained, eventCount);
}

}  // namespace
}  // namespace swimscope::sim
