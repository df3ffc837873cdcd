#include "engine/common/base/redactor.h"

#include <gtest/gtest.h>

namespace swimscope::base::redactor_test {
namespace {

Bytes registerBase64(std::string_view text) {
    Bytes key;
    EXPECT_TRUE(fromBase64(text, key));
    registerKeys({&key, 1});
    return key;
}

TEST(Redactor, MasksEveryEncodingOfAKnownKey) {
    const Bytes key = registerBase64("+/8AAQIDBAUGBwgJCgsMDQ==");
    for (const std::string& text : std::vector<std::string>{
             std::string(asText(key)), printable(asText(key)), "+/8AAQIDBAUGBwgJCgsMDQ",
             "-_8AAQIDBAUGBwgJCgsMDQ", "+\\/8AAQIDBAUGBwgJCgsMDQ", toHex(key),
             "FBFF000102030405060708090A0B0C0D", "fb ff 00 01 02 03 04 05 06 07 08 09 0a 0b 0c 0d",
             toHex(asBytes("+/8AAQIDBAUGBwgJCgsMDQ"))}) {
        const std::string mask(text.size(), '*');
        EXPECT_EQ(maskKnownKeys(text), mask);
        EXPECT_EQ(maskKnownKeys("a" + text + text + "z"), "a" + mask + mask + "z");
    }
}

std::vector<std::string> listEscapedKeys() {
    registerBase64("+XNjYXBlZC/rZXkg+DEyMw==");
    std::vector<std::string> texts;
    for (const std::string plus :
         {"+", " ", "%20", "%2B", "%2b", "%252B", "%25252B", "\\u002B", "\\\\u002b", "\\x2b",
          "\\053", "\\+", "&#43;", "&#x2B;", "&plus;", "\\u0026#43;"}) {
        for (const char* slash : {"/", "%2F", "%5C%2F", "\\/", "\\\\\\/", "&#x2f;", "&sol;"}) {
            texts.push_back(plus + "XNjYXBlZC" + slash + "rZXkg" + plus + "DEyMw");
        }
    }
    return texts;
}

TEST(Redactor, MasksAnEscapedKey) {
    std::vector<std::string> texts = listEscapedKeys();
    registerBase64(toBase64(asBytes("a \"pass\" & *key\n")));
    texts.insert(texts.end(),
                 {"a+%22pass%22+%26+%2Akey%0A", "a%20%22pass%22%20%26%20*key%0a",
                  "a \\\"pass\\\" \\u0026 *key\\n", "a &quot;pass&quot; &amp; *key&#10;"});
    for (const std::string& text : texts) {
        EXPECT_EQ(maskKnownKeys("a%20b?key=" + text + "%3D&c"),
                  "a%20b?key=" + std::string(text.size(), '*') + "%3D&c");
    }
    for (const char* text :
         {"%", "%2", "%2A%zz", "\\", "\\u12", "&#", "&#999;", "%2BXNjYXBlZC%2F"}) {
        EXPECT_EQ(maskKnownKeys(text), text);
    }
}

TEST(Redactor, MasksAnEscapedKeyThatIsTruncatedAnywhere) {
    for (const std::string& text : listEscapedKeys()) {
        for (std::size_t length = text.find("ZC"); length < text.size(); ++length) {
            const std::string masked = maskKnownKeys(text.substr(0, length) + "...");
            EXPECT_EQ(masked.find('X'), std::string::npos) << masked;
        }
    }
}

TEST(Redactor, MasksATruncatedKeyButNotASharedPrefix) {
    registerBase64(toBase64(asBytes("production-key-1")));
    EXPECT_EQ(maskKnownKeys(truncateText("a=production-key-1", 14)), "a=************...");
    EXPECT_EQ(maskKnownKeys("production…"), "**********…");
    EXPECT_FALSE(containsKnownKey("production-kafka production"));
}

TEST(Redactor, MasksAKeyThatStartsWithAnotherKey) {
    registerBase64(toBase64(asBytes("sixteen bytes...")));
    registerBase64(toBase64(asBytes("sixteen bytes...and more")));
    EXPECT_EQ(maskKnownKeys("sixteen bytes...and more"), std::string(24, '*'));
}

TEST(Redactor, RemovesTheLeastRecentlyRegisteredKeyAtTheLimit) {
    std::vector<Bytes> keys;
    for (std::size_t i = 0; i <= kMaxKnownKeys; ++i) {
        keys.push_back(toBytes(std::to_string(1000 + i) + " rotated key"));
    }
    registerKeys(std::span(keys).first(kMaxKnownKeys));
    registerKeys(std::vector{keys.front(), keys.back()});
    EXPECT_TRUE(containsKnownKey(asText(keys.front())));
    EXPECT_TRUE(containsKnownKey(asText(keys.back())));
    EXPECT_FALSE(containsKnownKey(asText(keys[1])));
}

const std::string kUnknownKeys[] = {
    "MDEyMzQ1Njc4OWFiY2RlZg==", "MDEyMzQ1Njc4OWFiY2RlZg", "MDEyMzQ1Njc4/WFiY2RlZjAxMjM0NTY3",
    "/DEyMzQ1Njc4OWFiY2RlZjAxMjM0NTY3ODlhYmNkZWY=", "9e107d9d372bb6826bd81d3542a419d6"};

TEST(Redactor, ShapeMakesOnlyAPossibleKey) {
    for (const std::string& key : kUnknownKeys) {
        EXPECT_TRUE(containsPossibleKey("{\"key\":\"" + key + "\"}")) << key;
        EXPECT_FALSE(containsKnownKey(key)) << key;
    }
    EXPECT_FALSE(containsPossibleKey("/var/lib/swimscope/history/files"));
}

TEST(Redactor, FindsAKeyInPlaceOfAHost) {
    for (const std::string& key : kUnknownKeys) {
        for (const std::string& address : {key, key + ":8301", key + ":x", "-encrypt=" + key}) {
            EXPECT_TRUE(hasKeyAsHost(address)) << address;
        }
    }
    for (const std::string& key : {kUnknownKeys[0], kUnknownKeys[2], kUnknownKeys[4]}) {
        EXPECT_TRUE(hasKeyAsHost("web-1/" + key + ":8301")) << key;
    }
    const Bytes known = registerBase64("aG9zdCBuYW1lIGtleSAxNg==");
    EXPECT_TRUE(hasKeyAsHost(toHex(known) + ".example.com"));
    const std::string& hash = kUnknownKeys[4];
    for (const std::string& address :
         std::vector<std::string>{"consul:8301", "[::1]:8301", "web/web",
                                  hash + "-1.elb.example.com", "pod-" + hash, hash + "/10.0.0.1"}) {
        EXPECT_FALSE(hasKeyAsHost(address)) << address;
    }
}

}  // namespace
}  // namespace swimscope::base::redactor_test
