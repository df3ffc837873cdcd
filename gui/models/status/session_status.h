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

/// The session in a few words and numbers: for the strip, the status bar and the title. It is one
/// class because each kind of report needs its overload, and each line of the window its word.
class SessionStatus final : public QObject {
    Q_OBJECT

public:
    /// Joined: our node runs, and connectionState() says whether others list it. Watching is what
    /// that is to a session that only reads: somebody has answered.
    enum class Phase { Offline, Starting, Joined, Leaving, Ended, Observing };

    explicit SessionStatus(QObject* parent = nullptr);

    Phase phase() const;
    bool isObserving() const { return m_connectionState.mode != AccessMode::Join; }
    /// Others list us, or could: nobody else is there. Who is refused or still joins is no member.
    bool isMember() const;
    /// How a session with a real cluster stands with it.
    const events::ConnectionState& connectionState() const { return m_connectionState; }
    /// Since when its state is what it is, in milliseconds since the epoch; 0 before the first one.
    qint64 connectionStateSince() const { return m_connectionStateSince; }
    /// Since when nobody answers us, in milliseconds since the epoch; 0 while somebody does.
    qint64 connectionLostSince() const { return m_connectionLostSince; }
    /// Of a watching session: who answers, and when the last answer of the one that has been silent
    /// for the longest came; milliseconds since the epoch.
    int observerCount() const { return static_cast<int>(m_responseTimes.size()); }
    qint64 oldestResponseTime() const;
    QString nodeName() const;
    QString address() const;
    QString app() const;
    QString label() const;
    bool encrypted() const;
    /// It speaks over TCP only, as Loki and the like do: nothing is measured by datagrams.
    bool tcpOnly() const { return m_tcpOnly; }
    bool demo() const;
    LabKind lab() const { return m_lab; }
    std::uint32_t healthScore() const;
    struct TrafficRate {
        double in = 0;
        double out = 0;
    };
    /// Packets of our node, or bytes of a session that only reads; per second, over the last few
    /// seconds.
    TrafficRate trafficRate() const;
    /// Lost on the way to the screen.
    std::uint64_t dropped() const;
    std::uint64_t rejected() const;
    /// What fits one message of ours, as text and as other bytes.
    MessageSizeLimits rawLimit() const { return toMessageSizeLimits(m_payloadLimits.raw); }
    MessageSizeLimits envelopeLimit() const {
        return toMessageSizeLimits(m_payloadLimits.envelope);
    }
    /// The newest warning or error about the session, empty when all is well.
    QString notice() const;
    bool noticeIsError() const;

    /// Why a seed is not in touch, until it is; null when there is nothing to say.
    const diagnosis::EndpointDiagnosis* failure() const;
    /// What the doctor says of a session that cannot ask it by itself.
    void setFailure(const diagnosis::EndpointDiagnosis& finding);
    void clearFailures();

    void setStarting(const QString& name, bool demo, AccessMode mode = AccessMode::Join,
                     LabKind lab = LabKind::None);
    void setLeaving();
    void setEnded(const QString& reason);
    /// The time by which ages are told: now, or when the session that is shown was over.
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
    /// What was told before the end, and is read after it, begins nothing anew.
    void advancePhase(Phase phase);
    MessageSizeLimits toMessageSizeLimits(const swim::PayloadLimits& limits) const;
    /// Without words there is nothing to say any more.
    void setNotice(std::function<QString()> notice = {}, bool isError = false);
    void addTrafficSample(TrafficSample point);

    Phase m_phase = Phase::Offline;
    /// A lab is a member of itself.
    events::ConnectionState m_connectionState{AccessMode::Join, {}, {}, 0, 0, 0, {}};
    qint64 m_connectionStateSince = 0;
    qint64 m_connectionLostSince = 0;
    /// By observer, or by address while its name is not known.
    std::map<std::string, qint64> m_responseTimes;
    QString m_name;
    QString m_address;
    QString m_app;
    QString m_label;
    bool m_encrypted = false;
    bool m_tcpOnly = false;
    bool m_demo = false;
    LabKind m_lab = LabKind::None;
    std::optional<qint64> m_endedAt;
    std::uint32_t m_health = 0;
    std::deque<TrafficSample> m_traffic;
    std::uint64_t m_dropped = 0;
    std::uint64_t m_rejected = 0;
    events::PayloadLimitsByKind m_payloadLimits;
    /// By address; a name that leads nowhere has an empty one.
    std::map<base::Endpoint, diagnosis::EndpointDiagnosis> m_failures;
    struct {
        /// Asked anew each time, so that it follows a switch of the language.
        std::function<QString()> text;
        bool isError = false;
        /// The last persistent warning, shown while `text` is empty.
        base::LocalizedText persistent;
    } m_notice;
};

}  // namespace swimscope::gui
