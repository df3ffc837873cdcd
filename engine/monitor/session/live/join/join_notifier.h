#pragma once

#include <string>
#include <vector>

#include "engine/monitor/session/live/join/node_address.h"
#include "engine/monitor/session/outbox/event_outbox.h"

namespace swimscope::session {

/// Reports the identity of the local node and the notices of a join. Each attempt finds the same
/// conditions again, so each notice is reported only once. Performs no I/O.
class JoinNotifier {
public:
    /// All references must outlive the object.
    JoinNotifier(const SessionConfig& config, const NodeAddress& address, EventOutbox& outbox)
        : m_config(config), m_address(address), m_outbox(outbox) {}

    /// Sets the identity that the session has until a node runs.
    void setPreparedIdentity(events::SessionStarted identity);
    /// Reports the current identity, and a warning about its address if there is one.
    void reportIdentity();
    /// Reports the identity of a new node and the caveats of its address, unless the identity is
    /// unchanged.
    void reportNodeIdentity(const events::SessionStarted& identity);
    /// Warns if the configured application and the cluster's `detectedApp` use other protocols.
    void reportAppMismatch(const std::string& detectedApp);
    /// Logs the risks of a plan that is carried out, because the user may not have been asked.
    void reportRisks(const events::JoinPlan& plan);

private:
    void notifyOnce(events::SessionNotice::Severity severity, const base::Phrase& text,
                    bool isRoutine = false);

    const SessionConfig& m_config;
    const NodeAddress& m_address;
    EventOutbox& m_outbox;
    events::SessionStarted m_identity;
    std::vector<base::Phrase> m_reportedNotices;
};

}  // namespace swimscope::session
