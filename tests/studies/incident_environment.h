#pragma once

#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "engine/common/base/random.h"
#include "engine/monitor/diagnosis/status/cause_code.h"
#include "engine/simulator/sim/cluster/cluster.h"
#include "tests/studies/state_tally.h"
#include "tests/support/simulated_host.h"

namespace swimscope::sim {

/// Name of the local node in Join mode.
inline constexpr std::string_view kLocalNodeName = "swimscope";

/// A condition that actually exists in the cluster during a time range.
struct InjectedCondition {
    diagnosis::CauseCode cause = diagnosis::CauseCode::Dead;
    /// The nodes responsible for the injected condition. A correct finding blames at least one
    /// of them. If the list is empty, the finding may blame any node.
    std::vector<std::string> culprits;
    base::Instant from{};
    std::optional<base::Instant> until;
    /// False for a side effect, which the diagnosis may report but does not have to.
    bool isRequired = true;
    /// True if the fault has no code of its own, so that a symptom finding is also correct.
    bool acceptsSymptom = false;
};

/// The simulated cluster of an incident, together with the conditions injected into it.
class IncidentEnvironment {
public:
    IncidentEnvironment(ClusterOptions options, std::uint64_t seed);

    Cluster& cluster() { return m_cluster; }
    const Cluster& cluster() const { return m_cluster; }
    /// Returns the host that runs the session.
    session::SimulatedHost& observer() { return m_observer; }
    base::Random& random() { return m_random; }
    StateTally& stateTally() { return m_stateTally; }
    const StateTally& stateTally() const { return m_stateTally; }
    /// Returns the host's name, or "this-host" for an attached machine.
    std::string name(HostId host) const {
        return isAttachedMachine(host) ? "this-host" : m_cluster.host(host).name();
    }

    /// Logs and applies a fault.
    void applyFault(const Fault& fault);
    /// Logs a link fault and applies it to the host that runs the session.
    template <typename LinkFault>
    void applyObserverFault(LinkFault fault) {
        fault.links = {kFirstAttachedId};
        logFault(fault);
        m_observer.addLinkFault(fault);
    }
    /// Separates `hosts` from all other hosts, including ones added later. An empty list ends the
    /// partition. The local node is on the side of the first seed, and the poller reaches both
    /// sides.
    void separate(const std::vector<HostId>& hosts);
    /// Returns the hosts at the seed addresses.
    std::vector<HostId> seedHosts() const;
    /// Ends all network and process faults, cancels the scheduled callbacks and releases all hosts.
    void repair();
    /// Runs `callback` after `delay`.
    void schedule(base::Duration delay, std::function<void()> callback);
    /// Returns the running hosts that can still be chosen as the target of a fault, that is, those
    /// not reserved with reserve() or pickHost().
    std::vector<HostId> availableHosts() const;
    /// Picks a random running host that is not reserved yet, and reserves it so that it is not
    /// picked for another fault. Returns the last host if all are reserved.
    HostId pickHost();
    /// Excludes a host from pickHost().
    void reserveHost(HostId host);
    /// Returns the hosts that are running and neither paused nor leaving.
    std::vector<HostId> runningHosts() const;

    /// Records that a problem with the given cause exists from now on and that the diagnosis must
    /// report it. The reference is valid until the next condition begins.
    InjectedCondition& beginCondition(diagnosis::CauseCode cause,
                                      const std::vector<HostId>& culprits);
    /// Records a condition that the diagnosis may report. Returns the index for endCondition().
    std::size_t beginSideEffect(diagnosis::CauseCode cause, const std::vector<HostId>& culprits);
    void endCondition(std::size_t condition);
    const std::vector<InjectedCondition>& conditions() const { return m_conditions; }

    /// Marks a host as affected by the incident, as opposed to routine activity.
    void markAffected(HostId host);
    bool isAffected(HostId host) const;

    /// True while the poller cannot reach any node, so its data is stale.
    bool connectionLost = false;
    /// The hosts on one side of a partition, or in one of two separate clusters.
    std::vector<HostId> partitionGroup;
    /// Seed addresses for the poller. If empty, they are chosen at random.
    std::vector<std::string> seeds;
    /// Time from fault injection to the end of the incident.
    base::Duration duration{};
    /// Called with every applied fault, in script syntax.
    std::function<void(const std::string&)> logAction;

private:
    void logFault(const Fault& fault) const;

    Cluster m_cluster;
    session::SimulatedHost m_observer;
    StateTally m_stateTally;
    base::Random m_random;
    std::vector<HostId> m_reserved;
    std::vector<HostId> m_affected;
    std::vector<InjectedCondition> m_conditions;
    std::size_t m_repairCount = 0;
};

}  // namespace swimscope::sim
