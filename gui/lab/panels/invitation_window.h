#pragma once

#include <QDialog>
#include <QList>
#include <memory>

#include "engine/sim/frame/lab_frame.h"

class QLabel;
class QPushButton;

namespace swimscope::gui {

class LabModel;

/// Non-modal window with instructions for joining a live lab, in a font large enough for a
/// projector. Shows the address, the memberlist label, the number of external nodes and sample
/// programs to copy.
class InvitationWindow final : public QDialog {
    Q_OBJECT

public:
    explicit InvitationWindow(LabModel& model, QWidget* parent = nullptr);

private:
    QWidget* makeProgramRow();
    void onFrame();
    void updateProgramButtons();
    void copyProgram(const sim::ExampleProgram& program);
    void updateText();

    LabModel& m_model;
    std::shared_ptr<const sim::LabJoinInfo> m_invitation;
    QLabel* m_heading;
    QLabel* m_address;
    QLabel* m_label;
    QLabel* m_externalCount;
    QLabel* m_reachability;
    QLabel* m_accessNote;
    QPushButton* m_openToNetwork;
    QLabel* m_programsNote;
    QWidget* m_programs;
    QLabel* m_copied;
};

}  // namespace swimscope::gui
