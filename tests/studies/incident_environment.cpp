#include "tests/studies/incident_environment.h"

#include <algorithm>
#include <utility>

#include "engine/simulator/sim/script/fault_text.h"

namespace swimscope::sim {

namespace {

bool contains(const std::vector<HostId>& hosts, HostId host) {
    return std::find(hosts.begin(), hosts.end(), host) != hosts.end();
}

}  // namespace

IncidentEnvironment::IncidentEnvironment(ClusterOptions options, std::uint64_t seed)
    : m_cluster(std::move(options)),
      m_observer(m_cluster, seed),
      m_stateTally(m_cluster),
      m_random(seed) {}

void IncidentEnvironment::logFault(const Fault& fault) const {
    if (logAction) {
        logAction(formatFault(fault, [this](HostId id) { return name(id); }));
    }
}

void IncidentEnvironment::applyFault(const Fault& fault) {
    logFault(fault);
    if (const auto status = m_cluster.apply(fault); !status && logAction) {
        logAction("  failed: " + status.error().text);
    }
}

void IncidentEnvironment::separate(const std::vector<HostId>& hosts) {
    applyFault(hosts.empty() ? Partition{} : Partition{{hosts}});
    const std::vector<HostId> entries = seedHosts();
    const bool hasSeed = !entries.empty() && contains(hosts, entries.front());
    std::vector<HostId> farSide;
    for (HostId id = 1; id <= m_cluster.size(); ++id) {
        if (contains(hosts, id) != hasSeed) {
            farSide.push_back(id);
        }
    }
    m_observer.separateLocalNode(std::move(farSide));
}

std::vector<HostId> IncidentEnvironment::seedHosts() const {
    std::vector<HostId> hosts;
    for (const std::string& seed : seeds) {
        hosts.push_back(m_cluster.network().hostAt(*base::Endpoint::parse(seed)));
    }
    return hosts;
}

void IncidentEnvironment::schedule(base::Duration delay, std::function<void()> callback) {
    m_cluster.scheduleAt(m_cluster.now() + delay,
                         [this, repairCount = m_repairCount, callback = std::move(callback)] {
                             if (repairCount == m_repairCount) {
                                 callback();
                             }
                         });
}

void IncidentEnvironment::repair() {
    ++m_repairCount;
    m_reserved.clear();
    connectionLost = false;
    logFault(Heal{});
    m_observer.healAll();
    for (const HostId host : m_affected) {
        if (!m_cluster.truth().host(host).running) {
            applyFault(Restart{host});
        }
    }
}

std::vector<HostId> IncidentEnvironment::availableHosts() const {
    std::vector<HostId> hosts = runningHosts();
    std::erase_if(hosts, [this](HostId host) { return contains(m_reserved, host); });
    return hosts;
}

HostId IncidentEnvironment::pickHost() {
    const auto hosts = availableHosts();
    const HostId picked = hosts.empty() ? static_cast<HostId>(m_cluster.size())
                                        : hosts[m_random.nextBelow(hosts.size())];
    reserveHost(picked);
    return picked;
}

void IncidentEnvironment::reserveHost(HostId host) {
    m_reserved.push_back(host);
}

std::vector<HostId> IncidentEnvironment::runningHosts() const {
    std::vector<HostId> hosts;
    for (HostId id = 1; id <= m_cluster.size(); ++id) {
        const ActualHostState& truth = m_cluster.truth().host(id);
        if (truth.running && !truth.paused && !truth.leaving) {
            hosts.push_back(id);
        }
    }
    return hosts;
}

InjectedCondition& IncidentEnvironment::beginCondition(diagnosis::CauseCode cause,
                                                       const std::vector<HostId>& culprits) {
    InjectedCondition condition;
    condition.cause = cause;
    condition.from = m_cluster.now();
    for (const HostId host : culprits) {
        condition.culprits.push_back(name(host));
    }
    return m_conditions.emplace_back(std::move(condition));
}

std::size_t IncidentEnvironment::beginSideEffect(diagnosis::CauseCode cause,
                                                 const std::vector<HostId>& culprits) {
    beginCondition(cause, culprits).isRequired = false;
    return m_conditions.size() - 1;
}

void IncidentEnvironment::endCondition(std::size_t condition) {
    m_conditions[condition].until = m_cluster.now();
}

void IncidentEnvironment::markAffected(HostId host) {
    m_affected.push_back(host);
}

bool IncidentEnvironment::isAffected(HostId host) const {
    return contains(m_affected, host);
}

}  // namespace swimscope::sim
