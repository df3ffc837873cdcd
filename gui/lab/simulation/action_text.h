#pragma once

#include <QCoreApplication>
#include <QString>

#include "engine/lab/scene/scene.h"
#include "engine/sim/cluster/fault.h"

namespace swimscope::gui {

/// Names the user's actions in the same words on buttons, in menus and on the time slider.
class ActionText {
    Q_DECLARE_TR_FUNCTIONS(ActionText)

public:
    /// Returns a command such as "Kill n3". A fault that only scripts offer is in script syntax.
    static QString describe(const sim::Fault& fault, const lab::Scene& scene);

private:
    struct Writer;
};

}  // namespace swimscope::gui
