#include "engine/monitor/session/live/monitor/poll_schedule.h"

#include <algorithm>
#include <utility>

#include "engine/monitor/diagnosis/status/cluster_status.h"
#include "engine/monitor/session/limits.h"
#include "engine/node/app_protocols/serf/serf_codec.h"

namespace swimscope::session {

namespace {

using Coverage = poller::PollCluster::Coverage;

/// Returns true for a Serf leave intent. It changes the state of a failed node without any change
/// in memberlist's member list.
bool isLeaveIntent(base::BytesView message) {
    return !message.empty() &&
           message[0] == static_cast<std::uint8_t>(app_protocols::SerfType::Leave) &&
           app_protocols::decodeSerfLeave(message.subspan(1));
}

}  // namespace

void PollSchedule::addRestoredSeeds(const std::map<std::string, base::Endpoint>& nodes) {
    m_restoredSeeds.insert(nodes.begin(), nodes.end());
    if (!m_restoredSeeds.empty()) {
        restart();
    }
}

void PollSchedule::start() {
    m_isStarted = m_config.settings.autoStart;
    restart();
}

poller::PollCluster PollSchedule::complete(poller::PollCluster command) {
    m_hasRoundRequest = true;
    if (command.seeds.empty()) {
        command.interval = m_isPaused ? base::Duration{} : m_config.settings.pollInterval;
        if (command.coverage == Coverage::Full) {
            command.coverage = Coverage::FullThenSampled;
        }
        for (const std::string& seed : m_config.pollSeeds) {
            // Strip the optional "NAME/" prefix.
            command.seeds.push_back(seed.substr(seed.find('/') + 1));
        }
        if (m_localNode) {
            command.seeds.push_back(m_localNode->toString());
        }
    }
    if (m_config.settings.allowAnySubnet) {
        command.anySubnet = true;
    }
    for (const auto& [name, address] : m_restoredSeeds) {
        // Without the name, a failed poll would be no evidence about the node.
        const bool canPrefix = !name.empty() && !name.contains('/');
        command.seeds.push_back((canPrefix ? name + "/" : "") + address.toString());
    }
    return command;
}

void PollSchedule::restart() {
    if (isRunning()) {
        m_poller.submitInternal(complete({.seeds = {}, .coverage = Coverage::Sampled}));
    }
}

void PollSchedule::requestPoll() {
    if (m_progress.done || m_progress.known == 0 || m_progress.scope != poller::PollScope::Full) {
        restart();
    }
}

void PollSchedule::pollMembers(std::vector<std::string> names, bool widens) {
    if (isRunning()) {
        m_poller.submitInternal(poller::PollMembers{std::move(names), widens});
    }
}

void PollSchedule::checkRecipients(std::vector<std::string> names) {
    if (!names.empty()) {
        pollMembers(std::move(names), /*widens=*/false);
    }
}

void PollSchedule::handleEvent(const poller::PollerEvent& event) {
    const auto* ping = std::get_if<poller::PingCompleted>(&event);
    const auto* gossip = std::get_if<poller::GossipReceived>(&event);
    // The other TCP pings follow a failed poll.
    const bool mayBeRoutine = ping && (!ping->viaTcp || ping->isTcpSample);
    if (mayBeRoutine && !ping->rtt) {
        pollMembers({ping->node}, /*widens=*/false);
    } else if (gossip && gossip->isFirst) {
        const bool affectsMembership =
            gossip->kind != poller::GossipKind::User || isLeaveIntent(gossip->bytes);
        if (affectsMembership) {
            pollMembers({gossip->node, gossip->from}, /*widens=*/true);
        }
    }
}

void PollSchedule::tick(base::Instant now, const diagnosis::ClusterStatus& status) {
    const auto isGone = [&status](const auto& seed) {
        const diagnosis::MemberStatus* member = status.find(seed.first);
        if (!member) {
            return false;
        }
        return member->verdict() == diagnosis::Verdict::Left || member->address() != seed.second ||
               status.successors.contains(seed.first);
    };
    if (m_progress.done) {
        const std::size_t goneCount = std::erase_if(m_restoredSeeds, isGone);
        if (goneCount > 0) {
            restart();
        }
    }
    decltype(m_findings) findings;
    std::vector<std::string> culprits;
    for (const diagnosis::Finding& finding : status.findings) {
        if (finding.severity != diagnosis::Severity::Info) {
            findings.emplace(finding.id, finding.cause, finding.state);
        }
        for (std::size_t i = 0; i < finding.nodes.size() && culprits.size() < kMaxCulpritPolls;
             ++i) {
            culprits.push_back(finding.nodes[i]);
        }
    }
    for (std::size_t i = 0; i < status.pendingNodes.size() && culprits.size() < kMaxCulpritPolls;
         ++i) {
        culprits.push_back(status.pendingNodes[i]);
    }
    const bool awaitsRecheck = status.undecidedUntil && *status.undecidedUntil > now;
    const bool haveFindingsChanged = findings != m_findings;
    m_findings = std::move(findings);
    if (haveFindingsChanged || awaitsRecheck) {
        widen();
    }
    if (culprits.empty()) {
        m_nextCulpritPoll = now + kCulpritPollInterval;
    } else if (now >= m_nextCulpritPoll) {
        m_nextCulpritPoll = now + kCulpritPollInterval;
        pollMembers(std::move(culprits), /*widens=*/false);
    }
}

bool PollSchedule::isIdle(const diagnosis::ClusterStatus& status) const {
    return m_progress.scope == poller::PollScope::Narrow && m_findings.empty() &&
           !status.undecidedUntil;
}

}  // namespace swimscope::session
