#include "gui/models/status/cluster_headline.h"

#include "gui/models/common/engine_text.h"
#include "gui/models/common/text_format.h"

namespace swimscope::gui {

DeadNodes findDeadNodes(const std::vector<std::string>& nodes,
                        const diagnosis::ClusterStatus& status) {
    DeadNodes dead;
    for (const std::string& node : nodes) {
        const diagnosis::MemberStatus* member = status.find(node);
        if (member != nullptr && member->verdict() == diagnosis::Verdict::Dead) {
            dead.acknowledged =
                member->isAcknowledged() && (dead.acknowledged || dead.names.isEmpty());
            dead.names << TextFormat::nodeName(node);
        }
    }
    return dead;
}

ClusterHeadline::Level ClusterHeadline::level() const {
    if (!isAvailable()) {
        return Level::Unknown;
    }
    if (headline().healthy && !m_status->connectionLostSince) {
        return Level::Healthy;
    }
    switch (headline().severity) {
        case diagnosis::Severity::Critical:
            return Level::Critical;
        case diagnosis::Severity::Warning:
            return Level::Warning;
        case diagnosis::Severity::Info:
            break;
    }
    return m_status->connectionLostSince ? Level::Warning : Level::Info;
}

QString ClusterHeadline::levelLabel() const {
    switch (level()) {
        case Level::Critical:
            return tr("Critical");
        case Level::Warning:
            return tr("Warning");
        case Level::Info:
            return tr("Info");
        case Level::Healthy:
            return tr("Healthy");
        case Level::Unknown:
            break;
    }
    return {};
}

QString ClusterHeadline::text() const {
    return isAvailable() ? translateCapitalized(headline().text) : QString();
}

QString ClusterHeadline::timeText() const {
    if (!isAvailable()) {
        return {};
    }
    if (m_status->connectionLostSince) {
        return tr("as of %1")
            .arg(TextFormat::shortTime(m_clock.toWallTime(*m_status->connectionLostSince)));
    }
    if (m_ended) {
        return tr("as of %1").arg(TextFormat::shortTime(m_clock.wall));
    }
    return headline().since && !headline().healthy
               ? tr("since %1")
                     .arg(TextFormat::startTime(m_clock.toWallTime(*headline().since),
                                                headline().isStartTimeEstimated))
               : QString();
}

QString ClusterHeadline::shortText() const {
    const Level current = level();
    if (current == Level::Unknown || current == Level::Healthy) {
        return {};
    }
    const auto count = [](std::size_t number) { return static_cast<int>(number); };
    if (m_status->connectionLostSince) {
        return tr("connection lost");
    }
    if (m_status->partitions.size() > 1) {
        return tr("partition with %n group(s)", nullptr, count(m_status->partitions.size()));
    }
    const diagnosis::VerdictCounts& counts = m_status->counts;
    if (counts.dead > 0) {
        return tr("%n dead", nullptr, count(counts.dead));
    }
    if (counts.suspect > 0) {
        return tr("%n suspect", nullptr, count(counts.suspect));
    }
    if (counts.disputed > 0) {
        return tr("%n disputed", nullptr, count(counts.disputed));
    }
    return current == Level::Info ? QString()
                                  : tr("%n finding(s)", nullptr, count(m_status->findings.size()));
}

diagnosis::Headline::Page ClusterHeadline::targetPage() const {
    return isAvailable() ? headline().page : diagnosis::Headline::Page::Findings;
}

QStringList ClusterHeadline::affectedNodes() const {
    return isAvailable() ? TextFormat::nodeNames(headline().nodes) : QStringList();
}

DeadNodes ClusterHeadline::deadNodes() const {
    return isAvailable() && !m_ended ? findDeadNodes(headline().nodes, *m_status) : DeadNodes();
}

}  // namespace swimscope::gui
