#include "engine/diagnosis/rules/network/group_text.h"

#include <algorithm>
#include <map>
#include <set>

#include "engine/app_protocols/app_protocol.h"
#include "engine/app_protocols/display_tags.h"

namespace swimscope::diagnosis {

namespace {

/// Limits that keep a title short.
constexpr std::size_t kMaxGroupTagsLength = 32;
constexpr std::size_t kMaxGroupsInTitle = 6;

constexpr std::size_t kMaxNamesInTitle = 3;

/// Returns the tags of the node that can name a group.
app_protocols::Tags readGroupTags(const Observations& observed, const MemberStatus& status) {
    const Product& product = observed.productOf(status);
    const std::vector<std::string_view>& shown = product.traits().groupTags;
    app_protocols::Tags tags = product.decodeTags(status.identity()->meta());
    tags.merge(app_protocols::readDisplayTags(status.identity()->meta()));
    std::erase_if(tags, [&shown](const auto& tag) {
        return !shown.empty() && std::ranges::count(shown, tag.first) == 0;
    });
    return tags;
}

/// Returns the node's tags as "key=value", followed by its IPv4 /24 network.
std::vector<std::string> listTraits(const Observations& observed, const MemberStatus& status) {
    std::vector<std::string> traits;
    for (const auto& [key, value] : readGroupTags(observed, status)) {
        if (key.size() + value.size() < kMaxGroupTagsLength) {
            traits.push_back(key + "=" + value);
        }
    }
    if (status.address().ip.isV4()) {
        const std::string address = status.address().ip.toString();
        traits.push_back(address.substr(0, address.rfind('.')) + ".0/24");
    }
    return traits;
}

/// Returns the values that each tag has among `names`. A missing tag counts as an empty value.
std::map<std::string, std::set<std::string>> collectTagValues(
    const Observations& observed, const std::vector<std::string>& names) {
    std::map<std::string, std::set<std::string>> values;
    std::map<std::string, std::size_t> counts;
    std::size_t total = 0;
    for (const std::string& name : names) {
        const MemberStatus* status = findStatus(observed.snapshot, name);
        if (!status || status->isSwimscopeNode()) {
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
    if (groups.back().size() < 2) {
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

std::optional<CommonTrait> findCommonTrait(const Observations& observed,
                                           const std::vector<std::string>& names) {
    const ClusterSnapshot& snapshot = observed.snapshot;
    std::map<std::string, CommonTrait> traits;
    for (const std::string& name : names) {
        if (const MemberStatus* status = findStatus(snapshot, name)) {
            for (const std::string& trait : listTraits(observed, *status)) {
                ++traits.try_emplace(trait, CommonTrait{trait}).first->second.insideCount;
            }
        }
    }
    const auto countExceptions = [&names](const CommonTrait& trait) {
        return names.size() - trait.insideCount + trait.outsideCount;
    };
    const auto isPoorFit = [&](const auto& entry) {
        return countExceptions(entry.second) * kTraitToleranceRatio > entry.second.insideCount;
    };
    std::erase_if(traits, isPoorFit);
    const std::set<std::string_view> group(names.begin(), names.end());
    std::size_t liveCount = 0;
    for (std::size_t member = 0; member < snapshot.memberCount() && !traits.empty(); ++member) {
        const MemberStatus& status = snapshot.status(member);
        const bool mayBeHealthy =
            status.verdict() != Verdict::Dead && status.verdict() != Verdict::Left;
        if (!mayBeHealthy || status.isSwimscopeNode() || group.contains(status.name())) {
            continue;
        }
        ++liveCount;
        for (const std::string& trait : listTraits(observed, status)) {
            if (const auto known = traits.find(trait); known != traits.end()) {
                ++known->second.outsideCount;
            }
        }
        std::erase_if(traits, isPoorFit);
    }
    // A trait of all live nodes separates nothing.
    std::erase_if(
        traits, [liveCount](const auto& entry) { return entry.second.outsideCount == liveCount; });
    // A tag wins a tie, because a person has chosen it.
    const auto best = std::ranges::min_element(traits, {}, [&](const auto& entry) {
        return std::pair(countExceptions(entry.second), entry.first.find('=') == std::string::npos);
    });
    return best == traits.end() ? std::nullopt : std::optional(best->second);
}

Phrase formatNodeGroup(const std::vector<std::string>& names,
                       const std::optional<CommonTrait>& trait) {
    if (!trait) {
        return formatList(names, kMaxNamesInTitle);
    }
    if (names.size() < kMaxNamesInTitle) {
        return phrase("{0} (all of {1})", formatList(names), trait->name);
    }
    if (trait->outsideCount > 0) {
        return phrase("{0} of the {1} with {2}", trait->insideCount,
                      trait->insideCount + trait->outsideCount, trait->name);
    }
    const std::size_t others = names.size() - trait->insideCount;
    return others == 0 ? phrase("all of {0}", trait->name)
                       : phrase("all of {0} and {1} more", trait->name, others);
}

std::string formatGroupSizes(const NodeGroups& groups) {
    std::string sizes = std::to_string(groups[0].size());
    for (std::size_t i = 1; i < groups.size() && i < kMaxGroupsInTitle; ++i) {
        sizes += " + " + std::to_string(groups[i].size());
    }
    return groups.size() > kMaxGroupsInTitle ? sizes + " + ..." : sizes;
}

void addGroups(const RuleContext& context, FindingBuilder& finding) {
    const NodeGroups& groups = context.evidence.connectivity.groups;
    for (std::size_t i = 0; i < groups.size(); ++i) {
        finding.evidence(phrase("Group {0}: {1}", i + 1, formatList(groups[i], 12)));
    }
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
        if (node && !node->isSwimscopeNode()) {
            return node;
        }
    }
    return group.empty() ? nullptr : findStatus(context.snapshot, group.front());
}

Phrase formatMergeAdvice(const RuleContext& context) {
    if (const Phrase& advice = context.product().traits().mergeAdvice; !advice.empty()) {
        return advice;
    }
    return phrase(
        "memberlist does not retry dead nodes. Unless the application rejoins "
        "periodically, join the nodes again once the network works.");
}

}  // namespace swimscope::diagnosis
