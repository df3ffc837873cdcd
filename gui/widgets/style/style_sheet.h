#pragma once

#include <QString>

namespace swimscope::gui {

struct Theme;

/// Replaces each `@token@` with the theme color of that name, `@mode@` with "light" or "dark", and
/// the indicator size tokens with values for the current zoom. Unknown tokens are left in place so
/// that a test can detect them.
QString expandTokens(QString sheet, const Theme& theme);
/// Returns the size of a radio button or check box indicator including its border, in pixels at the
/// current zoom.
int indicatorSize();
/// Returns the application's style sheet for `theme`.
QString styleSheet(const Theme& theme);

}  // namespace swimscope::gui
