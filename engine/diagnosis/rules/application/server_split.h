#pragma once

#include <map>
#include <string>
#include <vector>

#include "engine/diagnosis/rules/rule.h"

namespace swimscope::diagnosis {

/// The running servers of one site, divided by the groups of a partition.
class ServerSplit {
public:
    /// The arguments must outlive the object.
    ServerSplit(const RuleContext& context, const Pool& pool, const ServerSet& set);

    bool isSplit() const { return m_groups.size() > 1; }
    /// Returns the servers of the group that has a quorum, or none.
    std::vector<std::string> majority() const;
    /// Adds the evidence and the advice. The servers outside the majority are the culprits.
    void describe(FindingBuilder& finding) const;

private:
    const RuleContext& m_context;
    const Pool& m_pool;
    const ServerSet& m_set;
    /// The servers by index into ConnectivityEvidence::groups if the probes show more groups than
    /// the member views, and otherwise into Partitions::groups().
    std::map<std::size_t, std::vector<std::string>> m_groups;
};

/// Adds what the HTTP API has answered. Sets `advice`, followed by the command that confirms the
/// state of Raft.
void addQuorumAdvice(const Pool& pool, const ServerSet& set, const Phrase& advice,
                     FindingBuilder& finding);

}  // namespace swimscope::diagnosis
