#pragma once

namespace swimscope::gui {

/// Exposes the space-time diagram to screen readers as a list of lanes. Call this before creating
/// the first diagram. Repeated calls are harmless.
void installSpaceTimeAccessible();

}  // namespace swimscope::gui
