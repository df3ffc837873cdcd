#include "gui/models/status/alert_policy.h"

#include "gui/models/common/engine_text.h"
#include "gui/models/status/findings_model.h"

namespace swimscope::gui {

namespace {

using diagnosis::CauseCode;
using diagnosis::Severity;

/// An alert is raised when at least 1 / kSuspectRatioDivisor of all nodes are suspect and there are
/// at least kMinSuspects suspect nodes.
constexpr std::size_t kSuspectRatioDivisor = 10;
constexpr std::size_t kMinSuspects = 3;

/// Returns true for any critical finding, and for warnings about nodes, servers or ring instances
/// that are down or isolated.
bool shouldAlert(const diagnosis::Finding& finding) {
    switch (finding.cause) {
        case CauseCode::Dead:
        case CauseCode::Partition:
        case CauseCode::Isolated:
        case CauseCode::ConnectionLost:
        case CauseCode::Hung:
        case CauseCode::CrashLoop:
        case CauseCode::PartialPartition:
        case CauseCode::ServerLost:
        case CauseCode::NoQuorum:
        case CauseCode::RingUnhealthy:
            return finding.severity != Severity::Info;
        default:
            return finding.severity == Severity::Critical;
    }
}

}  // namespace

std::vector<AlertPolicy::Condition> AlertPolicy::collectConditions(
    const diagnosis::ClusterStatus& status) {
    // While the connection is lost, the node states are stale, so only the loss itself is reported.
    if (status.connectionLostSince) {
        return {{QStringLiteral("connection-lost"), Severity::Critical,
                 translateCapitalized(status.headline.text), status.connectionLostSince}};
    }
    std::vector<Condition> conditions;
    for (const diagnosis::Finding& finding : status.findings) {
        if (shouldAlert(finding) && !status.isAcknowledged(finding)) {
            conditions.push_back({findingKey(finding), finding.severity,
                                  translateCapitalized(finding.text), finding.since});
        }
    }
    const std::size_t suspects = status.counts.suspect;
    if (conditions.empty() && suspects >= kMinSuspects &&
        suspects * kSuspectRatioDivisor >= status.counts.total()) {
        conditions.push_back(
            {QStringLiteral("suspects"),
             Severity::Warning,
             tr("%n node(s) suspected of failure", nullptr, static_cast<int>(suspects)),
             {}});
    }
    return conditions;
}

void AlertPolicy::updateOccurrences(const std::vector<Condition>& conditions, qint64 now,
                                    bool windowActive) {
    for (const Condition& condition : conditions) {
        const Occurrence fresh{condition.since, now, now, /*told=*/false};
        Occurrence& occurrence = m_occurrences.try_emplace(condition.key, fresh).first->second;
        if (occurrence.since != condition.since) {
            occurrence = fresh;
        }
        if (!occurrence.notified && now - occurrence.last > kBatchDelayMs) {
            occurrence.first = now;
        }
        occurrence.last = now;
        occurrence.notified = occurrence.notified || windowActive;
    }
}

std::optional<Alert> AlertPolicy::evaluate(const diagnosis::ClusterStatus& status, qint64 now,
                                           bool windowActive) {
    std::vector<Condition> conditions = collectConditions(status);
    std::erase_if(conditions,
                  [this](const Condition& condition) { return isMuted(condition.key); });
    updateOccurrences(conditions, now, windowActive);
    if (status.connectionLostSince) {
        // Do not expire conditions while the connection is lost, because they may still be active.
        for (auto& [key, occurrence] : m_occurrences) {
            occurrence.last = now;
        }
    }
    std::erase_if(m_occurrences,
                  [now](const auto& entry) { return now - entry.second.last > kDedupWindowMs; });
    bool isDue = false;
    Alert alert{Severity::Info, {}, {}};
    for (const Condition& condition : conditions) {
        const Occurrence& occurrence = m_occurrences[condition.key];
        if (!occurrence.notified) {
            isDue = isDue || now - occurrence.first >= kBatchDelayMs;
            alert.severity = std::max(alert.severity, condition.severity);
            alert.key = alert.lines.isEmpty() ? condition.key : alert.key;
            alert.lines << condition.text;
        }
    }
    if (!isDue || (m_lastAlert && now - *m_lastAlert < kMinIntervalMs)) {
        return std::nullopt;
    }
    for (const Condition& condition : conditions) {
        m_occurrences[condition.key].notified = true;
    }
    m_lastAlert = now;
    if (const int more = static_cast<int>(alert.lines.size()) - kMaxLines; more > 0) {
        alert.lines = alert.lines.mid(0, kMaxLines - 1) << tr("and %n more", nullptr, more + 1);
    }
    return alert;
}

void AlertPolicy::reset() {
    m_occurrences.clear();
    m_lastAlert.reset();
}

void AlertPolicy::mute(const QString& key, bool muted) {
    if (muted) {
        m_mutedKeys.insert(key);
    } else {
        m_mutedKeys.remove(key);
    }
}

}  // namespace swimscope::gui
