#pragma once

#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "engine/monitor/poller/fetch/responder_history.h"
#include "engine/monitor/poller/fetch/tcp_request.h"

namespace swimscope::poller {

/// Fetches one node's member list. The response does not name its sender, and an address may route
/// to any node. The sender is therefore identified by pings before and after the fetch, which only
/// the node with the pinged name acks.
///
/// A failure is reported early, after three seconds without data, but a response within the stream
/// timeout is still accepted. A stalled or failed fetch starts a *presence check*, which pings the
/// node over UDP and, if it accepts connections, over TCP. The results distinguish a hung process,
/// file descriptor exhaustion, blocked TCP and a stopped node. The destructor cancels the fetch.
class MemberFetch {
public:
    struct Target {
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
    struct Updates {
        /// If identifying the sender takes long, the list is reported without a name and then
        /// again.
        MemberViewRef view;
        /// Reported as soon as it is known, and again if its kind changes.
        std::optional<FetchFailure> failure;
        /// Results of the presence check. They never precede the failure.
        std::vector<PingCompleted> pings;
    };

    /// Starts the fetch. `onChange` is called when there are updates or when the result of a getter
    /// may change. It runs inside a task, so it must defer any use of this object.
    MemberFetch(PollerContext& context, IdentityCache& identities, Target target,
                std::function<void()> onChange);

    Updates takeUpdates();
    /// Lets a stalled fetch report its failure again, for a new poll round. Requires isWaiting().
    void allowNewFailureReport();
    /// Returns the number of bytes buffered for an incomplete response.
    std::size_t bufferedBytes() const { return m_request ? m_request->bufferedBytes() : 0; }
    /// See TcpRequest::truncate(). Requires isWaiting().
    void truncate() { m_request->truncate(); }

    /// Returns true while the member list is still expected.
    bool isWaiting() const { return m_request.has_value(); }
    /// Returns true once the fetch no longer needs a concurrency slot.
    bool isIdle() const { return m_hasStalled || m_hasView || !m_task.isPending(); }
    /// Returns true after a member list, or after a failure and its presence check.
    bool hasResult() const { return m_hasView || (m_failure && !isCheckingPresence()); }
    /// Returns true if the fetch ended without a member list.
    bool hasFailed() const { return !m_task.isPending() && !m_hasView; }
    bool isDone() const { return !m_task.isPending() && !isCheckingPresence(); }

    const ResponderHistory& responder() const { return m_target.responder; }
    /// Returns the most recently reported failure.
    const std::optional<FetchFailure>& failure() const { return m_failure; }

private:
    io::Task<> run();
    io::Task<PushPullResult> pullWithAnyTransport();
    io::Task<PushPullResult> pullWithAnyKey();
    /// Replaces the current request with a new one.
    TcpRequest& dial();
    void endRequest();
    /// Acts on a silent peer. Any progress of the request restarts this task.
    io::Task<> watchRequest();
    io::Task<> reportUnnamedViewLater(const MemberView& view);

    bool isCheckingPresence() const { return m_udpPing.isPending() || m_tcpPing.isPending(); }
    /// Starts the pings that have not been started yet.
    void checkPresence(bool acceptsConnections);
    io::Task<> pingOverUdp();
    io::Task<> pingOverTcp();

    void reportView(MemberView view);
    void reportFailure(FetchFailure failure);
    void fail(FetchFailure failure);

    PollerContext& m_context;
    IdentityCache& m_identities;
    Target m_target;
    std::function<void()> m_onChange;
    Updates m_updates;
    std::optional<FetchFailure> m_failure;
    bool m_hasStalled = false;
    bool m_hasView = false;
    std::optional<TcpRequest> m_request;
    io::Task<> m_udpPing;
    io::Task<> m_tcpPing;
    io::Task<> m_watchdog;
    io::Task<> m_task;
};

}  // namespace swimscope::poller
