#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <utility>
#include <variant>
#include <vector>

#include "engine/common/base/bytes.h"
#include "engine/monitor/poller/poller.h"
#include "engine/node/wire/message_codec.h"
#include "engine/node/wire/packet_codec.h"
#include "engine/node/wire/stream_codec.h"

namespace swimscope::test {

using namespace std::chrono_literals;

/// A scripted peer's response to the bytes received on a stream so far.
struct StreamResponse {
    base::Bytes bytes;
    bool close = false;
    /// If not empty, the connection is reset with this error text.
    std::string reset;
};

/// Runs a poller against one scripted peer in virtual time.
class ScriptedPeer {
public:
    static constexpr base::Duration kRoundTrip = 2ms;

    explicit ScriptedPeer(poller::PollerOptions options = {}, wire::Security security = {})
        : poller(std::move(options), std::move(security), /*seed=*/1) {}

    /// Returns the error text for a connection attempt. An empty string accepts the connection. The
    /// special value "silence" leaves the attempt unanswered.
    std::function<std::string(const base::Endpoint&)> dial = [](const auto&) { return ""; };
    std::function<StreamResponse(const base::Bytes& request)> stream = [](const auto&) {
        return StreamResponse{};
    };
    /// Returns the packets that the peer sends back immediately.
    std::function<std::vector<base::Bytes>(const base::Endpoint& to, const base::Bytes&)> datagram =
        [](const auto&, const auto&) { return std::vector<base::Bytes>{}; };
    std::map<std::string, std::vector<base::Endpoint>> names;
    /// Failure category reported when dialing fails.
    io::Failure dialFailure = io::Failure::Refused;
    /// If set, sending any packet fails with this error.
    std::optional<io::NetworkError> datagramError;

    /// Number of streams opened so far, and the address of the last one.
    std::size_t streams = 0;
    base::Endpoint lastDialed;

    poller::Poller poller;
    base::Instant now{1h};
    std::vector<poller::PollerEvent> events;
    /// All data that the poller has written to streams.
    std::vector<base::Bytes> written;

    void command(poller::PollerCommandId id, poller::PollerCommand command) {
        poller.submitCommand(now, id, std::move(command));
        drain();
    }
    /// Runs until no timer is pending or `timeout` has elapsed.
    void run(base::Duration timeout = 60s) {
        const base::Instant end = now + timeout;
        for (auto due = poller.deadline(); due && *due <= end; due = poller.deadline()) {
            now = std::max(now, *due);
            poller.expire(now);
            drain();
        }
    }
    /// Runs an endpoint check and returns its result.
    std::shared_ptr<const poller::EndpointCheckResult> checkEndpoint(std::string at,
                                                                     std::string name = {},
                                                                     bool checkInbound = false) {
        command(1, poller::CheckEndpoint{std::move(at), std::move(name), checkInbound});
        run();
        return checkResult();
    }
    std::shared_ptr<const poller::EndpointCheckResult> checkResult() const {
        for (const poller::PollerEvent& event : events) {
            if (const auto* found = std::get_if<poller::EndpointChecked>(&event)) {
                return found->result;
            }
        }
        return nullptr;
    }

private:
    void drain() {
        std::vector<io::Action> actions;
        for (poller.takeActions(actions); !actions.empty(); poller.takeActions(actions)) {
            now += kRoundTrip;
            for (const io::Action& action : actions) {
                std::visit([this](const auto& item) { perform(item); }, action);
            }
        }
        std::vector<poller::PollerEvent> newEvents;
        poller.takeEvents(newEvents);
        for (poller::PollerEvent& event : newEvents) {
            events.push_back(std::move(event));
        }
    }
    void perform(const io::OpenStream& open) {
        ++streams;
        lastDialed = open.to;
        const std::string reason = dial(open.to);
        if (reason == "silence") {
            return;
        }
        if (!reason.empty()) {
            poller.streamFailed(now, open.id, {dialFailure, base::verbatim(reason)});
            return;
        }
        m_received[open.id];
        poller.streamOpened(now, open.id);
    }
    void perform(const io::SendOnStream& send) {
        written.push_back(send.bytes);
        const auto found = m_received.find(send.id);
        if (found == m_received.end()) {
            return;
        }
        found->second.insert(found->second.end(), send.bytes.begin(), send.bytes.end());
        const StreamResponse answer = stream(found->second);
        if (!answer.bytes.empty()) {
            poller.streamData(now, send.id, answer.bytes);
        }
        if (answer.close || !answer.reset.empty()) {
            m_received.erase(send.id);
        }
        if (!answer.reset.empty()) {
            poller.streamFailed(now, send.id, {io::Failure::Reset, base::verbatim(answer.reset)});
        } else if (answer.close) {
            poller.streamEnded(now, send.id);
        }
    }
    void perform(const io::CloseStream& close) { m_received.erase(close.id); }
    void perform(const io::SendDatagram& send) {
        if (datagramError) {
            return poller.datagramFailed(now, send.to, *datagramError);
        }
        for (const base::Bytes& bytes : datagram(send.to, send.bytes)) {
            poller.datagram(now, send.to, bytes);
        }
    }
    void perform(const io::Resolve& resolve) {
        const auto found = names.find(resolve.host);
        if (found == names.end()) {
            poller.resolved(now, resolve.id, {}, base::verbatim("host not found"));
        } else {
            poller.resolved(now, resolve.id, found->second, {});
        }
    }

    std::map<io::ExchangeId, base::Bytes> m_received;
};

/// Stateless fake of a member that responds to pings and push/pulls, for endpoint checks.
struct FakeMember {
    struct Entry {
        std::string name;
        std::string address = "10.0.0.1:7946";
        wire::NodeState state = wire::NodeState::Alive;
        base::Bytes versions = {1, 5, 2, 0, 0, 0};
        std::uint32_t incarnation = 1;
    };
    std::string name = "a";
    std::vector<Entry> table = {{"a"}};
    wire::Security security;
    bool udp = true;
    bool answersEmptyNames = true;
    bool refusesPushPulls = false;
    /// True if this member's pings reach the poller.
    bool canReachPoller = true;

    StreamResponse stream(const base::Bytes& request) const {
        wire::StreamDecoder decoder(security, wire::StreamDecoder::Role::Acceptor);
        switch (decoder.feed(request)) {
            case wire::StreamDecoder::Progress::NeedMore:
                return {};
            case wire::StreamDecoder::Progress::Failed:
                return errorResponse(decoder);
            case wire::StreamDecoder::Progress::Done:
                break;
        }
        if (const auto* ping = std::get_if<wire::Ping>(&decoder.message())) {
            return {acceptsName(ping->node) ? sealMessage(wire::encoded(wire::Ack{ping->seqNo, {}}))
                                            : base::Bytes{},
                    true,
                    {}};
        }
        return {refusesPushPulls ? base::Bytes{} : sealMessage(encodeState()), true, {}};
    }
    std::vector<base::Bytes> datagram(const base::Bytes& bytes) const {
        struct Sink final : wire::PacketSink {
            std::optional<wire::Ping> ping;
            std::string node;
            std::string indirectTarget;
            void onMessage(wire::MessageType type, base::BytesView body) override {
                wire::Scratch scratch;
                if (type == wire::MessageType::Ping) {
                    const auto read = wire::decodePing(body, scratch);
                    node = read ? std::string(read->node) : "";
                    ping = *read;
                } else if (type == wire::MessageType::IndirectPing) {
                    // The body may not be an indirect ping at all. Encrypted packets start with
                    // version byte 1, which is also the type byte of an indirect ping.
                    const auto read = wire::decodeIndirectPing(body, scratch);
                    indirectTarget = read ? std::string(read->node) : "";
                }
            }
            void onPacketFault(wire::PacketFault, const base::LocalizedText&,
                               base::BytesView) override {}
        } sink;
        wire::PacketDecoder decoder;
        decoder.decode(bytes, security, sink);
        wire::Ping ping;
        ping.node = sink.indirectTarget;
        const bool pings = !sink.indirectTarget.empty() && canReachPoller;
        if (!udp || (!pings && (!sink.ping || !acceptsName(sink.node)))) {
            return {};
        }
        const base::Bytes reply =
            pings ? wire::encoded(ping) : wire::encoded(wire::Ack{sink.ping->seqNo, {}});
        const base::BytesView view = reply;
        return {wire::encodePacket(std::span(&view, 1), security, {.compress = false})};
    }
    void attachTo(ScriptedPeer& peer) const {
        peer.stream = [this](const base::Bytes& request) { return stream(request); };
        peer.datagram = [this](const auto&, const base::Bytes& bytes) { return datagram(bytes); };
    }

    base::Bytes encodeState() const {
        std::vector<base::Endpoint> addresses;
        addresses.reserve(table.size());
        std::vector<wire::PushNodeState> nodes;
        for (const Entry& entry : table) {
            addresses.push_back(*base::Endpoint::parse(entry.address));
            wire::PushNodeState node;
            node.name = entry.name;
            node.addr = addresses.back().ip.bytes();
            node.port = addresses.back().port;
            node.incarnation = entry.incarnation;
            node.state = static_cast<std::int64_t>(entry.state);
            node.vsn = entry.versions;
            nodes.push_back(node);
        }
        return wire::encodePushPull(/*join=*/false, nodes, {});
    }
    base::Bytes sealMessage(base::BytesView message) const {
        return wire::encodeStream(message, security, /*compress=*/false, {});
    }

private:
    bool acceptsName(std::string_view node) const {
        return node == name || (node.empty() && answersEmptyNames);
    }
    StreamResponse errorResponse(const wire::StreamDecoder& decoder) const {
        if (!decoder.needsErrResponse()) {
            return {{}, true, {}};
        }
        return {sealMessage(wire::encoded(wire::Err{decoder.faultReason()})), true, {}};
    }
};

}  // namespace swimscope::test
