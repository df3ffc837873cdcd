#pragma once

#include <set>
#include <span>
#include <vector>

#include "engine/monitor/diagnosis/rules/rule.h"

namespace swimscope::diagnosis {

/// Returns the built-in rules in order of precedence, indexed by CauseCode::Builtin. Thread-safe.
std::span<const Rule> builtinRules();
const Rule& findRule(CauseCode code);
/// Returns false for a code that only another version has.
inline bool hasRule(CauseCode code) {
    return code != CauseCode::Unknown;
}
/// Returns true if the rule explains no symptom of a node, as for a lost server.
inline bool isConsequence(CauseCode code) {
    return findRule(code).explains.isEmpty();
}

/// Returns the first rule whose endpoint clause matches, or nullopt if the endpoint is healthy.
std::optional<CauseCode> findEndpointCause(const Facts& facts);

/// Returns the causes that the facts neither confirm nor exclude, the most likely first.
std::vector<Candidate> listCandidates(const Facts& facts);

/// Returns true if one of the causes is confirmed or excluded by UDP probes.
bool needsUdpToDecide(std::span<const Candidate> candidates);

struct RuleResults {
    /// In order of rule precedence.
    std::vector<Match> matches;
    /// The probes that the findings and their candidates need, without duplicates.
    std::vector<ProbeRequest> probeRequests;
    /// The requests of the collectors and of all rules.
    RecheckRequests rechecks;
};

/// Runs the built-in rules and those of the detected products, except for `disabled`. Each symptom
/// becomes evidence of the first finding that explains it. The result is deterministic.
RuleResults applyRules(const Observations& observed, const Evidence& evidence,
                       const std::set<CauseCode>& disabled);

/// Appends the probes that the active `findings` and their candidates need, unless `requests` has
/// them.
void addProbeRequests(const ClusterSnapshot& snapshot, const std::vector<Finding>& findings,
                      std::vector<ProbeRequest>& requests);

}  // namespace swimscope::diagnosis
