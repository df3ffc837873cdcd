#pragma once

#include <QWidget>
#include <functional>

#include "engine/sim/frame/lab_frame.h"
#include "gui/lab/panels/process_fault.h"

class QMenu;
class QPushButton;

namespace swimscope::gui {

/// Returns true if the node's process is not running.
inline bool isProcessStopped(const sim::LabNode& node) {
    return node.truth == sim::HostStatus::Killed || node.truth == sim::HostStatus::Left ||
           node.truth == sim::HostStatus::NotStarted;
}

/// Row of buttons that apply the most likely faults to the selected nodes, and a menu with the
/// rest.
class FaultButtons final : public QWidget {
    Q_OBJECT

public:
    explicit FaultButtons(LabModel& model, QWidget* parent = nullptr);
    /// Offers the faults that fit the state of `node`. Hides the row if `node` is null.
    void showNode(const sim::LabNode* node);

private:
    /// Text, icon and handler of a fault button. The button is disabled if the handler is empty.
    struct ButtonSpec {
        QString text;
        QString tip;
        QString iconName;
        std::function<void()> handler;
    };

    ButtonSpec primaryAction(const sim::LabNode& node);
    ButtonSpec secondaryAction(const sim::LabNode& node);
    ButtonSpec makeFaultAction(ProcessFault::Kind fault, const QString& text,
                               const QString& iconName);
    static void configureButton(QPushButton& button, ButtonSpec& current, ButtonSpec spec);
    void openMenu(QWidget& below, const char* submenu);

    LabModel& m_model;
    QPushButton* m_first;
    QPushButton* m_second;
    QPushButton* m_cut;
    QMenu* m_menu;
    ButtonSpec m_firstSpec;
    ButtonSpec m_secondSpec;
};

}  // namespace swimscope::gui
