#pragma once

#include <QCoreApplication>
#include <QString>

#include "engine/sim/timeline/lab_command.h"

namespace swimscope::gui {

class LabModel;

/// Faults that act on a node's process, as offered by menus and buttons.
class ProcessFault {
    Q_DECLARE_TR_FUNCTIONS(ProcessFault)

public:
    enum Kind { Kill, Pause, Resume, Restart, RestartAtNewAddress, Leave, Slow };

    /// Returns why the fault cannot currently be applied to the node, or an empty string if it can.
    static QString unavailableReason(Kind kind, const LabModel& model, sim::HostId host);
    /// Creates the fault. For Slow, `by` is the processing delay, and zero restores full speed.
    static sim::Fault make(Kind kind, sim::HostId host, base::Duration by = {});
};

}  // namespace swimscope::gui
