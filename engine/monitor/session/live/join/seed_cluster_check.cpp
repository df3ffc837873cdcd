#include "engine/monitor/session/live/join/seed_cluster_check.h"

#include <algorithm>
#include <cstddef>

#include "engine/common/base/seed.h"
#include "engine/monitor/session/limits.h"
#include "engine/monitor/session/settings/settings.h"

namespace swimscope::session {

std::set<base::Endpoint> seedAddresses(const std::vector<std::string>& seeds) {
    std::set<base::Endpoint> addresses;
    for (const std::string& seed : seeds) {
        if (const auto parsed = base::parseSeed(seed, kDefaultPort); parsed && parsed->ip) {
            addresses.insert({parsed->ip->unmapped(), parsed->port});
        }
    }
    return addresses;
}

namespace {

bool isHostName(const std::string& seed) {
    const auto parsed = base::parseSeed(seed, kDefaultPort);
    return parsed && !parsed->ip;
}

base::Endpoint unmapped(const base::Endpoint& address) {
    return {address.ip.unmapped(), address.port};
}

bool isSameCluster(const KnownNodes& known, const std::vector<ListedNode>& peers) {
    return known.countShared(peers) > 0 || known.isNamedIn(peers);
}

}  // namespace

bool containsAddress(const std::vector<std::string>& seeds, const base::Endpoint& address) {
    return seedAddresses(seeds).contains(unmapped(address));
}

SeedClusterCheck::SeedClusterCheck(const std::vector<std::string>& seeds)
    : m_hasHostName(std::ranges::any_of(seeds, isHostName)),
      m_enabled(m_hasHostName || seeds.size() > 1),
      m_pending(m_enabled ? seedAddresses(seeds) : std::set<base::Endpoint>()) {}

void SeedClusterCheck::handleView(base::Instant now, const poller::MemberView& view,
                                  const std::string& self) {
    if (!m_enabled) {
        return;
    }
    const std::vector<ListedNode> peers = listPeers(view, self);
    m_pending.erase(unmapped(view.address));
    if (m_firstNodes.isEmpty()) {
        m_deadline = now + kPreJoinPollTimeout;
    }
    if (m_firstNodes.isEmpty() || view.address == m_firstAddress) {
        m_firstAddress = view.address;
        m_firstNodes = {};
        m_firstNodes.add(peers);
    } else if (std::ranges::any_of(peers, &ListedNode::isLive) &&
               !isSameCluster(m_firstNodes, peers)) {
        m_foreignSeeds.insert(view.address);
    } else {
        m_foreignSeeds.erase(view.address);
    }
}

}  // namespace swimscope::session
