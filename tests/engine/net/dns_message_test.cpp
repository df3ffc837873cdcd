#include "engine/net/dns_message.h"

#include <string>

#include <gtest/gtest.h>

namespace swimscope::net {
namespace {

base::Bytes hex(const char* text) {
    base::Bytes bytes;
    EXPECT_TRUE(base::fromHex(text, bytes));
    return bytes;
}

/// A response with the question "a.b", a CNAME, an A record with a compressed name and an AAAA
/// record.
base::Bytes makeAddressResponse() {
    return hex(
        "0007 8180 0001 0003 0000 0000 0161 0162 00 00ff 0001"
        "c00c 0005 0001 0000003c 0002 c00e"
        "c00c 0001 0001 0000003c 0004 0a000001"
        "c00c 001c 0001 0000003c 0010 00000000000000000000000000000001");
}

TEST(DnsMessage, EncodesAnyQuery) {
    EXPECT_EQ(base::toHex(*encodeQuery(7, "ab.c.")),
              base::toHex(hex("0007 0100 0001 0000 0000 0000 0261620163 00 00ff 0001")));
}

TEST(DnsMessage, RejectsInvalidNames) {
    EXPECT_FALSE(encodeQuery(1, ""));
    EXPECT_FALSE(encodeQuery(1, "a..b"));
    EXPECT_FALSE(encodeQuery(1, ".a"));
    EXPECT_FALSE(encodeQuery(1, std::string(64, 'x') + ".a"));
    EXPECT_FALSE(encodeQuery(1, std::string(254, 'x')));
    EXPECT_TRUE(encodeQuery(1, std::string(63, 'x') + ".a"));
}

TEST(DnsMessage, DecodesOnlyAddressRecords) {
    const auto found = decodeAnswer(makeAddressResponse(), 7);
    ASSERT_TRUE(found);
    ASSERT_EQ(found->addresses.size(), 2u);
    EXPECT_EQ(found->addresses[0].toString(), "10.0.0.1");
    EXPECT_EQ(found->addresses[1].toString(), "::1");
    EXPECT_TRUE(found->services.empty());
}

/// A response with the question "_g.b" and an SRV record for port 7946 on the given host.
base::Bytes makeSrvResponse(const char* length, const char* host) {
    return hex((std::string("0007 8180 0001 0001 0000 0000 025f67 0162 00 0021 0001"
                            "c00c 0021 0001 0000003c ") +
                length + "0000 0000 1f0a" + host)
                   .c_str());
}

TEST(DnsMessage, HandlesSrvQueryAndResponse) {
    EXPECT_EQ(base::toHex(*encodeQuery(7, "_g.b")),
              base::toHex(hex("0007 0100 0001 0000 0000 0000 025f67 0162 00 0021 0001")));
    for (const auto& message :
         {makeSrvResponse("000b", "0161 0162 00"), makeSrvResponse("000a", "0161 c00f")}) {
        const auto found = decodeAnswer(message, 7);
        ASSERT_TRUE(found);
        ASSERT_EQ(found->services.size(), 1u);
        EXPECT_EQ(found->services[0].host, "a.b");
        EXPECT_EQ(found->services[0].port, 7946);
    }
}

TEST(DnsMessage, TerminatesOnPointerLoop) {
    // The compression pointer refers to the label directly before it, which creates a loop.
    const auto found = decodeAnswer(makeSrvResponse("000a", "0161 c028"), 7);
    ASSERT_TRUE(found);
    EXPECT_LE(found->services.at(0).host.size(), 300u);
}

TEST(DnsMessage, RejectsMismatchedOrFailedResponse) {
    EXPECT_FALSE(decodeAnswer(makeAddressResponse(), 8));
    EXPECT_FALSE(decodeAnswer(hex("0007 8183 0000 0000 0000 0000"), 7));
    EXPECT_FALSE(decodeAnswer(hex("0007 0100 0000 0000 0000 0000"), 7));
}

TEST(DnsMessage, RejectsTruncatedResponse) {
    const base::Bytes whole = makeAddressResponse();
    for (std::size_t size = 0; size < whole.size(); ++size) {
        EXPECT_FALSE(decodeAnswer(base::BytesView(whole).first(size), 7)) << size;
    }
}

}  // namespace
}  // namespace swimscope::net
