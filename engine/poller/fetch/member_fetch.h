#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "engine/poller/fetch/name_search.h"
#include "engine/poller/fetch/presence_check.h"
#include "engine/poller/fetch/push_pull_request.h"
#include "engine/poller/fetch/responder_history.h"

namespace swimscope::poller {

/// Fetches one node's member list. The response does not name its sender, and an address may route
/// to any node. The sender is therefore identified by pings before and after the fetch, which only
/// the node with the pinged name acks. If no list arrives, a PresenceCheck pings the node to test
/// whether it is running. A failure is reported early, after three seconds without data, but the
/// connection stays open and a response within the stream timeout is still accepted. The owner
/// calls takeUpdates() after every input. The destructor closes all connections.
class MemberFetch {
public:
    struct Task {
        base::Endpoint address;
        /// Name of the node that the member views list at the address. Empty if none.
        std::string expectedName;
        /// Records which node responded at this address earlier. A ping with that node's name
        /// verifies that the same node still responds.
        ResponderHistory responder;
        /// True if every fetched member list shows the node as dead or no longer lists it. No
        /// response is expected, so shorter timeouts apply.
        bool presumedDown = false;
        /// True for a FetchMembers command. See ViewBudget::canKeepState().
        bool isOnDemand = false;
    };
    struct FailureInfo {
        FetchError kind = FetchError::Other;
        base::LocalizedText reason;
    };
    struct Updates {
        /// The fetched member list. A push/pull response does not name its sender, so the sender is
        /// identified by pings. If that finishes after the list was reported, the list is reported
        /// again with the name.
        MemberViewRef view;
        /// The fetch failure. Reported as soon as it is known, and again if its kind changes.
        std::optional<FailureInfo> failure;
        /// Results of the pings that test whether a node is still running after its fetch stalled
        /// or failed. They are never reported before that failure.
        std::vector<PingCompleted> pings;
    };

    MemberFetch(base::Instant now, PollerContext& context, IdentityCache& identities, Task task);

    /// Returns the request that uses stream `id`, or null. The caller must call expire() after
    /// passing input to the request.
    TcpRequest* findRequest(io::ExchangeId id);
    bool handleAck(base::Instant now, const wire::Ack& ack);
    bool handleSendError(const base::Endpoint& to, const io::NetworkError& error);
    void expire(base::Instant now);
    base::Instant deadline() const;
    /// A stalled fetch reports its failure once and keeps waiting. This function allows the failure
    /// to be reported again, so that a new poll round that reuses the fetch also gets a result.
    void allowNewFailureReport(base::Instant now);

    /// Returns the number of bytes buffered for an incomplete response.
    std::size_t bufferedBytes() const { return m_request ? m_request->bufferedBytes() : 0; }
    /// Ends the fetch and reports the data received so far as a partial view.
    void finishWithPartialView(base::Instant now, const base::LocalizedText& reason);

    Updates takeUpdates();
    /// Returns true if a member list was reported, or if a failure was reported and the pings that
    /// test whether the node is still running are done.
    bool hasResult() const { return m_viewEmitted || (m_failure && !isCheckingPresence()); }
    /// Returns the time at which the fetch counts as idle and gives up its concurrency slot, unless
    /// more data arrives.
    base::Instant idleDeadline() const;
    /// Returns true while the member list is still expected.
    bool isWaiting() const { return m_step == Step::VerifyingName || m_step == Step::Fetching; }
    /// Returns true if the fetch ended without a member list.
    bool hasFailed() const { return m_step == Step::Done && !m_viewEmitted; }
    bool isDone() const { return m_step == Step::Done && !isCheckingPresence(); }

    const Task& task() const { return m_task; }
    /// Returns the failure, once one has been reported.
    const std::optional<FailureInfo>& failure() const { return m_failure; }

private:
    enum class Step : std::uint8_t { VerifyingName, Fetching, Identifying, Done };

    bool isCheckingPresence() const { return m_check && !m_check->isDone(); }
    void dial(base::Instant now);
    void advance(base::Instant now);
    void handleNamePingDone(base::Instant now);
    void startFetch(base::Instant now);
    void handleFetchDone(base::Instant now);
    bool tryOtherTransport(base::Instant now, const PushPullRequest& request);
    void handleNameSearchDone();
    const TcpRequest& pendingRequest() const;
    base::Instant lastActivity() const;
    void checkTimeouts(base::Instant now);
    void startPresenceCheck(base::Instant now);
    void reportFailure(FailureInfo failure);
    void fail(base::Instant now, FailureInfo failure, bool accepted);

    PollerContext& m_context;
    IdentityCache& m_identities;
    Task m_task;
    Step m_step = Step::VerifyingName;
    /// Start time of the pending request.
    base::Instant m_requestedAt;
    /// Name of the node that acked a ping just before the fetch. It is compared with the name acked
    /// afterward to establish which node sent the member list.
    std::string m_nameBefore;
    std::unique_ptr<StreamPing> m_ping;
    std::unique_ptr<PushPullRequest> m_request;
    /// Failure of the first attempt, stored while the fetch is retried with the other TCP framing
    /// (standard memberlist or dskit).
    std::optional<FailureInfo> m_firstFailure;
    std::unique_ptr<NameSearch> m_search;
    std::unique_ptr<PresenceCheck> m_check;
    bool m_hasRetriedKey = false;
    bool m_viewEmitted = false;
    Updates m_updates;
    /// The most recently reported failure.
    std::optional<FailureInfo> m_failure;
};

}  // namespace swimscope::poller
