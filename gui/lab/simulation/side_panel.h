#pragma once

#include <QFrame>
#include <QStringList>

#include "engine/simulator/lab/scene/scene.h"

class QLabel;
class QListWidget;
class QPushButton;
class QTreeWidget;

namespace swimscope::gui {

class PlayerDriver;
class TimeSeriesChart;

/// Shows the member list, the decision log and the latest update of the selected node, or the
/// contents of the selected packet.
class SidePanel final : public QFrame {
    Q_OBJECT

public:
    SidePanel(PlayerDriver& driver, QWidget* parent);

protected:
    void showEvent(QShowEvent*) override { refresh(); }

private:
    void refresh();
    void showNode(lab::HostId host);
    void showPacket(const lab::Packet& packet);
    void showEntries(const std::vector<lab::Entry>& entries);
    void showDecisions(lab::HostId host);
    void showSpread(const lab::Spread& spread);

    PlayerDriver& m_driver;
    QLabel* m_title;
    QLabel* m_summary;
    QTreeWidget* m_entries;
    QLabel* m_decisionsTitle;
    QListWidget* m_decisions;
    /// The English text of the displayed decisions, which is cheaper to compare than to translate.
    std::string m_decisionsKey;
    QLabel* m_spreadText;
    TimeSeriesChart* m_spread;
    QPushButton* m_drop;
};

}  // namespace swimscope::gui
