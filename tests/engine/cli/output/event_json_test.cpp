#include "engine/cli/output/event_json.h"

#include <sstream>

#include <gtest/gtest.h>
#include <nlohmann/json.hpp>

#include "member_builder.h"

namespace swimscope::cli {
namespace {

using Json = nlohmann::json;

Json toJson(const events::SessionEvent& event) {
    return Json::parse(eventJson(makeRecord(event), "local"));
}
Json swimToJson(const swim::Event& event) {
    return toJson(events::SessionEvent(event));
}

TEST(EventJson, EveryLineHasSchemaEventAndTime) {
    for (const events::EventRecord& report : sampleRecords()) {
        std::istringstream lines(eventJson(report, "local"));
        std::string line;
        while (std::getline(lines, line)) {
            EXPECT_TRUE(line.starts_with(R"({"schema":3,)")) << line;
            const Json object = Json::parse(line);
            EXPECT_TRUE(object.contains("event")) << line;
            EXPECT_EQ(object["at"], "1970-01-01T00:00:01.500Z");
        }
    }
}

TEST(EventJson, MemberEventHasAllFields) {
    const Json line = swimToJson(swim::NodeJoined{aliveMember("n1")});
    EXPECT_EQ(line["event"], "joined");
    EXPECT_EQ(line["node"], "n1");
    EXPECT_EQ(line["address"], "10.0.0.1:7946");
    EXPECT_EQ(line["state"], "alive");
    EXPECT_EQ(line["incarnation"], 3);
    EXPECT_EQ(line["meta"], "role=db");
    EXPECT_TRUE(line["tags"].is_object());
    EXPECT_EQ(swimToJson(swim::NodeSuspected{aliveMember("n1"), "n2", {}})["from"], "n2");
    EXPECT_EQ(swimToJson(swim::NodeDied{aliveMember("n1"), "n2"})["event"], "died");
    EXPECT_EQ(swimToJson(swim::NodeLeft{aliveMember("n1")})["event"], "left");
    EXPECT_EQ(swimToJson(swim::NodeUpdated{aliveMember("n1"), {}})["event"], "updated");
    EXPECT_EQ(swimToJson(swim::NodeRefuted{aliveMember("n1")})["event"], "refuted");
    EXPECT_EQ(swimToJson(swim::NodeJoined{aliveMember("n1", "\xff")})["metaHex"], "ff");
}

TEST(EventJson, BatchedJoinYieldsOneLinePerMember) {
    const std::vector<swim::Member> all = {aliveMember("n1"), aliveMember("n2"),
                                           aliveMember("n3", "\xff"), aliveMember("n4")};
    std::string lines;
    for (const swim::Member& member : all) {
        lines += eventJson(makeRecord(swim::Event(swim::NodeJoined{member})), "local");
    }
    EXPECT_EQ(eventJson(makeRecord(swim::NodeJoinBatch{all}), "local"), lines);
}

TEST(EventJson, LocalEventsCarryLocalName) {
    const Json refuted = swimToJson(swim::SelfRefuted{4, "n2"});
    EXPECT_EQ(refuted["node"], "local");
    EXPECT_EQ(refuted["from"], "n2");
    EXPECT_FALSE(swimToJson(swim::SelfRefuted{4, {}}).contains("from"));
    EXPECT_EQ(swimToJson(swim::NameTaken{})["node"], "local");
}

TEST(EventJson, EmptySerfTagsYieldEmptyMetadata) {
    const Json line = swimToJson(swim::NodeJoined{aliveMember("n1", "\xff\x80")});
    EXPECT_FALSE(line.contains("metaHex"));
    EXPECT_EQ(line["meta"], "");
    EXPECT_EQ(line["tags"], Json::object());
}

TEST(EventJson, MessagesHaveSenderAndTextOrHex) {
    app_protocols::AppMessage message;
    message.from = *base::Endpoint::parse("10.0.0.2:1");
    message.bytes = {0xff};
    message.kind = "bytes";
    Json line = toJson(events::SessionEvent(app_protocols::AppEvent(message)));
    EXPECT_EQ(line["event"], "message");
    EXPECT_EQ(line["hex"], "ff");
    EXPECT_EQ(line["address"], "10.0.0.2:1");
    EXPECT_FALSE(line.contains("from"));
    message.hasEnvelope = true;
    message.sender = "n2";
    message.bytes = base::toBytes("hi");
    line = toJson(events::SessionEvent(app_protocols::AppEvent(message)));
    EXPECT_EQ(line["from"], "n2");
    EXPECT_EQ(line["text"], "hi");
    EXPECT_FALSE(line.contains("omitted"));
    message.omitted = 7;
    EXPECT_EQ(toJson(events::SessionEvent(app_protocols::AppEvent(message)))["omitted"], 7);
}

TEST(EventJson, FormatsPingsResultsAndRejections) {
    const Json ping = toJson(
        swim::ProbeAnswered{"n1", swim::ProbeKind::Direct, std::chrono::microseconds(1250), {}});
    EXPECT_EQ(ping["event"], "ping");
    EXPECT_DOUBLE_EQ(ping["rttMs"].get<double>(), 1.25);
    const Json result =
        swimToJson(swim::CommandResult{9, false, true, base::verbatim("queued"), {}});
    EXPECT_EQ(result["event"], "result");
    EXPECT_EQ(result["id"], 9);
    EXPECT_EQ(result["final"], false);
    EXPECT_EQ(result["ok"], true);
    EXPECT_EQ(result["text"], "queued");
    EXPECT_FALSE(result.contains("sentTo"));
    const Json sent = swimToJson(swim::CommandResult{
        9, true, true, base::verbatim("sent"), {}, swim::BroadcastCoverage{12, 99}});
    EXPECT_EQ(sent["sentTo"], 12);
    EXPECT_EQ(sent["peers"], 99);
    EXPECT_EQ(swimToJson(swim::PeerInputRejected{{}, base::verbatim("bad checksum")})["reason"],
              "bad checksum");
}

TEST(EventJson, MemberListingYieldsOneLinePerMember) {
    const std::string lines = eventJson(
        makeRecord(events::MemberListing{{aliveMember("a"), aliveMember("b")}, 4, false}), "local");
    const std::size_t end = lines.find('\n');
    const Json first = Json::parse(lines.substr(0, end));
    const Json second = Json::parse(lines.substr(end + 1));
    EXPECT_EQ(first["event"], "member");
    EXPECT_EQ(first["node"], "a");
    EXPECT_EQ(first["id"], 4);
    EXPECT_EQ(second["node"], "b");
}

TEST(EventJson, RequestedMetricsYieldOneLine) {
    events::NodeMetrics metrics;
    metrics.id = 7;
    metrics.counters.modify([](swim::Counters& counters) { counters.bytesOut = 1234; });
    const Json line = toJson(events::SessionEvent(metrics));
    EXPECT_EQ(line["event"], "metrics");
    EXPECT_EQ(line["id"], 7);
    EXPECT_EQ(line["udp.sent"], 1234);
    EXPECT_EQ(line["probeNode.meanMs"], 0.0);
}

TEST(EventJson, OmitsPeriodicMetricsAndFormatsInputError) {
    EXPECT_EQ(eventJson(makeRecord(events::NodeMetrics{}), "local"), "");
    const Json refusal = Json::parse(inputErrorJson("no", {}));
    EXPECT_EQ(refusal["schema"], 3);
    EXPECT_EQ(refusal["event"], "result");
    EXPECT_EQ(refusal["ok"], false);
    EXPECT_EQ(refusal["id"], 0);
    EXPECT_EQ(refusal["text"], "no");
}

TEST(EventJson, FormatsHelp) {
    const Json help = Json::parse(helpJson());
    EXPECT_EQ(help["schema"], 3);
    EXPECT_EQ(help["event"], "help");
    EXPECT_NE(help["text"].get<std::string>().find("\nhelp\n"), std::string::npos);
}

}  // namespace
}  // namespace swimscope::cli
