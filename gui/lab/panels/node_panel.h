#pragma once

#include <QWidget>
#include <functional>

#include "engine/sim/frame/lab_frame.h"

class QLabel;
class QMenu;
class QPushButton;
class QToolButton;

namespace swimscope::gui {

class RefreshThrottle;
class DeadlineCard;
class GlyphLabel;
class LabModel;
class DecisionList;

/// Shows details of the selected node: its reported and real state, fault buttons, recent protocol
/// decisions and the suspicion deadline. Without a selection, shows the node whose member list is
/// displayed. Kept as one class because all parts describe the same node at the same point in time.
class NodePanel final : public QWidget {
    Q_OBJECT

public:
    explicit NodePanel(LabModel& model, QWidget* parent = nullptr);

private:
    /// Text, icon and handler of a fault button. The button is disabled if the handler is empty.
    struct ButtonSpec {
        QString text;
        QString tip;
        QString iconName;
        std::function<void()> handler;
    };

    QWidget* makeHeader();
    void makeButtons(QWidget& parent);
    void refresh();
    void showName();
    void showState(const sim::LabNode* node);
    void showButtons(const sim::LabNode* node);
    void showLinkFaults(sim::HostId host);
    void showHealth(const sim::LabNode* node);
    ButtonSpec primaryAction(const sim::LabNode& node);
    ButtonSpec secondaryAction(const sim::LabNode& node);
    ButtonSpec makeFaultAction(int kind, const QString& text, const QString& iconName);
    static void configureButton(QPushButton& button, const ButtonSpec& spec);
    void openMenu(QWidget& below, const char* submenu);
    void retranslate();

    LabModel& m_model;
    RefreshThrottle* m_throttle;
    GlyphLabel* m_glyph;
    QLabel* m_name;
    QLabel* m_state;
    QLabel* m_actualState;
    QWidget* m_buttons;
    QPushButton* m_first;
    QPushButton* m_second;
    QPushButton* m_cut;
    QToolButton* m_more;
    QMenu* m_menu;
    DecisionList* m_decisions;
    DeadlineCard* m_deadline;
    QLabel* m_links;
    QLabel* m_health;
    std::function<void()> m_firstHandler;
    std::function<void()> m_secondHandler;
    /// Concatenated texts of the current buttons, used to skip redundant updates.
    QString m_buttonSignature;
};

}  // namespace swimscope::gui
