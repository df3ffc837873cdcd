#include "engine/programs/cli/output/json_line.h"

#include <gtest/gtest.h>

namespace swimscope::cli {
namespace {

TEST(JsonLine, WritesFieldsInOrderOnOneLine) {
    JsonLine line;
    line.add("a", "x").add("b", true).add("c", std::uint64_t{7}).add("d", 1.5);
    EXPECT_EQ(line.finish(), "{\"a\":\"x\",\"b\":true,\"c\":7,\"d\":1.500}\n");
    EXPECT_EQ(JsonLine().finish(), "{}\n");
}

TEST(JsonLine, RecordStartsWithSchemaVersion) {
    EXPECT_EQ(JsonLine::record().add("a", "x").finish(), "{\"schema\":4,\"a\":\"x\"}\n");
}

TEST(JsonLine, WritesTagsAsAnObject) {
    JsonLine line;
    line.add("none", std::map<std::string, std::string>{});
    line.add("tags", std::map<std::string, std::string>{{"role", "db"}, {"q\"", "\\"}});
    EXPECT_EQ(line.finish(), "{\"none\":{},\"tags\":{\"q\\\"\":\"\\\\\",\"role\":\"db\"}}\n");
}

TEST(JsonLine, WritesBytesAsTextOrHex) {
    JsonLine line;
    line.addBytes(base::asBytes("grüße"));
    line.addBytes(base::Bytes{0xff, 0x00}, "meta", "metaHex");
    EXPECT_EQ(line.finish(), "{\"text\":\"grüße\",\"metaHex\":\"ff00\"}\n");
}

}  // namespace
}  // namespace swimscope::cli
