#pragma once

#include <QString>

#include "engine/lab/picture/scene_layout.h"
#include "engine/lab/scene/scene.h"

namespace swimscope::gui {

/// Returns the picture as an svg element for an HTML page, in the light theme. Its class is "wide"
/// or "tall". The text stays centered if the browser substitutes the font.
///
/// Each packet is one group of the class "packet", drawn at its final position. Its CSS property
/// --start is the translation back to the sender.
QString renderSceneAsSvg(const lab::Scene& scene, const lab::Display& display, lab::Canvas canvas);

}  // namespace swimscope::gui
