#include "engine/programs/service/metrics.h"

#include <algorithm>
#include <charconv>
#include <initializer_list>
#include <set>
#include <utility>

#include "engine/common/base/text_list.h"
#include "engine/monitor/diagnosis/findings/incident.h"
#include "engine/monitor/diagnosis/ping/ping_statistics.h"
#include "engine/monitor/diagnosis/product/product_list.h"
#include "engine/monitor/diagnosis/rules/registry.h"
#include "engine/monitor/diagnosis/status/cluster_status.h"
#include "engine/programs/service/limits.h"

namespace swimscope::service {

namespace {

using diagnosis::ClusterStatus;
using diagnosis::Incident;

/// A metric family. The name omits the prefix "swimscope_". A name that ends in "_total" is a
/// counter, and any other name is a gauge.
struct Metric {
    std::string_view name;
    std::string_view help;
};
using Labels = std::initializer_list<std::pair<std::string_view, std::string_view>>;

/// Returns a quoted label value that is valid UTF-8 and has a bounded length.
std::string quoteLabel(std::string_view value, std::size_t maxBytes = kMaxLabelBytes) {
    std::string quoted = "\"";
    for (const char c : base::truncateText(base::printable(value), maxBytes)) {
        switch (c) {
            case '\\':
                quoted += "\\\\";
                break;
            case '"':
                quoted += "\\\"";
                break;
            case '\n':
                quoted += "\\n";
                break;
            default:
                quoted += c;
        }
    }
    return quoted + '"';
}

std::string formatValue(double value) {
    std::array<char, 64> text{};
    return {
        text.data(),
        std::to_chars(text.data(), text.data() + text.size(), value, std::chars_format::fixed).ptr};
}

std::int64_t toUnixSeconds(base::WallTime time) {
    return std::chrono::floor<std::chrono::seconds>(time.time_since_epoch()).count();
}

/// Collects series and groups them by family, as the text format requires.
class MetricWriter {
public:
    /// Adds the label `cluster` to the following series.
    void beginCluster(const std::string& name) {
        m_clusterLabel = "cluster=" + quoteLabel(name);
        m_series.clear();
    }

    /// Omits a series beyond the limit of the cluster. Also omits a duplicate, which results from
    /// node names that are equal after escaping and truncation.
    template <typename Number>
    void add(const Metric& metric, Number value, Labels labels = {}) {
        const std::string name = "swimscope_" + std::string(metric.name);
        const std::string series = name + formatLabels(labels);
        if (m_series.size() >= kMaxSeriesPerCluster || !m_series.insert(series).second) {
            return;
        }
        std::string& family = m_families[name];
        if (family.empty()) {
            family = "# HELP " + name + " " + std::string(metric.help) + "\n# TYPE " + name +
                     (name.ends_with("_total") ? " counter\n" : " gauge\n");
        }
        family += series + " " + formatValue(static_cast<double>(value)) + "\n";
    }

    std::string text() const {
        std::string all;
        for (const auto& [name, family] : m_families) {
            all += family;
        }
        return all;
    }

private:
    std::string formatLabels(Labels labels) const {
        std::string list = m_clusterLabel;
        for (const auto& [name, value] : labels) {
            base::appendItem(
                list, ",",
                std::string(name) + "=" +
                    quoteLabel(value, name == "node" ? kMaxNodeLabelBytes : kMaxLabelBytes));
        }
        return list.empty() ? "" : "{" + list + "}";
    }

    std::map<std::string, std::string> m_families;
    std::string m_clusterLabel;
    std::set<std::string> m_series;
};

void addServiceMetrics(MetricWriter& out, const ServiceState& service) {
    out.add({"build_info", "Version of Swimscope. The value is always 1."}, 1,
            {{"version", SWIMSCOPE_VERSION}});
    out.add({"config_last_reload_successful", "Whether the last configuration reload succeeded."},
            service.isLastReloadSuccessful);
    out.add({"config_last_reload_success_timestamp_seconds",
             "Time at which the configuration in effect was loaded."},
            toUnixSeconds(service.configTime));
}

void addSessionMetrics(MetricWriter& out, const ClusterState& cluster) {
    out.add({"cluster_up", "Whether a poll round has succeeded and nodes are still responding."},
            cluster.isUp());
    out.add({"session_running", "Whether the session that observes the cluster is running."},
            cluster.isSessionRunning);
    out.add({"session_failures_total", "Sessions that failed to start or ended unexpectedly."},
            cluster.sessionFailures);
    out.add({"history_persistent", "Whether the history is being saved to disk."},
            cluster.history.isPersistent);
    out.add({"history_size_bytes", "Size of the history database."}, cluster.history.sizeBytes);
    if (cluster.lastRound) {
        out.add({"last_round_timestamp_seconds", "Time at which the last poll round ended."},
                toUnixSeconds(cluster.lastRound->end));
        out.add({"last_round_duration_seconds", "Duration of the last poll round."},
                base::toSeconds(cluster.lastRound->duration));
    }
}

void addTrafficMetrics(MetricWriter& out, const events::PollerMetrics& traffic) {
    out.add({"polls_total", "Attempts to fetch a member list."}, traffic.fetches);
    out.add({"poll_failures_total", "Failed attempts to fetch a member list."}, traffic.failed);
    out.add({"sent_bytes_total", "Traffic to the cluster, with estimated headers."},
            traffic.totalBytesSent);
    out.add({"received_bytes_total", "Traffic from the cluster, with estimated headers."},
            traffic.totalBytesReceived);
}

/// Every counter starts at zero, because increase() misses the first sample of a new series.
void addEventCounters(MetricWriter& out, const ClusterState& cluster) {
    using enum diagnosis::Change::Kind;
    for (const auto kind : {Joined, Suspected, Died, Returned, Left, Disputed, Replaced,
                            TagsChanged, Moved, Restarted}) {
        const auto count = cluster.changes.find(kind);
        out.add({"node_changes_total", "Changes of nodes, by kind."},
                count == cluster.changes.end() ? 0 : count->second,
                {{"kind", diagnosis::changeName(kind)}});
    }
    for (const diagnosis::CauseCode code : diagnosis::knownProducts().causes()) {
        const auto count = cluster.incidentsStarted.find(code);
        out.add({"findings_started_total", "Incidents that began, by their first cause."},
                count == cluster.incidentsStarted.end() ? 0 : count->second,
                {{"cause", diagnosis::causeName(code)}});
    }
}

void addNodeCounts(MetricWriter& out, const ClusterStatus& status) {
    for (const diagnosis::MemberState state : diagnosis::kMemberStates) {
        out.add({"nodes", "Nodes by verdict."}, status.counts.of(state),
                {{"verdict", memberStateName(state)}});
    }
    out.add({"member_views", "Nodes whose member list counts toward the verdicts."},
            status.matrix.responderCount());
    out.add({"unpolled_nodes", "Nodes whose member list is missing, by reason."},
            status.failedPollCount, {{"reason", "failed"}});
    out.add({"unpolled_nodes", {}}, status.skippedNodeCount, {{"reason", "skipped"}});
}

void addPartitionMetrics(MetricWriter& out, const ClusterStatus& status) {
    std::size_t total = 0;
    for (const auto& group : status.partitions) {
        total += group.size();
    }
    out.add({"partition_groups", "Groups of nodes that cannot reach each other. 1 is normal."},
            std::max<std::size_t>(status.partitions.size(), 1));
    out.add(
        {"partition_largest_group_ratio", "Share of the responding nodes in the largest group."},
        total == 0 ? 1.0 : double(status.partitions.front().size()) / double(total));
}

void addServerMetrics(MetricWriter& out, const ClusterStatus& status) {
    // A server is in both of Consul's pools, so the counts must not be added.
    std::optional<std::pair<std::size_t, std::size_t>> servers;
    for (const diagnosis::PoolSummary& pool : status.pools) {
        if (pool.hasServers) {
            servers = std::max(servers, {{pool.expectedServers, pool.aliveServers}});
        }
    }
    if (servers) {
        out.add({"servers_expected",
                 "Consul or Nomad servers that have not left, and at least bootstrap_expect."},
                servers->first);
        out.add({"servers_alive", "Consul or Nomad servers that are alive."}, servers->second);
    }
}

/// A site whose leader is unknown has no series.
void addLeaderMetrics(MetricWriter& out, const ClusterStatus& status) {
    constexpr std::size_t kMaxLeaderSeries = 20;
    std::size_t count = 0;
    for (const diagnosis::PoolSummary& pool : status.pools) {
        for (const diagnosis::RaftSummary& raft : pool.raft) {
            const bool isKnown = !raft.leader.empty() || raft.isLeaderless;
            if (isKnown && count < kMaxLeaderSeries) {
                ++count;
                out.add({"raft_has_leader", "Whether the datacenter or region has a Raft leader."},
                        !raft.isLeaderless, {{"datacenter", raft.site}});
            }
        }
    }
}

void addIncidentCounts(MetricWriter& out, std::span<const Incident> incidents) {
    std::map<std::pair<std::string_view, diagnosis::Severity>, std::size_t> counts;
    for (const diagnosis::CauseCode code : diagnosis::knownProducts().causes()) {
        const diagnosis::Rule& rule = diagnosis::findRule(code);
        counts[{rule.code, rule.severity}] = 0;
    }
    for (const Incident& incident : incidents) {
        ++counts[{incident.lead->code(), incident.severity}];
    }
    for (const auto& [key, count] : counts) {
        out.add({"findings", "Active incidents by cause and severity."}, count,
                {{"cause", key.first}, {"severity", diagnosis::severityName(key.second)}});
    }
}

/// Under a heading that covers more than the lead, the lead's title precedes the lead's advice.
std::string formatAdvice(const Incident& incident) {
    const diagnosis::Finding& lead = *incident.lead;
    if (incident.heading == lead.text || incident.advice != lead.advice) {
        return incident.advice.english();
    }
    return lead.text.english() + ". " + lead.advice.english();
}

/// The labels with which alerts are routed and silenced.
struct CulpritLabels {
    std::string_view node;
    std::string_view role;
};

CulpritLabels labelCulprits(const ClusterStatus& status, const Incident& incident) {
    using diagnosis::CauseCode;
    // A silence for a node or for the clients must not hide a fault of the whole cluster.
    const CauseCode cause = incident.lead->cause;
    if (diagnosis::isOutage(cause) || cause == CauseCode::Partition ||
        cause == CauseCode::PartialPartition) {
        return {};
    }
    CulpritLabels labels;
    if (incident.nodes.size() == 1) {
        labels.node = incident.nodes.front();
    }
    std::size_t clientCount = 0;
    for (const std::string& name : incident.nodes) {
        const diagnosis::MemberStatus* member = status.find(name);
        if (member && member->role()->isServer()) {
            labels.role = "server";
        } else if (member && member->role()->isAgent) {
            ++clientCount;
        }
    }
    if (clientCount > 0 && clientCount == incident.nodes.size()) {
        labels.role = "client";
    }
    return labels;
}

void addIncidentDetails(MetricWriter& out, const ClusterStatus& status,
                        std::span<const Incident> incidents, base::WallTime epoch) {
    for (const auto& incident :
         incidents.first(std::min(incidents.size(), kMaxExportedIncidents))) {
        std::string nodes;
        for (const std::string& node : incident.nodes) {
            base::appendItem(nodes, ", ", node);
        }
        out.add({"finding_info", "Description of an active incident. Always 1."}, 1,
                {{"id", incident.id},
                 {"cause", incident.lead->code()},
                 {"title", incident.heading.english()},
                 {"nodes", nodes},
                 {"advice", formatAdvice(incident)}});
        // With honor_labels, an empty label keeps Prometheus from adding that of the target.
        const CulpritLabels culprits = labelCulprits(status, incident);
        out.add({"finding_active", "Active incidents. Always 1."}, 1,
                {{"id", incident.id},
                 {"cause", incident.lead->code()},
                 {"severity", diagnosis::severityName(incident.severity)},
                 {"node", culprits.node},
                 {"role", culprits.role}});
        out.add({"finding_start_time_seconds", "Start time of an incident's leading finding."},
                toUnixSeconds(epoch + incident.lead->since.time_since_epoch()),
                {{"id", incident.id}});
    }
}

void addNodeDetails(MetricWriter& out, const ClusterStatus& status) {
    std::size_t count = 0;
    for (const diagnosis::MemberStatus& member : status.members) {
        const diagnosis::NodeVerdict& node = member.nodeVerdict();
        const bool isNormal =
            node.verdict == diagnosis::Verdict::Alive || node.verdict == diagnosis::Verdict::Left;
        if ((node.disputed || !isNormal) && count < kMaxNodeSeries) {
            ++count;
            out.add({"node_verdict", "Nodes that are not alive and have not left. Always 1."}, 1,
                    {{"node", member.name()}, {"verdict", memberStateName(node.state())}});
        }
    }
}

void addPingMetrics(MetricWriter& out, const ClusterState& cluster) {
    diagnosis::PingStatistics udp;
    diagnosis::PingStatistics tcp;
    diagnosis::PingStatistics settled;
    for (const diagnosis::PingResult& ping : cluster.pings) {
        if (ping.viaTcp) {
            tcp.add(ping.rtt);
            continue;
        }
        udp.add(ping.rtt);
        // Later acks would lower the loss, because the timeouts of that period are still pending.
        if (ping.at <= cluster.pingsSettledUntil) {
            settled.add(ping.rtt);
        }
    }
    const bool usesUdp = udp.ackCount() > 0;
    for (const std::size_t percent : {50U, 90U, 99U}) {
        if (const auto rtt = (usesUdp ? udp : tcp).rttPercentile(percent)) {
            out.add(
                {"rtt_seconds", "Round-trip time of this host's pings in the last minute."},
                base::toSeconds(*rtt),
                {{"percentile", std::to_string(percent)}, {"transport", usesUdp ? "udp" : "tcp"}});
        }
    }
    if (const auto loss = settled.lossRate()) {
        out.add({"ping_loss_ratio", "Fraction of this host's UDP pings lost in the last minute."},
                *loss);
    }
}

void addDiagnosisMetrics(MetricWriter& out, const ClusterState& cluster) {
    using enum diagnosis::Health;
    const ClusterStatus& status = *cluster.status;
    out.add({"cluster_healthy", "Whether the status is healthy or alone."},
            status.headline.isHealthy());
    for (const auto health : {Critical, Warning, Converging, Incomplete, Alone, Healthy}) {
        out.add({"cluster_status", "Whether the cluster has this status."},
                status.headline.health == health, {{"status", diagnosis::healthName(health)}});
    }
    std::vector<Incident> incidents = diagnosis::listIncidents(status);
    std::erase_if(incidents, [](const Incident& incident) { return !incident.isActive(); });
    addIncidentCounts(out, incidents);
    if (cluster.isUp()) {
        addNodeCounts(out, status);
        addPartitionMetrics(out, status);
        addServerMetrics(out, status);
        addLeaderMetrics(out, status);
        addPingMetrics(out, cluster);
    }
    // The details come last, so that only they can reach the series limit.
    addIncidentDetails(out, status, incidents, cluster.epoch);
    if (cluster.isUp()) {
        addNodeDetails(out, status);
    }
}

}  // namespace

std::string formatMetrics(const ServiceState& service, std::span<const ClusterState> clusters) {
    MetricWriter out;
    addServiceMetrics(out, service);
    for (const ClusterState& cluster : clusters) {
        out.beginCluster(cluster.name);
        addSessionMetrics(out, cluster);
        addTrafficMetrics(out, cluster.traffic);
        addEventCounters(out, cluster);
        addDiagnosisMetrics(out, cluster);
    }
    return out.text();
}

}  // namespace swimscope::service
