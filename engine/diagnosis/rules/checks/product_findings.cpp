#include "engine/diagnosis/rules/checks/product_findings.h"

#include <algorithm>
#include <map>

#include "engine/diagnosis/formatting.h"
#include "engine/diagnosis/rules/finding_tracker.h"

namespace swimscope::diagnosis {

void detectMixedProducts(const ClusterSnapshot& snapshot, std::vector<Finding>& out) {
    if (snapshot.memberIndex().hasSingleProduct) {
        return;
    }
    std::map<std::string, std::vector<std::string>> products;
    const auto& names = snapshot.matrix().members();
    for (std::size_t member = 0; member < names.size(); ++member) {
        if (snapshot.verdict(member) != Verdict::Alive) {
            continue;
        }
        const std::string& product = snapshot.status(member).role()->product;
        // Ignore nodes that are run by a Swimscope instance, because they can join a cluster of any
        // product.
        if (!product.empty() && product != "Swimscope") {
            products[product].emplace_back(names[member]);
        }
    }
    if (products.size() < 2) {
        return;
    }
    const auto typical = std::max_element(
        products.begin(), products.end(),
        [](const auto& a, const auto& b) { return a.second.size() < b.second.size(); });
    for (const auto& [product, nodeNames] : products) {
        if (product == typical->first) {
            continue;
        }
        FindingBuilder finding(CauseCode::Merged, Severity::Critical, product);
        finding
            .text(plural(nodeNames.size(), "Two clusters merged: {0} runs {1} in a cluster of {2}",
                         "Two clusters merged: {0} run {1} in a cluster of {2}",
                         formatList(nodeNames), product,
                         plural(typical->second.size(), "{0} {1} node", "{0} {1} nodes",
                                typical->second.size(), typical->first)))
            .evidence(formatLabeledNames(base::verbatim(product), nodeNames))
            .evidence(formatLabeledNames(base::verbatim(typical->first), typical->second))
            .advice(phrase("Check whether an address was reused. If these nodes belong in separate "
                           "clusters, set a separate label or gossip key for each cluster."))
            .nodes(nodeNames);
        out.push_back(finding.build());
    }
}

}  // namespace swimscope::diagnosis
