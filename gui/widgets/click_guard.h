#pragma once

namespace swimscope::gui {

/// Installs an application-wide filter with which a button ignores the second half of a double
/// click that began elsewhere. The first half can open a panel with a button under the pointer.
void installClickGuard();

}  // namespace swimscope::gui
