#include "engine/monitor/diagnosis/evidence/node_traits.h"

#include <algorithm>

#include "engine/monitor/diagnosis/status/formatting.h"
#include "engine/monitor/diagnosis/thresholds.h"
#include "engine/node/app_protocols/display_tags.h"

namespace swimscope::diagnosis {

namespace {

constexpr std::size_t kMaxNamesInTitle = 3;

/// Numbers of nodes with a trait inside and outside a group.
struct TraitFit {
    std::size_t inside = 0;
    std::size_t outside = 0;
};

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

}  // namespace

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

TraitIndex::TraitIndex(const Observations& observed) : m_observed(observed) {
    std::size_t total = 0;
    for (std::size_t member = 0; member < observed.snapshot.memberCount(); ++member) {
        const MemberStatus& status = observed.snapshot.status(member);
        if (status.verdict() == Verdict::Left || status.isVisitor()) {
            continue;
        }
        ++total;
        for (const std::string& trait : listTraits(observed, status)) {
            ++m_counts[trait];
        }
    }
    std::erase_if(m_counts, [total](const auto& entry) {
        return entry.second == 1 || entry.second == total;
    });
}

std::vector<NodeTrait> TraitIndex::list(const std::vector<std::string>& names) const {
    std::vector<NodeTrait> traits;
    for (const std::string& name : names) {
        const MemberStatus* status = findStatus(m_observed.snapshot, name);
        if (!status) {
            continue;
        }
        for (const std::string& trait : listTraits(m_observed, *status)) {
            if (const auto count = m_counts.find(trait); count != m_counts.end()) {
                traits.push_back({trait, count->second});
            }
        }
    }
    return traits;
}

Phrase formatNodeGroup(const std::vector<std::string>& names,
                       const std::vector<NodeTrait>& traits) {
    std::map<std::string_view, TraitFit> fits;
    for (const NodeTrait& trait : traits) {
        TraitFit& fit = fits[trait.name];
        fit.inside = std::min(fit.inside + 1, names.size());
        fit.outside = std::max(trait.nodeCount, fit.inside) - fit.inside;
    }
    const auto countExceptions = [&names](const TraitFit& fit) {
        return names.size() - fit.inside + fit.outside;
    };
    std::erase_if(fits, [&](const auto& entry) {
        return countExceptions(entry.second) * kTraitToleranceRatio > entry.second.inside;
    });
    if (fits.empty()) {
        return formatList(names, kMaxNamesInTitle);
    }
    // A tag wins a tie with a subnet, because a person has chosen the tag.
    const auto& [name, best] = *std::ranges::min_element(fits, {}, [&](const auto& entry) {
        return std::pair(countExceptions(entry.second), !entry.first.contains('='));
    });
    if (names.size() < kMaxNamesInTitle) {
        return phrase("{0} (all of {1})", formatList(names), name);
    }
    if (best.outside > 0) {
        return phrase("{0} of the {1} with {2}", best.inside, best.inside + best.outside, name);
    }
    const std::size_t extraCount = names.size() - best.inside;
    return extraCount == 0 ? phrase("all of {0}", name)
                           : phrase("all of {0} and {1} more", name, extraCount);
}

}  // namespace swimscope::diagnosis
