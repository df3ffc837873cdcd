#pragma once

#include <QAbstractTableModel>
#include <optional>
#include <string>

#include "engine/monitor/capture/packet_description.h"
#include "engine/monitor/diagnosis/status/cluster_status_ref.h"
#include "engine/monitor/events/capabilities.h"
#include "engine/monitor/events/message_record.h"
#include "gui/models/common/keyed_model.h"
#include "gui/models/common/node_name.h"
#include "gui/models/export/export_table.h"
#include "gui/models/filter/filter.h"
#include "gui/models/logs/filtered_log.h"
#include "gui/models/logs/peer_names.h"
#include "gui/models/logs/sliced_search.h"

namespace swimscope::gui {

struct LoggedPacket {
    capture::Packet packet;
    capture::PacketSummary summary;
    /// The node at each address. Unset for the session's own end, and unless there is exactly one.
    std::optional<NodeName> fromName;
    std::optional<NodeName> toName;
    /// The name of the session's own end. Unset unless the session had a local node.
    std::optional<NodeName> localName{};
};

/// Bounded table of the captured packets, oldest first. The model also stores whether the capture
/// is running, which SessionBridge passes to the session. A replay does not affect the model.
///
/// A full table discards a quarter of its packets, and the old routine packets first. A
/// SlicedSearch applies the filter.
class PacketLogModel final : public KeyedModel<QAbstractTableModel> {
    Q_OBJECT

public:
    enum Column { Time, From, To, Transport, Bytes, Summary, ColumnCount };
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
    using Availability = events::Capabilities::Packets;
    static constexpr std::size_t kMaxRows = 50'000;
    static constexpr std::size_t kMaxBytes = 64u << 20;

    explicit PacketLogModel(QObject* parent = nullptr);
    int rowCount(const QModelIndex& parent = {}) const override;
    int columnCount(const QModelIndex& parent = {}) const override;
    QVariant data(const QModelIndex& index, int role) const override;
    QVariant headerData(int section, Qt::Orientation orientation, int role) const override;

    /// Returns the packet of a valid row. The next change of the model invalidates the reference.
    const LoggedPacket& packet(int row) const { return m_log.at(row).summarized(); }
    capture::Field describe(int row) const;
    /// Returns the ack of a ping, or the ping of an ack, even if the filter hides it. Returns null
    /// if it was not captured.
    const LoggedPacket* findCounterpart(int row) const;
    /// Returns the row of the packet with this capture::Packet::number, or -1.
    int findRow(std::uint64_t number) const;

    Capture capture() const { return m_capture; }
    void setCapture(Capture capture);
    Availability availability() const { return m_availability; }
    /// Returns true while a session runs that can capture.
    bool isLive() const { return m_isLive; }
    void markEnded();
    /// `status` supplies the node names and the product, and may be null. A name that is new also
    /// applies to the earlier packets that have none.
    void append(capture::PacketBatch batch, const diagnosis::ClusterStatusRef& status);
    /// Emits packetCaptured() for copies of the packets of a background capture, and adds no rows.
    void preview(std::vector<capture::Packet> packets, const diagnosis::ClusterStatusRef& status);
    /// Returns true if packetCaptured() is connected.
    bool isPreviewWanted() const;
    /// Returns the number of the last packet for which packetCaptured() was emitted.
    std::uint64_t lastAnnounced() const { return m_lastAnnounced; }
    /// Removes all packets and restores the defaults for a new session. Keeps the filter
    /// expression.
    void reset(Availability availability);
    int totalCount() const { return static_cast<int>(m_log.size()); }
    /// Returns the number of packets that arrived too fast to be captured.
    std::uint64_t droppedCount() const { return m_droppedCount; }
    /// Returns the number of packets that newer ones have displaced, here or in the background.
    std::uint64_t discardedCount() const;
    bool hasDiscardedPackets() const { return discardedCount() > 0; }

    /// Measurements are shown while a message is set, because they can carry it. Otherwise they are
    /// hidden in Join mode, unless setMeasurementsShown() was called.
    bool areMeasurementsShown() const;
    void setMeasurementsShown(bool areShown);
    void setJoinMode(bool isJoinMode);
    /// Sets the name under which later packets of Join mode list the local node.
    void setLocalName(const std::optional<NodeName>& name) { m_localName = name; }
    /// Limits the rows to the packets of `message`, in addition to the filter expression.
    void setMessage(const events::MessageRecord& message);
    void clearMessage();
    /// Returns the time of the message that is set.
    std::optional<base::WallTime> messageTime() const;

    /// Free text is searched in both ends, the summary, payloads, metadata and application state.
    void setSchema(payload::SchemaRef schema);
    static FilterFields filterFields();
    /// An invalid expression shows all rows.
    FilterError setFilter(const QString& text);
    bool isSearching() const { return m_log.isSearching(); }
    /// Blocks until the filter has reached all packets.
    void finishSearch() { m_search.finish(); }
    ExportTable exportRows(const QList<int>& rows) const;

Q_SIGNALS:
    void captureChanged();
    /// Emitted for each new packet, regardless of the filters.
    void packetCaptured(const swimscope::gui::LoggedPacket& packet);
    /// Emitted when a count or any other property has changed.
    void stateChanged();

private:
    /// Builds the summary on first use, because most packets of a large file are never displayed.
    struct Row {
        const LoggedPacket& summarized() const;
        std::size_t memoryUsage() const;

        mutable LoggedPacket logged;
        mutable bool hasSummary = false;
        bool isRoutine = false;
        /// The case-folded text in which free text is searched, or empty. It is kept only if it is
        /// smaller than the packet.
        mutable std::string searchText{};
    };
    /// The message to which the rows are limited.
    struct MessageScope {
        bool contains(const LoggedPacket& logged) const;

        base::WallTime time;
        events::MessageId tag = 0;
        /// Set for a response, which has the tag of its query.
        std::optional<NodeName> responder;
    };

    void setStatus(const diagnosis::ClusterStatusRef& status);
    /// Sets the names that are missing. Returns true if it has found one.
    bool addNames(LoggedPacket& logged);
    /// Also emits packetCaptured().
    std::vector<Row> makeRows(std::vector<capture::Packet> packets);
    void makeRoomFor(const std::vector<Row>& rows);
    bool isShown(const Row& row);
    bool matchesFreeText(const Row& row, const FilterTerm& term);
    void changeLog(const std::function<void()>& change);
    void applyFilters();
    /// Returns true if packets remain.
    bool searchSlice();

    FilteredLog<Row> m_log;
    Capture m_capture = Capture::NotRequested;
    Availability m_availability = Availability::None;
    bool m_isLive = false;
    std::uint64_t m_droppedCount = 0;
    std::uint64_t m_lastAnnounced = 0;
    Filter m_filter;
    SlicedSearch m_search;
    payload::SchemaRef m_schema;
    std::optional<MessageScope> m_message;
    bool m_isJoinMode = false;
    std::optional<NodeName> m_localName;
    std::optional<bool> m_measurementChoice;
    diagnosis::ClusterStatusRef m_status;
    PeerNames m_peerNames;
};

}  // namespace swimscope::gui
