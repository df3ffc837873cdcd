#include "engine/poller/fetch/name_search.h"

#include <utility>

#include "engine/poller/fetch/push_pull_request.h"

namespace swimscope::poller {

NameSearch::NameSearch(base::Instant now, PollerContext& context, Params params)
    : m_context(context), m_params(std::move(params)), m_end(now + context.options.streamTimeout) {
    handlePingResult(now, /*acked=*/false);
}

StreamPing* NameSearch::findPing(io::ExchangeId id) {
    return m_ping && m_ping->stream() == id ? m_ping.get() : nullptr;
}

void NameSearch::sendPing(base::Instant now, std::string name) {
    m_lastTriedName = name;
    m_ping = std::make_unique<StreamPing>(now, m_context, m_params.address, std::move(name),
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
        const auto& refusal = m_ping->connectError();
        const bool silent =
            m_ping->timedOut() || (refusal && toFetchError(refusal->kind) == FetchError::TimedOut);
        if (silent && !m_retried && now < m_end) {
            m_retried = true;
            return sendPing(now, m_lastTriedName);
        }
        const bool acked = m_ping->rtt().has_value();
        const bool connectFailed = m_ping->connectError().has_value();
        m_ignoresNames = m_ignoresNames || m_ping->peerIgnoresPingNames();
        m_ping.reset();
        if (connectFailed) {
            m_params.names.clear();
        }
        handlePingResult(now, acked);
    }
}

void NameSearch::handlePingResult(base::Instant now, bool acked) {
    std::string& before = m_params.nameBeforeFetch;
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
    } else if (!m_params.names.empty() && now < m_end) {
        std::string next = std::move(m_params.names.front());
        m_params.names.pop_front();
        sendPing(now, std::move(next));
    } else if (m_params.isFromEarlierRound) {
        before.clear();
    }
}

void NameSearch::handleNameMatch(base::Instant now) {
    std::string& before = m_params.nameBeforeFetch;
    m_nameAfterFetch = m_lastTriedName;
    if (before != m_nameAfterFetch && m_params.isFromEarlierRound) {
        before.clear();
    }
    const bool contradicts = !before.empty() && before != m_nameAfterFetch;
    if (!contradicts && (before.empty() || !m_params.singleAckSuffices)) {
        sendPing(now, m_nameAfterFetch);
    }
}

}  // namespace swimscope::poller
