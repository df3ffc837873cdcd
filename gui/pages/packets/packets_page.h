#pragma once

#include <cstdint>

#include "gui/pages/table_page.h"

class QLabel;
class QPushButton;
class QTableView;

namespace swimscope::gui {

class PacketInspector;
class PacketLogModel;

/// The Packets page: Swimscope's own gossip traffic, with the tree and the bytes of the selected
/// packet. Opening the page starts the capture. The list follows the newest packet until the user
/// selects a row or scrolls up.
class PacketsPage final : public TablePage {
    Q_OBJECT

public:
    explicit PacketsPage(PacketLogModel& model, QWidget* parent = nullptr);
    ~PacketsPage() override;
    QTableView& table() { return *m_table; }
    ExportTable exportRows(RowScope which) const override;
    RowContext rowContext() const override;

protected:
    void showEvent(QShowEvent* event) override;

private:
    void makeFilterBar();
    QWidget* makeList();
    int selectedRow() const;
    void inspectSelection();
    void showCounterpart();
    void refresh();
    QString describeEmptyList() const;

    PacketLogModel& m_model;
    FilterBar* m_filter;
    QPushButton* m_pause;
    QPushButton* m_counterpart;
    QTableView* m_table;
    QLabel* m_empty;
    PacketInspector* m_inspector;
    /// The capture::Packet::number of the inspected packet, or 0.
    std::uint64_t m_inspected = 0;
    bool m_isFollowing = true;
};

}  // namespace swimscope::gui
