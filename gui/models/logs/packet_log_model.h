#pragma once

#include <QAbstractTableModel>
#include <optional>

#include "engine/capture/packet_description.h"
#include "engine/diagnosis/cluster_status_ref.h"
#include "gui/models/common/keyed_model.h"
#include "gui/models/common/node_name.h"
#include "gui/models/export/export_table.h"
#include "gui/models/filter/filter.h"
#include "gui/models/logs/filtered_log.h"
#include "gui/models/logs/message_matcher.h"
#include "gui/models/logs/peer_names.h"

namespace swimscope::gui {

struct LoggedPacket {
    capture::Packet packet;
    capture::PacketSummary summary;
    /// The node at the peer's address. Unset unless there is exactly one.
    std::optional<NodeName> peerName;

    std::size_t memoryUsage() const;
};

/// Bounded table of the captured packets, oldest first. The model also stores whether the capture
/// is running, which SessionBridge passes to the session. A replay does not affect the model.
class PacketLogModel final : public KeyedModel<QAbstractTableModel> {
    Q_OBJECT

public:
    enum Column { Time, Direction, Peer, Transport, Bytes, Summary, ColumnCount };
    enum Role {
        /// QString: filter term that matches packets similar to this cell.
        FilterRole = Qt::UserRole + 1,
    };
    enum class Capture {
        /// The model is empty. A direct session captures in the background, and a remote one does
        /// not capture.
        NotRequested,
        Running,
        Paused,
    };
    /// The engine that captures. A recording and a service have none.
    enum class Source { None, Direct, Remote };
    static constexpr std::size_t kMaxRows = 50'000;
    static constexpr std::size_t kMaxBytes = 64u << 20;

    explicit PacketLogModel(QObject* parent = nullptr);
    int rowCount(const QModelIndex& parent = {}) const override;
    int columnCount(const QModelIndex& parent = {}) const override;
    QVariant data(const QModelIndex& index, int role) const override;
    QVariant headerData(int section, Qt::Orientation orientation, int role) const override;

    /// Returns the packet of a valid row. The next change of the model invalidates the reference.
    const LoggedPacket& packet(int row) const { return m_log.at(row); }
    capture::Field describe(int row) const;
    /// Returns the ack of a ping, or the ping of an ack, even if the filter hides it. Returns null
    /// if it was not captured.
    const LoggedPacket* findCounterpart(int row) const;
    /// Returns the row of the packet with this capture::Packet::number, or -1.
    int findRow(std::uint64_t number) const;

    Capture capture() const { return m_capture; }
    void setCapture(Capture capture);
    Source source() const { return m_source; }
    /// Returns true while a session runs that can capture.
    bool isLive() const { return m_isLive; }
    void markEnded();
    /// `status` supplies the node names and the product, and may be null.
    void append(capture::PacketBatch batch, const diagnosis::ClusterStatusRef& status);
    /// Emits packetCaptured() for copies of the packets of a background capture, and adds no rows.
    void preview(std::vector<capture::Packet> packets, const diagnosis::ClusterStatusRef& status);
    /// Returns true if packetCaptured() is connected.
    bool isPreviewWanted() const;
    /// Returns the number of the last packet for which packetCaptured() was emitted.
    std::uint64_t lastAnnounced() const { return m_lastAnnounced; }
    /// Removes all packets and restores the defaults for a new session. Keeps the filter
    /// expression.
    void reset(Source source);
    int totalCount() const { return static_cast<int>(m_log.size()); }
    /// Returns the number of packets that arrived too fast to be captured.
    std::uint64_t droppedCount() const { return m_droppedCount; }
    /// Returns true if newer packets have displaced older ones, here or in the background.
    bool hasDiscardedPackets() const { return m_startsLate || m_log.hasDroppedLines(); }

    /// Measurements are shown while a message is set, because they can carry it. Otherwise they are
    /// hidden in Join mode, unless setMeasurementsShown() was called.
    bool areMeasurementsShown() const;
    void setMeasurementsShown(bool areShown);
    void setJoinMode(bool isJoinMode);
    /// Limits the rows to the packets of `message`, in addition to the filter expression.
    void setMessage(const LoggedMessage& message);
    void clearMessage();
    /// Returns the time of the message that is set.
    std::optional<base::WallTime> messageTime() const;

    /// Free text is searched in the peer, the summary, payloads, metadata and application state.
    static FilterFields filterFields();
    /// An invalid expression shows all rows.
    FilterError setFilter(const QString& text);
    ExportTable exportRows(const QList<int>& rows) const;

Q_SIGNALS:
    void captureChanged();
    /// Emitted for each new packet, regardless of the filters.
    void packetCaptured(const swimscope::gui::LoggedPacket& packet);
    /// Emitted when a count or any other property has changed.
    void stateChanged();

private:
    LoggedPacket makeRow(capture::Packet packet);
    void announce(const LoggedPacket& logged);
    bool isShown(const LoggedPacket& logged) const;
    void applyFilters();

    FilteredLog<LoggedPacket> m_log;
    Capture m_capture = Capture::NotRequested;
    Source m_source = Source::None;
    bool m_isLive = false;
    std::uint64_t m_droppedCount = 0;
    std::uint64_t m_lastAnnounced = 0;
    /// True if the first packet of the capture never reached the model.
    bool m_startsLate = false;
    Filter m_filter;
    std::optional<MessageMatcher> m_message;
    bool m_isJoinMode = false;
    std::optional<bool> m_measurementChoice;
    diagnosis::ClusterStatusRef m_status;
    PeerNames m_peerNames;
};

}  // namespace swimscope::gui
