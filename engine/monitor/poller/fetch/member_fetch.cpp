#include "engine/monitor/poller/fetch/member_fetch.h"

#include <algorithm>
#include <utility>

#include "engine/common/base/format.h"
#include "engine/monitor/poller/fetch/name_search.h"
#include "engine/monitor/poller/known_members.h"

namespace swimscope::poller {

namespace {

using namespace std::chrono_literals;

/// Timeouts for an unresponsive node, measured from its last activity.
struct Timeouts {
    /// Delay before the presence check, and its maximum number of UDP pings.
    base::Duration pingAfter;
    unsigned pings;
    /// Delay before a failure is reported.
    base::Duration reportAfter;
    /// Connect timeout. The OS needs three seconds to detect that a host is absent from the local
    /// link.
    base::Duration connectTimeout;
};
constexpr Timeouts kDefaultTimeouts{1s, 2, 3s, base::Duration::max()};
constexpr Timeouts kShortTimeouts{500ms, 1, 1s, 4s};
/// A fetch without activity for this long releases its concurrency slot.
constexpr base::Duration kIdleTimeout = 500ms;
/// Maximum time that a fetched member list is withheld while pings identify its sender, which a
/// push/pull response does not name. After that, the list is reported without a name.
constexpr base::Duration kNameSearchWait = 1s;

const Timeouts& selectTimeouts(const MemberFetch::Target& target) {
    return target.presumedDown ? kShortTimeouts : kDefaultTimeouts;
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

}  // namespace

MemberFetch::MemberFetch(PollerContext& context, IdentityCache& identities, Target target,
                         std::function<void()> onChange)
    : m_context(context),
      m_identities(identities),
      m_target(std::move(target)),
      m_onChange(std::move(onChange)) {
    m_task = run();
}

io::Task<> MemberFetch::run() {
    ResponderHistory& responder = m_target.responder;
    if (responder.name.empty()) {
        responder.name = m_target.expectedName;
    }

    std::string nameBefore;
    // A node with another key would log an error for the ping too.
    if (!responder.name.empty() && !responder.isStable() &&
        !m_context.keyBackoff.contains(m_target.address)) {
        const TcpPingResult ping = co_await dial().ping();
        if (ping.dialError) {
            fail(makeDialFailure(*ping.dialError));
            co_return;
        }
        if (ping.hasTimedOut) {
            fail(m_request->makeTimeoutFailure(m_context.options.streamTimeout));
            co_return;
        }
        if (ping.rtt) {
            nameBefore = responder.name;
        }
    }

    PushPullResult result = co_await pullWithAnyTransport();
    if (!result.view) {
        fail(std::move(result.failure));
        co_return;
    }
    endRequest();
    responder.closesOnBothTransports = false;

    MemberView& view = *result.view;
    view.expectedName = nameAtAddress(view, m_target.expectedName);
    if (!view.encrypted && m_context.peerSecurity.isPlaintextRestricted()) {
        restrictToKnownMembers(view, m_context.knownMembers);
        if (!view.find(view.expectedName) ||
            !m_context.canTrustPlaintext(view.address, view.expectedName)) {
            fail({FetchError::InvalidResponse,
                  base::phrase("plaintext response ignored, because no encrypted member "
                               "list has this node alive")});
            co_return;
        }
    }

    const io::Task<> earlyReport = reportUnnamedViewLater(view);
    const std::optional<base::Duration> rtt =
        co_await identifySender(m_context, view, responder, nameBefore);
    // This result costs no connection, and gives each node an RTT with its first poll.
    if (rtt && !view.observer.empty() && !m_context.isUdpAllowed) {
        m_updates.pings.push_back({.node = view.observer,
                                   .address = view.address,
                                   .rtt = rtt,
                                   .payload = {},
                                   .viaTcp = true,
                                   .isTcpSample = true});
    }
    if (!m_hasView || !view.observer.empty()) {
        reportView(std::move(view));
    }
    m_onChange();
}

/// A peer that closes the connection without data may expect the other TCP framing: memberlist's or
/// that of dskit (Loki, Mimir). Tries that framing, unless the peer has rejected both before.
io::Task<PushPullResult> MemberFetch::pullWithAnyTransport() {
    PushPullResult first = co_await pullWithAnyKey();
    const bool wasClosed = m_request->isConnected() && first.failure.kind == FetchError::Closed;
    if (!wasClosed || m_context.options.tcpOnly || m_target.responder.closesOnBothTransports) {
        co_return first;
    }

    const bool wasTcpOnly = m_request->isTcpOnly();
    m_context.knownMembers.setTcpOnly(m_target.address, !wasTcpOnly);
    PushPullResult second = co_await pullWithAnyKey();
    if (second.view) {
        co_return second;
    }
    m_context.knownMembers.setTcpOnly(m_target.address, wasTcpOnly);
    m_target.responder.closesOnBothTransports = true;
    co_return first;
}

io::Task<PushPullResult> MemberFetch::pullWithAnyKey() {
    PushPullResult result = co_await dial().pushPull(m_identities, m_target.isOnDemand);
    if (result.canRetryWithOtherKey) {
        result = co_await dial().pushPull(m_identities, m_target.isOnDemand);
    }
    co_return result;
}

TcpRequest& MemberFetch::dial() {
    const auto handleProgress = [this] {
        m_watchdog = watchRequest();
        m_onChange();
    };
    const base::Duration timeout =
        std::min(m_context.options.streamTimeout, selectTimeouts(m_target).connectTimeout);
    m_request.emplace(m_context, m_target.address, m_target.responder.name, timeout,
                      handleProgress);
    handleProgress();
    return *m_request;
}

void MemberFetch::endRequest() {
    m_watchdog = {};
    m_request.reset();
    m_onChange();
}

io::Task<> MemberFetch::watchRequest() {
    const Timeouts& timeouts = selectTimeouts(m_target);
    const base::Instant since = m_request->lastActivity();

    co_await m_context.waiters.sleepUntil(since + kIdleTimeout);
    m_hasStalled = true;
    m_onChange();

    co_await m_context.waiters.sleepUntil(since + timeouts.pingAfter);
    checkPresence(m_request->isConnected());

    co_await m_context.waiters.sleepUntil(since + timeouts.reportAfter);
    if (m_failure) {
        co_return;
    }
    if (bufferedBytes() > 0) {
        reportFailure(
            {FetchError::Truncated, base::phrase("response stalled (no data for {0})",
                                                 base::formatDuration(timeouts.reportAfter))});
    } else {
        reportFailure(m_request->makeTimeoutFailure(timeouts.reportAfter));
    }
}

void MemberFetch::allowNewFailureReport() {
    if (!m_failure) {
        return;
    }
    m_failure.reset();
    if (!isCheckingPresence()) {
        m_udpPing = {};
        m_tcpPing = {};
    }
    m_watchdog = watchRequest();
}

io::Task<> MemberFetch::reportUnnamedViewLater(const MemberView& view) {
    co_await m_context.waiters.sleepUntil(view.receivedAt + kNameSearchWait);
    reportView(view);
}

void MemberFetch::checkPresence(bool acceptsConnections) {
    const bool canUseUdp =
        m_context.isUdpAllowed && !m_context.knownMembers.isTcpOnly(m_target.address);
    if (!m_udpPing.hasStarted() && canUseUdp) {
        m_udpPing = pingOverUdp();
    }
    if (!m_tcpPing.hasStarted() && acceptsConnections) {
        m_tcpPing = pingOverTcp();
    }
}

io::Task<> MemberFetch::pingOverUdp() {
    PingCompleted result{m_target.responder.name, m_target.address, std::nullopt, {}};
    Inbox inbox(m_context.waiters);
    inbox.expect(SendErrorKey(result.address));
    Input reply;
    for (unsigned i = 0; i < selectTimeouts(m_target).pings && reply.kind == Input::Timeout; ++i) {
        m_context.sendPing(inbox, result.address, result.node);
        reply = co_await inbox.receive(m_context.now() + m_context.options.pingTimeout);
    }

    if (reply.kind == Input::SendError) {
        result.failure = reply.error->kind;
    } else if (reply.kind == Input::Ack) {
        result.rtt = reply.elapsed;
        result.payload = base::toBytes(reply.bytes);
        // The host is up, so the SYN was probably lost. Skip the kernel's exponential backoff.
        if (m_request && !m_request->isConnected()) {
            m_request->redial();
        }
    }
    // The node may have turned out to be TCP-only meanwhile. A missing ack then means nothing.
    if (!m_context.knownMembers.isTcpOnly(result.address)) {
        m_updates.pings.push_back(std::move(result));
    }
    m_onChange();
}

io::Task<> MemberFetch::pingOverTcp() {
    PingCompleted result =
        co_await poller::pingOverTcp(m_context, m_target.responder.name, m_target.address);
    m_updates.pings.push_back(std::move(result));
    m_onChange();
}

MemberFetch::Updates MemberFetch::takeUpdates() {
    if (isWaiting() && !m_failure) {
        return {};
    }
    return std::exchange(m_updates, {});
}

void MemberFetch::reportView(MemberView view) {
    m_hasView = true;
    m_updates.view = std::make_shared<const MemberView>(std::move(view));
    m_onChange();
}

void MemberFetch::reportFailure(FetchFailure failure) {
    if (!m_failure || m_failure->kind != failure.kind) {
        m_updates.failure = failure;
    }
    m_failure = std::move(failure);
    m_onChange();
}

void MemberFetch::fail(FetchFailure failure) {
    const bool wasConnected = m_request && m_request->isConnected();
    endRequest();
    // Any other failure suggests that the program has changed, so both transports are tried again.
    if (failure.kind != FetchError::Closed) {
        m_target.responder.closesOnBothTransports = false;
    }
    // A node with another key could not decrypt the pings either.
    if (failure.kind != FetchError::KeyMismatch) {
        checkPresence(wasConnected);
    }
    reportFailure(std::move(failure));
}

}  // namespace swimscope::poller
