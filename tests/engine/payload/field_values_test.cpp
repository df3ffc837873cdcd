#include "engine/payload/field_values.h"

#include <string>

#include <gtest/gtest.h>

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
