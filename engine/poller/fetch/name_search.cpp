#include "engine/poller/fetch/name_search.h"

#include <algorithm>
#include <utility>

#include "engine/poller/fetch/push_pull_request.h"
#include "engine/poller/limits.h"

namespace swimscope::poller {

namespace {

/// Returns the names to ping in order to identify the node that sent `view`, because a push/pull
/// response does not name its sender. The most likely name comes first. That is `first`, the node
/// that responded previously. The alive and left nodes listed at the polled address follow, and
/// then the other alive nodes. If this yields no name, the other nodes that left are used. Suspect
/// nodes are excluded, because a node never reports itself as suspect. Nodes at other addresses are
/// included only if their name sorts after `after`, because earlier rounds already tried the
/// preceding names.
std::deque<std::string> candidateNames(const MemberView& view, const std::string& first,
                                       const std::string& after) {
    std::deque<std::string> atAddress;
    std::deque<std::string> remaining;
    for (const wire::NodeState state : {wire::NodeState::Alive, wire::NodeState::Left}) {
        const bool hasCandidates = !atAddress.empty() || !remaining.empty() || !first.empty();
        const bool includesOtherAddresses = state == wire::NodeState::Alive || !hasCandidates;
        for (const ViewRow& row : view.rows) {
            if (row.state != state || row.name() == first || row.name().empty()) {
                continue;
            }
            if (row.identity->address().isSameAddress(view.address)) {
                atAddress.emplace_back(row.name());
            } else if (includesOtherAddresses && row.name() > after) {
                remaining.emplace_back(row.name());
            }
        }
    }
    if (!first.empty()) {
        atAddress.push_front(first);
    }
    atAddress.insert(atAddress.end(), remaining.begin(), remaining.end());
    atAddress.resize(std::min(atAddress.size(), kMaxNameGuesses));
    return atAddress;
}

/// Returns the only live node that `view` lists at the polled address, or an empty string if there
/// are none or several.
std::string_view soleNameAtAddress(const MemberView& view) {
    const ViewRow* sole = nullptr;
    for (const ViewRow& row : view.rows) {
        if (!isLiveState(row.state) || !row.identity->address().isSameAddress(view.address)) {
            continue;
        }
        if (sole != nullptr) {
            return {};
        }
        sole = &row;
    }
    return sole == nullptr ? std::string_view() : sole->name();
}

}  // namespace

NameSearch::NameSearch(base::Instant now, PollerContext& context, MemberView view,
                       const ResponderHistory& responder, const std::string& nameBeforeFetch)
    : m_context(context),
      m_view(std::move(view)),
      m_nameBeforeFetch(responder.isStable() ? responder.name : nameBeforeFetch),
      m_isFromEarlierRound(responder.isStable()),
      m_singleAckSuffices(responder.isStable() || soleNameAtAddress(m_view) == m_nameBeforeFetch),
      m_end(now + context.options.streamTimeout) {
    if (responder.triedRowCount == m_view.rows.size()) {
        m_names = candidateNames(m_view, m_nameBeforeFetch, responder.triedUpTo);
    }
    if (m_names.empty()) {
        // Start from the first name. If earlier rounds tried every name, the node may have changed.
        m_names = candidateNames(m_view, m_nameBeforeFetch, {});
    }
    handlePingResult(now, /*acked=*/false);
}

MemberView NameSearch::takeResult(ResponderHistory& responder) {
    m_view.nameBefore = m_nameBeforeFetch;
    m_view.nameAfter = m_nameAfterFetch;
    if (m_ignoresNames) {
        m_view.observer = soleNameAtAddress(m_view);
    } else if (m_nameBeforeFetch == m_nameAfterFetch) {
        m_view.observer = m_nameAfterFetch;
    }
    responder.update(m_view, m_lastTriedName);
    // Behind a load balancer the pings reach other nodes, but a node without peers lists only
    // itself.
    if (m_view.observer.empty() && !m_view.partial && m_view.rows.size() == 1) {
        m_view.observer = m_view.rows[0].name();
    }
    return std::move(m_view);
}

StreamPing* NameSearch::findPing(io::ExchangeId id) {
    return m_ping && m_ping->stream() == id ? m_ping.get() : nullptr;
}

void NameSearch::sendPing(base::Instant now, std::string name) {
    m_lastTriedName = name;
    m_ping = std::make_unique<StreamPing>(now, m_context, m_view.address, std::move(name),
                                          m_context.options.pingTimeout);
}

void NameSearch::expire(base::Instant now) {
    if (!m_ping) {
        return;
    }
    m_ping->expire(now);
    if (m_ping->isDone()) {
        // Retry once after a timeout. A timeout does not show that the name is wrong, because a
        // node with a different name closes the connection instead. The cause may be packet loss.
        const auto& refusal = m_ping->connectionError();
        const bool silent =
            m_ping->timedOut() || (refusal && toFetchError(refusal->kind) == FetchError::TimedOut);
        if (silent && !m_retried && now < m_end) {
            m_retried = true;
            sendPing(now, m_lastTriedName);
            return;
        }
        const bool acked = m_ping->rtt().has_value();
        const bool connectFailed = m_ping->connectionError().has_value();
        if (m_ping->peerIgnoresPingNames()) {
            m_ignoresNames = true;
        }
        m_ping.reset();
        if (connectFailed) {
            m_names.clear();
        }
        handlePingResult(now, acked);
    }
}

void NameSearch::handlePingResult(base::Instant now, bool acked) {
    std::string& before = m_nameBeforeFetch;
    if (!m_nameAfterFetch.empty()) {
        // A candidate name was already acked, so this result belongs to a repeated ping for that
        // name. The repetition checks that the address reaches the same node each time and is not a
        // load balancer.
        if (before.empty()) {
            before = m_nameAfterFetch;
        }
        if (!acked) {
            m_nameAfterFetch.clear();
        }
    } else if (acked) {
        handleNameMatch(now);
    } else if (!m_names.empty() && now < m_end) {
        std::string next = std::move(m_names.front());
        m_names.pop_front();
        sendPing(now, std::move(next));
    } else if (m_isFromEarlierRound) {
        before.clear();
    }
}

void NameSearch::handleNameMatch(base::Instant now) {
    std::string& before = m_nameBeforeFetch;
    m_nameAfterFetch = m_lastTriedName;
    if (before != m_nameAfterFetch && m_isFromEarlierRound) {
        before.clear();
    }
    const bool contradicts = !before.empty() && before != m_nameAfterFetch;
    if (!contradicts && (before.empty() || !m_singleAckSuffices)) {
        sendPing(now, m_nameAfterFetch);
    }
}

}  // namespace swimscope::poller
