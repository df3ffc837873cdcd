#include "engine/monitor/session/remote/message.h"

#include <limits>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "engine/monitor/session/remote/message_codec.h"
#include "tests/support/random_settings.h"
#include "tests/support/random_values.h"

namespace swimscope::session::remote {
namespace {

using namespace std::chrono_literals;

template <typename Type>
Type transmit(const Type& message) {
    return std::get<Type>(*decodeFrame(encodeFrame(message)));
}

template <typename Command>
Command transmitCommand(const Command& command) {
    return std::get<Command>(transmit(CommandRequest{1, command}).command);
}

/// Returns a default value of each alternative.
template <typename Variant>
std::vector<Variant> listAlternatives() {
    return []<typename... Types>(const std::variant<Types...>&) {
        return std::vector<Variant>{Types{}...};
    }(Variant());
}

TEST(StreamParser, ReassemblesMessagesAndEnforcesLimit) {
    const std::string bytes =
        encodeMessage(CommandRequest{7, poller::PollerCommand(poller::FetchMembers{"a:1"})});
    StreamParser parser;
    for (const char byte : bytes) {
        EXPECT_FALSE(*parser.takeMessage());
        parser.feed({&byte, 1});
    }
    const auto request = std::get<CommandRequest>(**parser.takeMessage());
    EXPECT_EQ(request.id, 7U);
    EXPECT_EQ(
        std::get<poller::FetchMembers>(std::get<poller::PollerCommand>(request.command)).address,
        "a:1");

    StreamParser limited(8);
    limited.feed(bytes.substr(0, 4));
    EXPECT_FALSE(limited.takeMessage());
}

TEST(RemoteMessage, KeepsTheTypeOfEveryMessageAndCommand) {
    for (const Message& message : listAlternatives<Message>()) {
        const auto decoded = decodeFrame(encodeFrame(message));
        ASSERT_TRUE(decoded) << message.index();
        EXPECT_EQ(decoded->index(), message.index());
    }
    for (const SessionCommand& command : listAlternatives<SessionCommand>()) {
        if (!std::holds_alternative<CaptureCommand>(command) &&
            !std::holds_alternative<SetFaultCommand>(command)) {
            EXPECT_EQ(transmit(CommandRequest{1, command}).command.index(), command.index());
        }
    }
}

TEST(RemoteMessage, KeepsValues) {
    const base::Endpoint address{base::IpAddress::v4(10, 0, 0, 1), 7946};
    const SessionState state{.mode = AccessMode::Join,
                             .seeds = {"a:1", "not UTF-8: \xff"},
                             .keys = {base::Bytes(16, 1)},
                             .verifyIncoming = false,
                             .verifyOutgoing = false,
                             .tags = {{"a=b", "c"}},
                             .meta = base::Bytes(),
                             .ackPayload = base::Bytes{0, 255},
                             .acceptedRisks = {events::JoinRisk::Kind::InboundUdp},
                             .acceptedFields = {"role"},
                             .pollInterval = 1500ms,
                             .rateLimit = 20'000,
                             .allowAnySubnet = true,
                             .alwaysPing = true,
                             .isPollingPaused = true,
                             .peers = {"10.0.0.2:7946"}};
    EXPECT_EQ(transmit(StateReport{state}).state, state);
    EXPECT_EQ(transmit(StateReport{}).state, SessionState());

    const diagnosis::PodsListed pods{
        {{"app-0", address, true}}, base::verbatim("timeout"), "app-0"};
    EXPECT_EQ(transmit(pods), pods);
    diagnosis::HistoryRestored history;
    history.members.emplace_back().name = "n1";
    history.members.back().since = base::fromUnixMilliseconds(1'700'000'000'123);
    EXPECT_EQ(transmit(history), history);
    EXPECT_EQ(transmit(Refusal{protocolError().text.phrase()}).reason,
              protocolError().text.phrase());

    const SendCommand send{"n1",   base::Bytes(kMaxStructuredBytes + 1, 7), "a/b", false, true, 3,
                           address};
    const SendCommand sent = transmitCommand(send);
    EXPECT_TRUE(std::tie(sent.node, sent.payload, sent.contentType, sent.reliable, sent.envelope,
                         sent.group, sent.address) ==
                std::tie(send.node, send.payload, send.contentType, send.reliable, send.envelope,
                         send.group, send.address));
    const SetPollingCommand polling = transmitCommand(SetPollingCommand{.paused = false});
    EXPECT_EQ(polling.paused, false);
    EXPECT_FALSE(polling.interval);
}

template <typename Type>
void expectTransmitted(const Type& message) {
    EXPECT_EQ(test::dumpFields(transmit(message)), test::dumpFields(message));
}

TEST(RemoteMessage, RoundTripsEveryFieldWithRandomValues) {
    for (std::uint64_t seed = 1; seed <= 20; ++seed) {
        SCOPED_TRACE("seed " + std::to_string(seed));
        test::ValueGenerator values(seed);
        values.makeAlternatives<SessionCommand>([&]<typename Command>(Command command) {
            using RemotePollerCommand =
                std::variant<poller::FetchMembers, poller::PollCluster, poller::SampleGossip,
                             poller::CheckEndpoint, poller::StopPolling>;
            constexpr bool isLocal = std::is_same_v<Command, CaptureCommand> ||
                                     std::is_same_v<Command, SetFaultCommand> ||
                                     std::is_convertible_v<Command, poller::PollerCommand>;
            if constexpr (std::is_convertible_v<Command, RemotePollerCommand> || !isLocal) {
                expectTransmitted(CommandRequest{values.make<swim::CommandId>(), command});
            }
        });
        expectTransmitted(values.make<StateReport>());
        expectTransmitted(values.make<HistoryChunk>());
        expectTransmitted(values.make<EntryBlock>());
        expectTransmitted(values.make<KeyList>());
        expectTransmitted(values.make<CaptureRequest>());
        expectTransmitted(values.make<Refusal>());
        auto attach = values.make<AttachRequest>();
        attach.settings.via.clear();
        expectTransmitted(attach);
        auto batch = values.make<capture::PacketBatch>();
        for (capture::Packet& packet : batch.packets) {
            // The client numbers the packets.
            packet.number = 0;
        }
        expectTransmitted(batch);
    }
}

TEST(RemoteMessage, RoundTripsRandomSettings) {
    for (std::uint64_t seed = 1; seed <= 300 && !HasFailure(); ++seed) {
        SCOPED_TRACE("seed " + std::to_string(seed));
        base::Random random(seed);
        StartRequest start;
        start.settings.source = ViaSource{};
        test::randomizeSettings(start.settings, SettingRoute::Remote, random);
        const auto decoded = decodeFrame(encodeFrame(start));
        ASSERT_TRUE(decoded) << decoded.error();
        start.settings.source = DirectSource{};
        EXPECT_TRUE(std::get<StartRequest>(*decoded).settings == start.settings);
    }
}

TEST(RemoteMessage, HasFixedEncoding) {
    const CommandRequest request{7, SetPollingCommand{.interval = 1s}};
    EXPECT_EQ(base::toHex(base::asBytes(encodeMessage(request))),
              "0000000f0a0d220b08079201061080a8d6b907")
        << "Increase kProtocolVersion";
}

TEST(RemoteMessage, RejectsInvalidValues) {
    const auto isAccepted = [](const SessionCommand& command) {
        return static_cast<bool>(decodeFrame(encodeFrame(CommandRequest{1, command})));
    };
    EXPECT_FALSE(isAccepted(SetModeCommand{static_cast<AccessMode>(3)}));
    EXPECT_FALSE(isAccepted(poller::SampleGossip{std::numeric_limits<double>::quiet_NaN()}));
    EXPECT_FALSE(isAccepted(JoinCommand{{std::string(kMaxStructuredBytes, 'a')}}));
    EXPECT_FALSE(decodeFrame("")) << "no type";
    EXPECT_FALSE(decodeFrame("\x0a\x7f")) << "truncated";
    StartRequest start;
    start.settings.rateLimit = 1;
    EXPECT_FALSE(decodeFrame(encodeFrame(start)));
}

TEST(StreamVersion, OnlyServiceMayHaveAnotherRelease) {
    const std::string own = streamVersion();
    const std::string otherRelease = "99" + own;
    EXPECT_TRUE(checkStreamVersion(own, /*requiresSameRelease=*/true));
    EXPECT_TRUE(checkStreamVersion(otherRelease, /*requiresSameRelease=*/false));
    EXPECT_THAT(checkStreamVersion(otherRelease, /*requiresSameRelease=*/true).error().english(),
                testing::HasSubstr("runs swimscope-node " + otherRelease));
    for (const std::string& version : {own + "0", std::string("0.2.0-5f3a9c01")}) {
        EXPECT_THAT(checkStreamVersion(version, /*requiresSameRelease=*/false).error().english(),
                    testing::HasSubstr("protocol differs"));
    }
}

}  // namespace
}  // namespace swimscope::session::remote
