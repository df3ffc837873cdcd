#include "gui/models/status/cluster_headline.h"

#include "engine/diagnosis/formatting.h"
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
            dead.isOnlyInHistory =
                member->isOnlyInHistory() && (dead.isOnlyInHistory || dead.names.isEmpty());
            dead.names << TextFormat::nodeName(node);
        }
    }
    return dead;
}

diagnosis::Health ClusterHeadline::health() const {
    return isAvailable() ? headline().health : diagnosis::Health::Incomplete;
}

QString ClusterHeadline::healthLabel() const {
    return translatePhrase(diagnosis::formatHealth(health()));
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
    return headline().since && !headline().isHealthy()
               ? tr("began %1")
                     .arg(TextFormat::findingStart(m_clock.toWallTime(*headline().since),
                                                   headline().startMargin))
               : QString();
}

QString ClusterHeadline::makeTitle(const QString& cluster) const {
    return !isAvailable() || health() == diagnosis::Health::Healthy
               ? cluster
               : tr("%1: %2", "status and cluster name").arg(healthLabel(), cluster);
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
