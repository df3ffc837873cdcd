#include <algorithm>

#include "engine/products/dskit/ring_rules.h"

namespace swimscope::products {

namespace {

/// Returns true if each process has responded since the last of them first did. The previous
/// process of a rescheduled pod still counts as responding until its next poll.
bool awaitOverlap(const ClusterSnapshot& snapshot, const std::vector<std::size_t>& responders,
                  Reporter& out) {
    base::Instant due{};
    for (const std::size_t responder : responders) {
        const std::size_t column =
            *snapshot.matrix().findObserver(snapshot.responderName(responder));
        due = std::max(due, snapshot.matrix().firstViewTime(column) + kHeartbeatSlack);
    }
    bool isConfirmed = true;
    for (const std::size_t responder : responders) {
        isConfirmed &= out.awaitPoll(snapshot, snapshot.responderName(responder),
                                     snapshot.view(responder).requestedAt, due);
    }
    return isConfirmed;
}

}  // namespace

std::map<std::string_view, std::vector<std::size_t>> findSharedInstanceIds(
    const ClusterSnapshot& snapshot, const DskitTracker& dskit) {
    std::map<std::string_view, std::vector<std::size_t>> byId;
    for (std::size_t responder = 0; responder < snapshot.responderCount(); ++responder) {
        byId[stripRandomSuffix(snapshot.responderName(responder))].push_back(responder);
    }
    std::erase_if(byId, [&](const auto& entry) {
        // Processes on one host share its name, even if they have their own instance IDs.
        std::set<base::IpAddress> hosts;
        for (const std::size_t responder : entry.second) {
            const base::IpAddress& ip = snapshot.view(responder).address.ip;
            hosts.insert(ip.isLoopback() ? base::IpAddress() : ip);
        }
        const auto hasInstance = [&entry](const auto& ring) {
            return ring.second.instances.contains(std::string(entry.first));
        };
        return hosts.size() < 2 || std::ranges::none_of(dskit.tracker().rings(), hasInstance);
    });
    return byId;
}

void reportSharedInstanceIds(const RuleContext& context, const DskitTracker& dskit, Reporter& out) {
    const ClusterSnapshot& snapshot = context.snapshot;
    std::map<std::string_view, std::vector<std::size_t>> shared =
        findSharedInstanceIds(snapshot, dskit);
    std::erase_if(shared,
                  [&](const auto& entry) { return !awaitOverlap(snapshot, entry.second, out); });
    if (shared.empty()) {
        return;
    }
    FindingBuilder& finding = out.add("instances").severity(Severity::Critical);
    std::vector<std::string> ids;
    for (const auto& [id, responders] : shared) {
        std::vector<std::string> addresses;
        for (const std::size_t responder : responders) {
            finding.culprit(snapshot.responderName(responder));
            addresses.push_back(snapshot.view(responder).address.toString());
        }
        finding.evidence(
            phrase("{0} is running at {1}", ids.emplace_back(id), formatList(addresses)));
    }
    finding
        .text(plural(ids.size(), "Duplicate instance ID: {0}", "Duplicate instance IDs: {0}",
                     formatList(ids, 2)))
        .evidence(phrase("Processes with one ID overwrite each other's ring entry"))
        .advice(phrase("Set a unique instance_id for each process that uses {0}. If two "
                       "installations have merged, set a separate memberlist.cluster_label for "
                       "each instead, and restart all nodes.",
                       formatList(ids, 2)));
}

}  // namespace swimscope::products
