#pragma once

#include <QCoreApplication>
#include <QString>

#include "engine/sim/frame/lab_frame.h"

namespace swimscope::gui {

class LessonHandout {
    Q_DECLARE_TR_FUNCTIONS(LessonHandout)

public:
    /// Returns a staged lesson as one HTML document in the UI language, with embedded pictures and
    /// without scripts or links. Omits the exercise, which needs the lab. GUI thread only.
    static QString toHtml(const sim::Script& script);
};

}  // namespace swimscope::gui
