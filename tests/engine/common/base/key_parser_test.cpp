#include "engine/common/base/key_parser.h"

#include <string>

#include <gtest/gtest.h>

namespace swimscope::base {
namespace {

const Bytes kOld(16, 0);
const Bytes kNew = toBytes(std::string_view("0123456789abcdef"));
const std::string kOldText = toBase64(kOld);
const std::string kNewText = toBase64(kNew);
using Keys = std::vector<Bytes>;

Keys parsedKeys(const std::string& text) {
    const auto keys = parseKeys(text);
    EXPECT_TRUE(keys) << text << ": " << keys.error();
    return keys ? *keys : Keys();
}

std::string parseError(const std::string& text) {
    const auto keys = parseKeys(text);
    EXPECT_FALSE(keys) << text;
    return keys ? std::string() : keys.error().english();
}

TEST(KeyParser, AcceptsSeparatorsAndComments) {
    const Keys both{kNew, kOld};
    EXPECT_EQ(parsedKeys(kNewText + "," + kOldText), both);
    EXPECT_EQ(
        parsedKeys("# the primary\n\n  " + kNewText + "  # since spring\r\n" + kOldText + "\n"),
        both);
    EXPECT_EQ(parsedKeys(kNewText + " " + kOldText + " " + kNewText), both)
        << "duplicates are removed";
}

TEST(KeyParser, ParsesSerfAndConsulKeyringFiles) {
    const Keys both{kNew, kOld};
    EXPECT_EQ(parsedKeys("[\"" + kNewText + "\",\"" + kOldText + "\"]"), both);
    EXPECT_EQ(parsedKeys("[\n  \"" + kNewText + "\",\n  \"" + kOldText + "\"\n]\n"), both);
}

TEST(KeyParser, ParsesConsulApiListing) {
    EXPECT_EQ(parsedKeys("[{\"WAN\": true, \"Keys\": {\"" + kOldText + "\": 3, \"" + kNewText +
                         "\": 3}}]"),
              (Keys{kOld, kNew}));
    EXPECT_FALSE(parseKeys("{\"Keys\": {}}"));
}

TEST(KeyParser, IgnoresOtherSecretsOfAnObject) {
    for (const std::string name : {"rpc_auth", "token", "node_name"}) {
        const std::string secret = "{\"" + name + "\": \"" + kOldText + "\"";
        EXPECT_FALSE(parseKeys(secret + "}")) << name;
        EXPECT_EQ(parsedKeys(secret + ", \"gossip_key\": \"" + kNewText + "\"}"), Keys{kNew});
    }
}

TEST(KeyParser, ParsesEncryptSettingFromConfig) {
    EXPECT_EQ(parsedKeys("encrypt: '" + kOldText + "'\n"), Keys{kOld});
    for (const std::string& text : {
             "datacenter = \"dc#1\"\n# encrypt = \"old\"\n// encrypt = \"older\"\nencrypt = \"" +
                 kNewText + "\" # new\nencrypt_verify_incoming = true\n",
             "server {\n  enabled = true\n  encrypt = \"" + kNewText + "\"\n}\n",
             "{\"token\": \"a#b\", \"auto_encrypt\": {\"tls\": true}, \"encrypt\": \"" + kNewText +
                 "\", \"server\": true}",
             "{\n  \"encrypt_key\" : \"" + kNewText + "\"\n}",
             "serf agent -encrypt=" + kNewText + " -node=a",
             "/*\nencrypt = \"" + kOldText + "\"\n*/ encrypt = \"" + kNewText + "\"",
             "[Service]\nEnvironment=\"OPTIONS=-ui -encrypt=" + kNewText + "\"",
             "args:\n  - \"-encrypt=" + kNewText + "\"",
             "gossip:\n  encrypt: " + kNewText,
             "CONSUL_LOCAL_CONFIG='{\"encrypt\": \"" + kNewText + "\"}'",
         }) {
        EXPECT_EQ(parsedKeys(text), Keys{kNew}) << text;
    }
    EXPECT_EQ(parseError("encrypt = \"\"\ndatacenter = \"dc1\"\n"), "no gossip key found");
}

TEST(KeyParser, ReturnsBothKeysForAmbiguousHex) {
    for (const std::size_t bytes : {24u, 32u}) {
        const Bytes key(bytes, 0xa7);
        EXPECT_EQ(parsedKeys(toHex(key)), Keys{key});
    }
    const Keys both = parsedKeys(toHex(kNew));
    ASSERT_EQ(both.size(), 2u);
    EXPECT_EQ(both[0], kNew);
    EXPECT_EQ(toBase64(both[1]), toHex(kNew));
}

TEST(KeyParser, SkipsByteOrderMark) {
    EXPECT_EQ(parsedKeys("\xef\xbb\xbf" + kNewText), Keys{kNew});
    std::string wide = "\xff\xfe";
    for (const char c : kNewText + "\r\n") {
        wide += {c, '\0'};
    }
    EXPECT_EQ(parsedKeys(wide), Keys{kNew});
}

TEST(KeyParser, ReadsTheKeyListingsOfTheProducts) {
    const std::string consul = "==> Gathering installed encryption keys...\n\nWAN:\n  " + kNewText +
                               " [1/1]\n\ndc1 (LAN):\n  " + kNewText + " [3/3]\n";
    const std::string nomad = "Gathering installed encryption keys...\nKey\n" + kNewText + "\n";
    const std::string serf =
        "==> Asking all members for installed keys...\n"
        "==> Keys gathered, listing cluster keys...\n\n" +
        kNewText + "  [3/3]\n";
    for (const std::string& text : {consul, nomad, serf, "Key\n" + kNewText}) {
        EXPECT_EQ(parsedKeys(text), Keys{kNew}) << text;
    }
}

TEST(KeyParser, ExplainsHowToConvertAGoSecretKey) {
    for (const char* text :
         {"hunter2hunter2ab", "hunter2-hunter2!\n", "\"hunter2 is a key\"", "hunter2#is;a,key",
          "{hunter2hunter2}", "hunter2-hunter2-hunter2-hunter2-",
          "SecretKey: []byte(\"hunter2-hunter2!\"),"}) {
        const std::string error = parseError(text);
        EXPECT_TRUE(error.ends_with("printf %s 'TEXT' | base64")) << error;
        EXPECT_EQ(error.find("hunter2"), std::string::npos) << error;
    }
}

TEST(KeyParser, ErrorIdentifiesKeyWithoutRevealingIt) {
    EXPECT_EQ(parseError(kNewText + "\nse!cret\n"), "gossip key #2 is not valid base64 or hex");
    EXPECT_EQ(parseError("[\"AAECAwQF\"]"),
              "gossip key #1 is 6 bytes long (expected 16, 24 or 32)");
    for (const char* text : {"", "\n\n", "# only a comment\n", " , ,\n", "[]", "\xef\xbb\xbf"}) {
        EXPECT_EQ(parseError(text), "no gossip key found");
    }
}

}  // namespace
}  // namespace swimscope::base
