#include "engine/recording/comparison.h"

#include <algorithm>

#include "engine/apps/app_protocol.h"
#include "engine/diagnosis/displayed_culprits.h"
#include "engine/diagnosis/formatting.h"

namespace swimscope::recording {

namespace comparison {
namespace {

using Kind = Difference::Kind;
using Differences = std::vector<Difference>;

constexpr std::size_t kMaxGroupNames = 12;

base::Phrase describeState(const diagnosis::MemberStatus& member) {
    return member.nodeVerdict().disputed ? base::phrase("disputed")
                                         : diagnosis::formatVerdict(member.verdict());
}

apps::Tags readAllTags(const diagnosis::MemberStatus& member) {
    apps::Tags tags = apps::readTags(member.identity()->meta());
    tags.insert(member.ringTags()->begin(), member.ringTags()->end());
    return tags;
}

void compareTags(const std::string& node, const apps::Tags& before, const apps::Tags& after,
                 Differences& result) {
    apps::Tags all = before;
    all.insert(after.begin(), after.end());
    for (const auto& entry : all) {
        const auto describe = [&key = entry.first](const apps::Tags& tags) {
            return tags.contains(key) ? key + "=" + tags.at(key) : std::string();
        };
        if (describe(before) != describe(after)) {
            result.push_back({Kind::Tag, node, base::verbatim(describe(before)),
                              base::verbatim(describe(after))});
        }
    }
}

void compareMember(const diagnosis::MemberStatus& before, const diagnosis::MemberStatus& after,
                   Differences& result) {
    const std::string node(after.name());
    const auto add = [&](Kind kind, base::Phrase from, base::Phrase to) {
        if (from != to) {
            result.push_back({kind, node, std::move(from), std::move(to)});
        }
    };
    add(Kind::State, describeState(before), describeState(after));
    // Only the name is known of a node that no member list has included.
    if (!before.wasEverListed() || !after.wasEverListed()) {
        return;
    }
    add(Kind::Address, base::verbatim(before.address().toString()),
        base::verbatim(after.address().toString()));
    if (before.incarnation() > 0 && after.incarnation() > 0) {
        add(Kind::Incarnation, base::phrase("{0}", before.incarnation()),
            base::phrase("{0}", after.incarnation()));
    }
    compareTags(node, readAllTags(before), readAllTags(after), result);
}

/// Adds the findings of `status` that `other` does not have.
void addUnmatchedFindings(Kind kind, const diagnosis::ClusterStatus& status,
                          const diagnosis::ClusterStatus& other, Differences& result) {
    for (const diagnosis::Finding& finding : status.findings) {
        if (std::ranges::count(other.findings, finding.id, &diagnosis::Finding::id) == 0) {
            const bool hasOneCulprit = diagnosis::displayedCulprits(finding).size() == 1;
            Difference& difference = result.emplace_back(Difference{
                kind, hasOneCulprit ? finding.nodes.front() : "", {}, {}, finding.severity});
            (kind == Kind::FindingBegan ? difference.after : difference.before) = finding.text;
        }
    }
}

/// Returns the sorted names of a partition group, or none if there is no such group.
std::vector<std::string> listGroup(const diagnosis::ClusterStatus& status, std::size_t index) {
    std::vector<std::string> names;
    if (index < status.partitions.size()) {
        names = status.partitions[index];
        std::ranges::sort(names);
    }
    return names;
}

void comparePartitions(const diagnosis::ClusterStatus& before,
                       const diagnosis::ClusterStatus& after, Differences& result) {
    for (std::size_t i = 0; i < std::max(before.partitions.size(), after.partitions.size()); ++i) {
        const std::vector<std::string> from = listGroup(before, i);
        const std::vector<std::string> to = listGroup(after, i);
        if (from != to) {
            result.push_back({Kind::PartitionGroup,
                              {},
                              base::formatList(from, kMaxGroupNames),
                              base::formatList(to, kMaxGroupNames)});
        }
    }
}

}  // namespace
}  // namespace comparison

std::vector<Difference> compareStatuses(const diagnosis::ClusterStatus& before,
                                        const diagnosis::ClusterStatus& after) {
    using Kind = Difference::Kind;
    std::vector<Difference> result;
    comparison::addUnmatchedFindings(Kind::FindingBegan, after, before, result);
    comparison::addUnmatchedFindings(Kind::FindingResolved, before, after, result);
    comparison::comparePartitions(before, after, result);
    for (const diagnosis::MemberStatus& member : after.members) {
        if (const diagnosis::MemberStatus* earlier = before.find(member.name())) {
            comparison::compareMember(*earlier, member, result);
        } else {
            result.push_back({Kind::NodeAdded,
                              std::string(member.name()),
                              {},
                              comparison::describeState(member)});
        }
    }
    for (const diagnosis::MemberStatus& member : before.members) {
        if (!after.find(member.name())) {
            result.push_back(
                {Kind::NodeRemoved, std::string(member.name()), comparison::describeState(member)});
        }
    }
    std::ranges::stable_sort(result, {}, &Difference::kind);
    return result;
}

}  // namespace swimscope::recording
