#pragma once

#include <QElapsedTimer>
#include <QTimer>
#include <optional>

#include "engine/sim/frame/lab_frame.h"

namespace swimscope::gui {

class LabModel;

/// Requests a trace from the lab: the messages about one node (the subject) in a time window. A
/// change of the subject or the window causes a new request, at most twice per second.
class TraceRequester final : public QObject {
    Q_OBJECT

public:
    explicit TraceRequester(LabModel& model);

    /// Starts or stops tracing. An inactive requester sends no requests.
    void setActive(bool active);
    void setSubject(sim::HostId subject);
    /// Sets a fixed window. A negative start is moved to the start of the run.
    void setWindow(base::Instant from, base::Duration duration);
    /// Resizes the window. A fixed window keeps its center.
    void setDuration(base::Duration duration);
    /// Makes the window follow the run's current time.
    void followPlayhead();
    /// Repeats the request if the run has advanced or switched to another branch.
    void refreshIfOutdated();

    sim::HostId subject() const { return m_subject; }
    base::Instant start() const;
    base::Duration duration() const { return m_duration; }
    bool isFollowingPlayhead() const { return !m_fixedStart; }

Q_SIGNALS:
    /// Emitted whenever a new trace is needed.
    void changed();

private:
    void scheduleRequest();
    void sendRequest();

    LabModel& m_model;
    bool m_active = false;
    sim::HostId m_subject = sim::kNoHost;
    std::optional<base::Instant> m_fixedStart;
    base::Duration m_duration = std::chrono::seconds(3);
    /// Virtual time of the run at the last request.
    base::Instant m_requestedAt{};
    sim::BranchId m_requestedBranch = sim::kNoBranch;
    QElapsedTimer m_sinceRequest;
    QTimer m_timer;
};

}  // namespace swimscope::gui
