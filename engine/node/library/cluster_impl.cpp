#include "engine/node/library/cluster_impl.h"

#include <chrono>
#include <future>
#include <utility>
#include <variant>
#include <vector>

#include "engine/node/library/limits.h"
#include "engine/node/library/member_conversion.h"
#include "engine/node/library/notices.h"
#include "engine/node/library/settings.h"
#include "engine/node/library/veto.h"

namespace swimscope {

namespace {

/// Returns a callback for `count` results, which passes the first failure or else a success to
/// `done` after the last one.
library::CompletionCallback combineResults(std::size_t count, library::CompletionCallback done) {
    struct Progress {
        std::size_t remaining;
        swim::CommandResult combined;
        library::CompletionCallback done;
    };
    const std::string text =
        "Sent to " + std::to_string(count) + " of " + std::to_string(count) + " peers (TCP)";
    const auto progress = std::make_shared<Progress>(
        Progress{count, library::makeSuccess(base::verbatim(text)), std::move(done)});
    return [progress](const swim::CommandResult& result) {
        if (progress->combined.ok && !result.ok) {
            progress->combined = result;
        }
        --progress->remaining;
        if (progress->remaining == 0) {
            progress->done(progress->combined);
        }
    };
}

OperationResult makeHandoverFailure(ErrorCode code, const std::string& reason) {
    return {.text = "Cannot hand over the state: " + reason, .code = code};
}

}  // namespace

library::MemberThread& Cluster::Impl::node() const {
    library::throwIfInVeto();
    return *member;
}

void Cluster::Impl::report(const Callback& callback, OperationResult result) {
    if (callback) {
        inbox.put([callback, result = std::move(result)] { callback(result); });
    } else if (!result.ok && handlers.onNotice) {
        inbox.put(library::Notice{NoticeLevel::Warning, std::move(result.text)});
    }
}

void Cluster::Impl::reportFailure(const Callback& callback, const OperationResult& result) {
    if (callback || handlers.onNotice) {
        inbox.put(library::FailedMessage{callback, result});
    } else {
        // A program that only sends may never dispatch.
        m_losses.reportFailure(result.text);
    }
}

library::CompletionCallback Cluster::Impl::wrapCallback(Callback callback) {
    return [this, callback = std::move(callback)](const swim::CommandResult& result) {
        if (callback || !result.ok) {
            report(callback, library::toOperationResult(result));
        }
    };
}

library::CompletionCallback Cluster::Impl::trackMessage(Callback callback, library::Origin origin) {
    library::throwIfInVeto();
    return [this, ticket = pending.add(origin),
            callback = std::move(callback)](const swim::CommandResult& result) {
        if (!result.final) {
            pending.markTransmitted(ticket);
        } else if (!callback && result.ok) {
            // Formatting a result costs as much as a tenth of a UDP message.
            pending.complete(ticket, {.ok = true, .text = {}});
        } else {
            completeMessage(ticket, callback, library::toOperationResult(result));
        }
    };
}

void Cluster::Impl::completeMessage(library::PendingMessages::Ticket ticket,
                                    const Callback& callback, const OperationResult& result) {
    // In this order, a dispatch() after flush() invokes the callbacks of all flushed messages.
    if (result.ok) {
        report(callback, result);
    } else {
        reportFailure(callback, result);
    }
    pending.complete(ticket, result);
}

void Cluster::Impl::sendToPeers(std::string_view bytes, Callback callback, library::Origin origin) {
    std::vector<swim::Member> peers = node().liveMembers();
    std::erase_if(peers,
                  [this](const swim::Member& peer) { return peer.name() == member->name(); });
    if (peers.empty()) {
        completeMessage(
            pending.add(origin), callback,
            {.text = "Cannot send: no other member is alive", .code = ErrorCode::NoPeers});
        return;
    }
    const library::CompletionCallback done =
        combineResults(peers.size(), trackMessage(std::move(callback), origin));
    std::vector<library::MemberThread::Recipient> recipients;
    recipients.reserve(peers.size());
    for (const swim::Member& peer : peers) {
        recipients.push_back({std::string(peer.name()), done});
    }
    member->send(std::move(recipients), base::asBytes(bytes));
}

bool Cluster::Impl::refreshState() {
    std::string state = readState();
    if (const base::Status status = library::checkState(state); !status) {
        reportFailure({}, library::toOperationResult(library::makeFailure(status.error())));
        return false;
    }
    member->setState(std::move(state), [](const swim::CommandResult&) {});
    return true;
}

bool Cluster::Impl::dispatchQueued(base::Duration timeout) {
    inbox.wait(timeout);
    // Process only the events that are already queued. Handlers may queue more events, so draining
    // the whole queue might never end.
    const std::size_t due = inbox.size();
    for (std::size_t i = 0; i < due; ++i) {
        const std::lock_guard lock(m_handlerLock);
        if (const auto item = inbox.next()) {
            std::visit([this](const auto& value) { handle(value); }, *item);
        }
    }
    reportDropped();
    inbox.clearWakeup();
    return due > 0;
}

bool Cluster::Impl::dispatchLastMessages() {
    if (!m_hasStoppedListening || m_hasHandledLastMessage) {
        return false;
    }
    bool hadEvents = false;
    while (handlers.onMessage && member->isReceiving()) {
        hadEvents |= dispatchQueued(library::kLastMessagePollInterval);
    }
    hadEvents |= dispatchQueued(/*timeout=*/{});
    m_hasHandledLastMessage = true;
    return hadEvents;
}

Cluster::Impl::FinalState Cluster::Impl::storeFinalState(library::Deadline deadline) {
    FinalState state;
    std::unique_lock handlerLock(m_handlerLock, std::defer_lock);
    if (readState && !handlerLock.try_lock_until(deadline)) {
        state.failure = makeHandoverFailure(ErrorCode::Timeout, "a handler is still running");
    }
    const std::lock_guard lock(m_leaveMutex);
    if (!m_finalState) {
        state.lastTicket = pending.lastTicket();
        if (handlerLock && !refreshState()) {
            state.failure = makeHandoverFailure(ErrorCode::TooLarge, "it exceeds the size limit");
        }
        m_finalState = std::move(state);
    }
    return *m_finalState;
}

OperationResult Cluster::Impl::leave(library::Deadline deadline) {
    const auto isReadyInTime = [deadline](const auto& future) {
        return future.wait_until(deadline) == std::future_status::ready;
    };
    const FinalState state = storeFinalState(deadline);
    const library::MemberThread::Departure departure = member->leave();
    const bool isAnnounced = isReadyInTime(departure.announcement);
    const library::PendingMessages::Ticket last = pending.wait(deadline);

    std::optional<OperationResult> handoverFailure;
    if (hasPublishedState) {
        if (!isReadyInTime(departure.handover)) {
            handoverFailure = makeHandoverFailure(ErrorCode::Timeout, "no peer responded in time");
        } else if (departure.handover.get() == library::Handover::NoPeerReached) {
            handoverFailure =
                makeHandoverFailure(ErrorCode::Unreachable, "no push/pull with a peer succeeded");
        } else if (departure.handover.get() == library::Handover::Delivered) {
            handoverFailure = state.failure;
            if (!handoverFailure) {
                pending.forgetPublished(state.lastTicket);
            }
        }
    }
    member->stopListening();
    m_hasStoppedListening = true;

    if (OperationResult sent = pending.checkSent(last); !sent.ok) {
        return sent;
    }
    if (handoverFailure) {
        return *std::move(handoverFailure);
    }
    if (!isAnnounced) {
        return {.text = "The leave message is still being gossiped", .code = ErrorCode::Timeout};
    }
    return {.ok = true, .text = "Left the cluster"};
}

void Cluster::Impl::shutDown() {
    // A message that arrives during the wait would be lost, so its sender had better get an error.
    member->stopListening();
    const auto last = pending.wait(std::chrono::steady_clock::now() + library::kShutdownTimeout);
    member.reset();
    reportUndispatched();
    if (const std::size_t unsent = pending.countUnsent(last); unsent > 0) {
        library::LossLog::write("Shut down with " + library::formatMessageCount(unsent) +
                                " still pending");
    }
}

/// Calls no handler, because the objects that it uses may have been destroyed.
void Cluster::Impl::reportUndispatched() {
    // Further messages may have waited in their connections.
    const std::string prefix = inbox.hasRoomForTcpMessage() ? "" : "at least ";
    std::size_t unhandled = 0;
    while (const auto item = inbox.next()) {
        if (const auto* failure = std::get_if<library::FailedMessage>(&*item)) {
            m_losses.reportFailure(failure->result.text);
        } else if (std::holds_alternative<swim::MessageReceived>(*item)) {
            ++unhandled;
        }
    }
    m_losses.flush();
    // Gossip continues to arrive after the last dispatch, and would be lost at a closed port too.
    if (m_hasHandledLastMessage) {
        return;
    }
    if (const auto dropped = inbox.takeDropNotice()) {
        library::LossLog::write(dropped->text);
    }
    if (unhandled > 0) {
        library::LossLog::write("Shut down with " + prefix +
                                library::formatMessageCount(unhandled) +
                                " received but not handled. Call leave() and then dispatch().");
    }
}

void Cluster::Impl::reportDropped() {
    const auto dropped = inbox.takeDropNotice();
    if (!dropped) {
        return;
    }
    if (handlers.onNotice) {
        const std::lock_guard lock(m_handlerLock);
        handle(*dropped);
    } else {
        m_losses.reportFailure(dropped->text);
    }
}

void Cluster::Impl::handle(const library::MemberChange& change) const {
    using Kind = library::MemberChange::Kind;
    const auto* handler = &handlers.onUpdate;
    if (change.kind == Kind::Join) {
        handler = &handlers.onJoin;
    } else if (change.kind == Kind::Leave) {
        handler = &handlers.onLeave;
    }
    if (*handler) {
        (*handler)(library::toMember(*change.identity, change.state));
    }
}

void Cluster::Impl::handle(const swim::MessageReceived& message) const {
    const bool isReliable = message.via == swim::MessageTransport::Stream;
    if (isReliable) {
        member->resumeMessages();
    }
    handlers.onMessage(
        {message.from.toString(), std::string(base::asText(message.bytes)), isReliable});
}

void Cluster::Impl::handle(const library::RemoteState& remote) const {
    handlers.onRemoteState(remote.state, remote.join);
}

void Cluster::Impl::handle(const library::CompletedPing& ping) const {
    handlers.onPingComplete(library::toMember(*ping.member.identity, ping.member.state), ping.rtt,
                            ping.payload);
}

void Cluster::Impl::handle(const swim::NodeNameConflict& conflict) const {
    handlers.onConflict(library::toMember(*conflict.existing.identity, conflict.existing.state),
                        conflict.other.toString());
}

void Cluster::Impl::handle(const library::Notice& notice) const {
    if (handlers.onNotice) {
        handlers.onNotice(notice.level, base::printable(notice.text));
    }
}

void Cluster::Impl::handle(const library::FailedMessage& failure) const {
    if (failure.callback) {
        failure.callback(failure.result);
    } else {
        handle(library::Notice{NoticeLevel::Warning, failure.result.text});
    }
}

void Cluster::Impl::handle(const library::JoinStatus& status) const {
    handlers.onJoinState(status.state, status.result);
}

void Cluster::Impl::handle(const library::Inbox::Work& work) const {
    work();
}

}  // namespace swimscope
