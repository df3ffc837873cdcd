#include "engine/payload/send_time.h"

#include <chrono>
#include <string>

#include <gtest/gtest.h>

#include "engine/payload/payload.h"
#include "tests/support/sensor_schema.h"

namespace swimscope::payload {
namespace {

/// Returns the notation of what is sent at 2027-01-04T09:30:00.25Z, or the error.
std::string showSentPayload(const std::string& text, const PayloadSchema& schema = {}) {
    const base::WallTime now{std::chrono::milliseconds(1'799'055'000'250)};
    const auto encoded = encodePayload({PayloadSource::Syntax::Json, text}, schema, now);
    if (!encoded) {
        return encoded.error().text.english();
    }
    EXPECT_EQ(encoded->usesSendTime, !text.contains("\"now()\"")) << text;
    return toSelfContainedText(encoded->bytes, json::Layout::Compact, schema);
}

TEST(SendTime, IsAnIntegerInTheStatedUnit) {
    EXPECT_EQ(showSentPayload(R"([now("s"),now("ms"),now("us"),now("ns")])"),
              "[1799055000,1799055000250,1799055000250000,1799055000250000000]");
}

TEST(SendTime, IsTheTimeOfTheEnclosingFormat) {
    EXPECT_EQ(showSentPayload(R"({"at":now()})"), R"({"at":"2027-01-04T09:30:00.25Z"})");
    EXPECT_EQ(showSentPayload(R"(msgpack({"at":now(),"body":bytes({"at":now()})}))"),
              R"(msgpack({"at":time("2027-01-04T09:30:00.25Z"),)"
              R"("body":bytes({"at":"2027-01-04T09:30:00.25Z"})}))");
    EXPECT_EQ(showSentPayload(R"(protobuf({"at":now()}))", {test::loadSensorSchema({"Reading"})}),
              R"(protobuf({"at":time("2027-01-04T09:30:00.25Z")}))");
}

TEST(SendTime, IsNotInsertedIntoAString) {
    EXPECT_EQ(showSentPayload(R"x({"sql":"now()"})x"), R"x({"sql":"now()"})x");
}

TEST(SendTime, NeedsAKnownUnitAndASend) {
    EXPECT_TRUE(showSentPayload(R"([now("h")])").ends_with("s, ms, us and ns (line 1, column 2)"));
    EXPECT_FALSE(encodePayload({PayloadSource::Syntax::Json, "[now()]"}));
}

}  // namespace
}  // namespace swimscope::payload
