#pragma once

namespace swimscope::gui {

/// Has screen readers see a painted matrix as a table. Its children are the cells in sight; any
/// other cell can be had by row and column. Called before the first matrix is made; again is
/// harmless.
void installMatrixAccessible();

}  // namespace swimscope::gui
