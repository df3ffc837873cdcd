#pragma once

#include <map>
#include <string>
#include <vector>

#include "engine/monitor/diagnosis/evidence/evidence.h"
#include "engine/monitor/diagnosis/status/finding.h"
#include "engine/node/app_protocols/event.h"

namespace swimscope::diagnosis {

/// Longer tags do not fit in a title.
inline constexpr std::size_t kMaxGroupTagsLength = 32;

/// Returns the tags of the node that can name a group.
app_protocols::Tags readGroupTags(const Observations& observed, const MemberStatus& status);

/// Counts the traits of the nodes that have not left. Construction decodes the metadata of every
/// node. `observed` must outlive the index.
class TraitIndex {
public:
    explicit TraitIndex(const Observations& observed);

    /// Returns the traits that each of the nodes shares with some, but not all, other nodes. A
    /// trait is repeated for each node that has it.
    std::vector<NodeTrait> list(const std::vector<std::string>& names) const;

private:
    const Observations& m_observed;
    std::map<std::string, std::size_t> m_counts;
};

/// Describes the nodes for a title by the trait that fits best, such as "all of rack=r010". Lists
/// their names if each trait has more exceptions than kTraitToleranceRatio allows. `traits` has the
/// form that TraitIndex::list() returns.
base::Phrase formatNodeGroup(const std::vector<std::string>& names,
                             const std::vector<NodeTrait>& traits);

}  // namespace swimscope::diagnosis
