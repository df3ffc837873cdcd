#pragma once

#include <QDateTime>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QMap>
#include <QRegularExpression>
#include <map>
#include <memory>

#include "engine/common/base/format.h"
#include "engine/monitor/diagnosis/status/formatting.h"
#include "engine/monitor/session/session.h"
#include "engine/programs/cli/output/message_output.h"
#include "engine/programs/cli/output/status_json.h"
#include "engine/programs/cli/output/status_text.h"
#include "engine/programs/service/metrics.h"

namespace swimscope::gui::test::agreement {

/// What one view shows of one fact, by subject. For example, the state by the name of the node.
using Values = QMap<QString, QString>;

inline QString toText(std::string_view text) {
    return QString::fromUtf8(text.data(), std::ssize(text));
}
inline QString toText(base::WallTime time) {
    return toText(base::formatTime(time, base::TimeStyle::Second));
}

/// Returns the groups "key" and "value" of each match.
inline Values matchAll(const QString& text, const QString& pattern) {
    Values values;
    for (const QRegularExpressionMatch& match : QRegularExpression(pattern).globalMatch(text)) {
        values[match.captured("key")] = match.captured("value");
    }
    return values;
}
/// Reads the nonzero counts of a text such as "4 alive, 1 dead".
inline Values parseCounts(const QString& text) {
    return matchAll(
        text, R"(\b(?<value>[1-9]\d*) (marked )?(?<key>alive|suspect|dead|left|disputed|unknown))");
}

/// The CLI's output and the service's metrics for the feed of one session.
class FeedViews {
public:
    void handle(const events::FeedRecord& record) {
        const diagnosis::ClusterStatusRef previous = m_state.status;
        m_state.handle(record, [](logging::Level, const std::string&) {});
        if (record.as<events::StatusUpdate>()) {
            m_clock = {record.instant, record.wallTime};
            if (previous) {
                noteRemovals(*previous);
            }
        } else if (const auto* message = std::get_if<events::MessageRef>(&record.value)) {
            m_messages[(*message)->id] = *message;
        }
    }

    /// Returns true if the last removal of `node` from the status was at `time` or later.
    bool wasRemovedSince(const QString& node, base::WallTime time) const {
        return m_removalTimes.contains(node) && m_removalTimes[node] >= time;
    }

    Values cliHealth() const {
        return {{"status", toText(cli::headlineText(status().headline, {})).section(':', 0, 0)}};
    }
    Values cliCounts() const {
        return parseCounts(toText(cli::membersText(status(), m_clock)).section('\n', 0, 0));
    }
    Values cliStates() const {
        Values states;
        for (const diagnosis::MemberStatus& member : status().members) {
            const QJsonObject json = parse(cli::verdictJson(status(), member, m_clock));
            states[json["node"].toString()] = json["verdict"].toString();
        }
        return states;
    }
    Values cliIncidents() const {
        Values incidents;
        const QJsonArray list =
            parse(cli::statusJson(status(), m_clock.wall))["incidents"].toArray();
        for (const QJsonValue& json : list) {
            incidents[json["id"].toString()] =
                json["severity"].toString() + ' ' + json["heading"].toString().toLower();
        }
        return incidents;
    }
    Values cliStarts() const { return readTimes(status().findings, "since"); }
    Values cliEnds() const { return readTimes(status().resolvedFindings, "until"); }
    Values cliResults() const {
        Values results;
        for (const auto& [id, message] : m_messages) {
            results[QString::number(id)] =
                parse(cli::messageJson(*message, m_clock.wall))["result"].toString();
        }
        return results;
    }

    /// Returns a name, "none" or "unknown" by the name of the site.
    Values cliLeaders() const {
        Values leaders = matchAll(toText(cli::poolsText(status().pools)),
                                  R"(Raft in (?<key>\w+): (leader )?(?<value>no leader|[^,\n]+))");
        for (QString& leader : leaders) {
            leader.replace("no leader", "none");
        }
        return leaders;
    }

    /// Returns false while the metrics omit the nodes.
    bool hasNodeMetrics() const { return m_state.isUp(); }
    Values metricsHealth() const {
        using enum diagnosis::Health;
        const Values series = readMetric("cluster_status", "status");
        for (const auto health : {Critical, Warning, Converging, Incomplete, Alone, Healthy}) {
            if (series[diagnosis::healthName(health)] == "1") {
                return {{"status", toText(diagnosis::formatHealth(health).english())}};
            }
        }
        return {};
    }
    Values metricsCounts() const {
        Values counts = readMetric("nodes", "verdict");
        counts.removeIf([](const auto& count) { return count.value() == "0"; });
        return counts;
    }
    /// Omits the nodes that are alive or have left.
    Values metricsStates() const { return readLabel("node_verdict", "node", "verdict"); }
    /// Returns "1" or "0" by the name of the site. Omits a site whose leader is unknown.
    Values metricsLeaders() const { return readMetric("raft_has_leader", "datacenter"); }
    int metricsSuspicionCount() const {
        return readMetric("node_changes_total", "kind").value("suspected").toInt();
    }
    Values metricsIncidents() const {
        Values incidents = readLabel("finding_active", "id", "severity");
        const Values titles = readLabel("finding_info", "id", "title");
        for (auto [id, incident] : incidents.asKeyValueRange()) {
            incident += ' ' + titles[id].toLower();
        }
        return incidents;
    }
    /// Returns the labels that identify each alert about a lost quorum.
    QStringList metricsQuorumAlerts() const {
        QStringList alerts;
        for (const Values& labels : readSeries("finding_active")) {
            if (labels["cause"] == "no-quorum") {
                alerts << labels["severity"] + ' ' + labels["id"] + labels["node"] + labels["role"];
            }
        }
        return alerts;
    }
    /// Returns the start of the leading finding by the ID of the incident.
    Values metricsStarts() const {
        Values starts = readMetric("finding_start_time_seconds", "id");
        for (QString& start : starts) {
            start = toText(base::WallTime(std::chrono::seconds(start.toLongLong())));
        }
        return starts;
    }

private:
    const diagnosis::ClusterStatus& status() const { return *m_state.status; }
    void noteRemovals(const diagnosis::ClusterStatus& previous) {
        for (const diagnosis::MemberStatus& member : previous.members) {
            if (status().find(member.name()) == nullptr) {
                m_removalTimes[toText(member.name())] = m_clock.wall;
            }
        }
    }
    static QJsonObject parse(cli::JsonLine line) {
        return QJsonDocument::fromJson(QByteArray::fromStdString(line.finish())).object();
    }
    template <typename Findings>
    Values readTimes(const Findings& findings, const char* field) const {
        Values times;
        for (const diagnosis::Finding& finding : findings) {
            const QJsonObject json = parse(cli::findingJson(finding, {}, m_clock));
            times[json["id"].toString()] =
                QDateTime::fromString(json[field].toString(), Qt::ISODateWithMs)
                    .toLocalTime()
                    .toString("HH:mm:ss");
        }
        return times;
    }

    /// Returns the labels of each series. The sample has the name "value".
    QList<Values> readSeries(const QString& metric) const {
        QList<Values> series;
        for (const QString& line : toText(service::formatMetrics({}, {&m_state, 1})).split('\n')) {
            if (!line.startsWith("swimscope_" + metric + '{')) {
                continue;
            }
            Values labels = matchAll(line, R"re((?<key>\w+)="(?<value>(\\.|[^"\\])*)")re");
            for (QString& label : labels) {
                label.replace("\\\"", "\"");
            }
            labels["value"] = line.section(' ', -1);
            series << labels;
        }
        return series;
    }
    Values readLabel(const QString& metric, const QString& key, const QString& label) const {
        Values values;
        for (const Values& labels : readSeries(metric)) {
            values[labels[key]] = labels[label];
        }
        return values;
    }
    Values readMetric(const QString& metric, const QString& key) const {
        return readLabel(metric, key, "value");
    }

    service::ClusterState m_state;
    cli::WallAnchor m_clock;
    QMap<QString, base::WallTime> m_removalTimes;
    std::map<events::MessageId, events::MessageRef> m_messages;
};

/// Passes the feed of a session to FeedViews, as well as to the window.
class TappedSession final : public session::Session {
public:
    TappedSession(std::unique_ptr<session::Session> session, std::shared_ptr<FeedViews> views)
        : m_session(std::move(session)), m_views(std::move(views)) {}

    swim::CommandId submit(session::SessionCommand command) override {
        return m_session->submit(std::move(command));
    }
    bool takeFeed(events::FeedBatch& batch) override {
        const bool hasRecords = m_session->takeFeed(batch);
        for (const events::FeedRecord& record : batch.records) {
            m_views->handle(record);
        }
        return hasRecords;
    }
    recording::RecordingState recordingState() const override {
        return m_session->recordingState();
    }

private:
    const std::unique_ptr<session::Session> m_session;
    const std::shared_ptr<FeedViews> m_views;
};

}  // namespace swimscope::gui::test::agreement
