#include "engine/payload/schema_files.h"

#include <filesystem>
#include <string>
#include <vector>

#include <gtest/gtest.h>
#include <sys/stat.h>

#include "engine/payload/payload.h"
#include "tests/support/sensor_schema.h"

namespace swimscope::payload {
namespace {

class SchemaFiles : public testing::Test {
protected:
    std::string write(const std::string& name, const std::string& text) {
        std::filesystem::create_directories(std::filesystem::path(m_folder / name).parent_path());
        return m_folder.write(name, text);
    }

    /// Returns the text of a payload that has the type `type`, or the first error.
    static std::string show(const std::vector<std::string>& paths, const std::string& type,
                            const std::string& hex) {
        const LoadedSchema loaded = loadSchema(paths, {type});
        if (!loaded.firstError().empty()) {
            return loaded.firstError().english();
        }
        return toSelfContainedText(test::encodeNotation("hex(\"" + hex + "\")"),
                                   json::Layout::Compact, {loaded.schema});
    }

    test::ScratchFolder m_folder;
};

constexpr const char* kKeyProto = "syntax = \"proto3\";\nmessage Key { string id = 1; }\n";

TEST_F(SchemaFiles, FindsAnImportRelativeToAParentFolderOrByItsEnding) {
    write("api/types/key.proto", kKeyProto);
    const std::string put = write("api/store/put.proto", R"(syntax = "proto3";
        import "types/key.proto";
        message Put { Key key = 1; })");
    EXPECT_EQ(show({put}, "Put", "0a030a0161"), R"(protobuf({"key":{"id":"a"}}))");
    write("api/store/put.proto", R"(syntax = "proto3";
        import "example.com/store/v2/types/key.proto";
        message Put { Key key = 1; })");
    EXPECT_EQ(show({m_folder.path()}, "Put", "0a030a0161"), R"(protobuf({"key":{"id":"a"}}))");
}

TEST_F(SchemaFiles, GuessesOnlyTheFieldsWhoseTypeIsMissing) {
    const std::string file = write("put.proto", R"(syntax = "proto3";
        import "github.com/gogo/protobuf/gogoproto/gogo.proto";
        import "elsewhere/key.proto";
        option (gogoproto.marshaler_all) = true;
        message Put { other.Key key = 1 [(gogoproto.nullable) = false]; sint32 delta = 2; })");
    EXPECT_EQ(show({file}, "Put", "0a0208051001"), R"(protobuf({"key":{"1":5},"delta":-1}))");
    EXPECT_EQ(show({file}, "Put", "0a024849"), R"(protobuf({"1":"HI"}))");
    const auto encoded = encodePayload({PayloadSource::Syntax::Protobuf, R"({"key": "HI"})"},
                                       {loadSchema({file}, {"Put"}).schema});
    EXPECT_TRUE(encoded.error().text.english().contains("no loaded file defines its type"));
}

TEST_F(SchemaFiles, ReadsProto2AsEditorsSaveIt) {
    const std::string source =
        "// Schlüssel\r\nmessage Key {\r\n  required string id = 1;\r\n}\r\n";
    std::string utf16 = "\xff\xfe";
    for (const char letter : std::string("message Key { required string id = 1; }\r\n")) {
        utf16 += {letter, '\0'};
    }
    for (const std::string& text : {source, "\xef\xbb\xbf" + source, utf16}) {
        EXPECT_EQ(show({write("key.proto", text)}, "Key", "0a0161"), R"(protobuf({"id":"a"}))");
    }
}

TEST_F(SchemaFiles, ReadsADescriptorSet) {
    const base::Bytes set = test::encodeNotation(
        R"(protobuf({"1": {"1": "key.proto", "4": {"1": "Key", "2": {"1": "id", "3": 1, "4": 1, "5": 9}}}}))");
    EXPECT_EQ(show({write("key.pb", std::string(base::asText(set)))}, "Key", "0a0161"),
              R"(protobuf({"id":"a"}))");
}

TEST_F(SchemaFiles, NamesTheFileAndTheLineOfAnError) {
    const std::pair<std::string, std::string> cases[] = {
        {"syntax = \"proto3\";\nmessage Key {\n  string id = ;\n}", "line 3: Expected field"},
        {"syntax = \"proto3\";\nmessage Key {\n  string a = 1;\n\n  string b = 1;\n}", "line 5: "},
        {"\nedition = \"2099\";\nmessage Key {}", "line 2: "},
        {std::string(100'000, '{'), "line 1: more than 30 nested levels"}};
    for (const auto& [text, reason] : cases) {
        const std::string error = show({write("key.proto", text)}, "Key", "00");
        EXPECT_TRUE(error.contains("key.proto, " + reason)) << error;
    }
}

TEST_F(SchemaFiles, RefusesWhatIsNotASchema) {
    EXPECT_TRUE(show({m_folder.path()}, "Key", "00").ends_with("the folder has no .proto file"));
    EXPECT_TRUE(show({m_folder / "absent.proto"}, "Key", "00").contains("No such file"));
    EXPECT_TRUE(show({write("key.pb.go", "package key")}, "Key", "00").contains("descriptor set"));
    ASSERT_EQ(::mkfifo((m_folder / "pipe.proto").c_str(), 0600), 0);
    EXPECT_TRUE(show({m_folder / "pipe.proto"}, "Key", "00").ends_with("not a regular file"));
}

TEST_F(SchemaFiles, KeepsTheValidFilesOfAFolder) {
    write("key.proto", kKeyProto);
    write("draft.proto", "message {");
    write("a.proto", R"(import "b.proto"; message A {})");
    write("b.proto", R"(import "a.proto"; message B {})");
    const LoadedSchema loaded = loadSchema({m_folder.path()}, {"Key"});
    EXPECT_EQ(loaded.firstError().english(), "");
    EXPECT_EQ(loaded.schema->listTypes().size(), 3U);
    ASSERT_EQ(loaded.warnings.size(), 1U);
    EXPECT_TRUE(loaded.warnings.front().english().contains("draft.proto, line 1"));
}

TEST_F(SchemaFiles, NoticesAChangedImport) {
    write("key.proto", kKeyProto);
    const LoadedSchema loaded = loadSchema({write("put.proto", R"(import "key.proto";)")}, {});
    EXPECT_FALSE(loaded.isOutdated());
    write("key.proto", std::string(kKeyProto) + "message Other {}");
    EXPECT_TRUE(loaded.isOutdated());
}

TEST_F(SchemaFiles, RefusesAnAssignmentThatIsUnclear) {
    write("v1.proto", "package v1; message Key { optional string id = 1; }");
    write("v2.proto", "package v2; message Key {}");
    const auto assign = [&](const std::vector<std::string>& assignments) {
        return loadSchema({m_folder.path()}, assignments).firstError().english();
    };
    EXPECT_EQ(assign({"v1.Key", "7=v2.Key", "state:7=.v1.Key", "meta=v1.Key", "ack=v1.Key"}), "");
    EXPECT_TRUE(assign({"Key"}).contains("is ambiguous. It matches v1.Key"));
    EXPECT_TRUE(assign({"Keys"}).starts_with("Unknown message type \"Keys\". The schema has v1"));
    EXPECT_TRUE(assign({"256=v1.Key"}).starts_with("Invalid role \"256\""));
    EXPECT_TRUE(assign({"v1.Key.id=v2.Key"}).ends_with("has no bytes field of this name"));
    write(
        "box.proto",
        "enum Kind { GET = 1; } message Box { optional Kind kind = 1; optional bytes body = 2; }");
    EXPECT_EQ(assign({"Box[kind=GET].body=v1.Key"}), "");
    for (const char* wrong : {"Box[kind=PUT].body=Box", "Box[body=1].body=Box", "Box[.body=Box"}) {
        EXPECT_TRUE(assign({wrong}).ends_with("as in [kind=PUT]")) << wrong;
    }
    EXPECT_TRUE(assign({"v1.Key", "message=v2.Key"}).ends_with("already has the type v1.Key"));
}

}  // namespace
}  // namespace swimscope::payload
