#pragma once

#include <optional>
#include <set>
#include <string>
#include <vector>

#include "engine/monitor/diagnosis/endpoint_diagnosis.h"
#include "engine/monitor/session/live/monitor/cluster_monitor.h"

namespace swimscope::session {

/// Determines why a join fails, for example because of a closed port or a wrong gossip key, and
/// reports each reason once. The join continues to retry in the meantime. Performs no I/O.
class SeedDiagnoser {
public:
    SeedDiagnoser(ClusterMonitor& monitor, EventOutbox& outbox)
        : m_monitor(monitor), m_outbox(outbox) {}

    /// Starts an endpoint check of each seed, unless checks are pending. `failure` is reported if
    /// they find no fault.
    void diagnose(const std::vector<std::string>& seeds, base::Phrase failure);
    void handleDiagnosis(const diagnosis::EndpointDiagnosis& diagnosis);
    /// Handles the end of a check. After the last one, returns the secondary gossip key that a
    /// seed accepts, which the caller must make the primary key, or else reports the failure.
    std::optional<base::Bytes> handleResult(const poller::PollerResult& result);
    /// Sets refusal() for a reason that needs no check.
    void refuse(base::Phrase reason) { m_refusal = std::move(reason); }
    /// Discards the failure and the results of pending checks.
    void cancel();
    /// Cancels, and allows the last reason to be reported again.
    void reset();
    /// Returns the reason why retrying cannot succeed, with advice.
    const std::optional<base::Phrase>& refusal() const { return m_refusal; }

private:
    void reportFailure();

    ClusterMonitor& m_monitor;
    EventOutbox& m_outbox;
    std::set<poller::PollerCommandId> m_pendingChecks;
    diagnosis::EndpointDiagnoses m_diagnoses;
    base::Phrase m_failure;
    base::Phrase m_lastNotice;
    std::optional<base::Phrase> m_refusal;
};

}  // namespace swimscope::session
