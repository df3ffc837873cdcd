#pragma once

#include <QObject>
#include <QString>
#include <deque>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <variant>
#include <vector>

#include "engine/events/event_record.h"
#include "gui/models/connection/connection_settings.h"
#include "gui/models/connection/message_size_limits.h"
#include "gui/models/lab/lab_request.h"

namespace swimscope::gui {

/// Summary of the session's state for the connection banner, status bar and window title. Kept as
/// one class because it consists only of one handler per event type and one accessor per displayed
/// value.
class SessionStatus final : public QObject {
    Q_OBJECT

public:
    /// Joined means that the local node is running. Use connectionState() to find out whether peers
    /// list it. Observing is the equivalent of Joined in Observe mode and means that a node has
    /// responded.
    enum class Phase { Offline, Starting, Joined, Leaving, Ended, Observing };

    explicit SessionStatus(QObject* parent = nullptr);

    Phase phase() const;
    bool isObserving() const { return m_connectionState.mode != AccessMode::Join; }
    /// Returns true if peers list the local node or it is alone in the cluster. False while joining
    /// or after a refused join.
    bool isMember() const;
    /// Returns the state of the connection to a real cluster.
    const events::ConnectionState& connectionState() const { return m_connectionState; }
    /// Returns when the current connection state began, in milliseconds since the epoch, or 0
    /// before the first state.
    qint64 connectionStateStartTime() const { return m_connectionStateStartTime; }
    /// Returns the time since which no node has responded, in milliseconds since the epoch, or 0
    /// while connected.
    qint64 connectionLostSince() const { return m_connectionLostSince; }
    /// observerCount() returns the number of responding observers. oldestResponseTime() takes the
    /// latest response of each observer and returns the oldest of these times, in milliseconds
    /// since the epoch.
    int observerCount() const { return static_cast<int>(m_responseTimes.size()); }
    qint64 oldestResponseTime() const;
    QString nodeName() const;
    QString address() const;
    QString applicationName() const;
    QString label() const;
    bool isEncrypted() const;
    /// Returns true if the cluster uses only TCP, as Loki does, so UDP measurements are
    /// unavailable.
    bool isTcpOnly() const { return m_tcpOnly; }
    bool isDemo() const;
    LabKind labKind() const { return m_labKind; }
    std::uint32_t healthScore() const;
    struct TrafficRate {
        double in = 0;
        double out = 0;
    };
    /// Returns the rate over the last few seconds: packets per second in Join mode, bytes per
    /// second in Observe mode.
    TrafficRate trafficRate() const;
    /// Returns the number of events dropped before they reached the GUI.
    std::uint64_t droppedEventCount() const;
    std::uint64_t rejectedPacketCount() const;
    /// Payload size limits for an outgoing message, without and with the envelope (Swimscope's
    /// optional message wrapper).
    MessageSizeLimits rawPayloadLimits() const { return toMessageSizeLimits(m_payloadLimits.raw); }
    MessageSizeLimits envelopePayloadLimits() const {
        return toMessageSizeLimits(m_payloadLimits.envelope);
    }
    /// Returns the latest warning or error about the session, or an empty string.
    QString notice() const;
    bool isErrorNotice() const;

    /// Returns the diagnosis of a seed that cannot be reached, or null if there is none.
    const diagnosis::EndpointDiagnosis* failure() const;
    /// Sets the result of a connection diagnosis that was run outside the session. failure() then
    /// returns it.
    void setFailure(const diagnosis::EndpointDiagnosis& finding);
    void clearFailures();

    void setStarting(const QString& name, bool demo, AccessMode mode = AccessMode::Join,
                     LabKind lab = LabKind::None);
    void setLeaving();
    void setEnded(const QString& reason);
    /// Returns the time from which ages are measured: the current time, or the end time of an ended
    /// session.
    qint64 referenceTime() const;
    void apply(const std::vector<events::EventRecord>& reports);

Q_SIGNALS:
    void changed();

private:
    struct TrafficSample {
        base::Instant at{};
        std::uint64_t in = 0;
        std::uint64_t out = 0;
    };

    template <typename T>
    bool handle(const events::EventRecord&, const T&) {
        return false;
    }
    template <typename... Events>
    bool handle(const events::EventRecord& report, const std::variant<Events...>& event) {
        return std::visit([&](const auto& inner) { return handle(report, inner); }, event);
    }
    bool handle(const events::EventRecord& report, const events::ConnectionState& event);
    bool handle(const events::EventRecord& report, const events::SessionStarted& event);
    bool handle(const events::EventRecord& report, const events::SessionNotice& event);
    bool handle(const events::EventRecord& report, const events::NodeMetrics& event);
    bool handle(const events::EventRecord& report, const events::ViewpointChanged& event);
    bool handle(const events::EventRecord& report, const events::SessionEnded& event);
    bool handle(const events::EventRecord& report, const swim::HealthChanged& event);
    bool handle(const events::EventRecord& report, const swim::PushPullDone& event);
    bool handle(const events::EventRecord& report, const swim::NameTaken& event);
    bool handle(const events::EventRecord& report, const poller::FetchSucceeded& event);
    bool handle(const events::EventRecord& report, const events::StatusUpdated& event);
    bool handle(const events::EventRecord& report, const events::EndpointDiagnosed& event);
    bool handle(const events::EventRecord& report, const poller::PollProgress& event);
    bool handle(const events::EventRecord& report, const events::PollerMetrics& event);
    /// Sets the phase unless the session is leaving or has ended. Otherwise a late event could make
    /// an ended session appear active again.
    void advancePhase(Phase phase);
    MessageSizeLimits toMessageSizeLimits(const swim::PayloadLimits& limits) const;
    /// Sets the notice. An empty function clears it.
    void setNotice(std::function<QString()> notice = {}, bool isError = false);
    void addTrafficSample(TrafficSample point);

    Phase m_phase = Phase::Offline;
    /// Defaults to Join mode, which also applies to a lab.
    events::ConnectionState m_connectionState{AccessMode::Join, {}, {}, 0, 0, 0, {}};
    qint64 m_connectionStateStartTime = 0;
    qint64 m_connectionLostSince = 0;
    /// Time of the latest response, by observer name, or by address while the name is unknown.
    std::map<std::string, qint64> m_responseTimes;
    QString m_name;
    QString m_address;
    QString m_app;
    QString m_label;
    bool m_encrypted = false;
    bool m_tcpOnly = false;
    bool m_demo = false;
    LabKind m_labKind = LabKind::None;
    std::optional<qint64> m_endedAt;
    std::uint32_t m_health = 0;
    std::deque<TrafficSample> m_traffic;
    std::uint64_t m_droppedEventCount = 0;
    std::uint64_t m_rejectedPacketCount = 0;
    events::PayloadLimitsByKind m_payloadLimits;
    /// Keyed by address. A host name that cannot be resolved has an empty address.
    std::map<base::Endpoint, diagnosis::EndpointDiagnosis> m_failures;
    struct {
        /// Evaluated on each use, so that the text follows language changes.
        std::function<QString()> text;
        bool isError = false;
        /// The most recent warning that was flagged as persistent. It is shown whenever `text` is
        /// empty.
        base::LocalizedText persistent;
    } m_notice;
};

}  // namespace swimscope::gui
