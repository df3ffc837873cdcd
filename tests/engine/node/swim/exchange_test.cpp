#include "engine/node/swim/stream/exchange.h"

#include <gtest/gtest.h>

namespace swimscope::swim {
namespace {

const base::Endpoint kPeer{base::IpAddress::v4(10, 0, 0, 2), 7946};

wire::Security withKey(std::uint8_t fill) {
    wire::Security security;
    const base::Bytes key(16, fill);
    security.keyring = *wire::Keyring::create(std::span(&key, 1), key);
    return security;
}

/// Returns the error text for `answer` as the response to an outbound push/pull.
std::string faultText(const wire::Security& security, const base::Bytes& answer) {
    Exchange exchange = Exchange::pushPull({1}, kPeer, 1, security);
    exchange.setOpened();
    if (exchange.decoder().feed(answer) == wire::StreamDecoder::Progress::NeedMore) {
        exchange.decoder().endOfInput();
    }
    return exchange.describeFault().english();
}

base::Bytes errAnswer(const wire::Security& security) {
    return wire::encodeStream(wire::encoded(wire::Err{"refused"}), security, false, {});
}

TEST(Exchange, ReportsWrongKey) {
    const wire::Security local = withKey(1);
    EXPECT_EQ(faultText(local, errAnswer(withKey(2))),
              "key mismatch: 10.0.0.2:7946 uses a gossip key that is not installed");
}

TEST(Exchange, ReportsMissingKey) {
    const wire::Security local;
    EXPECT_EQ(faultText(local, errAnswer(withKey(2))),
              "10.0.0.2:7946 uses encryption, but no gossip key is configured");
}

TEST(Exchange, ReportsUnencryptedResponse) {
    const wire::Security local = withKey(1);
    EXPECT_EQ(faultText(local, errAnswer(wire::Security{})),
              "10.0.0.2:7946 does not use encryption, but a gossip key is configured");
}

TEST(Exchange, ReportsCloseWithoutResponse) {
    const wire::Security local;
    EXPECT_NE(faultText(local, {}).find("without a response"), std::string::npos);
}

TEST(Exchange, ReportsTruncatedResponse) {
    const wire::Security local;
    const base::Bytes whole = wire::encodePushPull(true, {}, {});
    EXPECT_NE(
        faultText(local, {whole.begin(), whole.end() - 4}).find("before the message was complete"),
        std::string::npos);
}

TEST(Exchange, DistinguishesDialFailureFromBrokenConnection) {
    const wire::Security local;
    Exchange exchange = Exchange::pushPull({1}, kPeer, 0, local);
    EXPECT_EQ(exchange.describeConnectionError(base::verbatim("connection refused")).english(),
              "cannot connect to 10.0.0.2:7946: connection refused");
    exchange.setOpened();
    EXPECT_EQ(exchange.describeConnectionError(base::verbatim("reset")).english(),
              "connection to 10.0.0.2:7946 failed: reset");
}

TEST(Exchange, StoresRequestDetails) {
    const wire::Security local;
    const Exchange message = Exchange::userMessage({3}, kPeer, "x", 9, base::Bytes{1, 2}, local);
    EXPECT_EQ(message.kind(), Exchange::Kind::UserMessage);
    EXPECT_EQ(message.commandId(), 9u);
    EXPECT_EQ(message.peerName(), "x");
    EXPECT_EQ(message.message().size(), 2u);
    const Exchange ping = Exchange::tcpPing({5}, kPeer, 77, {1}, local);
    EXPECT_EQ(ping.seqNo(), 77u);
    EXPECT_TRUE(Exchange::inbound({2}, kPeer, local).isOpened());
}

}  // namespace
}  // namespace swimscope::swim
