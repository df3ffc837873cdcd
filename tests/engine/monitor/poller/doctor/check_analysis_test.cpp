#include "engine/monitor/poller/doctor/check_analysis.h"

#include <gtest/gtest.h>

#include "engine/monitor/poller/limits.h"

namespace swimscope::poller {
namespace {

using namespace std::chrono_literals;

RawCheckResponse raw(std::string_view hex,
                     RawCheckResponse::End end = RawCheckResponse::End::Closed) {
    RawCheckResponse response;
    response.end = end;
    base::fromHex(hex, response.head);
    response.received = response.head.size();
    return response;
}

CheckReply replyTo(const RawCheckResponse& response) {
    return classifyResponse(CheckRequest{}, response, nullptr).reply;
}

TEST(CheckAnalysis, ClassifiesEmptyResponses) {
    RawCheckResponse refused = raw("", RawCheckResponse::End::NotOpened);
    EXPECT_EQ(replyTo(refused), CheckReply::NotConnected);
    EXPECT_EQ(replyTo(raw("", RawCheckResponse::End::TimedOut)), CheckReply::Unresponsive);
    EXPECT_EQ(replyTo(raw("", RawCheckResponse::End::Closed)), CheckReply::Closed);
}

TEST(CheckAnalysis, DetectsProtocolFromFirstBytes) {
    EXPECT_EQ(replyTo(raw("485454502f312e30")), CheckReply::Http);
    EXPECT_EQ(replyTo(raw("000012040000000000")), CheckReply::Http2);
    EXPECT_EQ(replyTo(raw("15030100020228")), CheckReply::Tls);
    EXPECT_EQ(replyTo(raw("0a0000002d01aabb")), CheckReply::Encrypted);
    EXPECT_EQ(replyTo(raw("0a0000002d02aabb")), CheckReply::Garbage)
        << "unsupported encryption version";
    EXPECT_EQ(replyTo(raw("0affffffff01aabb")), CheckReply::Garbage)
        << "exceeds the TCP message size limit";
    EXPECT_EQ(replyTo(raw("2d45525220")), CheckReply::Text);
    EXPECT_EQ(replyTo(raw("0683a44a")), CheckReply::Truncated);
    EXPECT_EQ(replyTo(raw("ff00ff00")), CheckReply::Garbage);
}

TEST(CheckAnalysis, ReportsWrongKeyOnlyIfDecryptionFails) {
    RawCheckResponse block = raw("0a0000002d01aabb");
    block.hasKey = true;
    EXPECT_EQ(replyTo(block), CheckReply::Truncated);
    block.fault = wire::StreamFault::Undecryptable;
    EXPECT_EQ(replyTo(block), CheckReply::WrongKey);
}

TEST(CheckAnalysis, LimitsEvidenceSize) {
    const RawCheckResponse large = raw(std::string(4000, 'f'));
    const CheckResponse response = classifyResponse(CheckRequest{}, large, nullptr);
    EXPECT_EQ(response.bytes.size(), kMaxEvidence);
    EXPECT_EQ(response.received, 2000u);
}

EndpointCheckResult makeCheckResult(
    std::initializer_list<std::pair<CheckKind, CheckReply>> responses) {
    EndpointCheckResult result;
    for (const auto& [kind, reply] : responses) {
        CheckResponse response;
        response.request.kind = kind;
        response.reply = reply;
        result.responses.push_back(response);
    }
    return result;
}

std::optional<CheckKind> nextCheckKind(const EndpointCheckResult& result) {
    const auto next = nextCheckRequest(result);
    return next ? std::optional(next->kind) : std::nullopt;
}

void reply(EndpointCheckResult& result, CheckRequest request, CheckReply reply) {
    CheckResponse response;
    response.request = std::move(request);
    response.reply = reply;
    result.responses.push_back(response);
}

TEST(CheckAnalysis, TriesAllFallbacksAfterClose) {
    EndpointCheckResult result = makeCheckResult({});
    EXPECT_EQ(nextCheckKind(result), CheckKind::AsConfigured);
    result = makeCheckResult({{CheckKind::AsConfigured, CheckReply::Closed}});
    result.label = "eu";
    for (const CheckKind expected :
         {CheckKind::Ping, CheckKind::Unlabeled, CheckKind::PartialLabel, CheckKind::Dskit,
          CheckKind::TlsHello, CheckKind::DskitUnlabeled, CheckKind::DskitPartialLabel}) {
        EXPECT_EQ(nextCheckKind(result), expected);
        reply(result, {expected}, CheckReply::Closed);
    }
    EXPECT_FALSE(nextCheckKind(result));
}

TEST(CheckAnalysis, SkipsLabelAndTlsChecksAfterUdpAck) {
    for (const CheckReply first : {CheckReply::Closed, CheckReply::Unresponsive}) {
        EndpointCheckResult result = makeCheckResult({{CheckKind::AsConfigured, first}});
        result.unnamedPing.rtt = 1ms;
        EXPECT_EQ(nextCheckKind(result), CheckKind::Ping);
        reply(result, {CheckKind::Ping}, first);
        EXPECT_FALSE(nextCheckKind(result));
    }
}

TEST(CheckAnalysis, StopsAtFirstRecognizedResponse) {
    EndpointCheckResult result =
        makeCheckResult({{CheckKind::AsConfigured, CheckReply::Closed},
                         {CheckKind::Ping, CheckReply::Closed},
                         {CheckKind::PartialLabel, CheckReply::LabelRead}});
    EXPECT_FALSE(nextCheckKind(result));
}

TEST(CheckAnalysis, TriesEachConfiguredKey) {
    EndpointCheckResult result =
        makeCheckResult({{CheckKind::AsConfigured, CheckReply::KeyRefused}});
    result.keys = 3;
    EXPECT_EQ(nextCheckRequest(result), (CheckRequest{CheckKind::OtherKey, "", 1}));
    reply(result, *nextCheckRequest(result), CheckReply::KeyRefused);
    EXPECT_EQ(nextCheckRequest(result), (CheckRequest{CheckKind::OtherKey, "", 2}));
    reply(result, *nextCheckRequest(result), CheckReply::KeyRefused);
    EXPECT_FALSE(nextCheckRequest(result));
}

TEST(CheckAnalysis, UsesTcpPingOnlyIfUdpIsInconclusive) {
    EndpointCheckResult result =
        makeCheckResult({{CheckKind::AsConfigured, CheckReply::MemberList}});
    result.address = *base::Endpoint::parse("10.0.0.1:7946");
    result.namesAtAddress = {"a"};
    result.members = {{"a", result.address}};
    result.liveCount = 1;
    result.pingedName = "a";
    EXPECT_FALSE(nextCheckRequest(result)) << "the pings are still pending";
    result.pingsDone = true;
    EXPECT_EQ(nextCheckRequest(result), (CheckRequest{CheckKind::NamedPing, "a"}));
    result.namedPing.rtt = 1ms;
    EXPECT_FALSE(nextCheckRequest(result));
    EXPECT_EQ(lookUpName(result).name, "a");
}

/// The check must terminate regardless of how the server responds.
TEST(CheckAnalysis, AlwaysTerminates) {
    for (int kind = 0; kind <= static_cast<int>(CheckReply::Garbage); ++kind) {
        for (const bool here : {false, true}) {
            EndpointCheckResult result =
                makeCheckResult({{CheckKind::AsConfigured, CheckReply::MemberList}});
            result.address = *base::Endpoint::parse("10.0.0.1:7946");
            result.members = {{"a", result.address},
                              {"b", *base::Endpoint::parse("10.0.0.2:7946")}};
            result.liveCount = 2;
            result.namesAtAddress =
                here ? std::vector<std::string>{"a"} : std::vector<std::string>();
            result.pingsDone = true;
            std::size_t requests = 0;
            while (const auto next = nextCheckRequest(result)) {
                ASSERT_LT(++requests, 100u) << kind;
                reply(result, *next, static_cast<CheckReply>(kind));
            }
        }
    }
}

TEST(CheckAnalysis, DoesNotGuessNamesInLargeCluster) {
    EndpointCheckResult result =
        makeCheckResult({{CheckKind::AsConfigured, CheckReply::MemberList}});
    result.pingsDone = true;
    for (std::size_t i = 0; i <= kMaxNamesPinged; ++i) {
        result.members.push_back({"m" + std::to_string(i), {}});
    }
    result.address = *base::Endpoint::parse("10.0.0.1:7946");
    EXPECT_FALSE(nextCheckRequest(result));
}

TEST(CheckAnalysis, NeedsPingsWhenTcpIsInconclusive) {
    EXPECT_TRUE(
        needsPingResults(makeCheckResult({{CheckKind::AsConfigured, CheckReply::MemberList}})));
    EXPECT_TRUE(
        needsPingResults(makeCheckResult({{CheckKind::AsConfigured, CheckReply::Unresponsive}})));
    EndpointCheckResult refused =
        makeCheckResult({{CheckKind::AsConfigured, CheckReply::NotConnected}});
    refused.unnamedPing.sent = 1;
    EXPECT_TRUE(needsPingResults(refused));
    refused.unnamedPing.sent = 2;
    EXPECT_FALSE(needsPingResults(refused)) << "one lost ping is enough";
    EXPECT_FALSE(
        needsPingResults(makeCheckResult({{CheckKind::AsConfigured, CheckReply::Encrypted}})));
}

}  // namespace
}  // namespace swimscope::poller
