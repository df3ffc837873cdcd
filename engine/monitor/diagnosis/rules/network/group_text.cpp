#include "engine/monitor/diagnosis/rules/network/group_text.h"

#include <algorithm>
#include <map>
#include <set>

#include "engine/monitor/diagnosis/evidence/node_traits.h"
#include "engine/node/app_protocols/app_protocol.h"

namespace swimscope::diagnosis {

namespace {

constexpr std::size_t kMaxGroupsInTitle = 6;

/// Returns the values that each tag has among `names`. A missing tag counts as an empty value.
std::map<std::string, std::set<std::string>> collectTagValues(
    const Observations& observed, const std::vector<std::string>& names) {
    std::map<std::string, std::set<std::string>> values;
    std::map<std::string, std::size_t> counts;
    std::size_t total = 0;
    for (const std::string& name : names) {
        const MemberStatus* status = findStatus(observed.snapshot, name);
        if (!status || status->isVisitor()) {
            continue;
        }
        ++total;
        for (const auto& [key, value] : readGroupTags(observed, *status)) {
            values[key].insert(value);
            ++counts[key];
        }
    }
    for (const auto& [key, count] : counts) {
        if (count < total) {
            values[key].emplace();
        }
    }
    return values;
}

}  // namespace

std::string findGroupTags(const RuleContext& context) {
    const NodeGroups& groups = context.evidence.connectivity.groups;
    // The tags of one node fit its group by chance, and those of a Swimscope node are ignored.
    const auto isCompared = [&context](const std::string& name) {
        return !isVisitor(context.snapshot, name);
    };
    if (std::ranges::count_if(groups.back(), isCompared) < 2) {
        return {};
    }
    std::vector<std::map<std::string, std::set<std::string>>> others;
    for (const auto& group : groups) {
        others.push_back(collectTagValues(context, group));
    }
    const auto smallest = std::move(others.back());
    others.pop_back();
    std::string best;
    for (const auto& [key, values] : smallest) {
        const std::string tag = key + "=" + *values.begin();
        bool isUnique = values.size() == 1 && tag.size() <= kMaxGroupTagsLength;
        bool isUniform = true;
        std::string all;
        for (auto& group : others) {
            if (group[key].contains(*values.begin())) {
                isUnique = false;
            }
            if (group[key].size() == 1) {
                all += key + "=" + *group[key].begin() + " | ";
            } else {
                isUniform = false;
            }
        }
        if (isUnique && isUniform && all.size() + tag.size() <= kMaxGroupTagsLength) {
            return all + tag;
        }
        if (isUnique && best.empty()) {
            best = tag;
        }
    }
    return best;
}

std::string formatGroupSizes(const NodeGroups& groups) {
    std::string sizes = std::to_string(groups[0].size());
    for (std::size_t i = 1; i < groups.size() && i < kMaxGroupsInTitle; ++i) {
        sizes += " + " + std::to_string(groups[i].size());
    }
    return groups.size() > kMaxGroupsInTitle ? sizes + " + ..." : sizes;
}

static void addLeaderGroups(const RuleContext& context, FindingBuilder& finding) {
    const NodeGroups& groups = context.evidence.connectivity.groups;
    for (const Pool& pool : context.evidence.pools) {
        for (const RaftSummary& raft : pool.summary.raft) {
            for (std::size_t i = 0; i < groups.size(); ++i) {
                if (std::ranges::count(groups[i], raft.leader) > 0) {
                    finding.evidence(phrase("Group {0} has the leader of {1}: {2}", i + 1,
                                            raft.site, raft.leader));
                }
            }
        }
    }
}

void addGroups(const RuleContext& context, FindingBuilder& finding) {
    const NodeGroups& groups = context.evidence.connectivity.groups;
    for (std::size_t i = 0; i < groups.size(); ++i) {
        finding.evidence(phrase("Group {0}: {1}", i + 1, formatList(groups[i], 12)));
    }
    addLeaderGroups(context, finding);
    const bool isTie = groups[0].size() == groups[1].size();
    for (std::size_t i = groups.size(); i-- > (isTie ? 0 : 1);) {
        finding.culprits(groups[i]);
    }
    finding.affected(groups.front());
}

void addAffectedNodes(const RuleContext& context, FindingBuilder& finding) {
    for (const auto& [member, node] : context.evidence.nodes) {
        // A node that has not been contacted yet may be running in another group.
        const bool mayRun =
            node.reach ? !node.reach->isUnresponsive() : !node.facts.has(Fact::AddressUnknown);
        if (mayRun && node.facts.hasAny({Fact::ReportedDead, Fact::ReportedSuspect, Fact::Missing,
                                         Fact::RepeatedRefutes})) {
            finding.affected(node.name());
        }
    }
}

const MemberStatus* selectJoinTarget(const RuleContext& context,
                                     const std::vector<std::string>& group) {
    for (const std::string& name : group) {
        const MemberStatus* node = findStatus(context.snapshot, name);
        if (node && !node->isVisitor()) {
            return node;
        }
    }
    return group.empty() ? nullptr : findStatus(context.snapshot, group.front());
}

Phrase formatMergeAdvice(const RuleContext& context) {
    if (const Phrase& advice = context.product().traits().mergeAdvice; !advice.empty()) {
        return advice;
    }
    return phrase("Then join the nodes again, unless the application rejoins periodically.");
}

}  // namespace swimscope::diagnosis
