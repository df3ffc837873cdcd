#include "engine/diagnosis/product_findings.h"

#include <algorithm>
#include <map>

#include "engine/diagnosis/finding_ledger.h"
#include "engine/diagnosis/wording.h"

namespace swimscope::diagnosis {

void findMergedProducts(const Situation& situation, std::vector<Finding>& out) {
    if (situation.census().oneProduct) {
        return;
    }
    std::map<std::string, std::vector<std::string>> products;
    const auto& observed = situation.opinions().members();
    for (std::size_t member = 0; member < observed.size(); ++member) {
        if (situation.verdict(member) != Verdict::Alive) {
            continue;
        }
        const std::string& product = situation.status(member).role()->product;
        // We ourselves may be a guest anywhere.
        if (!product.empty() && product != "Swimscope") {
            products[product].emplace_back(observed[member]);
        }
    }
    if (products.size() < 2) {
        return;
    }
    const auto usual = std::max_element(
        products.begin(), products.end(),
        [](const auto& a, const auto& b) { return a.second.size() < b.second.size(); });
    for (const auto& [product, names] : products) {
        if (product == usual->first) {
            continue;
        }
        FindingBuilder finding(CauseCode::Merged, Severity::Critical, product);
        finding
            .text(plural(names.size(), "{0} runs {1} among {2}: two clusters have merged",
                         "{0} run {1} among {2}: two clusters have merged", listed(names), product,
                         plural(usual->second.size(), "{0} {1} member", "{0} {1} members",
                                usual->second.size(), usual->first)))
            .evidence(ofWhom(base::verbatim(product), names))
            .evidence(ofWhom(base::verbatim(usual->first), usual->second))
            .advice(
                sentence("Check whether an address was reused. If these nodes belong in separate "
                         "clusters, set a separate label or gossip key for each cluster."))
            .nodes(names);
        out.push_back(finding.build());
    }
}

}  // namespace swimscope::diagnosis
