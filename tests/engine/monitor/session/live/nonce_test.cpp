#include <set>

#include <gtest/gtest.h>

#include "engine/monitor/poller/poller.h"
#include "engine/monitor/session/settings/settings.h"
#include "engine/node/swim/node.h"

namespace swimscope::session {
namespace {

wire::Security makeEncryptedSecurity() {
    return *makeSecurity({base::Bytes(16, 'k')}, "");
}

/// Completes the connections that `machine` has requested, and returns the bytes that it sends.
base::Bytes collectSentBytes(io::StateMachine& machine) {
    std::vector<io::Action> actions;
    machine.takeActions(actions);
    base::Bytes sent;
    for (const io::Action& action : actions) {
        base::Bytes bytes;
        if (const auto* open = std::get_if<io::OpenStream>(&action)) {
            machine.streamOpened({}, open->id);
            bytes = collectSentBytes(machine);
        } else if (const auto* data = std::get_if<io::SendOnStream>(&action)) {
            bytes = data->bytes;
        } else if (const auto* packet = std::get_if<io::SendDatagram>(&action)) {
            bytes = packet->bytes;
        }
        sent.insert(sent.end(), bytes.begin(), bytes.end());
    }
    return sent;
}

swim::Options makeNodeOptions(std::optional<wire::NonceSource> source) {
    swim::Options options = swim::Options::preset(swim::Timing::Lan);
    options.name = "node";
    options.advertise = {base::IpAddress::v4(10, 0, 0, 1), kDefaultPort};
    options.nonceSource = source.value_or(options.nonceSource);
    return options;
}

base::Bytes captureJoin(std::optional<wire::NonceSource> source) {
    swim::Delegate delegate;
    swim::Node node(makeNodeOptions(source), makeEncryptedSecurity(), delegate, /*seed=*/1);
    node.start({});
    node.submitCommand({}, 1, swim::Join{{"10.0.0.2"}});
    return collectSentBytes(node);
}

base::Bytes capturePoll(std::optional<wire::NonceSource> source) {
    poller::PollerOptions options;
    options.nonceSource = source.value_or(options.nonceSource);
    poller::Poller poller(options, makeEncryptedSecurity(), /*seed=*/1);
    poller.submitCommand({}, 1, poller::FetchMembers{"10.0.0.2"});
    return collectSentBytes(poller);
}

TEST(Nonces, DifferInEachPacketAndConnection) {
    const base::Endpoint peer{base::IpAddress::v4(10, 0, 0, 2), kDefaultPort};
    const swim::ReliableMessage message = swim::ReliableMessage::compress(base::asBytes("same"));
    for (const auto source : {wire::NonceSource::Secure, wire::NonceSource::Seeded}) {
        swim::Delegate delegate;
        swim::Node node(makeNodeOptions(source), makeEncryptedSecurity(), delegate, /*seed=*/1);
        node.start({});
        // Equal plaintexts give equal bytes only if they have the same nonce.
        std::set<base::Bytes> sent;
        for (swim::CommandId id = 1; id <= 100; id += 2) {
            node.submitCommand({}, id, swim::SendToAddress{peer, base::toBytes("same")});
            sent.insert(collectSentBytes(node));
            node.submitCommand({}, id + 1, swim::SendReliable{"peer", message, peer});
            sent.insert(collectSentBytes(node));
        }
        EXPECT_EQ(sent.size(), 100u);
    }
}

TEST(Nonces, DependOnTheSeedOnlyInASimulation) {
    for (const auto capture : {captureJoin, capturePoll}) {
        EXPECT_NE(capture(std::nullopt), capture(std::nullopt));
        EXPECT_EQ(capture(wire::NonceSource::Seeded), capture(wire::NonceSource::Seeded));
    }
}

}  // namespace
}  // namespace swimscope::session
