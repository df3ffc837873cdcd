#pragma once

#include <string>

#include "engine/monitor/diagnosis/rules/rule.h"

/// Text that the findings about groups of nodes have in common.
namespace swimscope::diagnosis {

/// Returns the tags that match the groups, such as "zone=a | zone=b", or the tag of the smallest
/// group alone. Returns an empty string if no tag matches.
std::string findGroupTags(const RuleContext& context);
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
