#pragma once

namespace swimscope::gui {

/// Installs an application-wide filter so that scrolling a form with the mouse wheel does not
/// change its fields. Combo boxes always ignore the wheel, spin boxes and sliders accept it only
/// while focused, and the wheel never gives them focus.
void installWheelGuard();

}  // namespace swimscope::gui
