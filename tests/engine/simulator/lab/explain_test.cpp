#include "engine/simulator/lab/scene/explain.h"

#include <gtest/gtest.h>

#include "tests/engine/simulator/lab/lab_support.h"

namespace swimscope::lab {
namespace {

swim::Member memberNamed(const std::string& name, std::uint32_t incarnation = 1) {
    return {swim::Identity::create({name}), incarnation, swim::State::Alive, {}};
}

std::string explanationText(const swim::Event& event, std::size_t known = 50,
                            std::optional<std::uint32_t> helpers = {}) {
    const swim::Options options = swim::Options::preset(swim::Timing::Lan);
    const auto explanation = explain(event, {"b-3", options, known, atSecond(10), {}, helpers});
    return explanation ? explanation->english() : "";
}

TEST(Explain, SuspicionIncludesCauseAndBothTimeouts) {
    EXPECT_EQ(
        explanationText(swim::NodeSuspected{memberNamed("web-07"), "b-3", atSecond(50.8)}, 50, 3),
        "b-3 suspects web-07: no direct ack within 500 ms and no indirect ack through 3 helpers. "
        "The TCP ping also failed. Without a refutation, the suspect will be declared dead in 41 "
        "s, or in 6.8 s if the suspicion gets 2 confirmations.");
    EXPECT_EQ(explanationText(swim::NodeSuspected{memberNamed("web-07"), "a-1", atSecond(34)}, 3),
              "b-3 suspects web-07 based on a suspect message from a-1. Without a refutation, the "
              "suspect will be declared dead in 24 s.");
}

TEST(Explain, SuspicionIncludesIndirectProbeCount) {
    const auto reason = [](std::optional<std::uint32_t> helpers) {
        const std::string text =
            explanationText(swim::NodeSuspected{memberNamed("c"), "b-3", atSecond(34)}, 3, helpers);
        return text.substr(0, text.find(". Without a refutation"));
    };
    EXPECT_EQ(reason(1),
              "b-3 suspects c: no direct ack within 500 ms and no indirect ack through 1 helper. "
              "The TCP ping also failed");
    EXPECT_EQ(reason(0),
              "b-3 suspects c: no ack within 500 ms, and no helpers were available. The TCP ping "
              "also failed");
    EXPECT_EQ(reason({}), "b-3 suspects c, which a peer listed as suspect or dead in a push/pull");
}

TEST(Explain, DistinguishesLocalAndRemoteConfirmation) {
    EXPECT_EQ(explanationText(swim::SuspicionConfirmed{memberNamed("c"), "b-3", 1, atSecond(14)}),
              "b-3 independently confirmed the suspicion of c. Without a refutation, the suspect "
              "will be declared dead in at most 4 s.");
    EXPECT_EQ(explanationText(swim::SuspicionConfirmed{memberNamed("c"), "a", 1, atSecond(14)}),
              "b-3 received a confirmation that a also suspects c. Without a refutation, the "
              "suspect will be declared dead in at most 4 s.");
}

TEST(Explain, NamesPeerWithEphemeralPort) {
    const swim::Options options = swim::Options::preset(swim::Timing::Lan);
    const swim::PushPullDone done{*base::Endpoint::parse("10.0.0.12:40000"), false, false, 3, 0};
    EXPECT_EQ(explanationText(done),
              "b-3 completed a push/pull with 10.0.0.12:40000 and received 3 entries.");
    const auto explanation = explain(
        done, {"b-3", options, 50, atSecond(10), [](const base::Endpoint& address) {
                   return address.ip == *base::IpAddress::parse("10.0.0.12") ? "n-0012" : "";
               }});
    ASSERT_TRUE(explanation);
    EXPECT_EQ(explanation->english(),
              "b-3 completed a push/pull with n-0012 and received 3 entries.");
}

TEST(Explain, DescribesEventsAboutSelf) {
    EXPECT_EQ(explanationText(swim::NodeLeft{memberNamed("b-3")}),
              "b-3 is leaving the cluster gracefully.");
    EXPECT_EQ(explanationText(swim::NodeUpdated{memberNamed("b-3", 2), {}}),
              "b-3 announced new metadata at incarnation 2.");
    const swim::Options options = swim::Options::preset(swim::Timing::Lan);
    const auto explanation =
        explain(swim::NodeJoined{memberNamed("web")},
                {"twin", options, 50, atSecond(10), {}, {}, /*nodeName=*/"web"});
    ASSERT_TRUE(explanation);
    EXPECT_EQ(explanation->english(), "twin started.");
}

TEST(Explain, DistinguishesSuspicionResults) {
    EXPECT_EQ(explanationText(swim::NodeDied{memberNamed("c"), "b-3"}),
              "b-3 declared c dead: the suspicion timed out without a refutation.");
    EXPECT_EQ(explanationText(swim::NodeDied{memberNamed("c"), "a"}),
              "b-3 marked c dead based on a dead message from a.");
    EXPECT_EQ(explanationText(swim::NodeRefuted{memberNamed("c", 4)}),
              "b-3 cleared its suspicion: c refuted it with incarnation 4.");
    EXPECT_EQ(explanationText(swim::SelfRefuted{3, "a"}),
              "b-3 refuted a suspicion from a by raising its incarnation to 3.");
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
            ->english();
    };
    const base::Endpoint there = *base::Endpoint::parse("10.0.0.12:7946");
    EXPECT_EQ(text(swim::NodeNameConflict{memberNamed("c"), there}),
              "twin detected a name conflict: copy and first both use the name c. It kept the "
              "entry for first.");
    EXPECT_EQ(text(swim::NodeNameConflict{memberNamed("web"), there}),
              "twin detected a name conflict: copy also uses the name web.");
    EXPECT_EQ(
        text(swim::NameTaken{there}),
        "twin will not be listed until its peers reap copy, which already uses the name web.");
    EXPECT_EQ(text(swim::NameTaken{}), "twin is now listed under the name web.");
}

TEST(Explain, SkipsEventsWithoutRule) {
    EXPECT_EQ(explanationText(swim::CommandResult{}), "");
    EXPECT_EQ(explanationText(swim::MessageReceived{}), "");
}

}  // namespace
}  // namespace swimscope::lab
