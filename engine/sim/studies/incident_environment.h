#pragma once

#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "engine/base/random.h"
#include "engine/diagnosis/cause_code.h"
#include "engine/sim/cluster/cluster.h"
#include "engine/sim/tracking/run_log.h"

namespace swimscope::sim {

/// What our node is called when we join.
inline constexpr std::string_view kLocalNodeName = "swimscope";

/// Something that is really wrong, or really going on.
struct InjectedCondition {
    diagnosis::CauseCode cause = diagnosis::CauseCode::Dead;
    /// Any of them may be named; empty: whoever is named is right.
    std::vector<std::string> culprits;
    base::Instant from{};
    std::optional<base::Instant> until;
};

/// A cluster in which something goes wrong, and the truth about it.
class IncidentEnvironment {
public:
    IncidentEnvironment(ClusterOptions options, std::uint64_t seed);

    Cluster& cluster() { return m_cluster; }
    const Cluster& cluster() const { return m_cluster; }
    base::Random& random() { return m_random; }
    const RunLog& log() const { return m_log; }
    RunLog& log() { return m_log; }
    /// "us" for an outside machine.
    std::string name(HostId host) const {
        return isAttached(host) ? "us" : m_cluster.host(host).name();
    }

    /// Applies a fault and tells it.
    void applyFault(const Fault& fault);
    /// Does something that much later.
    void schedule(base::Duration delay, std::function<void()> callback);
    /// Members that run and that nobody has picked yet.
    std::vector<HostId> availableHosts() const;
    /// One of them; the last member when none is left.
    HostId pickHost();
    /// Nobody will pick this one.
    void reserve(HostId host);
    /// All that run.
    std::vector<HostId> runningHosts() const;

    /// It is so from now on. Returns its number.
    std::size_t beginCondition(diagnosis::CauseCode cause, const std::vector<HostId>& culprits);
    void endCondition(std::size_t condition);
    const std::vector<InjectedCondition>& conditions() const { return m_conditions; }

    /// Touched by the incident itself, as opposed to ordinary life.
    void markAffected(HostId host);
    bool isAffected(HostId host) const;

    /// Nothing reaches us: what we know is past.
    bool connectionLost = false;
    /// One side of a split, or one of two clusters.
    std::vector<HostId> partitionGroup;
    /// Where we begin to look; drawn where it is empty.
    std::vector<std::string> seeds;
    /// From the strike to the end of all looking.
    base::Duration duration{};
    /// Told everything that is done, in the words of a script.
    std::function<void(const std::string&)> logAction;

private:
    Cluster m_cluster;
    RunLog m_log;
    base::Random m_random;
    std::vector<HostId> m_reserved;
    std::vector<HostId> m_affected;
    std::vector<InjectedCondition> m_conditions;
};

}  // namespace swimscope::sim
