#pragma once

namespace swimscope::gui {

/// Switches the whole application to large text and high contrast, or back. Each window calls this
/// when it enters or leaves projector mode, and the style stays until the last one has left.
void setProjectorStyle(bool isOn);
/// Returns the zoom in percent that applies without projector mode.
int zoomWithoutProjector();

}  // namespace swimscope::gui
