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

/// The selected node: what the viewpoint believes of it and how things really are, the faults that
/// suit it best, why it came to that, and what happens next. Without a selection: the viewpoint. It
/// is one class because its parts tell of one node at one moment.
class NodePanel final : public QWidget {
    Q_OBJECT

public:
    explicit NodePanel(LabModel& model, QWidget* parent = nullptr);

private:
    /// What a button does to the selection.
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
    void showLinks(sim::HostId host);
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
    /// What the buttons were made for.
    QString m_buttonSignature;
};

}  // namespace swimscope::gui
