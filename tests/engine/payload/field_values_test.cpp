#include "engine/payload/field_values.h"

#include <string>

#include <gtest/gtest.h>

#include "engine/common/base/random.h"
#include "tests/support/sensor_schema.h"

namespace swimscope::payload {
namespace {

std::string readFieldText(const std::string& notation, const std::string& path) {
    const DecodedPayload typed = decodePayload(test::encodeNotation(notation), PayloadForm::Typed);
    return formatFieldValues(readField(typed, FieldPath::parse(path).value()), 100);
}

TEST(FieldPath, RestoresItsText) {
    for (const char* text :
         {"a", "3.1", R"(labels."a.b")", R"("say ""hi""")", R"(a[b.c="x y"].d)"}) {
        EXPECT_EQ(FieldPath::parse(text).value().toString(), text);
    }
    for (const char* text : {"", ".", "a.", "a..b", "a b", "\"a", "a[b]", "a[b=\"c\""}) {
        EXPECT_FALSE(FieldPath::parse(text)) << text;
    }
}

TEST(FieldValues, FollowListsAndNestedFormats) {
    const std::string text =
        R"(type(1, msgpack({"Ops": [{"Key": "a", "Body": bytes({"count": 1})},)"
        R"({"Key": "b", "Body": bytes({"count": [2, 3]})}]})))";
    EXPECT_EQ(readFieldText(text, "Ops.Body.count"), "1, 2, 3");
    EXPECT_EQ(readFieldText(text, R"(Ops[Key="b"].Body.count)"), "2, 3");
    EXPECT_EQ(readFieldText(text, "ops.Key"), "");
}

TEST(FieldValues, ALocatedPathReadsTheSameValue) {
    const std::string text =
        R"(protobuf({"3": [{"1": {"1": "hall"}, "2:double": 1.5}, {"1": {"1": "attic"}, "2:double": 2.5}]}))";
    const LocatedField field = locateField(text, text.find("2.5")).value();
    EXPECT_EQ(field.value.value().text, "2.5");
    EXPECT_EQ(readFieldText(text, field.path.toString()), "1.5, 2.5");
    EXPECT_EQ(field.keyedPath.toString(), "3[1.1=attic].2");
    EXPECT_EQ(readFieldText(text, field.keyedPath.toString()), "2.5");
    EXPECT_FALSE(locateField(text, 0));
}

TEST(FieldValues, DecodingAlongAPathChangesNoResult) {
    const SchemaRef schema = test::loadSensorSchema({"State"});
    const base::Bytes valid = test::encodeNotation(
        R"(protobuf({"readings": [{"room": "hall", "temp": -3, "unit": "CELSIUS", "samples": [4, 300],)"
        R"( "counters": {"a": 1, "b": 0}, "at": "2027-01-02T03:04:05Z", "ttl": "2s", "host": "h"},)"
        R"( {"room": "attic", "id": 7, "port": 80, "20": {"1": "x"}}]}))",
        schema);
    base::Random random(1);
    std::size_t values = 0;
    for (int round = 0; round < 1500; ++round) {
        base::Bytes bytes = valid;
        for (int changes = round % 3; changes > 0; --changes) {
            bytes[random.nextBelow(bytes.size())] ^=
                static_cast<std::uint8_t>(1 << random.nextBelow(8));
        }
        for (const char* text :
             {"readings", "readings.temp", "readings.2", "readings.samples", "readings.counters.b",
              "readings.at", "readings.ttl.seconds", "readings.host", "readings.20.1", "1.2",
              "1.7.1", R"(readings[room="attic"].id)", R"(1[1="hall"].2)", "other"}) {
            const FieldPath path = FieldPath::parse(text).value();
            const PayloadSchema used{round % 2 == 0 ? schema : nullptr};
            const DecodedPayload whole = decodePayload(bytes, PayloadForm::Typed, used);
            const DecodedPayload part = decodePayloadAlong(bytes, path, used);
            ASSERT_EQ(part.describeFormat(), whole.describeFormat()) << base::toHex(bytes);
            ASSERT_EQ(readField(part, path), readField(whole, path)) << text << base::toHex(bytes);
            values += readField(part, path).size();
        }
    }
    EXPECT_GT(values, 5000u);
}

TEST(FieldValues, DecodingMsgpackAlongAPathChangesNoResult) {
    const base::Bytes valid = test::encodeNotation(
        R"(msgpack({"readings": [{"room": "hall", "temp": -3, 7: [[{"a": 1.5}], null]},)"
        R"( {"room": "attic", "temp": 4, "temp": 5, "body": bytes(json({"a": [1, 2]}))}], "n": true}))",
        nullptr);
    base::Random random(1);
    std::size_t values = 0;
    for (int round = 0; round < 3000; ++round) {
        base::Bytes bytes = valid;
        for (int changes = round % 3; changes > 0; --changes) {
            bytes[random.nextBelow(bytes.size())] ^=
                static_cast<std::uint8_t>(1 << random.nextBelow(8));
        }
        const DecodedPayload whole = decodePayload(bytes, PayloadForm::Typed);
        for (const char* text : {"readings", "readings.temp", "readings.7.a", "readings.body.a",
                                 "n", R"(readings[room="attic"].temp)", "other"}) {
            const FieldPath path = FieldPath::parse(text).value();
            const DecodedPayload part = decodePayloadAlong(bytes, path, {});
            ASSERT_EQ(part.describeFormat(), whole.describeFormat()) << base::toHex(bytes);
            ASSERT_EQ(readField(part, path), readField(whole, path)) << text << base::toHex(bytes);
            values += readField(part, path).size();
        }
    }
    EXPECT_GT(values, 10'000u);
}

TEST(ExactNumber, OrdersWithoutRounding) {
    const char* ascending[] = {
        "-1e400", "-9223372036854775808", "-9223372036854775807", "-0.5", "0", "1e-400",
        "0.1",    "18446744073709551614", "18446744073709551615"};
    for (std::size_t i = 1; i < std::size(ascending); ++i) {
        EXPECT_LT(ExactNumber::parse(ascending[i - 1]).value(), ExactNumber::parse(ascending[i]));
    }
    EXPECT_EQ(ExactNumber::parse("1.50e2").value(), ExactNumber::parse("150"));
    EXPECT_EQ(ExactNumber::parse("-0.0").value(), ExactNumber::parse("0"));
    for (const char* text : {"", "-", ".", "1e", "1.2.3", "0x10", "NaN", "1 "}) {
        EXPECT_FALSE(ExactNumber::parse(text)) << text;
    }
}

}  // namespace
}  // namespace swimscope::payload
