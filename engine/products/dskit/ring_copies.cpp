#include "engine/products/dskit/ring_rules.h"

namespace swimscope::products {

void reportMixedRings(const DskitTracker& dskit, Reporter& out) {
    std::map<std::string, const RingStatus*> byProduct;
    for (const RingStatus& ring : dskit.rings()) {
        if (const auto product = findRingProduct(ring.key);
            !product.empty() && ring.healthyCount() > 0) {
            byProduct.emplace(product, &ring);
        }
    }
    if (byProduct.size() < 2) {
        return;
    }
    FindingBuilder& finding = out.add("rings");
    std::vector<std::string> names;
    for (const auto& [product, ring] : byProduct) {
        names.push_back(product);
        finding.evidence(phrase("The ring {0} belongs to {1}", ring->key, product));
    }
    finding.text(phrase("Clusters merged: {0} share one gossip pool", formatList(names)))
        .evidence(phrase("With the default ring prefix, each product sends writes to the ingesters "
                         "of the others"))
        .advice(phrase(
            "Set a separate memberlist.cluster_label for each product, and restart all nodes."));
}

void reportOutdatedRings(const DskitTracker& dskit, Reporter& out) {
    const RingTracker& tracker = dskit.tracker();
    for (const std::string& node : tracker.listUndecidedCopies()) {
        out.rechecks().add(tracker.updatedAt() + kHeartbeatSlack);
        out.request(Probe::Poll, node);
    }
    std::map<std::string, std::set<std::string>> instancesByCopy;
    for (const RingStatus& ring : dskit.rings()) {
        for (const RingRow& row : ring.rows) {
            for (const std::string& node : row.outdatedCopies) {
                instancesByCopy[node].insert(row.entry.id);
            }
        }
    }
    if (instancesByCopy.empty()) {
        return;
    }
    FindingBuilder& finding = out.add("rings");
    std::vector<std::string> nodes;
    for (const auto& [node, ids] : instancesByCopy) {
        finding.culprit(nodes.emplace_back(node))
            .evidence(phrase("{0} lacks the recent heartbeats of {1}", node,
                             formatList(std::vector(ids.begin(), ids.end()))));
    }
    finding.text(phrase("Outdated copy of the ring: {0}", formatList(nodes, 2)))
        .advice(
            phrase("Check the logs of {0} for dropped gossip, and the network path to the "
                   "instances. Do not remove the instances, because their heartbeats are current.",
                   formatList(nodes)));
}

}  // namespace swimscope::products
