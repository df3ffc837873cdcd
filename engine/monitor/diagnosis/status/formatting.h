#pragma once

#include <functional>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "engine/common/base/format.h"
#include "engine/common/base/phrase.h"
#include "engine/monitor/diagnosis/status/finding.h"
#include "engine/monitor/diagnosis/status/health.h"
#include "engine/monitor/diagnosis/status/pool_summary.h"
#include "engine/monitor/diagnosis/status/verdict.h"
#include "engine/monitor/poller/member_view.h"

/// Formatting helpers shared by the texts of findings.
namespace swimscope::diagnosis {

using base::counted;
using base::formatDuration;
using base::formatList;
using base::phrase;
using base::Phrase;
using base::plural;

/// Returns the translatable name of a state, such as "alive" or "dead".
Phrase formatState(wire::NodeState state);
Phrase formatState(MemberState state);
Phrase formatVerdict(Verdict verdict);
/// Formats a label followed by names, for example "Encrypted: a and b".
Phrase formatLabeledNames(const Phrase& description, const std::vector<std::string>& names);
/// Formats the application, pool and datacenters, for example "Consul LAN pool, datacenter dc1".
Phrase formatPoolName(const PoolSummary& pool);
/// Formats the pool's name, size, servers, last announced leader and elections, as far as known.
Phrase formatPool(const PoolSummary& pool);
/// Returns text such as "Raft in dc1: leader a, peers a, b and c".
Phrase formatRaft(const RaftSummary& raft);
/// Returns "leader", "peer" or an empty phrase.
Phrase formatRaftRole(RaftRole role);
/// Returns the translatable name of a status, such as "Converging".
Phrase formatHealth(Health health);
/// Formats each candidate of a finding in words, with the check that would decide.
std::vector<Phrase> formatCandidates(std::span<const Candidate> candidates);
/// Formats a time of day for one front end.
using TimeFormatter = std::function<std::string(base::WallTime)>;
/// Formats a start as "at T", "between T and T" or "before T"; see Finding::since.
Phrase formatStart(base::WallTime since, base::Duration margin, const TimeFormatter& format);
/// Formats an end as "at T" or "between T and T", or as "after T" if the margin is unbounded.
Phrase formatEnd(base::WallTime until, base::Duration margin, const TimeFormatter& format);
/// Returns the earliest possible start, or nullopt if the margin is unbounded.
std::optional<base::WallTime> findEarliestStart(base::WallTime since, base::Duration margin);
/// Returns the latest possible end.
base::WallTime findLatestEnd(base::WallTime until, base::Duration margin);

/// Formats a count such as "3 nodes".
Phrase formatObserverCount(std::size_t count);

}  // namespace swimscope::diagnosis
