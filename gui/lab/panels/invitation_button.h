#pragma once

#include <QToolButton>
#include <memory>

#include "engine/sim/frame/lab_frame.h"

namespace swimscope::gui {

class InvitationWindow;
class LabModel;

/// Counts the guests of a live lab, and opens the window that says how others join. Hidden while
/// nobody can.
class InvitationButton final : public QToolButton {
    Q_OBJECT

public:
    explicit InvitationButton(LabModel& model, QWidget* parent = nullptr);

private:
    void onFrame();
    void showWindow();
    void retranslate();

    LabModel& m_model;
    InvitationWindow* m_window;
    std::shared_ptr<const sim::LabJoinInfo> m_invitation;
};

}  // namespace swimscope::gui
