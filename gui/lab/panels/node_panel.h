#pragma once

#include <QWidget>

#include "engine/sim/frame/lab_frame.h"

class QLabel;

namespace swimscope::gui {

class DeadlineCard;
class FaultButtons;
class GlyphLabel;
class LabModel;

/// Shows details of the selected node: its reported and real state, fault buttons, recent protocol
/// decisions and the suspicion deadline. Without a selection, shows the node whose member list is
/// displayed.
class NodePanel final : public QWidget {
    Q_OBJECT

public:
    explicit NodePanel(LabModel& model, QWidget* parent = nullptr);

private:
    QWidget* makeHeader();
    void refresh();
    void showName();
    void showState(const sim::LabNode* node);
    void showLinkFaults(sim::HostId host);
    void showHealth(const sim::LabNode* node);

    LabModel& m_model;
    GlyphLabel* m_glyph;
    QLabel* m_name;
    QLabel* m_state;
    QLabel* m_actualState;
    FaultButtons* m_buttons;
    DeadlineCard* m_deadline;
    QLabel* m_links;
    QLabel* m_health;
};

}  // namespace swimscope::gui
