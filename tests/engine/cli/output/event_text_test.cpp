#include "engine/cli/output/event_text.h"

#include <algorithm>

#include <gtest/gtest.h>

#include "member_builder.h"

namespace swimscope::cli {
namespace {

TEST(EventText, EveryEventIsPrintableCompleteLines) {
    for (const events::EventRecord& report : sampleRecords()) {
        const std::string text = eventText(report);
        EXPECT_TRUE(text.empty() || text.back() == '\n');
        EXPECT_TRUE(base::isPrintableUtf8(base::asBytes(text))) << text;
    }
}

TEST(EventText, IncludesTimeNameAndAddress) {
    const std::string text =
        eventText(makeRecord(swim::Event(swim::NodeJoined{aliveMember("n1")})));
    EXPECT_NE(text.find(":01.500 join       n1: Alive at 10.0.0.1:7946"), std::string::npos)
        << text;
}

TEST(EventText, ARefusedJoinDoesNotReadLikeAClosedPort) {
    events::ConnectionState state;
    state.kind = events::ConnectionState::Kind::Refused;
    EXPECT_NE(eventText(makeRecord(state)).find("connection not joined"), std::string::npos);
    events::JoinPlan plan;
    plan.risks.push_back({events::JoinRisk::Kind::Merge, {}, /*needsConsent=*/true});
    state.plan = plan;
    EXPECT_NE(eventText(makeRecord(state)).find("waiting for confirmation"), std::string::npos);
}

TEST(EventText, OmitsMetadataWithoutTags) {
    const auto formatJoin = [](const std::string& meta) {
        return eventText(makeRecord(swim::Event(swim::NodeJoined{aliveMember("n1", meta)})));
    };
    EXPECT_EQ(formatJoin("{       }"), formatJoin(""));
    EXPECT_EQ(formatJoin("\xff\x80"), formatJoin(""));
    EXPECT_NE(formatJoin("{}"), formatJoin(""));
}

TEST(EventText, RecipientTableIsShortAndStartsWithFailures) {
    events::RecipientsUpdated update{.group = 3, .counts = {.sent = 99, .failed = 1}};
    update.nodes.assign(99, {"a", events::DeliveryEvidence::TcpClosed});
    update.nodes.push_back(
        {"z", events::DeliveryEvidence::SendFailed, {}, base::verbatim("refused")});
    EXPECT_EQ(eventText(makeRecord(update)), "");
    update.isFinal = true;
    const std::string text = eventText(makeRecord(update));
    EXPECT_NE(text.find("#3 99 sent, 1 failed\n"), std::string::npos) << text;
    EXPECT_LT(text.find("z: refused"), text.find("a: Sent over TCP")) << text;
    EXPECT_TRUE(text.ends_with("and 80 more\n")) << text;
}

TEST(EventText, EvidenceStartsWithTheDistinguishingWords) {
    events::RecipientsUpdated update{.counts = {.sent = 3}, .isFinal = true};
    update.nodes = {{"a", events::DeliveryEvidence::TcpClosed},
                    {"b", events::DeliveryEvidence::TcpWritten},
                    {"c", events::DeliveryEvidence::PacketSent, base::Duration(),
                     base::verbatim("Poll failed")}};
    const std::string text = eventText(makeRecord(update));
    for (const char* row :
         {"a: Sent over TCP", "b: Not closed", "c: Poll failed. UDP packet sent ("}) {
        EXPECT_NE(text.find(row), std::string::npos) << text;
    }
}

TEST(EventText, SingleFailureHasNoRecipientTable) {
    const events::RecipientsUpdated update{.counts = {.failed = 1}, .isFinal = true};
    EXPECT_EQ(eventText(makeRecord(update)), "");
}

TEST(EventText, RequestedMetricsYieldOneLineEach) {
    events::NodeMetrics metrics;
    metrics.id = 7;
    metrics.counters.modify([](swim::Counters& counters) { counters.bytesOut = 1234; });
    const std::string text = eventText(makeRecord(metrics));
    EXPECT_NE(text.find("metric     udp.sent 1234\n"), std::string::npos) << text;
    EXPECT_NE(text.find("metric     probeNode.meanMs 0.00\n"), std::string::npos);
}

TEST(EventText, DistinguishesStaleEntryFromSuspicion) {
    const auto textFor = [](const char* suspecter) {
        return eventText(makeRecord(swim::Event(swim::SelfRefuted{4, suspecter})));
    };
    EXPECT_NE(textFor("").find("an incorrect report of its state"), std::string::npos);
    EXPECT_NE(textFor("n2").find("a suspicion raised by n2"), std::string::npos);
}

TEST(EventText, OmitsRoutineEvents) {
    EXPECT_EQ(eventText(makeRecord(events::NodeMetrics{})), "");
    EXPECT_EQ(eventText(makeRecord(
                  swim::Event(swim::ProbeAnswered{"n1", swim::ProbeKind::Direct, {}, {}}))),
              "");
    EXPECT_NE(eventText(makeRecord(
                  swim::Event(swim::ProbeAnswered{"n1", swim::ProbeKind::Application, {}, {}}))),
              "");
}

TEST(EventText, EscapesTerminalControlSequences) {
    const std::string text =
        eventText(makeRecord(swim::Event(swim::NodeJoined{aliveMember("\x1b[31mred\n")})));
    EXPECT_EQ(text.find('\x1b'), std::string::npos);
    EXPECT_EQ(printable("\x1b[1m\n"), "\\x1b[1m\\x0a");
    EXPECT_EQ(printable("grün"), "grün");
}

TEST(EventText, MemberListingYieldsOneLinePerMember) {
    const std::string text = eventText(
        makeRecord(events::MemberListing{{aliveMember("a"), aliveMember("b")}, 1, false}));
    EXPECT_EQ(std::count(text.begin(), text.end(), '\n'), 2);
    EXPECT_NE(text.find("b at 10.0.0.1:7946 alive, incarnation 3"), std::string::npos);
}

}  // namespace
}  // namespace swimscope::cli
