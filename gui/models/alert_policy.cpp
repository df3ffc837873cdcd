#include "gui/models/alert_policy.h"

#include "gui/models/engine_text.h"
#include "gui/models/findings_model.h"

namespace swimscope::gui {

namespace {

using diagnosis::CauseCode;
using diagnosis::Severity;

/// Of the members, how many suspects are worth a call, and how many at least.
constexpr std::size_t kSuspectsInAll = 10;
constexpr std::size_t kFewestSuspects = 3;

/// Whether somebody wants to be called for it: members that are gone or cut off, at any severity
/// above a note, and whatever is critical.
bool weighs(const diagnosis::Finding& finding) {
    switch (finding.cause) {
        case CauseCode::Dead:
        case CauseCode::Split:
        case CauseCode::CutOff:
        case CauseCode::WeAreCutOff:
        case CauseCode::Hung:
        case CauseCode::CrashLoop:
            return finding.severity != Severity::Info;
        default:
            return finding.severity == Severity::Critical;
    }
}

}  // namespace

std::vector<AlertPolicy::Concern> AlertPolicy::concernsOf(const diagnosis::ClusterStatus& status) {
    // Who sees nothing knows nothing new of the members.
    if (status.blindSince) {
        return {{QStringLiteral("blind"), Severity::Critical, raisedText(status.headline.text),
                 status.blindSince}};
    }
    std::vector<Concern> concerns;
    for (const diagnosis::Finding& finding : status.findings) {
        if (weighs(finding) && !status.isAcknowledged(finding)) {
            concerns.push_back(
                {findingKey(finding), finding.severity, raisedText(finding.text), finding.since});
        }
    }
    const std::size_t suspects = status.counts.suspect;
    if (concerns.empty() && suspects >= kFewestSuspects &&
        suspects * kSuspectsInAll >= status.counts.all()) {
        concerns.push_back(
            {QStringLiteral("suspects"),
             Severity::Warning,
             tr("%n member(s) are suspected to be dead", nullptr, static_cast<int>(suspects)),
             {}});
    }
    return concerns;
}

void AlertPolicy::remember(const std::vector<Concern>& concerns, qint64 now, bool attentive) {
    for (const Concern& concern : concerns) {
        const Known fresh{concern.since, now, now, /*told=*/false};
        Known& known = m_known.try_emplace(concern.key, fresh).first->second;
        if (known.since != concern.since) {
            known = fresh;
        }
        if (!known.told && now - known.last > kGatherMilliseconds) {
            known.first = now;
        }
        known.last = now;
        known.told = known.told || attentive;
    }
}

std::optional<Alert> AlertPolicy::look(const diagnosis::ClusterStatus& status, qint64 now,
                                       bool attentive) {
    std::vector<Concern> concerns = concernsOf(status);
    std::erase_if(concerns, [this](const Concern& one) { return isMuted(one.key); });
    remember(concerns, now, attentive);
    if (status.blindSince) {
        // Nothing ends while nobody sees it.
        for (auto& [key, known] : m_known) {
            known.last = now;
        }
    }
    std::erase_if(m_known,
                  [now](const auto& entry) { return now - entry.second.last > kSameMilliseconds; });
    bool ripe = false;
    Alert alert{Severity::Info, {}, {}};
    for (const Concern& concern : concerns) {
        const Known& known = m_known[concern.key];
        if (!known.told) {
            ripe = ripe || now - known.first >= kGatherMilliseconds;
            alert.severity = std::max(alert.severity, concern.severity);
            alert.about = alert.lines.isEmpty() ? concern.key : alert.about;
            alert.lines << concern.text;
        }
    }
    if (!ripe || (m_lastAlert && now - *m_lastAlert < kPauseMilliseconds)) {
        return std::nullopt;
    }
    for (const Concern& concern : concerns) {
        m_known[concern.key].told = true;
    }
    m_lastAlert = now;
    if (const int more = static_cast<int>(alert.lines.size()) - kMostLines; more > 0) {
        alert.lines = alert.lines.mid(0, kMostLines - 1) << tr("and %n more", nullptr, more + 1);
    }
    return alert;
}

void AlertPolicy::forget() {
    m_known.clear();
    m_lastAlert.reset();
}

void AlertPolicy::mute(const QString& key, bool muted) {
    if (muted) {
        m_muted.insert(key);
    } else {
        m_muted.remove(key);
    }
}

}  // namespace swimscope::gui
