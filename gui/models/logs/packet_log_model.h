#pragma once

#include <QAbstractTableModel>
#include <map>
#include <optional>

#include "engine/capture/packet_description.h"
#include "engine/diagnosis/cluster_status_ref.h"
#include "gui/models/common/keyed_model.h"
#include "gui/models/common/node_name.h"
#include "gui/models/export/export_table.h"
#include "gui/models/filter/filter.h"
#include "gui/models/logs/filtered_log.h"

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
        /// bool
        RejectedRole = Qt::UserRole + 1,
        /// QString: filter term that matches packets similar to this cell.
        FilterRole,
    };
    enum class Capture { NotStarted, Running, Paused };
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
    /// Returns true while a session runs that can capture.
    bool hasSource() const { return m_hasSource; }
    void setHasSource(bool hasSource);
    /// `status` supplies the node names and the product, and may be null.
    void append(capture::PacketBatch batch, const diagnosis::ClusterStatusRef& status);
    void clear();
    int totalCount() const { return static_cast<int>(m_log.size()); }
    /// Returns the number of packets that arrived too fast or were displaced by newer ones.
    std::uint64_t droppedCount() const { return m_seenCount - m_log.size(); }

    /// Free text is searched in the peer, the summary and the payloads of user messages.
    static FilterFields filterFields();
    /// An invalid expression shows all rows.
    FilterError setFilter(const QString& text);
    ExportTable exportRows(const QList<int>& rows) const;

Q_SIGNALS:
    /// Emitted when capture(), hasSource() or a count has changed.
    void stateChanged();

private:
    void updatePeerNames(const diagnosis::ClusterStatusRef& status);

    FilteredLog<LoggedPacket> m_log;
    Capture m_capture = Capture::NotStarted;
    bool m_hasSource = false;
    std::uint64_t m_seenCount = 0;
    /// The status from which m_peerNames was built. The names point into it.
    diagnosis::ClusterStatusRef m_status;
    std::map<base::Endpoint, std::string_view> m_peerNames;
};

}  // namespace swimscope::gui
