#include "gui/models/status/session_notices.h"

#include <utility>

#include "gui/models/common/engine_text.h"
#include "gui/models/common/event_access.h"
#include "gui/models/common/text_format.h"

namespace swimscope::gui {

QString SessionNotices::text() const {
    if (!m_text.isEmpty()) {
        return m_text;
    }
    return translatePhrase(m_abortReason.empty() ? m_persistent : m_abortReason);
}

void SessionNotices::setNotice(const QString& text, bool isError) {
    m_text = text;
    m_isError = isError && !text.isEmpty();
}

const diagnosis::EndpointDiagnosis* SessionNotices::failure() const {
    // Do not report an unreachable seed once the local node has joined, because the seed is no
    // longer needed.
    return m_failures.empty() || m_isJoined ? nullptr : &m_failures.begin()->second;
}

void SessionNotices::setFailure(const diagnosis::EndpointDiagnosis& finding) {
    m_failures[finding.address] = finding;
    Q_EMIT failuresChanged();
}

void SessionNotices::clearFailures() {
    m_failures.clear();
    Q_EMIT failuresChanged();
}

bool SessionNotices::apply(const events::EventRecord& report) {
    if (const auto* notice = eventAs<events::SessionNotice>(report)) {
        applyNotice(*notice);
    } else if (const auto* conflict = eventAs<swim::NameTaken>(report)) {
        applyNameConflict(*conflict);
    } else if (const auto* state = eventAs<events::ConnectionState>(report)) {
        m_isJoined = state->kind == events::ConnectionState::Kind::Joined;
        if (m_isJoined) {
            setNotice();
        }
        const bool wasJoinMode = std::exchange(m_mode, state->mode) == events::AccessMode::Join;
        const bool isJoinMode = m_mode == events::AccessMode::Join;
        if (wasJoinMode && !isJoinMode) {
            // The warnings about the local node's name and tags end with that node.
            m_persistent = {};
        } else if (isJoinMode && !wasJoinMode) {
            m_abortReason = {};
        }
    } else if (eventAs<events::SessionEnded>(report) && m_mode == events::AccessMode::Join) {
        m_persistent = {};
    } else if (const auto* exchange = eventAs<swim::PushPullDone>(report);
               exchange != nullptr && exchange->join) {
        if (m_text.isEmpty() && m_failures.empty()) {
            return false;
        }
        m_failures.clear();
        clearWarning();
    } else if (const auto* fetched = eventAs<poller::FetchSucceeded>(report)) {
        m_failures.erase(fetched->view->address);
        m_failures.erase(base::Endpoint{});
        // While other nodes respond, a finding reports a failed seed. A join still needs its seeds.
        if (m_mode != events::AccessMode::Join) {
            m_failures.clear();
        }
        clearWarning();
    } else if (const auto* diagnosed = eventAs<events::EndpointDiagnosed>(report);
               diagnosed != nullptr && !diagnosed->finding->isHealthy()) {
        m_failures[diagnosed->finding->address] = *diagnosed->finding;
    } else {
        return false;
    }
    return true;
}

void SessionNotices::clear() {
    setNotice();
    m_persistent = {};
    m_abortReason = {};
    m_failures.clear();
    m_isJoined = false;
    m_mode = events::AccessMode::Observe;
}

void SessionNotices::applyNotice(const events::SessionNotice& notice) {
    if (notice.persistent && notice.severity == events::SessionNotice::Severity::Error) {
        m_abortReason = notice.text;
        setNotice();
        Q_EMIT joinAborted();
    } else if (notice.persistent) {
        // A persistent Info notice reports that the condition of the warning has ended.
        const bool hasEnded = notice.severity == events::SessionNotice::Severity::Info;
        m_persistent = hasEnded ? base::LocalizedText() : notice.text;
    } else if (notice.severity == events::SessionNotice::Severity::Info) {
        clearWarning();
    } else {
        setNotice(translatePhrase(notice.text),
                  notice.severity == events::SessionNotice::Severity::Error);
    }
}

void SessionNotices::applyNameConflict(const swim::NameTaken& conflict) {
    if (conflict.holder == base::Endpoint{}) {
        setNotice();
        return;
    }
    setNotice(tr("Peers still list the local node's name with a different address (%1). The "
                 "join cannot complete until that entry is reaped.")
                  .arg(TextFormat::escapeForDisplay(conflict.holder.toString())));
}

void SessionNotices::clearWarning() {
    if (!m_isError) {
        setNotice();
    }
}

}  // namespace swimscope::gui

#include "moc_session_notices.cpp"
