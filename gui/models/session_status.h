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

#include "engine/observe/report.h"
#include "gui/models/connection_settings.h"
#include "gui/models/lab_request.h"
#include "gui/models/payload_limits.h"

namespace swimscope::gui {

/// The session in a few words and numbers: for the strip, the status bar and the title. It is one
/// class because each kind of report needs its overload, and each line of the window its word.
class SessionStatus final : public QObject {
    Q_OBJECT

public:
    /// Joined: our node runs, and contactState() says whether others list it. Watching is what that
    /// is to a session that only reads: somebody has answered.
    enum class Phase { Offline, Starting, Joined, Leaving, Ended, Watching };

    explicit SessionStatus(QObject* parent = nullptr);

    Phase phase() const;
    bool watches() const { return m_contactState.level != ContactLevel::Join; }
    /// Others list us, or could: nobody else is there. Who is refused or still joins is no member.
    bool isMember() const;
    /// How a session with a real cluster stands with it.
    const observe::ContactState& contactState() const { return m_contactState; }
    /// Since when its state is what it is, in milliseconds since the epoch; 0 before the first one.
    qint64 contactSince() const { return m_contactSince; }
    /// Since when nobody answers us, in milliseconds since the epoch; 0 while somebody does.
    qint64 silentSince() const { return m_silentSince; }
    /// Of a watching session: who answers, and when the last answer of the one that has been silent
    /// for the longest came; milliseconds since the epoch.
    int observers() const { return static_cast<int>(m_answers.size()); }
    qint64 oldestAnswer() const;
    QString nodeName() const;
    QString address() const;
    QString dialect() const;
    QString label() const;
    bool encrypted() const;
    /// It speaks over TCP only, as Loki and the like do: nothing is measured by datagrams.
    bool tcpOnly() const { return m_tcpOnly; }
    bool demo() const;
    LabKind lab() const { return m_lab; }
    std::uint32_t healthScore() const;
    struct Flow {
        double in = 0;
        double out = 0;
    };
    /// Packets of our node, or bytes of a session that only reads; per second, over the last few
    /// seconds.
    Flow flow() const;
    /// Lost on the way to the screen.
    std::uint64_t dropped() const;
    std::uint64_t rejected() const;
    /// What fits one message of ours, as text and as other bytes.
    PayloadLimits rawLimit() const { return roomOf(m_payloadLimits.raw); }
    PayloadLimits envelopeLimit() const { return roomOf(m_payloadLimits.envelope); }
    /// The newest warning or error about the session, empty when all is well.
    QString notice() const;
    bool noticeIsError() const;

    /// Why a seed is not in touch, until it is; null when there is nothing to say.
    const diagnosis::ContactFinding* failure() const;
    /// What the doctor says of a session that cannot ask it by itself.
    void setFailure(const diagnosis::ContactFinding& finding);
    void clearFailures();

    void starting(const QString& name, bool demo, ContactLevel contact = ContactLevel::Join,
                  LabKind lab = LabKind::None);
    void leaving();
    void ended(const QString& reason);
    /// The time by which ages are told: now, or when the session that is shown was over.
    qint64 clock() const;
    void apply(const std::vector<observe::Report>& reports);

Q_SIGNALS:
    void changed();

private:
    struct TrafficPoint {
        base::Instant at{};
        std::uint64_t in = 0;
        std::uint64_t out = 0;
    };

    template <typename T>
    bool on(const observe::Report&, const T&) {
        return false;
    }
    template <typename... Events>
    bool on(const observe::Report& report, const std::variant<Events...>& event) {
        return std::visit([&](const auto& inner) { return on(report, inner); }, event);
    }
    bool on(const observe::Report& report, const observe::ContactState& event);
    bool on(const observe::Report& report, const observe::Started& event);
    bool on(const observe::Report& report, const observe::Notice& event);
    bool on(const observe::Report& report, const observe::NodeFigures& event);
    bool on(const observe::Report& report, const observe::ViewpointChanged& event);
    bool on(const observe::Report& report, const observe::Ended& event);
    bool on(const observe::Report& report, const swim::HealthChanged& event);
    bool on(const observe::Report& report, const swim::PushPullDone& event);
    bool on(const observe::Report& report, const swim::NameTaken& event);
    bool on(const observe::Report& report, const watch::Answered& event);
    bool on(const observe::Report& report, const observe::Concluded& event);
    bool on(const observe::Report& report, const observe::Diagnosed& event);
    bool on(const observe::Report& report, const watch::SweepProgress& event);
    bool on(const observe::Report& report, const observe::WatchCost& event);
    /// What was told before the end, and is read after it, begins nothing anew.
    void enter(Phase phase);
    PayloadLimits roomOf(const swim::PayloadLimits& room) const;
    /// Without words there is nothing to say any more.
    void say(std::function<QString()> notice = {}, bool isError = false);
    void noteTraffic(TrafficPoint point);

    Phase m_phase = Phase::Offline;
    /// A lab is a member of itself.
    observe::ContactState m_contactState{ContactLevel::Join, {}, {}, 0, 0, 0, {}};
    qint64 m_contactSince = 0;
    qint64 m_silentSince = 0;
    /// By observer, or by address while its name is not known.
    std::map<std::string, qint64> m_answers;
    QString m_name;
    QString m_address;
    QString m_dialect;
    QString m_label;
    bool m_encrypted = false;
    bool m_tcpOnly = false;
    bool m_demo = false;
    LabKind m_lab = LabKind::None;
    std::optional<qint64> m_endedAt;
    std::uint32_t m_health = 0;
    std::deque<TrafficPoint> m_traffic;
    std::uint64_t m_dropped = 0;
    std::uint64_t m_rejected = 0;
    observe::PayloadLimitsByKind m_payloadLimits;
    /// By address; a name that leads nowhere has an empty one.
    std::map<base::Endpoint, diagnosis::ContactFinding> m_failures;
    struct {
        /// Asked anew each time, so that it follows a switch of the language.
        std::function<QString()> text;
        bool isError = false;
        /// The last persistent warning, shown while `text` is empty.
        base::Words persistent;
    } m_notice;
};

}  // namespace swimscope::gui
