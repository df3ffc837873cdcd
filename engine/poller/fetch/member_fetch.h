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
/// the node with the pinged name acks. If no list arrives, a PresenceCheck tests whether the node
/// is running. A failure is reported after three seconds without data, but a response within the
/// stream timeout is still accepted. The owner calls takeUpdates() after every input. The
/// destructor closes all connections. Kept as one class because the fetch and the presence check
/// each depend on the other's results.
class MemberFetch {
public:
    struct Task {
        base::Endpoint address;
        /// Name of the node that the member views list at the address. Empty if none.
        std::string expectedName;
        /// Records which node responded at this address earlier. That node is pinged by name.
        ResponderHistory responder;
        /// True if the node is dead or reaped in all views. Selects shorter timeouts.
        bool presumedDown = false;
    };
    struct FailureInfo {
        FetchError kind = FetchError::Other;
        base::LocalizedText reason;
    };
    struct Updates {
        /// The fetched view. If the name of the responding node is determined only after the view
        /// was reported, the view is reported again with that name.
        MemberViewRef view;
        /// The fetch failure. Reported as soon as it is known, and again if its kind changes.
        std::optional<FailureInfo> failure;
        /// Results of the presence check. Never reported before the related failure.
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
    /// Allows the failure of a stalled fetch to be reported again. Called when a new poll round
    /// starts to wait for this fetch.
    void rearmFailureReport(base::Instant now);

    /// Returns the number of bytes buffered for an incomplete response.
    std::size_t bufferedBytes() const { return m_request ? m_request->bufferedBytes() : 0; }
    /// Ends the fetch and reports the data received so far as a partial view.
    void truncate(base::Instant now, const base::LocalizedText& reason);

    Updates takeUpdates();
    /// Returns true if a view was reported, or if a failure was reported and the presence check is
    /// done.
    bool hasResult() const {
        return m_viewEmitted || (m_failure && (!m_check || m_check->isDone()));
    }
    /// Returns the time from which the fetch counts as idle, unless more data arrives.
    base::Instant idleStartTime() const;
    /// Returns true while the member list is still expected.
    bool isWaiting() const { return m_step == Step::VerifyingName || m_step == Step::Fetching; }
    /// Returns true if the fetch ended without a member list.
    bool hasFailed() const { return m_step == Step::Done && !m_viewEmitted; }
    bool isDone() const { return m_step == Step::Done && (!m_check || m_check->isDone()); }

    const Task& task() const { return m_task; }
    /// Returns the failure, once one has been reported.
    const std::optional<FailureInfo>& failure() const { return m_failure; }

private:
    enum class Step : std::uint8_t { VerifyingName, Fetching, Identifying, Done };

    void dial(base::Instant now);
    void advance(base::Instant now);
    void handleNamePingDone(base::Instant now);
    void startFetch(base::Instant now);
    void handleFetchDone(base::Instant now);
    bool tryOtherTransport(base::Instant now, const PushPullRequest& request);
    void startNameSearch(base::Instant now);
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
    /// Name of the node that acked a ping before the fetch.
    std::string m_nameBefore;
    std::unique_ptr<StreamPing> m_ping;
    std::unique_ptr<PushPullRequest> m_request;
    /// Failure of the first attempt, stored while the other transport is tried.
    std::optional<FailureInfo> m_firstFailure;
    std::unique_ptr<NameSearch> m_search;
    std::unique_ptr<PresenceCheck> m_check;
    /// The fetched view, stored while the name search identifies the node that sent it.
    std::optional<MemberView> m_view;
    bool m_viewEmitted = false;
    Updates m_updates;
    /// The most recently reported failure.
    std::optional<FailureInfo> m_failure;
};

}  // namespace swimscope::poller
