#pragma once

namespace swimscope::gui {

/// Exposes the map to screen readers as a list of nodes. Call this before creating the first map.
/// Repeated calls are harmless.
void installMapAccessible();

}  // namespace swimscope::gui
