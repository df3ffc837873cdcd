#include "gui/models/cluster_headline.h"

#include "gui/models/engine_text.h"
#include "gui/models/text_format.h"

namespace swimscope::gui {

DeadNodes findDeadNodes(const std::vector<std::string>& nodes,
                        const diagnosis::ClusterStatus& status) {
    DeadNodes dead;
    for (const std::string& node : nodes) {
        const diagnosis::MemberStatus* member = status.find(node);
        if (member != nullptr && member->verdict() == diagnosis::Verdict::Dead) {
            dead.acknowledged =
                member->acknowledged() && (dead.acknowledged || dead.names.isEmpty());
            dead.names << TextFormat::nodeName(node);
        }
    }
    return dead;
}

ClusterHeadline::Level ClusterHeadline::level() const {
    if (!isKnown()) {
        return Level::Unknown;
    }
    if (headline().healthy && !m_status->blindSince) {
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
    return m_status->blindSince ? Level::Warning : Level::Note;
}

QString ClusterHeadline::levelWord() const {
    switch (level()) {
        case Level::Critical:
            return tr("Critical");
        case Level::Warning:
            return tr("Warning");
        case Level::Note:
            return tr("Note");
        case Level::Healthy:
            return tr("All is well");
        case Level::Unknown:
            break;
    }
    return {};
}

QString ClusterHeadline::text() const {
    return isKnown() ? raisedText(headline().text) : QString();
}

QString ClusterHeadline::when() const {
    if (!isKnown()) {
        return {};
    }
    if (m_status->blindSince) {
        return tr("as of %1").arg(TextFormat::moment(m_clock.at(*m_status->blindSince)));
    }
    if (m_isPast) {
        return tr("as of %1").arg(TextFormat::moment(m_clock.wall));
    }
    return headline().since && !headline().healthy
               ? tr("since %1")
                     .arg(TextFormat::beginning(m_clock.at(*headline().since),
                                                headline().sinceBefore))
               : QString();
}

QString ClusterHeadline::brief() const {
    const Level now = level();
    if (now == Level::Unknown || now == Level::Healthy) {
        return {};
    }
    const auto count = [](std::size_t number) { return static_cast<int>(number); };
    if (m_status->blindSince) {
        return tr("no answer");
    }
    if (m_status->islands.size() > 1) {
        return tr("split in %n", nullptr, count(m_status->islands.size()));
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
    return now == Level::Note ? QString()
                              : tr("%n finding(s)", nullptr, count(m_status->findings.size()));
}

diagnosis::Headline::Place ClusterHeadline::place() const {
    return isKnown() ? headline().place : diagnosis::Headline::Place::Findings;
}

QStringList ClusterHeadline::nodes() const {
    QStringList names;
    for (const std::string& node : isKnown() ? headline().nodes : std::vector<std::string>{}) {
        names << TextFormat::nodeName(node);
    }
    return names;
}

DeadNodes ClusterHeadline::deadNodes() const {
    return isKnown() && !m_isPast ? findDeadNodes(headline().nodes, *m_status) : DeadNodes();
}

}  // namespace swimscope::gui
