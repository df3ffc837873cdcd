#pragma once

#include <memory>
#include <variant>
#include <vector>

#include "engine/apps/app_protocol.h"
#include "engine/io/state_machine.h"
#include "engine/swim/node.h"

namespace swimscope::apps {

/// A node together with the dialect it speaks, as one machine: the node's events are shown to the
/// dialect, what the dialect wants is done on the node, and both yield one ordered stream of
/// events.
class AppNode final : public io::StateMachine {
public:
    using AnyEvent = std::variant<swim::Event, AppEvent>;

    /// Sets the spoken delegate version in `options` to the dialect's.
    AppNode(swim::Options options, wire::Security security, std::unique_ptr<AppProtocol> protocol,
            std::uint64_t seed);
    ~AppNode() override;

    void start(base::Instant now);
    /// Ids start at 1: 0 is the dialect's, whose outcomes are not told. A swim::Leave first lets
    /// the dialect say goodbye; a second one meanwhile fails.
    void command(base::Instant now, swim::CommandId id, swim::Command command);
    void takeEvents(std::vector<AnyEvent>& out);

    swim::Node& node();
    const swim::Node& node() const;
    AppProtocol& protocol();
    const AppProtocol& protocol() const;

    /// As swim::Node::injectGossip.
    void injectGossip(base::Instant now, const base::Endpoint& from, wire::MessageType type,
                      base::BytesView body);
    void datagram(base::Instant now, const base::Endpoint& from, base::BytesView bytes) override;
    void datagramFailed(base::Instant now, const base::Endpoint& to,
                        const io::NetworkError& error) override;
    void streamOpened(base::Instant now, io::ExchangeId id) override;
    void streamAccepted(base::Instant now, io::ExchangeId id, const base::Endpoint& from) override;
    void streamData(base::Instant now, io::ExchangeId id, base::BytesView bytes) override;
    void streamEnded(base::Instant now, io::ExchangeId id) override;
    void streamFailed(base::Instant now, io::ExchangeId id, const io::NetworkError& error) override;
    void resolved(base::Instant now, io::ResolveId id, std::span<const base::Endpoint> addresses,
                  const base::LocalizedText& reason) override;
    void expire(base::Instant now) override;
    std::optional<base::Instant> deadline() const override;
    void takeActions(std::vector<io::Action>& out) override;

private:
    /// Shows the node's news to the dialect and does what it wants, until nothing is new.
    void drainEvents(base::Instant now);
    void apply(base::Instant now, AppOutput& outbox);

    std::unique_ptr<AppProtocol> m_protocol;
    swim::Node m_node;
    std::vector<AnyEvent> m_events;
    std::vector<swim::Event> m_nodeEvents;
    std::optional<swim::CommandId> m_pendingLeave;
    swim::Leave m_leave;
};

}  // namespace swimscope::apps
