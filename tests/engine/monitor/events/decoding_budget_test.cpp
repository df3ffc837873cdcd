// Checks every decoder against the inputs that expand most in its format.

#include <map>

#include <gtest/gtest.h>

#include "engine/monitor/events/payload_decoder.h"
#include "engine/node/app_protocols/display_tags.h"
#include "engine/node/app_protocols/limits.h"
#include "engine/payload/limits.h"
#include "engine/payload/payload_codec.h"
#include "engine/products/products.h"
#include "tests/support/alertmanager_state.h"

namespace swimscope::events {
namespace {

using namespace std::string_literals;
using Payloads = std::vector<std::string>;

std::string repeatText(const std::string& text, std::size_t count) {
    std::string result;
    for (; count > 0; --count) {
        result += text;
    }
    return result;
}

std::string encodeUint16(std::size_t number) {
    return {static_cast<char>(number >> 8), static_cast<char>(number)};
}

std::string prefixGobLength(const std::string& data) {
    return "\xfe" + encodeUint16(data.size()) + data;
}

/// Returns the gob of struct{Shards []struct{NAME0, NAME1, ... float64}} with equal elements.
std::string makeGobShards(const std::string& name, std::size_t fieldCount,
                          const std::string& element, std::size_t count) {
    std::string fields;
    for (std::size_t i = 0; i < fieldCount; ++i) {
        fields += "\1" + prefixGobLength(name + std::to_string(i)) + "\1\x08\0"s;
    }
    return prefixGobLength("\xff\x81\3\2\1\1\6Shards\1\xff\x86\0\0\0"s) +
           prefixGobLength("\xff\x85\2\2\xff\x84\0\0"s) +
           prefixGobLength("\xff\x83\3\2\xfe" + encodeUint16(fieldCount) + fields + "\0\0"s) +
           prefixGobLength("\xff\x82\1\xfe" + encodeUint16(count) + repeatText(element, count) +
                           '\0');
}

/// Returns payloads with `count` repetitions for each value of --format that has a decoder.
std::map<std::string_view, Payloads> makeExpandingPayloads(std::size_t count) {
    const std::string longName(200, 'A');
    std::string fields = R"("z":0)";
    for (char key = 'A'; key <= 'Z'; ++key) {
        fields += ",\""s + key + "\":0";
    }
    const std::string array = "\x81\xa1k\xdc" + encodeUint16(count);
    return {
        {"text", {repeatText("a=b ", count)}},
        {"json",
         {R"({"k":")" + repeatText("\x7f", count) + "\"}",
          "{\"" + std::string(count, 'k') + "\":{" + fields + "}}"}},
        {"msgpack", {array + repeatText("\xc2", count), array + repeatText("\xa1\xff", count)}},
        {"protobuf", {repeatText("\x78\0\x72\0"s, count), repeatText("\x0a\1\xff", count)}},
        {"gob",
         {makeGobShards(longName, 1, "\0"s, count), makeGobShards(longName, 1, "\1\1\0"s, count),
          makeGobShards("F", 30, "\0"s, count), makeGobShards("F", 1, "\1\x7f\0"s, count),
          makeGobShards(std::string(30, '"'), 1, "\1\x7f\0"s, count)}}};
}

TEST(DecodingBudget, LimitsTheOutputOfEveryFormat) {
    for (const std::size_t count : {1u, 60u, 200u, 1400u, 20'000u}) {
        auto payloads = makeExpandingPayloads(count);
        for (const payload::PayloadCodec& codec : payload::listPayloadCodecs()) {
            SCOPED_TRACE(std::string(codec.id) + " " + std::to_string(count));
            ASSERT_EQ(payloads[codec.id].empty(), codec.decode == nullptr);
            for (const std::string& payload : payloads[codec.id]) {
                const std::optional<json::Value> value =
                    codec.decode(base::asBytes(payload), payload::PayloadForm::Outer);
                EXPECT_TRUE(value || count > 1) << "the payload must be valid";
                EXPECT_LE(json::write(value.value_or(json::Value())).size(),
                          payload::findDecodingBudget(payload.size()));
                std::size_t tagBytes = 0;
                for (const auto& tag : app_protocols::readDisplayTags(base::asBytes(payload))) {
                    tagBytes += tag.first.size() + tag.second.size();
                }
                EXPECT_LE(tagBytes, app_protocols::kMaxMetaFieldBytes);
            }
        }
    }
}

TEST(DecodingBudget, LimitsTheOutputOfEveryProduct) {
    // Each zero is an empty record.
    const base::Bytes records(900, 0);
    for (const diagnosis::Product* product : products::all()) {
        for (const char* key : {"sil", "nfl"}) {
            const base::Bytes message = test::encodePart({key, records});
            EXPECT_LE(json::write(decodeMessage(message, product->traits().id).value).size(),
                      payload::findDecodingBudget(message.size()));
        }
    }
}

TEST(DecodingBudget, SparseGobStaysEditableWithoutItsZeros) {
    const std::string payload = makeGobShards("Field", 40, "\2\x40\0"s, 100);
    const auto source = payload::toJsonSource(base::asBytes(payload));
    ASSERT_TRUE(source);
    EXPECT_TRUE(source->text.starts_with(R"({"Shards":[{"Field1":2.0},{"Field1":2.0},)"));
    EXPECT_EQ(payload::toJsonSource(payload::encodePayload(*source)->bytes)->text, source->text);
}

}  // namespace
}  // namespace swimscope::events
