#include "engine/monitor/session/live/monitor/probe_dispatcher.h"

#include <algorithm>

#include "engine/monitor/diagnosis/status/cluster_status.h"
#include "engine/monitor/session/limits.h"

namespace swimscope::session {

namespace {

using namespace std::chrono_literals;
using diagnosis::Probe;

/// A request that has been absent for this long starts again without backoff.
constexpr base::Duration kBackoffRetention = 60s;

struct ProbePolicy {
    /// Delay before the first repetition, and the limit up to which the delay doubles.
    base::Duration firstDelay;
    base::Duration maxDelay;
    /// Maximum number of these probes that start in one tick.
    int maxPerTick;
    bool needsUdp;
};

ProbePolicy findProbePolicy(Probe probe) {
    switch (probe) {
        case Probe::Poll:
        case Probe::AddressPoll:
            return {3s, 30s, 16, false};

        case Probe::PingSeries:
            return {10s, 20s, 8, true};

        case Probe::PaddedPings:
            return {15s, 30s, 8, true};

        case Probe::IndirectProbes:
            return {15s, 30s, 2, true};

        case Probe::AddressLookup:
        case Probe::StatusLookup:
            return {3s, 5min, 16, true};

        case Probe::ProtocolCheck:
            break;
    }
    // The check makes the peer log warnings. The request ends with the first result, so the delays
    // apply only if the node's response keeps changing.
    return {15s, 10min, 2, false};
}

/// Returns the name to put in a ping. An unidentified node is tracked under its address.
std::string pingName(const diagnosis::ProbeRequest& request) {
    return request.node == request.address.toString() ? std::string() : request.node;
}

/// Returns the number of agents to query for the status of `node`. A finding about a running node
/// can depend on the entry of any single agent.
std::size_t countStatusQueries(const diagnosis::ClusterStatus& status, const std::string& node) {
    const diagnosis::MemberStatus* member = status.find(node);
    const bool isAlive = member && member->verdict() == diagnosis::Verdict::Alive;
    if (!isAlive || std::ranges::count(status.findings, node, &diagnosis::Finding::subject) == 0) {
        return 1;
    }
    return std::min(status.matrix.observers().size(), kMaxLookupAgents);
}

}  // namespace

void ProbeDispatcher::tick(base::Instant now, const diagnosis::ClusterStatus& status,
                           bool canSendUdp) {
    std::map<Probe, int> started;
    for (const diagnosis::ProbeRequest& request : status.probeRequests) {
        const ProbePolicy policy = findProbePolicy(request.probe);
        const bool needsLookup = request.address == base::Endpoint{};
        const bool isApplicable = request.probe == Probe::StatusLookup ||
                                  needsLookup == (request.probe == Probe::AddressLookup);
        if (!isApplicable || (policy.needsUdp && !canSendUdp)) {
            continue;
        }
        Backoff& backoff = m_backoffs[{request.probe, request.node}];
        backoff.lastRequested = now;
        if (now >= backoff.due && started[request.probe] < policy.maxPerTick) {
            ++started[request.probe];
            backoff.delay = std::clamp(2 * backoff.delay, policy.firstDelay, policy.maxDelay);
            backoff.due = now + backoff.delay;
            send(request, status);
        }
    }
    std::erase_if(m_backoffs, [now](const auto& entry) {
        return now > entry.second.lastRequested + kBackoffRetention;
    });
}

void ProbeDispatcher::handleAddress(const app_protocols::SerfMemberAddress& member) {
    if (auto command = m_addressLookup.handleResponse(member)) {
        m_poller.submitInternal(*std::move(command));
    }
}

void ProbeDispatcher::send(const diagnosis::ProbeRequest& request,
                           const diagnosis::ClusterStatus& status) {
    switch (request.probe) {
        case Probe::Poll:
            m_poller.submitInternal(poller::PollMembers{{request.node}});
            break;

        case Probe::AddressPoll:
            m_poller.submitInternal(poller::AddFormerMember{request.node, request.address});
            break;

        case Probe::PingSeries:
            m_poller.submitInternal(poller::SendPingSeries{pingName(request), request.address});
            break;

        case Probe::PaddedPings:
            m_poller.submitInternal(poller::SendPaddedPings{pingName(request), request.address});
            break;

        case Probe::IndirectProbes:
            m_poller.submitInternal(poller::ScanLinks{request.node});
            break;

        case Probe::AddressLookup:
            if (auto query = m_addressLookup.makeQuery(request.node, status, m_poller.address())) {
                m_poller.submitInternal(*std::move(query));
            }
            break;

        case Probe::StatusLookup:
            for (std::size_t left = countStatusQueries(status, request.node); left > 0; --left) {
                if (auto query =
                        m_addressLookup.makeStatusQuery(request.node, status, m_poller.address())) {
                    m_poller.submitInternal(*std::move(query));
                }
            }
            break;

        case Probe::ProtocolCheck:
            m_poller.submitInternal(poller::CheckEndpoint{.address = request.address.toString(),
                                                          .name = {},
                                                          .scope = poller::CheckScope::Protocol});
            break;
    }
}

}  // namespace swimscope::session
