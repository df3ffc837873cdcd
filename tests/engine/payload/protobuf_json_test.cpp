#include "engine/payload/protobuf_json.h"

#include <string>
#include <vector>

#include <gtest/gtest.h>

#include "engine/payload/comparison.h"
#include "engine/payload/payload.h"
#include "engine/payload/type_suggestions.h"
#include "tests/support/sensor_schema.h"

namespace swimscope::payload {
namespace {

class NamedProtobuf : public testing::Test {
protected:
    std::string show(const base::Bytes& bytes) const {
        return toSelfContainedText(bytes, json::Layout::Compact, {m_schema});
    }
    base::Bytes encode(const std::string& text) const {
        return test::encodeNotation(text, m_schema);
    }
    std::string findError(const std::string& text) const {
        const auto encoded = encodePayload({PayloadSource::Syntax::Protobuf, text}, {m_schema});
        return encoded ? "none" : encoded.error().text.english();
    }

    SchemaRef m_schema = test::loadSensorSchema({"Reading", "7=Envelope", "Envelope.body=Reading"});
};

TEST_F(NamedProtobuf, ShowsNamesEnumsMapsSignsAndTimes) {
    const std::string named =
        R"(protobuf({"room":"attic","temp":-3,"unit":"CELSIUS","id":18446744073709551615,)"
        R"("samples":[1,-1],"counters":{"b":2,"a":-1},"at":time("2027-01-04T09:30:00.5Z"),)"
        R"("ttl":"1.5s","port":7946,"is_stale":true}))";
    const base::Bytes bytes = test::encodeNotation(
        R"(protobuf({"1":"attic","2":5,"3":1,"4:fixed64":18446744073709551615,"6:packed":[1,-1],)"
        R"("7":[{"1":"b","2":2},{"1":"a","2":-1}],"8":{"1":1799055000,"2":500000000},)"
        R"("9":{"1":1,"2":500000000},"11":7946,"12":1}))");
    EXPECT_EQ(show(bytes), named);
    EXPECT_EQ(encode(named), bytes);
    EXPECT_EQ(decodePayload(bytes, PayloadForm::Outer, {m_schema}).describeFormat().english(),
              "home.Reading");
}

TEST_F(NamedProtobuf, KeepsTheBytesThatAParserWouldNormalize) {
    const std::pair<std::string, std::string> cases[] = {
        {R"({"2":2,"1":"a","2":4})", R"({"temp":1,"room":"a","temp":2})"},
        {R"({"1":"a","99":7})", R"({"room":"a","99":7})"},
        {R"({"2":0,"3":9})", R"({"temp":0,"unit":9})"},
        {R"({"6":[1,2]})", R"({"samples:unpacked":[1,2]})"},
        {R"({"12":2})", R"({"is_stale:varint":2})"},
        {R"({"10":"h","11":1})", R"({"10":"h","port":1})"},
        {R"({"7":{"2":1,"1":"a"}})", R"({"counters":[{"value":1,"key":"a"}]})"}};
    for (const auto& [numbered, named] : cases) {
        const base::Bytes bytes = test::encodeNotation("protobuf(" + numbered + ")");
        EXPECT_EQ(show(bytes), "protobuf(" + named + ")");
        EXPECT_EQ(encode(show(bytes)), bytes) << named;
    }
}

TEST_F(NamedProtobuf, DecodesABytesFieldAfterATypeByte) {
    const std::string named = R"(type(7,protobuf({"kind":1,"body":{"temp":-1}})))";
    EXPECT_EQ(base::toHex(encode(named)), "07080112021001");
    EXPECT_EQ(show(encode(named)), named);
}

TEST_F(NamedProtobuf, ASiblingSelectsTheTypeOfABytesField) {
    m_schema = test::loadSensorSchema(
        {"Envelope", "Envelope[kind=0].body=Name", "Envelope[kind=2].body=Reading"});
    for (const std::string named :
         {R"(protobuf({"body":{"name":"a"}}))", R"(protobuf({"body":{"room":"a"},"kind":2}))",
          R"(protobuf({"kind":3,"body":bytes(hex("ffff"))}))"}) {
        EXPECT_EQ(show(encode(named)), named);
    }
    EXPECT_TRUE(findError(R"({"kind": 2, "body": {"name": "a"}})").contains("home.Reading has"));
}

TEST_F(NamedProtobuf, AFieldOfAnyFormatCanNameItsType) {
    EXPECT_EQ(encode(R"(msgpack([bytes(protobuf("Reading", {"temp": -1}))]))"),
              encode(R"(msgpack([bytes(hex("1001"))]))"));
    EXPECT_TRUE(
        findError(R"({"9": bytes(protobuf("Name", {"x": 1}))})").ends_with("(line 1, column 31)"));
}

TEST_F(NamedProtobuf, MarksAPayloadThatDoesNotFit) {
    for (const char* text : {R"(protobuf({"1":5}))", R"(protobuf({"99":5}))", R"({"room":"a"})"}) {
        const base::Bytes bytes = test::encodeNotation(text);
        EXPECT_EQ(show(bytes), text);
        const DecodedPayload decoded = decodePayload(bytes, PayloadForm::Outer, {m_schema});
        EXPECT_TRUE(decoded.describeFormat().english().contains("does not fit home.Reading"));
    }
}

TEST_F(NamedProtobuf, LocatesAWrongNameOrValue) {
    EXPECT_TRUE(
        findError("{\n\"Room\": 1}").starts_with("Unknown field \"Room\": home.Reading has"));
    EXPECT_TRUE(findError("{\n\"Room\": 1}").ends_with("(line 2, column 1)"));
    EXPECT_TRUE(findError(R"({"unit": "F"})").contains("one of KELVIN"));
    EXPECT_TRUE(findError(R"({"temp": 2147483648})").contains("fits sint32"));
    EXPECT_TRUE(findError(R"({"id": time("2027-01-04T09:30:00Z")})").contains("now(\"ms\")"));
    EXPECT_TRUE(findError(R"({"samples": [1, "a"]})").ends_with("(line 1, column 17)"));
    EXPECT_TRUE(findError(R"({"host": "h", "port": 1})").contains("one oneof"));
    m_schema = nullptr;
    EXPECT_TRUE(findError(R"({"room": "a"})").contains(".proto file"));
}

TEST_F(NamedProtobuf, SuggestsTypesButAppliesNone) {
    const base::Bytes bytes = encode(R"(protobuf({"room": "attic", "temp": 1}))");
    m_schema = test::loadSensorSchema({});
    std::vector<std::string> assignments;
    for (const TypeSuggestion& suggestion : suggestTypes(bytes, {m_schema, PayloadRole::Meta})) {
        assignments.push_back(suggestion.toAssignment());
    }
    EXPECT_EQ(assignments, (std::vector<std::string>{"meta=home.Reading", "meta=home.Name"}));
    EXPECT_EQ(show(bytes), R"(protobuf({"1":"attic","2":2}))");
}

TEST_F(NamedProtobuf, ANewMessageNeedsNoSampleOrAssignment) {
    m_schema = test::loadSensorSchema({});
    const MessageType& type = **m_schema->findType("Envelope");
    EXPECT_EQ(base::toHex(encode(formatNewMessage(type, 9))), "0908001200");
}

TEST_F(NamedProtobuf, ADifferenceNamesItsRecord) {
    m_schema = test::loadSensorSchema({"State"});
    const auto makeState = [&](const std::string& temp) {
        return encode(
            R"(protobuf({"readings": [{"room": "hall", "temp": 1}, {"room": "attic", "temp": )" +
            temp + "}]})");
    };
    const auto differences = listDifferences(makeState("-3"), makeState("4"), 1000, {m_schema});
    ASSERT_EQ(differences.value().entries.size(), 1U);
    EXPECT_EQ(differences->entries.front().lines,
              (std::vector<std::string>{R"(- readings[room="attic"].temp: -3)",
                                        R"(+ readings[room="attic"].temp: 4)"}));
}

TEST(GuessedProtobuf, AFieldHasOneTypeInAllEntriesOfAList) {
    // The first hash is also the double 1.5, and the ID is also a negative number.
    const std::string text = R"(protobuf({"1":[{"2:fixed64":4609434218613702656,"3":1},)"
                             R"({"2:fixed64":17293822569102704641,"3":12297829382473034410}]}))";
    EXPECT_EQ(toSelfContainedText(test::encodeNotation(text)), text);
}

}  // namespace
}  // namespace swimscope::payload
