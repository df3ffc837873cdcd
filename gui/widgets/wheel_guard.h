#pragma once

namespace swimscope::gui {

/// A wheel that turns over a form scrolls it and changes no field on its way, in every window of
/// the program: a drop-down never heeds it, a spin box or a slider only while it has the focus,
/// and the wheel gives that to none of them.
void installWheelGuard();

}  // namespace swimscope::gui
