#include "gui/models/status/cluster_headline.h"

#include <algorithm>

#include "engine/monitor/diagnosis/findings/incident.h"
#include "engine/monitor/diagnosis/status/cluster_status.h"
#include "engine/monitor/diagnosis/status/formatting.h"
#include "gui/models/common/engine_text.h"
#include "gui/models/common/shared_domain.h"
#include "gui/models/common/text_format.h"

namespace swimscope::gui {

Acknowledgment::Acknowledgment(const diagnosis::Finding& lead,
                               const std::vector<std::string>& nodes,
                               const diagnosis::ClusterStatus& status)
    : findingId(lead.id), isSet(lead.isAcknowledged) {
    isOnlyInHistory =
        !nodes.empty() && std::ranges::all_of(nodes, [&status](const std::string& name) {
            const diagnosis::MemberStatus* member = status.find(name);
            return member != nullptr && member->isOnlyInHistory();
        });
}

diagnosis::Health ClusterHeadline::health() const {
    return isAvailable() ? headline().health : diagnosis::Health::Incomplete;
}

QString ClusterHeadline::healthLabel() const {
    return translatePhrase(diagnosis::formatHealth(health()));
}

bool ClusterHeadline::isProblem() const {
    using diagnosis::Check;
    if (!isAvailable()) {
        return false;
    }
    if (health() == diagnosis::Health::Incomplete) {
        const bool isStale = m_status->connectionLostSince || m_status->isPaused;
        return isStale ||
               std::ranges::count(m_status->checks, Check::State::Failed, &Check::state) > 0;
    }
    return isAlarm();
}

QString ClusterHeadline::text() const {
    return isAvailable()
               ? translateCapitalized(SharedDomain(m_status.get()).shorten(headline().text))
               : QString();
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

NodeNames ClusterHeadline::affectedNodes() const {
    return isAvailable() ? toNodeNames(headline().nodes) : NodeNames();
}

Acknowledgment ClusterHeadline::acknowledgment() const {
    if (!isAlarm() || m_ended) {
        return {};
    }
    for (const diagnosis::Incident& incident : diagnosis::listIncidents(*m_status)) {
        if (incident.isAlarm() && incident.isAcknowledged() == isAcknowledged()) {
            return {*incident.lead, incident.nodes, *m_status};
        }
    }
    return {};
}

}  // namespace swimscope::gui
