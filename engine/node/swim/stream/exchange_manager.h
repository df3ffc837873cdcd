#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <string_view>

#include "engine/node/swim/node_core.h"
#include "engine/node/swim/stream/deferred_messages.h"
#include "engine/node/swim/stream/exchange.h"
#include "engine/node/swim/stream/state_exchange.h"

namespace swimscope::swim {

/// Receives the results of outbound streams that other node components requested.
class ExchangeListener {
public:
    virtual void onPingAcked(std::uint32_t seqNo) = 0;
    virtual void onJoinSucceeded(std::uint64_t join, std::size_t nodes) = 0;
    virtual void onJoinFailed(std::uint64_t join, base::Error reason) = 0;

protected:
    ~ExchangeListener() = default;
};

/// Manages a node's inbound and outbound streams, each of which carries one request and its
/// response (protocol.md 2.4). Limits the number and memory of inbound streams.
class ExchangeManager {
public:
    ExchangeManager(NodeCore& core, StateExchange& state, ExchangeListener& listener)
        : m_core(core), m_state(state), m_listener(listener) {}

    /// Starts a push/pull. `join` is the ID of the join that it belongs to, or 0 for a periodic
    /// one. See Join::allowsMerge for the last parameter.
    io::ExchangeId pushPull(const base::Endpoint& to, std::uint64_t join, std::string_view node,
                            bool allowsMerge = false);
    io::ExchangeId ping(const base::Endpoint& to, std::uint32_t seqNo, std::string_view node,
                        base::Bytes request, base::Duration timeout);
    void sendMessage(const base::Endpoint& to, const std::string& node, CommandId command,
                     const ReliableMessage& message);

    void handleAccepted(io::ExchangeId id, const base::Endpoint& from);
    void handleOpened(io::ExchangeId id);
    void handleData(io::ExchangeId id, base::BytesView bytes);
    void handlePayload(io::ExchangeId id, const io::PayloadRef& payload);
    /// The timeout of an inbound stream excludes the driver's pauses. It continues instead of
    /// restarting, so that a slow sender gains no time from them.
    void suspendTimeout(io::ExchangeId id);
    void handleStreamEnded(io::ExchangeId id);
    void handleNetworkError(io::ExchangeId id, const io::NetworkError& error);
    void handleTimeout(io::ExchangeId id);
    /// Removes the exchange and closes its stream. Does nothing if it is already closed.
    void close(io::ExchangeId id);
    bool isOpen(io::ExchangeId id) const { return m_exchanges.contains(id); }

    /// See Node::setMessagesPaused() and Node::canAcceptStream().
    void setMessagesPaused(bool isPaused);
    bool canAcceptStream() const { return !m_deferred.isFull(); }
    void deliverDeferred();

private:
    io::ExchangeId nextId() { return {m_lastId += 2}; }
    Exchange* find(io::ExchangeId id);
    void open(Exchange exchange, base::Duration timeout);
    void sendBytes(io::ExchangeId id, base::Bytes bytes);
    void encodeAndSend(const Exchange& exchange, base::BytesView message);
    void writeState(const Exchange& exchange, bool join);
    void sendTable(io::ExchangeId id, bool join);
    void remove(io::ExchangeId id);
    void resumeTimeout(Exchange& exchange);

    void handleDecodeProgress(Exchange& exchange, wire::StreamDecoder::Progress progress);
    /// Counts an inbound stream once it is identified as a push/pull. Returns false if the limit is
    /// reached.
    bool admitPushPull(Exchange& exchange);
    void handleRequest(Exchange& exchange);
    void handleResponse(Exchange& exchange);
    void handlePushPullReply(Exchange& exchange, const wire::PushPull& reply);
    /// mergeRequest() merges the remote state of an inbound push/pull, and mergeResponse() that of
    /// an outbound one. `State` is a type that StateExchange::merge() accepts.
    template <typename State>
    void mergeRequest(Exchange& exchange, const State& remote, bool join, const PushPullSize& size);
    template <typename State>
    void mergeResponse(Exchange& exchange, const State& remote, const PushPullSize& size);
    void handleDecodeFailure(Exchange& exchange);
    /// Reports an outbound exchange that ended without a usable response.
    void failOutbound(Exchange& exchange, base::ErrorCode code, const base::LocalizedText& reason);

    NodeCore& m_core;
    StateExchange& m_state;
    ExchangeListener& m_listener;
    std::map<io::ExchangeId, Exchange> m_exchanges;
    std::uint64_t m_lastId = static_cast<std::uint64_t>(-1);
    std::size_t m_inbound = 0;
    std::size_t m_inboundBytes = 0;
    std::size_t m_inboundPushPulls = 0;
    bool m_areMessagesPaused = false;
    DeferredMessages m_deferred;
    /// Start of the pause of each inbound stream that the driver does not read.
    std::map<io::ExchangeId, base::Instant> m_pausedAt;
};

}  // namespace swimscope::swim
