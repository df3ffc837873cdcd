#pragma once

#include <QObject>
#include <QString>
#include <map>

#include "engine/monitor/events/feed.h"

namespace swimscope::gui {

/// Stores the session's own warnings and errors for the banners.
class SessionNotices final : public QObject {
    Q_OBJECT

public:
    /// Returns the latest warning or error about the session, or an empty string.
    QString text() const;
    bool isError() const { return m_text.isEmpty() ? !m_abortReason.empty() : m_isError; }
    /// An empty text clears the notice.
    void setNotice(const QString& text = {}, bool isError = false);

    /// Returns the diagnosis of a seed that cannot be reached, or null if there is none.
    const diagnosis::EndpointDiagnosis* failure() const;
    /// Sets the result of a connection diagnosis that was run outside the session.
    void setFailure(const diagnosis::EndpointDiagnosis& finding);
    void clearFailures();

    /// Returns true if the event may have changed the notice or the failure.
    bool apply(const events::FeedRecord& report);
    void clear();

Q_SIGNALS:
    /// Emitted by setFailure() and clearFailures().
    void failuresChanged();
    /// The session has started to leave because its join has harmed the cluster.
    void joinAborted();

private:
    bool applyEntry(const events::JournalEntry& entry);
    void applyNotice(const events::JournalEntry& notice);
    void applyNameConflict(const base::Endpoint& holder);
    /// Clears the notice unless it is an error, which remains until the local node joins or a new
    /// session starts.
    void clearWarning();

    QString m_text;
    bool m_isError = false;
    /// The most recent warning that was flagged as persistent. It is shown whenever `m_text` is
    /// empty.
    base::Phrase m_persistent;
    /// Why the session has aborted Join mode. It replaces `m_persistent` until the next join.
    base::Phrase m_abortReason;
    /// Keyed by address. A host name that cannot be resolved has an empty address.
    std::map<base::Endpoint, diagnosis::EndpointDiagnosis> m_failures;
    bool m_isJoined = false;
    events::AccessMode m_mode = events::AccessMode::Observe;
};

}  // namespace swimscope::gui
