#include "engine/session/live/join/seed_cluster_check.h"

#include <algorithm>
#include <cstddef>

#include "engine/base/seed.h"
#include "engine/session/limits.h"
#include "engine/session/settings.h"

namespace swimscope::session {

namespace {

std::set<base::Endpoint> seedAddresses(const std::vector<std::string>& seeds) {
    std::set<base::Endpoint> addresses;
    for (const std::string& seed : seeds) {
        if (const auto parsed = base::parseSeed(seed, kDefaultPort); parsed && parsed->ip) {
            addresses.insert({parsed->ip->unmapped(), parsed->port});
        }
    }
    return addresses;
}

bool isHostName(const std::string& seed) {
    const auto parsed = base::parseSeed(seed, kDefaultPort);
    return parsed && !parsed->ip;
}

base::Endpoint unmapped(const base::Endpoint& address) {
    return {address.ip.unmapped(), address.port};
}

}  // namespace

bool containsAddress(const std::vector<std::string>& seeds, const base::Endpoint& address) {
    return seedAddresses(seeds).contains(unmapped(address));
}

bool isDisjointCluster(const poller::MemberView& view, const std::string& self,
                       const std::function<bool(const std::string&)>& isKnown) {
    std::size_t liveCount = 0;
    for (const poller::ViewRow& row : view.rows) {
        if (row.name() == self) {
            continue;
        }
        if (isKnown(std::string(row.name()))) {
            return false;
        }
        liveCount += row.state == wire::NodeState::Alive ? 1 : 0;
    }
    return liveCount > 0;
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
    m_pending.erase(unmapped(view.address));
    if (m_firstNames.empty()) {
        m_deadline = now + kPreJoinPollTimeout;
    }
    if (m_firstNames.empty() || view.address == m_firstAddress) {
        m_firstAddress = view.address;
        m_firstNames.clear();
        for (const poller::ViewRow& row : view.rows) {
            if (row.name() != self) {
                m_firstNames.emplace(row.name());
            }
        }
    } else if (isDisjointCluster(view, self, [this](const std::string& name) {
                   return m_firstNames.contains(name);
               })) {
        m_foreignSeeds.insert(view.address);
    } else {
        m_foreignSeeds.erase(view.address);
    }
}

}  // namespace swimscope::session
