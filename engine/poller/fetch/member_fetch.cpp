#include "engine/poller/fetch/member_fetch.h"

#include <algorithm>
#include <utility>

#include "engine/base/format.h"
#include "engine/poller/known_members.h"

namespace swimscope::poller {

namespace {

using namespace std::chrono_literals;

/// Timeouts for an unresponsive node, measured from its last activity.
struct Timeouts {
    /// UDP pings start after `udpPingAfter`, and at most `pings` are sent. If the node accepts
    /// connections, a TCP ping is sent after `tcpPingAfter`.
    base::Duration udpPingAfter;
    unsigned pings;
    base::Duration tcpPingAfter;
    /// Delay before a failure is reported.
    base::Duration reportAfter;
    /// Connect timeout. The OS needs three seconds to detect that a host is absent from the local
    /// link.
    base::Duration connectTimeout;
};
constexpr Timeouts kDefaultTimeouts{1s, 2, 1s, 3s, base::Duration::max()};
constexpr Timeouts kShortTimeouts{500ms, 1, 500ms, 1s, 4s};
/// A fetch without activity for this long releases its concurrency slot.
constexpr base::Duration kIdleTimeout = 500ms;
/// Maximum time that a fetched member list is withheld while pings identify its sender, which a
/// push/pull response does not name. After that, the list is reported without a name.
constexpr base::Duration kNameSearchWait = 1s;

const Timeouts& selectTimeouts(const MemberFetch::Task& task) {
    return task.presumedDown ? kShortTimeouts : kDefaultTimeouts;
}

/// Returns the name of the live node that `view` lists at the polled address. If there are several,
/// prefers `expectedName` and otherwise returns the first name in sort order.
std::string nameAtAddress(const MemberView& view, const std::string& expectedName) {
    std::string name;
    for (const ViewRow& row : view.rows) {
        if (!isLiveState(row.state) || !row.identity->address().isSameAddress(view.address)) {
            continue;
        }
        if (row.name() == expectedName) {
            return expectedName;
        }
        if (name.empty()) {
            name = row.name();
        }
    }
    return name.empty() ? expectedName : name;
}

/// Reduces a plaintext list to the states of the nodes that encrypted lists contain.
void restrictToKnownMembers(MemberView& view, const KnownMembers& known) {
    const std::size_t removed = std::erase_if(view.rows.edit(), [&known](const ViewRow& row) {
        const KnownMember* member = known.find(row.name());
        return !member || !member->isAuthenticated ||
               !member->address().isSameAddress(row.identity->address());
    });
    for (ViewRow& row : view.rows.edit()) {
        const KnownMember& member = *known.find(row.name());
        row.identity = member.identity;
        row.incarnation = std::min(row.incarnation, member.incarnation);
    }
    if (removed > 0 || !view.userState.empty() || view.omitted.size > 0) {
        view.omitted = {};
        view.userState = {};
        view.partial = true;
        view.reason = base::phrase("new nodes and application state are ignored in plaintext");
    }
}

MemberFetch::FailureInfo makeTimeoutFailure(const TcpRequest& request, base::Duration waited) {
    if (request.isConnectionAccepted()) {
        return MemberFetch::FailureInfo{
            FetchError::Unresponsive,
            base::phrase("connected, but no response within {0}", base::formatDuration(waited))};
    }
    return MemberFetch::FailureInfo{
        FetchError::TimedOut,
        base::phrase("connection timed out after {0}", base::formatDuration(waited))};
}

}  // namespace

MemberFetch::MemberFetch(base::Instant now, PollerContext& context, IdentityCache& identities,
                         Task task)
    : m_context(context), m_identities(identities), m_task(std::move(task)), m_requestedAt(now) {
    ResponderHistory& responder = m_task.responder;
    if (responder.name.empty()) {
        responder.name = m_task.expectedName;
    }
    // A node with another key would log an error for the ping too.
    if (responder.name.empty() || responder.isStable() ||
        context.keyBackoff.contains(m_task.address)) {
        startFetch(now);
    } else {
        dial(now);
    }
    checkTimeouts(now);
}

void MemberFetch::dial(base::Instant now) {
    const base::Duration timeout =
        std::min(m_context.options.streamTimeout, selectTimeouts(m_task).connectTimeout);
    const base::Duration left = timeout - (now - m_requestedAt);
    const std::string& name = m_task.responder.name;
    if (m_step == Step::VerifyingName) {
        m_ping = std::make_unique<StreamPing>(now, m_context, m_task.address, name, left);
    } else {
        m_request = std::make_unique<PushPullRequest>(now, m_context, m_identities, m_task.address,
                                                      name, left, m_task.isOnDemand);
    }
}

TcpRequest* MemberFetch::findRequest(io::ExchangeId id) {
    if (m_ping && m_ping->stream() == id) {
        return m_ping.get();
    }
    if (m_request && m_request->stream() == id) {
        return m_request.get();
    }
    if (StreamPing* ping = m_search ? m_search->findPing(id) : nullptr) {
        return ping;
    }
    return m_check ? m_check->findPing(id) : nullptr;
}

bool MemberFetch::handleAck(base::Instant now, const wire::Ack& ack) {
    if (!m_check || !m_check->handleAck(now, ack)) {
        return false;
    }
    // The node acked a UDP ping while the TCP connection is still not established. The host is up,
    // so the SYN was probably lost. Reconnect instead of waiting for the kernel's exponential
    // backoff.
    if (isWaiting() && !pendingRequest().isConnectionAccepted()) {
        dial(now);
    }
    return true;
}

bool MemberFetch::handleSendError(const base::Endpoint& to, const io::NetworkError& error) {
    return m_check && m_check->handleSendError(to, error);
}

void MemberFetch::expire(base::Instant now) {
    if (m_ping) {
        m_ping->expire(now);
    }
    if (m_request) {
        m_request->expire(now);
    }
    if (m_search) {
        m_search->expire(now);
    }
    advance(now);
    if (m_check) {
        m_check->expire(now);
    }
}

MemberFetch::Updates MemberFetch::takeUpdates() {
    Updates updates = std::exchange(m_updates, {});
    if (m_check && (m_failure || !isWaiting())) {
        updates.pings = m_check->takeResults();
    }
    return updates;
}

void MemberFetch::advance(base::Instant now) {
    if (m_ping && m_ping->isDone()) {
        handleNamePingDone(now);
    }
    if (m_request && m_request->isDone()) {
        handleFetchDone(now);
    }
    if (m_search && m_search->isDone()) {
        handleNameSearchDone();
    }
    if (m_search && !m_viewEmitted && now >= m_search->view().receivedAt + kNameSearchWait) {
        m_viewEmitted = true;
        m_updates.view = std::make_shared<const MemberView>(m_search->view());
    }
    if (isWaiting()) {
        checkTimeouts(now);
    }
}

void MemberFetch::handleNamePingDone(base::Instant now) {
    const std::unique_ptr<StreamPing> ping = std::move(m_ping);
    if (const auto& refusal = ping->connectionError()) {
        fail(now,
             {toFetchError(refusal->kind), base::phrase("cannot connect: {0}", refusal->reason)},
             /*accepted=*/false);
        return;
    }
    if (ping->timedOut()) {
        fail(now, makeTimeoutFailure(*ping, m_context.options.streamTimeout),
             ping->isConnectionAccepted());
        return;
    }
    m_nameBefore = ping->rtt() ? ping->name() : std::string();
    startFetch(now);
}

void MemberFetch::startFetch(base::Instant now) {
    m_step = Step::Fetching;
    m_requestedAt = now;
    dial(now);
}

void MemberFetch::handleFetchDone(base::Instant now) {
    const std::unique_ptr<PushPullRequest> request = std::move(m_request);
    if (request->canRetryWithOtherKey() && !m_hasRetriedKey) {
        m_hasRetriedKey = true;
        startFetch(now);
        return;
    }
    if (!request->view()) {
        if (!tryOtherTransport(now, *request)) {
            fail(now,
                 m_firstFailure.value_or(
                     FailureInfo{request->errorKind(), request->failureReason()}),
                 request->isConnectionAccepted());
        }
        return;
    }
    m_task.responder.closesOnBothTransports = false;
    MemberView& view = *request->view();
    view.expectedName = nameAtAddress(view, m_task.expectedName);
    if (!view.encrypted && m_context.peerSecurity.isPlaintextRestricted()) {
        restrictToKnownMembers(view, m_context.knownMembers);
        if (!view.find(view.expectedName) ||
            !m_context.canTrustPlaintext(view.address, view.expectedName)) {
            fail(now,
                 {FetchError::InvalidResponse,
                  base::phrase("plaintext response ignored, because no encrypted member "
                               "list has this node alive")},
                 /*accepted=*/false);
            return;
        }
    }
    m_step = Step::Identifying;
    m_search = std::make_unique<NameSearch>(now, m_context, std::move(view), m_task.responder,
                                            m_nameBefore);
}

/// If the peer closed the connection without sending data, it may expect the other TCP framing,
/// either memberlist's standard one or that of dskit (Loki, Mimir). Retries once with that framing,
/// unless an earlier fetch found that the peer rejects both.
bool MemberFetch::tryOtherTransport(base::Instant now, const PushPullRequest& request) {
    if (m_context.options.tcpOnly) {
        return false;
    }
    const bool closed = request.isConnectionAccepted() && request.errorKind() == FetchError::Closed;
    if (!m_firstFailure && (!closed || m_task.responder.closesOnBothTransports)) {
        return false;
    }
    m_context.knownMembers.setTcpOnly(m_task.address, !request.isTcpOnly());
    if (m_firstFailure) {
        m_task.responder.closesOnBothTransports = true;
        return false;
    }
    m_firstFailure = {request.errorKind(), request.failureReason()};
    startFetch(now);
    return true;
}

void MemberFetch::handleNameSearchDone() {
    MemberView view = std::exchange(m_search, nullptr)->takeResult(m_task.responder);
    if (!m_viewEmitted || !view.observer.empty()) {
        m_viewEmitted = true;
        m_updates.view = std::make_shared<const MemberView>(std::move(view));
    }
    m_step = Step::Done;
}

const TcpRequest& MemberFetch::pendingRequest() const {
    return m_ping ? static_cast<const TcpRequest&>(*m_ping) : *m_request;
}

base::Instant MemberFetch::lastActivity() const {
    return std::max(m_requestedAt, pendingRequest().lastReceivedAt());
}

base::Instant MemberFetch::idleDeadline() const {
    if (isWaiting()) {
        return lastActivity() + kIdleTimeout;
    }
    return m_step == Step::Done || m_viewEmitted ? base::Instant::min() : base::Instant::max();
}

void MemberFetch::checkTimeouts(base::Instant now) {
    const Timeouts& timeouts = selectTimeouts(m_task);
    const base::Duration silent = now - lastActivity();
    if (!m_check && silent >= timeouts.udpPingAfter) {
        startPresenceCheck(now);
    }
    const bool canStartTcpPing =
        m_check && !m_check->hasTcpPing() && pendingRequest().isConnectionAccepted();
    if (canStartTcpPing && silent >= timeouts.tcpPingAfter) {
        m_check->startTcpPing(now);
    }
    if (!m_failure && silent >= timeouts.reportAfter) {
        if (bufferedBytes() > 0) {
            reportFailure(FailureInfo{FetchError::Truncated,
                                      base::phrase("response stalled (no data for {0})",
                                                   base::formatDuration(timeouts.reportAfter))});
        } else {
            reportFailure(makeTimeoutFailure(pendingRequest(), timeouts.reportAfter));
        }
    }
}

base::Instant MemberFetch::deadline() const {
    base::Instant due = base::Instant::max();
    const auto consider = [&due](base::Instant when) { due = std::min(due, when); };
    if (m_check && !m_check->isDone()) {
        consider(*m_check->deadline());
    }
    if (m_search) {
        consider(m_search->deadline());
        consider(m_viewEmitted ? due : m_search->view().receivedAt + kNameSearchWait);
    }
    if (!isWaiting()) {
        return due;
    }
    const Timeouts& timeouts = selectTimeouts(m_task);
    const base::Instant lastActive = lastActivity();
    consider(pendingRequest().deadline());
    if (!m_check) {
        consider(lastActive + timeouts.udpPingAfter);
    } else if (!m_check->hasTcpPing() && pendingRequest().isConnectionAccepted()) {
        consider(lastActive + timeouts.tcpPingAfter);
    }
    if (!m_failure) {
        consider(lastActive + timeouts.reportAfter);
    }
    return due;
}

void MemberFetch::allowNewFailureReport(base::Instant now) {
    if (m_failure) {
        m_failure.reset();
        if (m_check && m_check->isDone()) {
            m_check.reset();
        }
        checkTimeouts(now);
    }
}

void MemberFetch::finishWithPartialView(base::Instant now, const base::LocalizedText& reason) {
    if (m_request) {
        m_request->finishWithPartialView(now, reason);
        advance(now);
    }
}

void MemberFetch::startPresenceCheck(base::Instant now) {
    m_check = std::make_unique<PresenceCheck>(now, m_context, m_task.address, m_task.responder.name,
                                              selectTimeouts(m_task).pings);
}

void MemberFetch::reportFailure(FailureInfo failure) {
    if (!m_failure || m_failure->kind != failure.kind) {
        m_updates.failure = failure;
    }
    m_failure = std::move(failure);
}

void MemberFetch::fail(base::Instant now, FailureInfo failure, bool accepted) {
    m_step = Step::Done;
    // The flag records that the peer closed the connection with both the standard and the dskit
    // framing, so that later fetches try only one. Any other failure suggests that the program at
    // this address has stopped or changed. In that case, clear the flag so that both are tried
    // again.
    bool& closesOnBothTransports = m_task.responder.closesOnBothTransports;
    if (failure.kind != FetchError::Closed) {
        closesOnBothTransports = false;
    }
    // After a failed fetch, ping the node to test whether it is still running. Skip this on a key
    // mismatch, because the node could not decrypt the pings either.
    if (failure.kind != FetchError::KeyMismatch) {
        if (!m_check) {
            startPresenceCheck(now);
        }
        if (accepted && !m_check->hasTcpPing()) {
            m_check->startTcpPing(now);
        }
    }
    reportFailure(std::move(failure));
}

}  // namespace swimscope::poller
