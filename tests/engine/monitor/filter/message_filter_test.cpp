#include "engine/monitor/filter/message_filter.h"

#include <string>

#include <gtest/gtest.h>

#include "engine/payload/limits.h"
#include "tests/support/sensor_schema.h"

namespace swimscope::filter {
namespace {

class MessageFilter : public testing::Test {
protected:
    void receive(const std::string& notation) {
        m_message.payload = test::encodeNotation(notation, m_schema);
    }
    Match match(const std::string& expression) const {
        const Filter filter(expression, messageFields());
        EXPECT_EQ(filter.error().message.english(), "");
        MessageMatcher matcher(m_message, m_schema);
        return filter.evaluate([&](const FilterTerm& term) { return matcher.match(term); });
    }
    void expectMatches(std::initializer_list<std::string> expressions, Match expected) const {
        for (const std::string& expression : expressions) {
            EXPECT_EQ(match(expression), expected) << expression;
        }
    }

    events::MessageRecord m_message;
    payload::SchemaRef m_schema;
};

TEST_F(MessageFilter, TestsAFieldOfEveryFormat) {
    const std::string value = R"({"reading": {"temp": 91, "room": "Attic"}, "ids": [1, 2]})";
    for (const std::string& text :
         {value, "msgpack(" + value + ")", "type(3, json(" + value + "))"}) {
        receive(text);
        expectMatches({"field.reading.temp>90", "field.reading.temp:91.0", "field.ids=2",
                       "field.reading.room~tti", "field.reading", R"(field."ids"<2)"},
                      Match::Yes);
        expectMatches({"field.reading.temp>91", "field.Reading.temp>0", "field.ids>2", "field.temp",
                       "field.reading.room>0"},
                      Match::No);
    }
    receive(R"(protobuf({"3": {"2:double": 1.5}}))");
    EXPECT_EQ(match("field.3.2>=1.5"), Match::Yes);
    // Go's encoding of a slice with one `struct { Name, Address string; Revision int64; … }`.
    receive(
        "hex(\"0dff81020102ff820001ff8000003e7f030101065265636f726401ff8000010401044e616d65010c000"
        "10741646472657373010c0001085265766973696f6e0104000104426f6479010a00000010ff82000101016101"
        "0162010201016300\")");
    EXPECT_EQ(match("field.Revision=1 field.Name:a"), Match::Yes);
}

TEST_F(MessageFilter, ComparesLargeNumbersExactly) {
    receive(R"(msgpack({"id": 18446744073709551614}))");
    expectMatches({"field.id=18446744073709551614", "field.id<18446744073709551615"}, Match::Yes);
    expectMatches({"field.id=18446744073709551615", "field.id>18446744073709551614"}, Match::No);
}

TEST_F(MessageFilter, AnAbsentFieldWithoutPresenceHasItsDefault) {
    m_schema = test::loadSensorSchema({"Reading"});
    receive(R"(protobuf({"room": "attic", "ttl": "90s"}))");
    expectMatches({"field.temp<5", "field.unit:KELVIN", "field.unit=0", "field.is_stale:false",
                   "field.1:attic", "field.ttl>60", R"("room":"attic")"},
                  Match::Yes);
    expectMatches({"field.battery<5", "field.port=0", "field.samples=0"}, Match::No);
}

TEST_F(MessageFilter, AMemberOfAnObjectIsOneText) {
    receive(R"(msgpack({"Value": 31, "Revision": 17}))");
    EXPECT_EQ(match(R"("Value":31)"), Match::Yes);
    EXPECT_EQ(match(R"("Value":17)"), Match::No);
}

TEST_F(MessageFilter, SearchesBeyondThePreviewAndInsideZstd) {
    receive(R"(msgpack({"padding": ")" + std::string(50'000, 'x') + R"(", "last": 12345}))");
    expectMatches({"field.last=12345", "12345"}, Match::Yes);
    // A frame with one raw block, which has {"a":1}.
    receive(R"(hex("28b52ffd20073900007b2261223a317d"))");
    EXPECT_EQ(match("field.a=1"), Match::Yes);
    receive(R"(hex("28b52ffd20073900007b22"))");
    EXPECT_EQ(match("field.a=1"), Match::Unknown);
}

TEST_F(MessageFilter, NeitherAffirmsNorDeniesWhatItCannotSearch) {
    events::MessageRecord tooLarge;
    tooLarge.payload = base::Bytes(payload::kMaxDecodedBytes + 1, 0xc1);
    events::MessageRecord notRecorded;
    notRecorded.omitted = 20;
    for (const events::MessageRecord& message : {tooLarge, notRecorded}) {
        m_message = message;
        expectMatches({"field.a=1", "!field.a=1", "attic", "dir:in field.a"}, Match::Unknown);
        EXPECT_EQ(match("dir:out field.a"), Match::No);
        EXPECT_EQ(match("dir:in | field.a"), Match::Yes);
    }
}

TEST_F(MessageFilter, AnErrorShowsTheRightSpelling) {
    const auto findError = [](const char* text) {
        return Filter(text, messageFields()).error().message.english();
    };
    EXPECT_TRUE(findError("temp>90").contains("write field.temp"));
    EXPECT_TRUE(findError("field.temp>hot").contains("expected a number"));
    for (const char* spaced : {"field.temp > 90", "field.temp != 20", "field.room :hall"}) {
        EXPECT_TRUE(findError(spaced).starts_with("Remove the spaces")) << spaced;
    }
    EXPECT_EQ(findError("ping ::1"), "");
    EXPECT_TRUE(findError("field.temp==90").starts_with("Invalid operator"));
}

}  // namespace
}  // namespace swimscope::filter
