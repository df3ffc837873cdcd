#include <algorithm>

#include "engine/monitor/recording/codec/list_mapping.h"
#include "engine/monitor/recording/codec/mapping.h"
#include "engine/monitor/recording/codec/member_delta.h"

namespace swimscope::recording::codec {

namespace {

using diagnosis::ClusterStatus;

void map(Mapper& mapper, pb::RaftSummary& pb, diagnosis::RaftSummary& value) {
    PB_FIELD(site, site);
    PB_FIELD(leader, leader);
    PB_REPEATED(peers, peers);
    PB_FIELD(is_pending, isPending);
    PB_FIELD(is_leaderless, isLeaderless);
}

void map(Mapper& mapper, pb::PoolSummary& pb, diagnosis::PoolSummary& value) {
    PB_FIELD(application, application);
    PB_FIELD(pool, pool);
    PB_REPEATED(datacenters, datacenters);
    PB_FIELD(node_count, nodeCount);
    PB_FIELD(alive_servers, aliveServers);
    PB_FIELD(expected_servers, expectedServers);
    PB_FIELD(announced_leader, announcedLeader);
    PB_FIELD(elections, elections);
    PB_FIELD(has_servers, hasServers);
    PB_FIELD(has_regions, hasRegions);
    PB_REPEATED_MESSAGE(raft, raft);
}

/// The fields of a status that are stored together as a pb::StatusSummary.
struct StatusSummary {
    std::optional<base::Instant> connectionLostSince;
    bool isPaused = false;
    std::vector<diagnosis::PoolSummary> pools;
    bool isForwarded = false;
    std::size_t skippedNodeCount = 0;
    std::size_t failedPollCount = 0;
    std::optional<base::Instant> undecidedUntil;
    std::string productId;
    std::string enginePod;
    bool isEnginePodIsolated = false;
    bool isUdpWithheld = false;

    bool operator==(const StatusSummary&) const = default;
};

StatusSummary summarize(const ClusterStatus& status) {
    return {status.connectionLostSince, status.isPaused,         status.pools,
            status.isForwarded,         status.skippedNodeCount, status.failedPollCount,
            status.undecidedUntil,      status.productId,        status.enginePod,
            status.isEnginePodIsolated, status.isUdpWithheld};
}

void applySummary(StatusSummary summary, ClusterStatus& status) {
    status.connectionLostSince = summary.connectionLostSince;
    status.isPaused = summary.isPaused;
    status.pools = std::move(summary.pools);
    status.isForwarded = summary.isForwarded;
    status.skippedNodeCount = summary.skippedNodeCount;
    status.failedPollCount = summary.failedPollCount;
    status.undecidedUntil = summary.undecidedUntil;
    status.productId = std::move(summary.productId);
    status.enginePod = std::move(summary.enginePod);
    status.isEnginePodIsolated = summary.isEnginePodIsolated;
    status.isUdpWithheld = summary.isUdpWithheld;
}

void map(Mapper& mapper, pb::StatusSummary& pb, StatusSummary& value) {
    PB_OPTIONAL(connection_lost_since, connectionLostSince);
    PB_FIELD(is_paused, isPaused);
    PB_REPEATED_MESSAGE(pools, pools);
    PB_FIELD(is_forwarded, isForwarded);
    PB_FIELD(skipped_node_count, skippedNodeCount);
    PB_FIELD(failed_poll_count, failedPollCount);
    PB_OPTIONAL(undecided_until, undecidedUntil);
    PB_FIELD(product_id, productId);
    PB_FIELD(engine_pod, enginePod);
    PB_FIELD(is_engine_pod_isolated, isEnginePodIsolated);
    PB_FIELD(is_udp_withheld, isUdpWithheld);
}

void map(Mapper& mapper, pb::Headline& pb, diagnosis::Headline& value) {
    PB_FIELD(health, health);
    PB_FIELD(is_acknowledged, isAcknowledged);
    PB_FIELD(text, text);
    PB_FIELD(page, page);
    PB_FIELD(incident, incident);
    PB_REPEATED(nodes, nodes);
    PB_OPTIONAL(since, since);
    mapStartMargin(mapper, pb, value.startMargin);
}

void map(Mapper& mapper, pb::Check& pb, diagnosis::Check& value) {
    PB_FIELD(kind, kind);
    PB_FIELD(state, state);
    PB_FIELD(text, text);
    PB_FIELD(name, name);
}

void map(Mapper& mapper, pb::NameList& pb, std::vector<std::string>& names) {
    mapper.mapEach(*pb.mutable_names(), names, [&](Reference& stored, std::string& name) {
        stored = convert(mapper, stored, name);
    });
}

void map(Mapper& mapper, pb::ProbeRequest& pb, diagnosis::ProbeRequest& value) {
    PB_FIELD(probe, probe);
    PB_FIELD(node, node);
    PB_FIELD(address, address);
}

void map(Mapper& mapper, pb::StateVersion& pb, diagnosis::StateVersion& value) {
    PB_FIELD(size, size);
    PB_FIELD(digest, digest);
    PB_FIELD(since, since);
    PB_FIELD(has_changed, hasChanged);
}

void map(Mapper& mapper, pb::SuspicionRecord& pb, diagnosis::SuspicionRecord& value) {
    PB_FIELD(suspecter, suspecter);
    PB_FIELD(incarnation, incarnation);
    PB_FIELD(source, source);
    PB_FIELD(dead, dead);
    PB_FIELD(sender, sender);
    PB_FIELD(at, at);
}

/// Convert an element of a status to the key or the value of a list item.
Reference convertItem(Mapper& mapper, Reference stored, std::string& value) {
    return convert(mapper, stored, value);
}
Reference convertItem(Mapper& mapper, Reference stored, diagnosis::Finding& value) {
    return mapper.mapShared<pb::Finding>(stored, value, codec::map);
}
Reference convertItem(Mapper& mapper, Reference stored, base::Shared<diagnosis::Finding>& value) {
    value.modify(
        [&](diagnosis::Finding& finding) { stored = convertItem(mapper, stored, finding); });
    return stored;
}
Reference convertItem(Mapper& mapper, Reference stored, diagnosis::Check& value) {
    return mapper.mapShared<pb::Check>(stored, value, map);
}
Reference convertItem(Mapper& mapper, Reference stored, std::vector<std::string>& value) {
    return mapper.mapShared<pb::NameList>(stored, value, map);
}
Reference convertItem(Mapper& mapper, Reference stored, diagnosis::ProbeRequest& value) {
    return mapper.mapShared<pb::ProbeRequest>(stored, value, map);
}
Reference convertItem(Mapper& mapper, Reference stored, diagnosis::StateVersion& value) {
    return mapper.mapShared<pb::StateVersion>(stored, value, map);
}

/// Maps distinct elements and their order.
template <typename Element>
void mapItems(Mapper& mapper, pb::List& pb, ListKind kind, std::vector<Element>& elements) {
    std::vector<std::pair<std::uint64_t, Element>> numbered;
    for (std::size_t i = 0; mapper.isEncoding() && i < elements.size(); ++i) {
        numbered.emplace_back(i, std::move(elements[i]));
    }
    mapList(mapper, pb, kind, numbered, [&](ListItem& item, auto& each) {
        item.key = convertItem(mapper, item.key, each.second);
        item.value = convert(mapper, item.value, each.first);
    });
    std::ranges::stable_sort(numbered, {}, [](const auto& each) { return each.first; });
    elements.clear();
    for (auto& each : numbered) {
        elements.push_back(std::move(each.second));
    }
}

/// Maps values by node name or observer key.
template <typename Key, typename Value, typename Compare>
void mapItems(Mapper& mapper, pb::List& pb, ListKind kind, std::map<Key, Value, Compare>& values) {
    std::vector<std::pair<Key, Value>> pairs;
    if (mapper.isEncoding()) {
        pairs.assign(values.begin(), values.end());
    }
    mapList(mapper, pb, kind, pairs, [&](ListItem& item, auto& each) {
        item.key = convert(mapper, item.key, each.first);
        item.value = convertItem(mapper, static_cast<Reference>(item.value), each.second);
    });
    if (mapper.isDecoding()) {
        values = {pairs.begin(), pairs.end()};
    }
}

/// Calls `mapField` if a field has changed. Otherwise, counts the copy of its previous value.
template <typename Map>
void mapIfChanged(Mapper& mapper, std::string_view field, bool hasChanged, Map mapField) {
    std::uint64_t& bytes = mapper.tables().statusFieldBytes[field];
    if (!hasChanged) {
        mapper.charge(bytes);
        return;
    }
    const std::uint64_t start = mapper.expansion();
    mapField();
    bytes = mapper.expansion() - start;
}

/// Maps a list of the status `value` if it differs from that of `before`.
#define PB_CHANGED_LIST(field, member, kind)                                             \
    mapIfChanged(mapper, #field,                                                         \
                 mapper.isEncoding() ? value.member != before.member : pb.has_##field(), \
                 [&] { mapItems(mapper, *pb.mutable_##field(), ListKind::kind, value.member); })

/// Maps everything except the members and the matrix. The decoder passes a copy of `before`.
void mapClusterFields(Mapper& mapper, pb::StatusDelta& pb, const ClusterStatus& before,
                      ClusterStatus& value) {
    PB_FIELD(at, at);
    const bool isEncoding = mapper.isEncoding();
    mapIfChanged(
        mapper, "summary", isEncoding ? summarize(value) != summarize(before) : pb.has_summary(),
        [&] {
            StatusSummary summary = isEncoding ? summarize(value) : StatusSummary();
            pb.set_summary(mapper.mapShared<pb::StatusSummary>(pb.summary(), summary, map));
            applySummary(std::move(summary), value);
        });
    mapIfChanged(mapper, "headline",
                 isEncoding ? value.headline != before.headline : pb.has_headline(), [&] {
                     diagnosis::Headline headline =
                         isEncoding ? value.headline : diagnosis::Headline();
                     pb.set_headline(mapper.mapShared<pb::Headline>(pb.headline(), headline, map));
                     value.headline = std::move(headline);
                 });
    PB_CHANGED_LIST(findings, findings, Findings);
    PB_CHANGED_LIST(resolved_findings, resolvedFindings, ResolvedFindings);
    PB_CHANGED_LIST(checks, checks, Checks);
    PB_CHANGED_LIST(partitions, partitions, Partitions);
    PB_CHANGED_LIST(pending_nodes, pendingNodes, PendingNodes);
    PB_CHANGED_LIST(probe_requests, probeRequests, ProbeRequests);
    PB_CHANGED_LIST(successors, successors, Successors);
    PB_CHANGED_LIST(pod_names, podNames, PodNames);
    PB_CHANGED_LIST(state_versions, stateVersions, StateVersions);
    if (mapper.isDecoding()) {
        value.mergedState.reset();
    }
    if (pb.has_merged_state() || value.mergedState) {
        mapDecodedState(mapper, *pb.mutable_merged_state(), ListKind::MergedRecords,
                        value.mergedState);
    }
}

}  // namespace

void map(Mapper& mapper, pb::StatusDelta& pb, events::StatusEvaluated& value) {
    Mapper::Tables& tables = mapper.tables();
    const ClusterStatus& before = *tables.status;
    if (mapper.isEncoding()) {
        ClusterStatus copy = *value.status;
        mapClusterFields(mapper, pb, before, copy);
        encodeMembersAndMatrix(mapper, pb, before, *value.status);
    } else {
        auto status = std::make_shared<ClusterStatus>(before);
        mapClusterFields(mapper, pb, before, *status);
        decodeMembersAndMatrix(mapper, pb, before, *status);
        value.status = std::move(status);
    }
    tables.status = value.status;
    tables.polledViews.clear();
}

void map(Mapper& mapper, pb::Change& pb, diagnosis::Change& value) {
    PB_FIELD(kind, kind);
    PB_FIELD(at, at);
    PB_FIELD(node, node);
    PB_FIELD(severity, severity);
    PB_FIELD(text, text);
    PB_REPEATED(newcomers, newcomers);
}

void map(Mapper& mapper, pb::FindingEvent& pb, diagnosis::FindingEvent& value) {
    PB_FIELD(kind, kind);
    pb.set_finding(convertItem(mapper, pb.finding(), value.finding));
    PB_FIELD(is_notable, isNotable);
    // Only the log of a running session needs the trace.
    if (mapper.isDecoding() || mapper.isStream()) {
        PB_REPEATED(trace, trace);
    }
}

void map(Mapper& mapper, pb::SuspectedNode& pb, diagnosis::SuspectedNode& value) {
    PB_FIELD(node, node);
    PB_REPEATED_MESSAGE(suspicions, suspicions);
}

}  // namespace swimscope::recording::codec
