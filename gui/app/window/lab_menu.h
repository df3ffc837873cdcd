#pragma once

#include <QMenu>
#include <functional>

#include "engine/sim/timeline/lab_command.h"

namespace swimscope::gui {

class LabModel;

/// The Lab menu, with time controls and faults. It is hidden while no lab is open.
class LabMenu final : public QMenu {
    Q_OBJECT

public:
    explicit LabMenu(LabModel& model, QWidget* parent = nullptr);

private:
    QAction* addLabAction(const char* name, const std::function<void()>& slot);
    void refresh();

    LabModel& m_model;
    QAction* m_run;
    QAction* m_back;
    QAction* m_event;
    QAction* m_period;
    QAction* m_tick;
    QMenu* m_faults;
};

}  // namespace swimscope::gui
