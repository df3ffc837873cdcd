#pragma once

#include <cstdint>

#include "engine/monitor/events/message_record.h"
#include "gui/pages/table_page.h"

class QCheckBox;
class QLabel;
class QPushButton;
class QTableView;

namespace swimscope::gui {

class PacketInspector;
class PacketLogModel;

/// The Packets page: the captured gossip traffic, with the tree and the bytes of the selected
/// packet. Opening the page requests the full capture. The list follows the newest packet until the
/// user selects a row or scrolls up.
class PacketsPage final : public TablePage {
    Q_OBJECT

public:
    explicit PacketsPage(PacketLogModel& model, QWidget* parent = nullptr);
    ~PacketsPage() override;
    QTableView& table() { return *m_table; }
    ExportTable exportRows(RowScope which) const override;
    RowContext rowContext() const override;
    /// Lists only the packets that carry `message`, and selects the first. The page must be
    /// visible.
    void showPacketsOf(const events::MessageRecord& message);

protected:
    void showEvent(QShowEvent* event) override;

private:
    void makeFilterBar();
    void makeScopeBar();
    QWidget* makeList();
    int selectedRow() const;
    void inspectSelection();
    void showCounterpart();
    void refresh();
    QString describeEmptyList() const;
    /// Returns why the list lacks packets of the session, or an empty string.
    QString describeScope() const;

    PacketLogModel& m_model;
    FilterBar* m_filter;
    QCheckBox* m_measurements;
    QPushButton* m_pause;
    QFrame* m_scopeBar;
    QLabel* m_scope;
    QPushButton* m_showAll;
    QLabel* m_explanation;
    QPushButton* m_counterpart;
    QTableView* m_table;
    QLabel* m_empty;
    PacketInspector* m_inspector;
    /// The capture::Packet::number of the inspected packet, or 0.
    std::uint64_t m_inspected = 0;
    bool m_isFollowing = true;
};

}  // namespace swimscope::gui
