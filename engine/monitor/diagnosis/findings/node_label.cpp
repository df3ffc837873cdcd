#include "engine/monitor/diagnosis/findings/node_label.h"

#include <algorithm>
#include <functional>
#include <map>
#include <set>
#include <utility>
#include <vector>

#include "engine/monitor/diagnosis/state/cluster_snapshot.h"
#include "engine/monitor/diagnosis/status/cluster_status.h"
#include "engine/payload/notation.h"

namespace swimscope::diagnosis {

namespace {

using LabelsByName = std::map<std::string_view, std::string>;
using LabeledNodeLookup = std::function<const MemberStatus*(std::string_view name)>;

bool mentionsGeneratedName(const base::Phrase& text) {
    return std::ranges::any_of(text.arguments(), [](const base::Argument& argument) {
        return isGeneratedName(argument.text) || mentionsGeneratedName(argument.nested);
    });
}

void collectArgumentTexts(const base::Phrase& text, std::set<std::string_view>& found) {
    for (const base::Argument& argument : text.arguments()) {
        found.insert(argument.text);
        collectArgumentTexts(argument.nested, found);
    }
}

base::Phrase substituteLabels(const base::Phrase& text, const LabelsByName& labels) {
    if (!mentionsGeneratedName(text)) {
        return text;
    }
    std::vector<base::Argument> arguments = text.arguments();
    for (base::Argument& argument : arguments) {
        if (const auto label = labels.find(argument.text); label != labels.end()) {
            argument.text = label->second;
        }
        argument.nested = substituteLabels(argument.nested, labels);
    }
    return base::Phrase::restore(text.singular(), text.key(), text.count(), std::move(arguments))
        .value_or(text);
}

base::Phrase labelArguments(const base::Phrase& text, const LabeledNodeLookup& findNode) {
    if (!mentionsGeneratedName(text)) {
        return text;
    }
    std::set<std::string_view> arguments;
    collectArgumentTexts(text, arguments);
    LabelsByName labels;
    std::multiset<std::string> uses;
    for (const std::string_view argument : arguments) {
        const MemberStatus* node = findNode(argument);
        // The product's ring page lists a registered instance by name.
        const bool hasLabel = node && !node->isRegistered();
        labels[argument] = hasLabel ? labelNode(argument, node->address()) : std::string(argument);
        uses.insert(labels[argument]);
    }
    std::erase_if(labels, [&uses](const auto& entry) { return uses.count(entry.second) > 1; });
    return substituteLabels(text, labels);
}

bool isFaultOfNameOrAddress(CauseCode cause) {
    using enum CauseCode::Builtin;
    static constexpr CauseCode kCauses[] = {SwappedAddresses, LoadBalancer,        DuplicateAddress,
                                            DuplicateName,    BadAdvertiseAddress, BehindNat,
                                            SimilarNames,     DuplicateId};
    return std::ranges::count(kCauses, cause) > 0;
}

}  // namespace

bool isGeneratedName(std::string_view name) {
    constexpr std::size_t kUlidLength = 26;
    constexpr std::ptrdiff_t kUuidDigits = 32;
    if (payload::findInvalidUtf8(name) != name.npos) {
        return true;
    }
    if (name.size() == kUlidLength) {
        // The leading digit belongs to the timestamp, and is 0 until the year 3084.
        return name.front() == '0' &&
               name.find_first_not_of("0123456789ABCDEFGHJKMNPQRSTVWXYZ") == name.npos;
    }
    return std::ssize(name) - std::ranges::count(name, '-') >= kUuidDigits &&
           name.find_first_not_of("0123456789abcdefABCDEF-") == name.npos;
}

std::string labelNode(std::string_view name, const base::Endpoint& address) {
    if (!isGeneratedName(name) || address.ip.empty() || address.ip.isUnspecified()) {
        return std::string(name);
    }
    return address.toString();
}

base::Phrase labelNodes(const base::Phrase& text, const ClusterStatus& status) {
    return labelArguments(text, [&status](std::string_view name) {
        return status.successors.contains(name) ? nullptr : status.find(name);
    });
}

void labelNodes(Finding& finding, const ClusterSnapshot& snapshot) {
    if (isFaultOfNameOrAddress(finding.cause)) {
        return;
    }
    const LabeledNodeLookup findNode = [&snapshot](std::string_view name) {
        return findStatus(snapshot, name);
    };
    finding.text = labelArguments(finding.text, findNode);
    finding.advice = labelArguments(finding.advice, findNode);
    for (base::Phrase& line : finding.evidence) {
        line = labelArguments(line, findNode);
    }
}

std::string labelCulprit(const Finding& finding) {
    const std::string& name = finding.nodes.empty() ? finding.subject : finding.nodes.front();
    if (!isGeneratedName(name) || mentionsGeneratedName(finding.text)) {
        return name;
    }
    std::set<std::string_view> addresses;
    collectArgumentTexts(finding.text, addresses);
    std::erase_if(addresses, [](std::string_view text) { return !base::Endpoint::parse(text); });
    return addresses.size() == 1 ? std::string(*addresses.begin()) : name;
}

}  // namespace swimscope::diagnosis
