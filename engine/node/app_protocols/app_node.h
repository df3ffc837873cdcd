#pragma once

#include <memory>
#include <variant>
#include <vector>

#include "engine/common/io/state_machine.h"
#include "engine/node/app_protocols/app_protocol.h"
#include "engine/node/swim/node.h"

namespace swimscope::app_protocols {

/// Combines a node and its application protocol into one state machine. Passes node events to the
/// protocol, runs the protocol's commands on the node, and merges the events of both into one
/// ordered stream.
class AppNode final : public io::StateMachine {
public:
    /// A user message as it arrived. The bytes can contain gossip keys and must not be displayed.
    struct RawMessage {
        swim::MessageReceived received;
        /// The events that the protocol has decoded. Empty for a duplicate that it discards.
        std::vector<AppEvent> decoded;
    };
    using AnyEvent = std::variant<swim::Event, AppEvent, RawMessage>;

    /// Overrides the current delegate version in `options` with the protocol's version.
    AppNode(swim::Options options, wire::Security security, std::unique_ptr<AppProtocol> protocol,
            std::uint64_t seed);
    ~AppNode() override;

    void start(base::Instant now);
    /// Submits a command. IDs start at 1; ID 0 is reserved for the protocol's own commands, whose
    /// results are not emitted. For swim::Leave, the protocol's leave sequence runs first, and a
    /// second leave during that time fails.
    void submitCommand(base::Instant now, swim::CommandId id, swim::Command command);
    void takeEvents(std::vector<AnyEvent>& out);
    /// Emits a RawMessage for every user message, in place of the decoded events.
    void enableRawMessages() { m_emitsRawMessages = true; }

    swim::Node& node();
    const swim::Node& node() const;
    AppProtocol& protocol();
    const AppProtocol& protocol() const;

    /// Passes the local node a gossip message that did not arrive on its own socket. For example,
    /// Swimscope's poller pings members separately from the node, and their acks can carry
    /// piggybacked gossip.
    void injectGossip(base::Instant now, const base::Endpoint& from, wire::MessageType type,
                      base::BytesView body);
    void datagram(base::Instant now, const base::Endpoint& from, base::BytesView bytes) override;
    void datagramFailed(base::Instant now, const base::Endpoint& to,
                        const io::NetworkError& error) override;
    void streamOpened(base::Instant now, io::ExchangeId id) override;
    void streamAccepted(base::Instant now, io::ExchangeId id, const base::Endpoint& from) override;
    void streamData(base::Instant now, io::ExchangeId id, base::BytesView bytes) override;
    void streamPaused(base::Instant now, io::ExchangeId id) override;
    void streamEnded(base::Instant now, io::ExchangeId id) override;
    void streamFailed(base::Instant now, io::ExchangeId id, const io::NetworkError& error) override;
    void resolved(base::Instant now, io::ResolveId id, std::span<const base::Endpoint> addresses,
                  const base::LocalizedText& reason) override;
    void expire(base::Instant now) override;
    std::optional<base::Instant> deadline() const override;
    void takeActions(std::vector<io::Action>& out) override;

private:
    /// Passes node events to the protocol and runs the resulting commands until no events remain.
    void drainEvents(base::Instant now);
    void applyOutput(base::Instant now, AppOutput& outbox);

    std::unique_ptr<AppProtocol> m_protocol;
    swim::Node m_node;
    std::vector<AnyEvent> m_events;
    std::vector<swim::Event> m_nodeEvents;
    std::optional<swim::CommandId> m_pendingLeave;
    swim::Leave m_leave;
    bool m_emitsRawMessages = false;
};

}  // namespace swimscope::app_protocols
