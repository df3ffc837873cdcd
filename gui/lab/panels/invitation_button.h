#pragma once

#include <QToolButton>
#include <memory>

#include "engine/sim/frame/lab_frame.h"

namespace swimscope::gui {

class InvitationWindow;
class LabModel;

/// Button that shows how many external programs have joined a lab on real sockets, and opens the
/// join instructions. Hidden if the lab cannot be joined.
class InvitationButton final : public QToolButton {
    Q_OBJECT

public:
    explicit InvitationButton(LabModel& model, QWidget* parent = nullptr);

private:
    void onFrame();
    void showWindow();
    void updateText();

    LabModel& m_model;
    InvitationWindow* m_window;
    std::shared_ptr<const sim::LabJoinInfo> m_invitation;
};

}  // namespace swimscope::gui
