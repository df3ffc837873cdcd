#include <string>
#include <vector>

#include <gtest/gtest.h>

#include "engine/swim/limits.h"
#include "engine/wire/message_codec.h"
#include "engine/wire/stream_codec.h"
#include "tests/engine/swim/test_cluster.h"

namespace swimscope::swim {
namespace {

std::vector<std::string> listRejections(const Host& host) {
    std::vector<std::string> reasons;
    for (const PeerInputRejected& rejection : host.all<PeerInputRejected>()) {
        reasons.push_back(rejection.reason.text());
    }
    return reasons;
}

TEST(HostileInput, RowWithAnInvalidAddressDoesNotDiscardTheOtherRows) {
    TestCluster single(1);
    const base::Bytes versions{1, 5, 2, 0, 0, 0};
    const base::Bytes longAddress(17, 1);
    const std::vector<wire::PushNodeState> rows{
        {"broken", longAddress, 7001, {}, 1, 0, versions},
        {"sound", kExternalAddress.ip.bytes(), 7002, {}, 1, 0, versions}};
    single.network.exchange(single.a(), kExternalAddress, wire::encodePushPull(false, rows, {}));
    EXPECT_EQ(listRejections(single.a()),
              std::vector<std::string>{"node \"broken\" has an invalid address length (17 bytes)"});
    EXPECT_EQ(single.a().stateOf("broken"), std::nullopt);
    EXPECT_EQ(single.a().stateOf("sound"), State::Alive);
}

TEST(HostileInput, AliveWithoutVersionsDoesNotBypassTheVeto) {
    HostConfig config;
    config.options.vetoAlive = [](const PeerInfo&) { return std::optional<std::string>(); };
    TestCluster single(1, config);
    single.network.inject(
        single.a(), kExternalAddress,
        wire::encoded(wire::Alive{1, "x", kExternalAddress.ip.bytes(), 7001, {}, {}}));
    EXPECT_EQ(listRejections(single.a()),
              std::vector<std::string>{"node \"x\" rejected: missing protocol versions"});
    EXPECT_EQ(single.a().stateOf("x"), std::nullopt);
}

TEST(HostileInput, RelayedPingsAreBoundedAndExpire) {
    TestCluster single(1);
    const auto requestRelay = [&single](std::uint32_t seqNo) {
        wire::IndirectPing request;
        request.seqNo = seqNo;
        request.target = kExternalAddress.ip.bytes();
        request.port = 7001;
        request.node = "silent";
        single.network.inject(single.a(), kExternalAddress, wire::encoded(request));
    };
    for (std::uint32_t seqNo = 1; seqNo <= kMaxRelays + 1; ++seqNo) {
        requestRelay(seqNo);
    }
    const std::vector<std::string> expected{"indirect ping dropped: too many pending requests"};
    EXPECT_EQ(listRejections(single.a()), expected);
    single.network.run(15s);
    requestRelay(1);
    EXPECT_EQ(listRejections(single.a()), expected);
}

TEST(HostileInput, SendToAMemberWithoutAnAddressFails) {
    TestCluster single(1);
    const base::Bytes versions{1, 5, 2, 0, 0, 0};
    single.network.inject(single.a(), kExternalAddress,
                          wire::encoded(wire::Alive{1, "nowhere", {}, 7001, {}, versions}));
    ASSERT_EQ(single.a().stateOf("nowhere"), State::Alive);
    const CommandId id = single.network.submit(single.a(), SendReliable{"nowhere", base::Bytes{1}});
    EXPECT_EQ(single.await(single.a(), id).value().cause.code, base::ErrorCode::Unreachable);
}

}  // namespace
}  // namespace swimscope::swim
