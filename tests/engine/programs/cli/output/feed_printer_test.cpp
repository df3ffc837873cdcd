#include "engine/programs/cli/output/feed_printer.h"

#include <gmock/gmock.h>

#include "poll_builder.h"
#include "tests/engine/programs/cli/json_lines.h"
#include "tests/support/feed_source.h"

namespace swimscope::cli {
namespace {

using namespace std::chrono_literals;
using testing::HasSubstr;
using testing::Not;

/// Prints the feed that a session makes of scripted events, as text and as JSON.
class FeedPrinterTest : public testing::Test {
protected:
    static swim::Member makeNode(const std::string& name, const std::string& meta = "role=db",
                                 swim::State state = swim::State::Alive) {
        return {swim::Identity::create(
                    {name, *base::Endpoint::parse("10.0.0.1:7946"), base::asBytes(meta)}),
                3,
                state,
                {}};
    }
    void add(events::SessionEvent event) {
        for (const events::FeedRecord& record : m_source.convert(
                 {{0, base::Instant(m_now), base::WallTime(m_now), std::move(event)}})) {
            m_feed.push_back(record);
        }
    }
    void addMessage(const events::MessageRecord& message) {
        add(std::make_shared<const events::MessageRecord>(message));
    }
    std::string print(const FeedPrinterOptions& options = {}) const {
        FeedPrinter printer(options);
        std::string text;
        for (const events::FeedRecord& record : m_feed) {
            text += printer.format(record);
        }
        return text;
    }
    std::vector<nlohmann::json> select(const std::string& event) const {
        return selectLines(print({.json = true, .hasConsole = true}), event);
    }

    test::FeedSource m_source;
    std::vector<events::FeedRecord> m_feed;
    std::chrono::milliseconds m_now{1500};
};

TEST_F(FeedPrinterTest, AnEntryHasTheFieldsOfItsNode) {
    for (const char* meta : {"role=db", "\xff", "\xff\x80"}) {
        add(swim::NodeJoined{makeNode("n1", meta)});
    }
    const auto lines = select("joined");
    ASSERT_EQ(lines.size(), 3u);
    for (const auto& [key, value] :
         std::map<std::string, std::string>{{"at", "1970-01-01T00:00:01.500Z"},
                                            {"node", "n1"},
                                            {"address", "10.0.0.1:7946"},
                                            {"state", "alive"},
                                            {"meta", "role=db"},
                                            {"callback", "NotifyJoin"}}) {
        EXPECT_EQ(lines[0].at(key), value);
    }
    EXPECT_EQ(lines[0].at("incarnation"), 3);
    EXPECT_EQ(lines[1].at("metaHex"), "ff");
    EXPECT_EQ(lines[2].at("meta"), "") << "Serf's empty tags";
    EXPECT_THAT(
        print(),
        HasSubstr(":01.500 join       n1: Alive at 10.0.0.1:7946 (incarnation 3) [role=db]\n"));
}

TEST_F(FeedPrinterTest, ADeathIsOneLineWithOneNameInEveryMode) {
    for (const bool isMember : {true, false}) {
        m_feed.clear();
        m_source.journal.setMember(isMember);
        const std::string node = isMember ? "a" : "b";
        if (isMember) {
            add(swim::NodeDied{makeNode(node, "", swim::State::Dead), "c"});
        }
        add(diagnosis::Change{diagnosis::Change::Kind::Died,
                              {},
                              node,
                              diagnosis::Severity::Warning,
                              base::verbatim("is dead")});
        ASSERT_EQ(select("died").size(), 1u);
        EXPECT_EQ(select("died")[0].at("node"), node);
        EXPECT_EQ(countLines(print()), 1u);
    }
}

TEST_F(FeedPrinterTest, JsonHasARoutineEntryWithoutACallback) {
    add(events::JournalEntry{.kind = events::JournalKind::Moved, .isRoutine = true});
    EXPECT_EQ(select("moved").size(), 1u);
    EXPECT_EQ(print(), "");
}

TEST_F(FeedPrinterTest, OnlyJsonListsTheNodesOfAMassJoin) {
    add(swim::NodeJoinBatch{{makeNode("a"), makeNode("b")}});
    EXPECT_EQ(countLines(print()), 1u);
    EXPECT_EQ(select("joined").at(0).at("count"), 2);
    EXPECT_EQ(select("joined").at(2).at("node"), "b");
}

TEST_F(FeedPrinterTest, EachPingOfTheNodeOrThePollerIsOneLineOfJson) {
    add(swim::ProbeAnswered{"a", swim::ProbeKind::Direct, 2ms, {}});
    add(poller::PingCompleted{"a", {}, 2ms, {}});
    add(poller::PingCompleted{"b", {}, std::nullopt, {}});
    m_now += 1min;
    add(events::NodeMetrics{});
    const auto pings = select("ping");
    ASSERT_EQ(pings.size(), 3u);
    EXPECT_EQ(pings[0], pings[1]);
    EXPECT_EQ(pings[0].at("rttMs"), 2.0);
    EXPECT_EQ(pings[2].at("outcome"), "lost");
    EXPECT_EQ(print(), "");
}

TEST_F(FeedPrinterTest, GossipNeedsItsOption) {
    poller::GossipReceived gossip;
    gossip.kind = poller::GossipKind::Suspect;
    gossip.node = "c";
    gossip.from = "a";
    gossip.sender = "b";
    add(gossip);
    EXPECT_EQ(print() + print({.json = true}), "");
    EXPECT_THAT(print({.printsGossip = true}),
                HasSubstr("c: Suspected by a (incarnation 0) (gossip from b)"));
    EXPECT_EQ(selectLines(print({.json = true, .printsGossip = true}), "gossip").at(0).at("state"),
              "suspect");
}

TEST_F(FeedPrinterTest, EscapesTerminalControlSequences) {
    const std::string hostile = "\x1b[31mred";
    add(swim::NodeJoined{makeNode(hostile, hostile)});
    add(events::SessionStarted{hostile, {}, hostile, hostile});
    add(swim::CommandResult{1, true, false, base::verbatim(hostile), {}});
    addMessage({.header = events::MessageHeader{.name = hostile, .author = hostile},
                .payload = base::toBytes(hostile),
                .recipients = {{hostile}, {"a"}},
                .transmissions = {{{}, hostile, hostile}},
                .caveat = base::verbatim(hostile)});
    const std::string text = print({.showAll = true, .hasConsole = true});
    EXPECT_THAT(text, HasSubstr("\\x1b[31mred"));
    EXPECT_THAT(text, Not(HasSubstr("\x1b")));
}

TEST_F(FeedPrinterTest, ARefusedJoinDoesNotReadLikeAClosedPort) {
    events::ConnectionState state;
    state.kind = events::ConnectionState::Kind::Refused;
    add(state);
    EXPECT_THAT(print(), HasSubstr("connection not joined"));
    events::JoinPlan plan;
    plan.risks.push_back({events::JoinRisk::Kind::Merge, {}, /*needsConsent=*/true});
    state.plan = plan;
    add(state);
    EXPECT_THAT(print(), HasSubstr("waiting for confirmation"));
}

TEST_F(FeedPrinterTest, AResultContainsItsMetrics) {
    events::NodeMetrics metrics;
    metrics.id = 7;
    metrics.counters.modify([](swim::Counters& counters) { counters.bytesOut = 1234; });
    add(metrics);
    add(swim::CommandResult{7, true, true, {}, {}});
    EXPECT_EQ(select("result").at(0).at("metrics").at("udp.sent"), 1234);
    EXPECT_THAT(print({.hasConsole = true}), HasSubstr("metric     udp.sent 1234\n"));
}

TEST_F(FeedPrinterTest, AnUpdateOfAMessageHasItsIdAndCopies) {
    const std::string payload = "a  b " + std::string(300, 'c');
    events::MessageRecord message{.id = 42,
                                  .delivery = events::Delivery::BestEffort,
                                  .payload = base::toBytes(payload),
                                  .copyCount = 1,
                                  .senderCount = 1,
                                  .senders = {{.node = "a"}}};
    addMessage(message);
    message.isUpdate = true;
    message.copyCount = 200;
    addMessage(message);
    const std::string text = print({.style = {.width = 80}});
    EXPECT_THAT(text, HasSubstr("ID 42): \"" + payload + "\"\n"));
    EXPECT_TRUE(text.ends_with(" ID 42: 200 copies from 1 sender\n")) << text;
    const auto update = select("message").at(1);
    EXPECT_EQ(update.at("text"), payload);
    EXPECT_EQ(update.at("origin"), "a");
    EXPECT_EQ(update.at("copyCount"), 200);
}

TEST_F(FeedPrinterTest, TextWithALineBreakIsPrintedInTheNotation) {
    addMessage({.id = 42, .payload = base::toBytes("a \\x41 \"b\"\n")});
    EXPECT_THAT(print(), HasSubstr(R"(text("a \\x41 \"b\"\n"))"));
}

TEST_F(FeedPrinterTest, APrintedPayloadHasQuotesOnlyIfAPasteRemovesThem) {
    const std::pair<std::string, std::string> payloads[] = {
        {R"({"a": 1})", R"({"a": 1})"},           {"[1,2]", "[1,2]"},
        {"[1,2] ", R"(text("[1,2] "))"},          {"SET(a,1)", R"x("SET(a,1)")x"},
        {R"(say "hi")", R"(text("say \"hi\""))"}, {"JSON([1])", R"x(text("JSON([1])"))x"}};
    std::uint64_t id = 0;
    for (const auto& [payload, printed] : payloads) {
        addMessage({.id = ++id, .payload = base::toBytes(payload)});
        EXPECT_THAT(print(), HasSubstr("ID " + std::to_string(id) + "): " + printed + "\n"));
    }
}

TEST_F(FeedPrinterTest, AnUpdateWithoutAResultPrintsNoLine) {
    addMessage({.id = 42,
                .isUpdate = true,
                .payload = base::toBytes("a"),
                .copyCount = 1,
                .senderCount = 1});
    EXPECT_EQ(print(), "");
}

TEST_F(FeedPrinterTest, TheRecipientsOfASendAreShortAndStartWithFailures) {
    events::MessageRecord message{.direction = events::MessageDirection::Outgoing,
                                  .isPending = true,
                                  .counts = {.sent = 99, .failed = 1}};
    message.recipients.assign(99, {"a", events::DeliveryEvidence::TcpClosed});
    message.recipients.push_back(
        {"z", events::DeliveryEvidence::SendFailed, {}, base::verbatim("refused")});
    addMessage(message);
    EXPECT_EQ(print(), "");
    message.isUpdate = true;
    message.isPending = false;
    addMessage(message);
    EXPECT_THAT(print(), HasSubstr("99 of 100, 1 failed\n    Failed: z (refused)\n    Sent: a, a"));
    EXPECT_EQ(countLines(print()), 4u);
}

TEST_F(FeedPrinterTest, TextHasEachNotableRevisionOfAFindingOnce) {
    using enum diagnosis::FindingEvent::Kind;
    diagnosis::Finding finding = makeFinding();
    const auto revise = [&](diagnosis::FindingEvent::Kind kind, bool isNotable) {
        m_feed.clear();
        add(diagnosis::FindingEvent{kind, finding, isNotable});
        add(events::StatusEvaluated{statusUpdate(std::vector{finding}).status});
        EXPECT_EQ(select("finding").size(), 1u);
        EXPECT_EQ(print({.startsWithReport = true}), "") << "the report will have the finding";
        return print();
    };
    EXPECT_EQ(countLines(revise(Began, true)), 4u);
    EXPECT_EQ(revise(Changed, false), "");
    EXPECT_THAT(revise(Changed, true), HasSubstr("-> Check the network.\n"));
    finding.state = diagnosis::FindingState::Resolved;
    finding.until = base::Instant(3s);
    finding.endMargin = 30s;
    EXPECT_THAT(revise(Ended, true), HasSubstr(" resolved (code partition) after at least 3"));
}

TEST_F(FeedPrinterTest, AbbreviatesTheExplanationOfAnActiveFinding) {
    add(events::StatusEvaluated{statusUpdate(std::vector{makeFinding()}).status});
    add(events::SessionEnded{base::verbatim("Refused: Group 1: a Check the network.")});
    EXPECT_THAT(print(), HasSubstr("Refused: See the finding partition.\n"));
}

}  // namespace
}  // namespace swimscope::cli
