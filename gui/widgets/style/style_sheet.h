#pragma once

#include <QString>

namespace swimscope::gui {

struct Theme;

/// Replaces every `@token@` by the colour of that name and `@mode@` by "light" or "dark", and
/// the sizes of radio buttons and check boxes by those of the present zoom; unknown names stay, so
/// that a test finds them.
QString expandTokens(QString sheet, const Theme& theme);
/// Of a radio button or a check box with its border, in pixels at the present zoom.
int indicatorSize();
/// The window's style sheet in the given theme.
QString styleSheet(const Theme& theme);

}  // namespace swimscope::gui
