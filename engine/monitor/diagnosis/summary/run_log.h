#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "engine/common/base/phrase.h"
#include "engine/common/base/time.h"
#include "engine/monitor/diagnosis/status/change.h"
#include "engine/monitor/diagnosis/status/cluster_status.h"
#include "engine/monitor/diagnosis/status/finding.h"

namespace swimscope::diagnosis {

/// Collects the observations of a single run that its last status does not show. A watch needs no
/// such log, because it reports each change. The log reads only the analyzer's output, so it also
/// works with a remote engine.
///
/// Rules.
///  1. The log keeps the first observation of each Kind for each node, at most kMaxTracked in all.
///  2. A warning or critical finding explains the observations of its culprits. It explains those
///     of all nodes if its fault spreads suspicions or prevents access to the cluster.
///  3. The remaining observations form one info finding, because none of them proves a fault.
class RunLog {
public:
    void add(const ClusterStatus& status);
    void add(const Change& change);
    void add(const FindingEvent& event);

    /// Returns the finding `unexplained`, or nullopt if the findings of `last` explain everything.
    std::optional<Finding> findUnexplained(const ClusterStatus& last) const;

private:
    /// In order of importance.
    enum class Kind : std::uint8_t {
        ResolvedFinding,
        Failure,
        Suspicion,
        Silence,
        Restart,
        HighIncarnation,
        Refutation,
        Join,
    };
    /// By kind and node. The node is empty if the observation concerns no single node.
    using Entries = std::map<std::pair<Kind, std::string>, base::Phrase>;

    void record(Kind kind, std::string_view node, const base::Phrase& text);
    void addMember(const MemberStatus& member, const Tally& tally);
    Entries listUnexplained(const ClusterStatus& last) const;

    Entries m_entries;
    /// Time of the first status.
    std::optional<base::Instant> m_start;
};

}  // namespace swimscope::diagnosis
