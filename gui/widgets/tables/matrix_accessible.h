#pragma once

namespace swimscope::gui {

/// Registers the accessibility interface that exposes MatrixView to screen readers as a table. Its
/// children are the visible cells; other cells are available by row and column. Call this before
/// creating the first matrix. Repeated calls are harmless.
void installMatrixAccessible();

}  // namespace swimscope::gui
