#pragma once

#include <optional>
#include <string>

#include "engine/diagnosis/rules/rule.h"

/// Text that the findings about groups of nodes have in common.
namespace swimscope::diagnosis {

/// Returns the tags that match the groups, such as "zone=a | zone=b", or the tag of the smallest
/// group alone. Returns an empty string if no tag matches.
std::string findGroupTags(const RuleContext& context);
/// A tag or subnet that separates a group of nodes from the live nodes.
struct CommonTrait {
    /// For example, "zone=a" or "10.0.3.0/24".
    std::string name;
    /// Numbers of nodes with the trait inside the group, and of live ones outside it.
    std::size_t insideCount = 0;
    std::size_t outsideCount = 0;
};

/// Returns the trait that best separates `names` from the other live nodes, or nullopt if every
/// trait has more exceptions than kTraitToleranceRatio allows.
std::optional<CommonTrait> findCommonTrait(const Observations& observed,
                                           const std::vector<std::string>& names);

/// Describes the nodes for a title by their trait, such as "all of rack=r010", or by their names.
Phrase formatNodeGroup(const std::vector<std::string>& names,
                       const std::optional<CommonTrait>& trait);

/// Formats the group sizes, such as "4 + 3".
std::string formatGroupSizes(const NodeGroups& groups);
/// Adds one line of evidence for each group. The culprits are all groups but the largest, or all in
/// a tie, the smallest first.
void addGroups(const RuleContext& context, FindingBuilder& finding);
/// Adds every running node that has a symptom. Any node can be suspected while groups cannot reach
/// each other, and a large cluster has nodes whose group is not known yet.
void addAffectedNodes(const RuleContext& context, FindingBuilder& finding);
/// Returns the node through which to join a group, or null if none is known. A Swimscope node is
/// the last choice, because it refuses the members of another group.
const MemberStatus* selectJoinTarget(const RuleContext& context,
                                     const std::vector<std::string>& group);
/// Returns the sentence that explains how separated nodes merge again with the detected product.
Phrase formatMergeAdvice(const RuleContext& context);

}  // namespace swimscope::diagnosis
