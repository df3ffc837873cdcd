#pragma once

#include <atomic>
#include <functional>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <string_view>

#include "engine/common/platform/process.h"
#include "engine/node/library/cluster.h"
#include "engine/node/library/handler_lock.h"
#include "engine/node/library/inbox.h"
#include "engine/node/library/loss_log.h"
#include "engine/node/library/member_thread.h"
#include "engine/node/library/pending_messages.h"

namespace swimscope {

/// The part of a Cluster that runs on the application's threads: it delivers events and results,
/// and performs the shutdown. The shutdown has three steps:
///
/// 1. leave() stores the current state, announces the leave, and waits for the handover of that
///    state and for the pending messages. Then it refuses new connections, so that the next step
///    has an end.
/// 2. dispatchLastMessages() handles what the remaining connections deliver.
/// 3. shutDown() waits for the pending messages, and reports whatever a skipped step has lost.
struct Cluster::Impl {
    /// Throws std::logic_error if it is called from a veto.
    library::MemberThread& node() const;

    /// Queues the result for the dispatching thread. Thread-safe.
    void report(const Callback& callback, OperationResult result);
    /// Wraps a callback so that the result is passed from the background thread to the dispatching
    /// thread.
    library::CompletionCallback wrapCallback(Callback callback);
    /// Like wrapCallback(), for an operation that flush() waits for.
    library::CompletionCallback trackMessage(Callback callback,
                                             library::Origin origin = library::Origin::Direct);
    void sendToPeers(std::string_view bytes, Callback callback, library::Origin origin);
    /// Makes push/pull carry the result of `readState`. If that is too large, reports the failure
    /// and returns false.
    bool refreshState();

    /// Waits up to `timeout` for an event, and handles those that are then queued. Returns true if
    /// there were any.
    bool dispatchQueued(base::Duration timeout);
    /// Like dispatchQueued(), until no TCP message remains. Does nothing before leave() has ended,
    /// or after its own first success.
    bool dispatchLastMessages();
    OperationResult leave(library::Deadline deadline);
    /// Stops the background thread.
    void shutDown();

    const int process = platform::processId();
    /// Only the handlers of this copy are used.
    Config handlers;
    /// A Channel's Replica::localState. Empty for a plain Cluster.
    std::function<std::string()> readState;
    /// True if the state contains data that originates from the local node.
    std::atomic<bool> hasPublishedState = false;
    library::Inbox inbox;
    library::PendingMessages pending;
    std::atomic<bool> stopped = false;
    static_assert(std::atomic<bool>::is_always_lock_free);
    std::unique_ptr<library::MemberThread> member;

private:
    /// The state that the first call of leave() has passed to the node.
    struct FinalState {
        /// The state contains the published messages up to this ticket.
        library::PendingMessages::Ticket lastTicket = 0;
        /// Set if the node has only an older state.
        std::optional<OperationResult> failure;
    };

    void completeMessage(library::PendingMessages::Ticket ticket, const Callback& callback,
                         const OperationResult& result);
    void reportFailure(const Callback& callback, const OperationResult& result);
    FinalState storeFinalState(library::Deadline deadline);
    void reportUndispatched();

    void handle(const library::MemberChange& change) const;
    void handle(const swim::MessageReceived& message) const;
    void handle(const library::RemoteState& remote) const;
    void handle(const library::CompletedPing& ping) const;
    void handle(const swim::NodeNameConflict& conflict) const;
    void handle(const library::Notice& notice) const;
    void handle(const library::FailedMessage& failure) const;
    void handle(const library::JoinStatus& status) const;
    void handle(const library::Inbox::Work& work) const;
    void reportDropped();

    library::HandlerLock m_handlerLock;
    library::LossLog m_losses;
    std::mutex m_leaveMutex;
    /// Protected by `m_leaveMutex`.
    std::optional<FinalState> m_finalState;
    std::atomic<bool> m_hasStoppedListening = false;
    /// Only the dispatching thread and shutDown() use it.
    bool m_hasHandledLastMessage = false;
};

}  // namespace swimscope
