#include "engine/node/swim/stream/exchange_manager.h"

#include <algorithm>
#include <memory>
#include <utility>

#include "engine/common/base/format.h"
#include "engine/common/io/contact_policy.h"
#include "engine/node/swim/limits.h"
#include "engine/node/swim/reply_address.h"
#include "engine/node/wire/message_codec.h"

namespace swimscope::swim {

namespace {

/// Minimum connect timeout of a filtered push/pull, which allows one SYN retransmission.
constexpr base::Duration kFilteredConnectTimeout = std::chrono::seconds(2);

using Progress = wire::StreamDecoder::Progress;

PushPullSize measurePushPull(const Exchange& exchange, const wire::PushPull& state) {
    return {state.nodes.size(), state.userState.size(), exchange.decoder().bytesReceived()};
}

PushPullSize measurePushPull(const TableState& state) {
    return {state.table.size(), state.userState.size(), state.size()};
}

}  // namespace

io::ExchangeId ExchangeManager::pushPull(const base::Endpoint& to, std::uint64_t join,
                                         std::string_view node, bool allowsMerge) {
    const auto id = nextId();
    Exchange exchange = Exchange::pushPull(id, to, join, m_core.security).withPeerName(node);
    exchange.setFiltered(!allowsMerge && m_core.withholdsMemberList());
    base::Duration timeout = m_core.options.tcpTimeout;
    if (exchange.isFiltered()) {
        // A connection that stays pending could reach the next owner of a silent address.
        timeout = std::min(timeout, std::max(kFilteredConnectTimeout, m_core.options.probeTimeout));
    }
    open(std::move(exchange), timeout);
    return id;
}

io::ExchangeId ExchangeManager::ping(const base::Endpoint& to, std::uint32_t seqNo,
                                     std::string_view node, base::Bytes request,
                                     base::Duration timeout) {
    const auto id = nextId();
    open(Exchange::tcpPing(id, to, seqNo, std::move(request), m_core.security).withPeerName(node),
         timeout);
    return id;
}

void ExchangeManager::sendMessage(const base::Endpoint& to, const std::string& node,
                                  CommandId command, const ReliableMessage& message) {
    open(Exchange::userMessage(nextId(), to, node, command, message, m_core.security),
         m_core.options.tcpTimeout);
}

Exchange* ExchangeManager::find(io::ExchangeId id) {
    const auto found = m_exchanges.find(id);
    return found == m_exchanges.end() ? nullptr : &found->second;
}

void ExchangeManager::open(Exchange exchange, base::Duration timeout) {
    const auto id = exchange.id();
    if (m_core.canContact(exchange.peer())) {
        ++m_core.counters.streamsOut;
        m_core.actions.emplace_back(
            io::OpenStream{id, exchange.peer(), timeout, exchange.peerName()});
        // The driver enforces the dial timeout. This timer is only a safety net.
        m_core.timers.set({TimerKind::Exchange, id.value},
                          m_core.now + timeout + m_core.options.tcpTimeout);
    } else {
        // The caller does not expect a result yet, so handleTimeout() reports the refusal.
        m_core.timers.set({TimerKind::Exchange, id.value}, m_core.now);
    }
    exchange.setStartedAt(m_core.now);
    m_exchanges.emplace(id, std::move(exchange));
}

void ExchangeManager::sendBytes(io::ExchangeId id, base::Bytes bytes) {
    m_core.counters.streamBytesOut += bytes.size();
    m_core.actions.emplace_back(io::SendOnStream{id, std::move(bytes)});
}

void ExchangeManager::encodeAndSend(const Exchange& exchange, base::BytesView message) {
    sendBytes(exchange.id(), wire::encodeStream(message, m_core.security,
                                                m_core.options.enableCompression, m_core.nonces()));
}

void ExchangeManager::writeState(const Exchange& exchange, bool join) {
    base::Bytes bytes =
        wire::sealStream(m_state.encodeLocalState(join), m_core.security, m_core.nonces());
    m_core.counters.sizeLocal = bytes.size();
    sendBytes(exchange.id(), std::move(bytes));
}

void ExchangeManager::remove(io::ExchangeId id) {
    const auto found = m_exchanges.find(id);
    if (found == m_exchanges.end()) {
        return;
    }
    if (found->second.kind() == Exchange::Kind::Inbound) {
        --m_inbound;
        m_inboundBytes -= found->second.decoder().bytesReceived();
        if (found->second.isInboundPushPull()) {
            --m_inboundPushPulls;
        }
    }
    if (found->second.kind() == Exchange::Kind::PushPull) {
        m_core.counters.pushPullTimes.add(m_core.now - found->second.startedAt());
    }
    m_core.timers.cancel({TimerKind::Exchange, id.value});
    m_pausedAt.erase(id);
    m_exchanges.erase(found);
}

void ExchangeManager::suspendTimeout(io::ExchangeId id) {
    if (find(id) == nullptr) {
        return;
    }
    m_pausedAt.try_emplace(id, m_core.now);
    m_core.timers.cancel({TimerKind::Exchange, id.value});
}

void ExchangeManager::resumeTimeout(Exchange& exchange) {
    if (const auto pausedAt = m_pausedAt.extract(exchange.id())) {
        exchange.setStartedAt(exchange.startedAt() + (m_core.now - pausedAt.mapped()));
        m_core.timers.set({TimerKind::Exchange, exchange.id().value},
                          exchange.startedAt() + m_core.options.tcpTimeout);
    }
}

void ExchangeManager::close(io::ExchangeId id) {
    if (find(id) != nullptr) {
        remove(id);
        m_core.actions.emplace_back(io::CloseStream{id});
    }
}

void ExchangeManager::handleAccepted(io::ExchangeId id, const base::Endpoint& from) {
    ++m_core.counters.streamsIn;
    if (!m_core.started || m_inbound >= kMaxInboundStreams) {
        ++m_core.counters.streamFaults;
        m_core.actions.emplace_back(io::CloseStream{id});
        m_core.emitRejection(
            from, m_core.started
                      ? base::phrase("TCP connection closed: too many open connections")
                      : base::phrase("TCP connection closed: the node has not been started"));
    } else {
        ++m_inbound;
        Exchange exchange = Exchange::inbound(id, from, m_core.security);
        exchange.setStartedAt(m_core.now);
        m_exchanges.emplace(id, std::move(exchange));
        m_core.timers.set({TimerKind::Exchange, id.value}, m_core.now + m_core.options.tcpTimeout);
    }
}

void ExchangeManager::handleOpened(io::ExchangeId id) {
    Exchange* exchange = find(id);
    if (exchange == nullptr || exchange->isOpened()) {
        return;
    }
    exchange->setOpened();
    if (exchange->kind() == Exchange::Kind::TcpPing) {
        m_core.timers.cancel({TimerKind::Exchange, id.value});
    } else {
        m_core.timers.set({TimerKind::Exchange, id.value}, m_core.now + m_core.options.tcpTimeout);
    }
    if (!m_core.security.label.empty()) {
        sendBytes(id, wire::encodeLabelHeader(m_core.security));
    }
    if (exchange->kind() == Exchange::Kind::PushPull) {
        const bool join = exchange->joinId() != 0;
        if (exchange->isFiltered()) {
            encodeAndSend(*exchange, m_state.encodeOwnState(join));
        } else if (m_state.canExchangeTables()) {
            sendTable(id, join);
        } else {
            writeState(*exchange, join);
        }
        return;
    }
    if (exchange->kind() == Exchange::Kind::UserMessage) {
        sendBytes(id, wire::sealStream(exchange->message().encode(m_core.options.enableCompression),
                                       m_core.security, m_core.nonces()));
        return;
    }
    encodeAndSend(*exchange, exchange->request());
}

void ExchangeManager::handleData(io::ExchangeId id, base::BytesView bytes) {
    Exchange* exchange = find(id);
    if (exchange == nullptr) {
        return;
    }
    resumeTimeout(*exchange);
    exchange->setLastDataAt(m_core.now);
    m_core.counters.streamBytesIn += bytes.size();
    const std::size_t before = exchange->decoder().bytesReceived();
    const Progress progress = exchange->decoder().feed(bytes);
    if (exchange->kind() == Exchange::Kind::Inbound) {
        m_inboundBytes += exchange->decoder().bytesReceived() - before;
        if (m_inboundBytes + m_deferred.bytes() > kMaxInboundBytes &&
            progress == Progress::NeedMore) {
            ++m_core.counters.streamFaults;
            m_core.emitRejection(
                exchange->peer(),
                base::phrase("TCP connection closed: incomplete messages exceed the buffer limit"));
            close(id);
            return;
        }
        if (!admitPushPull(*exchange)) {
            close(id);
            return;
        }
    }
    handleDecodeProgress(*exchange, progress);
}

bool ExchangeManager::admitPushPull(Exchange& exchange) {
    if (exchange.isInboundPushPull() || exchange.decoder().type() != wire::MessageType::PushPull) {
        return true;
    }
    // Evict a stalled push/pull, so that idle connections cannot lock out active peers.
    if (m_inboundPushPulls >= kMaxInboundPushPulls) {
        const auto stalled = std::min_element(
            m_exchanges.begin(), m_exchanges.end(), [](const auto& a, const auto& b) {
                return std::pair(!a.second.isInboundPushPull(), a.second.lastDataAt()) <
                       std::pair(!b.second.isInboundPushPull(), b.second.lastDataAt());
            });
        if (m_core.now - stalled->second.lastDataAt() >= kPushPullStallTime) {
            ++m_core.counters.streamFaults;
            close(stalled->first);
        }
    }
    if (m_inboundPushPulls >= kMaxInboundPushPulls) {
        ++m_core.counters.pushPullsRefused;
        m_core.emitRejection(
            exchange.peer(),
            base::phrase("push/pull rejected: {0} push/pull syncs are already in progress",
                         m_inboundPushPulls));
        return false;
    }
    ++m_inboundPushPulls;
    exchange.markInboundPushPull();
    return true;
}

void ExchangeManager::handleStreamEnded(io::ExchangeId id) {
    Exchange* exchange = find(id);
    if (exchange == nullptr) {
        return;
    }
    if (exchange->kind() == Exchange::Kind::UserMessage && exchange->isOpened() &&
        exchange->decoder().bytesReceived() == 0) {
        // The peer also closes the connection when its own TCP timeout expires. That timeout can
        // start as early as the connection attempt, so a later close does not confirm delivery.
        if (m_core.now - exchange->startedAt() >= m_core.options.tcpTimeout) {
            handleTimeout(id);
            return;
        }
        // Any listener can read and close, so the message counts as unacknowledged.
        m_core.emitSuccess(exchange->commandId(),
                           base::phrase("Sent to {0} (TCP, {1} B, unacknowledged)",
                                        exchange->peerName(), exchange->message().size()));
        close(id);
    } else {
        handleDecodeProgress(*exchange, exchange->decoder().endOfInput());
    }
}

void ExchangeManager::handleDecodeProgress(Exchange& exchange, Progress progress) {
    switch (progress) {
        case Progress::NeedMore:
            return;
        case Progress::Done:
            if (exchange.kind() == Exchange::Kind::Inbound) {
                handleRequest(exchange);
                return;
            }
            handleResponse(exchange);
            return;
        case Progress::Failed:
            handleDecodeFailure(exchange);
            return;
    }
}

void ExchangeManager::handleRequest(Exchange& exchange) {
    const wire::StreamMessage& message = exchange.decoder().message();
    if (const auto* request = std::get_if<wire::PushPull>(&message)) {
        if (const auto refusal = m_state.findRefusal(*request, exchange.peer())) {
            ++m_core.counters.pushPullsRefused;
            m_core.emitRejection(exchange.peer(),
                                 base::phrase("push/pull rejected: {0}", *refusal));
            encodeAndSend(exchange, wire::encoded(wire::Err{refusal->english()}));
            close(exchange.id());
            return;
        }
        // Send the local state before merging, so that the peer receives it even if the merge is
        // rejected.
        const bool join = request->header.join;
        writeState(exchange, join);
        mergeRequest(exchange, *request, join, measurePushPull(exchange, *request));
    } else if (const auto* user = std::get_if<wire::UserMessage>(&message)) {
        const PeerFilter* filter = m_core.options.peerFilter.get();
        if (filter != nullptr && !filter->canDeliverReliable(exchange.peer().ip, user->bytes)) {
            m_core.emitRejection(
                exchange.peer(),
                base::phrase("user message rejected: only a member can send one that is relayed"));
        } else if (!user->bytes.empty()) {
            if (m_areMessagesPaused || m_deferred.oldest() != nullptr) {
                // The stream stays open, so that it counts toward the driver's limits and a sender
                // that waits for the close slows down.
                m_deferred.add(exchange);
                remove(exchange.id());
                return;
            }
            m_core.emit(MessageReceived{exchange.peer(), MessageTransport::Stream,
                                        base::toBytes(user->bytes)});
        }
    } else if (const auto* ping = std::get_if<wire::Ping>(&message)) {
        if (!ping->node.empty() && !m_core.isSelf(ping->node)) {
            ++m_core.counters.misdirectedPings;
        } else if (m_core.canAnswer(*ping)) {
            encodeAndSend(exchange, wire::encoded(wire::Ack{ping->seqNo, std::nullopt}));
        }
    } else {
        m_core.emitRejection(exchange.peer(),
                             base::phrase("unexpected message type on an inbound TCP connection"));
    }
    close(exchange.id());
}

void ExchangeManager::setMessagesPaused(bool isPaused) {
    m_areMessagesPaused = isPaused;
    if (isPaused) {
        m_core.timers.cancel({TimerKind::DeferredMessage});
    } else if (const auto* oldest = m_deferred.oldest()) {
        // The timer is already due. It lets the driver handle packets between two decompressions.
        m_core.timers.set({TimerKind::DeferredMessage}, oldest->receivedAt);
    }
}

void ExchangeManager::deliverDeferred() {
    m_core.actions.emplace_back(io::CloseStream{m_deferred.oldest()->id});
    m_core.emit(m_deferred.takeOldest());
}

void ExchangeManager::handleResponse(Exchange& exchange) {
    const wire::StreamMessage& message = exchange.decoder().message();
    const auto id = exchange.id();
    if (const auto* err = std::get_if<wire::Err>(&message)) {
        failOutbound(exchange, base::ErrorCode::Rejected,
                     base::phrase("{0} returned an error: {1}", exchange.peer().toString(),
                                  base::truncateText(err->error, kMaxReasonBytes)));
    } else if (const auto* ack = std::get_if<wire::Ack>(&message);
               ack != nullptr && exchange.kind() == Exchange::Kind::TcpPing) {
        if (ack->seqNo == exchange.seqNo()) {
            m_listener.onPingAcked(ack->seqNo);
        }
    } else if (const auto* answer = std::get_if<wire::PushPull>(&message);
               answer != nullptr && exchange.kind() == Exchange::Kind::PushPull) {
        handlePushPullReply(exchange, *answer);
    } else {
        failOutbound(exchange, base::ErrorCode::Rejected,
                     base::phrase("unexpected response from {0}", exchange.peer().toString()));
    }
    // If this exchange belongs to a join, the calls above may have opened a new exchange with the
    // next seed. Close only the current exchange.
    close(id);
}

void ExchangeManager::handlePushPullReply(Exchange& exchange, const wire::PushPull& reply) {
    const PushPullSize size = measurePushPull(exchange, reply);
    if (!exchange.isFiltered()) {
        mergeResponse(exchange, reply, size);
        return;
    }
    if (m_core.hasLeft && exchange.joinId() == 0) {
        // The reply only confirms that the peer has received the leave.
        m_core.emit(PushPullDone{exchange.peer(), /*initiated=*/true, /*join=*/false, size.nodes,
                                 size.userState});
    } else if (const auto refusal = m_core.options.peerFilter->checkReply(
                   exchange.peer(), reply.nodes.all(), reply.userState)) {
        failOutbound(
            exchange, base::ErrorCode::Rejected,
            base::phrase("push/pull with {0} rejected: {1}", exchange.peer().toString(), *refusal));
    } else {
        mergeResponse(exchange, reply, size);
    }
}

void ExchangeManager::handleDecodeFailure(Exchange& exchange) {
    ++m_core.counters.streamFaults;
    const auto id = exchange.id();
    const wire::StreamDecoder& decoder = exchange.decoder();
    if (exchange.kind() != Exchange::Kind::Inbound) {
        failOutbound(exchange, base::ErrorCode::Rejected, exchange.describeFault());
    } else if (decoder.fault() != wire::StreamFault::Truncated || decoder.bytesReceived() > 0) {
        m_core.emitRejection(exchange.peer(), exchange.describeFault());
        if (decoder.needsErrResponse()) {
            encodeAndSend(exchange, wire::encoded(wire::Err{decoder.faultReason()}));
        }
    }
    close(id);
}

void ExchangeManager::handleNetworkError(io::ExchangeId id, const io::NetworkError& error) {
    Exchange* exchange = find(id);
    if (exchange == nullptr) {
        return;
    }
    if (exchange->kind() == Exchange::Kind::Inbound) {
        ++m_core.counters.streamFaults;
    } else {
        const bool isTimeout = error.kind == io::Failure::TimedOut;
        failOutbound(*exchange, isTimeout ? base::ErrorCode::Timeout : base::ErrorCode::Unreachable,
                     exchange->describeConnectionError(error.reason));
    }
    remove(id);
}

void ExchangeManager::handleTimeout(io::ExchangeId id) {
    Exchange* exchange = find(id);
    if (exchange == nullptr) {
        return;
    }
    const base::Phrase waited =
        base::formatDuration(m_core.options.tcpTimeout, base::DurationStyle::Milliseconds, 0);
    if (exchange->kind() == Exchange::Kind::Inbound) {
        ++m_core.counters.streamFaults;
        m_core.emitRejection(
            exchange->peer(),
            base::phrase("TCP connection closed: no complete message within {0}", waited));
    } else if (!m_core.canContact(exchange->peer())) {
        failOutbound(*exchange, base::ErrorCode::Rejected,
                     io::ContactPolicy::describeRefusal(exchange->peer()));
    } else if (exchange->kind() == Exchange::Kind::UserMessage && exchange->isOpened()) {
        const base::Phrase text = base::phrase(
            "Timeout after {2}: {0} did not close the connection and "
            "may not have read the message (TCP, {1} B)",
            exchange->peerName(), exchange->message().size(), waited);
        m_core.emit(CommandResult{.id = exchange->commandId(),
                                  .ok = false,
                                  .text = text,
                                  .elapsed = std::nullopt,
                                  .isCloseTimeout = true,
                                  .cause = {text, base::ErrorCode::Timeout}});
    } else {
        failOutbound(
            *exchange, base::ErrorCode::Timeout,
            exchange->describeConnectionError(base::phrase("no response within {0}", waited)));
    }
    close(id);
}

void ExchangeManager::failOutbound(Exchange& exchange, base::ErrorCode code,
                                   const base::LocalizedText& reason) {
    switch (exchange.kind()) {
        case Exchange::Kind::Inbound:
        case Exchange::Kind::TcpPing:
            // A failed TCP ping is not reported; the probe just times out.
            return;
        case Exchange::Kind::UserMessage:
            m_core.emitSendFailure(exchange.commandId(), exchange.peerName(), {reason, code});
            return;
        case Exchange::Kind::PushPull:
            if (exchange.joinId() != 0) {
                m_listener.onJoinFailed(exchange.joinId(), {reason, code});
                return;
            }
            m_core.emitError(exchange.peer(),
                             base::phrase("outgoing push/pull failed: {0}", reason));
            return;
    }
}

void ExchangeManager::sendTable(io::ExchangeId id, bool join) {
    auto state =
        std::make_shared<const TableState>(join, m_core.table, m_core.delegate.localState(join));
    m_core.counters.sizeLocal = state->size();
    m_core.counters.streamBytesOut += state->size();
    m_core.actions.emplace_back(io::SendOnStream{id, {}, std::move(state)});
}

void ExchangeManager::handlePayload(io::ExchangeId id, const io::PayloadRef& payload) {
    Exchange* exchange = find(id);
    const auto* state = dynamic_cast<const TableState*>(payload.get());
    if (exchange == nullptr || state == nullptr) {
        return;
    }
    m_core.counters.streamBytesIn += state->size();
    if (!m_state.canExchangeTables() || state->table.pools() != m_core.table.pools()) {
        m_core.emitRejection(exchange->peer(),
                             base::phrase("TCP connection closed: received an in-memory "
                                          "member list instead of encoded data"));
    } else if (exchange->kind() == Exchange::Kind::Inbound) {
        sendTable(id, state->join);
        mergeRequest(*exchange, *state, state->join, measurePushPull(*state));
    } else if (exchange->kind() == Exchange::Kind::PushPull) {
        mergeResponse(*exchange, *state, measurePushPull(*state));
    }
    // If this exchange belongs to a join, the calls above may have opened a new exchange with the
    // next seed. Close only the current exchange.
    close(id);
}

template <typename State>
void ExchangeManager::mergeRequest(Exchange& exchange, const State& remote, bool join,
                                   const PushPullSize& size) {
    m_core.counters.sizeRemote = size.wire;
    if (const auto status = m_state.merge(remote, join, exchange.peer()); !status) {
        m_core.emitRejection(exchange.peer(),
                             base::phrase("push/pull rejected: {0}", status.error().phrase()));
        return;
    }
    m_core.emit(
        PushPullDone{exchange.peer(), /*initiated=*/false, join, size.nodes, size.userState});
}

template <typename State>
void ExchangeManager::mergeResponse(Exchange& exchange, const State& remote,
                                    const PushPullSize& size) {
    const std::uint64_t join = exchange.joinId();
    m_core.counters.sizeRemote = size.wire;
    if (const auto status = m_state.merge(remote, join != 0, exchange.peer()); !status) {
        failOutbound(exchange, status.error().code,
                     base::phrase("push/pull with {0} rejected: {1}", exchange.peer().toString(),
                                  status.error().phrase()));
        return;
    }
    m_state.checkNameConflict(remote);
    m_core.emit(
        PushPullDone{exchange.peer(), /*initiated=*/true, join != 0, size.nodes, size.userState});
    if (join != 0) {
        m_listener.onJoinSucceeded(join, size.nodes);
    }
}

}  // namespace swimscope::swim
