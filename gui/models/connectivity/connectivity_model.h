#pragma once

#include <QObject>
#include <QString>
#include <QStringList>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <unordered_map>
#include <vector>

#include "engine/events/event_record.h"
#include "gui/models/common/wall_clock.h"
#include "gui/models/export/export_table.h"

namespace swimscope::gui {

/// What one member measured of its way to another.
struct LinkMeasurement {
    poller::LinkProbed::Verdict verdict = poller::LinkProbed::Verdict::HelperUnresponsive;
    /// Milliseconds; negative when nothing was measured.
    double rttMs = -1;
    /// By the measurement before this one.
    double previousRttMs = -1;
    double probeTimeoutMs = -1;
    std::optional<bool> delivers;
    /// Milliseconds since the epoch.
    qint64 at = 0;
};

/// What a measurement is worth by now.
enum class LinkFreshness {
    Current,
    /// One of the two has fallen silent, died or left since: what was measured is no more than
    /// that.
    BeforeNodeDown,
    /// It failed, and one of the two or this computer was away: nothing is known of now.
    DuringOutage,
};

/// A pair whose two directions differ, or of which neither works.
struct LinkAnomaly {
    enum Kind { OneWay, Unreachable, AsymmetricRtt };
    QString from;
    QString to;
    Kind kind = OneWay;

    /// One-way first, then by name.
    bool operator<(const LinkAnomaly& other) const;
};

/// Measured links in a matrix: the row asks, the column is asked. Names in order. What an answer
/// costs does not grow with the pairs measured before. It is one class because each answer changes
/// all of it.
class ConnectivityModel final : public QObject {
    Q_OBJECT

public:
    explicit ConnectivityModel(QObject* parent = nullptr);

    void apply(const std::vector<events::EventRecord>& reports);
    void clear();
    /// A measurement was submitted under `id`, and the one before is over.
    void beginMeasurement(swim::CommandId id);
    /// No more is heard of the measurement under way.
    void abortMeasurement();
    bool isMeasuring() const { return m_commandId.has_value(); }
    /// Why the last measurement failed as a whole; empty when it did not.
    const base::Phrase& failure() const { return m_failure; }

    int count() const { return static_cast<int>(m_order.size()); }
    QString name(int at) const;
    int indexOf(const QString& name) const;
    /// Nothing when the pair was not asked yet.
    const LinkMeasurement* link(int from, int to) const;
    /// Of a pair that was measured.
    LinkFreshness freshness(int from, int to) const;
    /// One-way links first, then pairs without an answer, then uneven ones; at most kMaxAnomalies.
    const std::vector<LinkAnomaly>& anomalies() const { return m_anomalies; }
    qint64 measuredPairs() const { return static_cast<qint64>(m_links.size()) - m_unanswered; }
    /// Of which nothing is known, for the member that was to ping the other gave no answer.
    qint64 unansweredPairs() const { return m_unanswered; }
    /// Members that are alive, came after the session began, and have no part in what is measured.
    int unmeasuredNodeCount() const { return m_unmeasuredNodes; }
    /// Round trips that bound five about equal parts of all measured ones, as far as they differ
    /// by more than chance; empty before the first.
    const std::vector<double>& heatThresholds() const { return m_thresholds; }
    /// 0 to 5, by steps().
    int heatLevel(double rttMs) const;
    /// What these members measured, pair by pair.
    ExportTable exportRows(const QList<int>& from) const;

    static constexpr std::size_t kMaxAnomalies = 1000;

Q_SIGNALS:
    void changed();

private:
    std::uint32_t internName(const std::string& name);
    void addMeasurement(const events::EventRecord& report, const poller::LinkProbed& probed);
    bool handleResult(const swim::CommandResult& result);
    void clearLinks();
    /// False when the same members are gone, back and new as before.
    bool updateAvailability(const WallClock& clock, const diagnosis::ClusterStatus& status);
    LinkFreshness freshness(std::uint32_t from, std::uint32_t to,
                            const LinkMeasurement& link) const;
    void updateAnomaly(std::uint32_t from, std::uint32_t to);
    void rebuildDisplayData();
    const LinkMeasurement* find(std::uint32_t from, std::uint32_t to) const;

    std::vector<std::string> m_names;
    std::unordered_map<std::string, std::uint32_t> m_ids;
    std::unordered_map<std::uint64_t, LinkMeasurement> m_links;
    qint64 m_unanswered = 0;
    /// Of the measurement before.
    std::unordered_map<std::uint64_t, LinkMeasurement> m_previousLinks;
    std::optional<swim::CommandId> m_commandId;
    base::Phrase m_failure;
    /// Since when somebody is gone, and from when on its failures count, in milliseconds since the
    /// epoch.
    struct Availability {
        std::optional<qint64> downSince;
        std::optional<qint64> failuresValidFrom;
        bool operator==(const Availability&) const = default;
    };
    std::map<std::uint32_t, Availability> m_availability;
    int m_unmeasuredNodes = 0;
    /// Numbers of the names that this measurement is about, and these in order of the names.
    std::set<std::uint32_t> m_members;
    std::vector<std::uint32_t> m_order;
    /// Every odd pair by its key, and in the order of the list.
    std::unordered_map<std::uint64_t, LinkAnomaly> m_anomalyByPair;
    std::set<LinkAnomaly> m_sortedAnomalies;
    std::vector<LinkAnomaly> m_anomalies;
    /// How many measured round trips fall into each of the bands of rttToBucket().
    std::map<int, std::size_t> m_histogram;
    std::vector<double> m_thresholds;
};

}  // namespace swimscope::gui
