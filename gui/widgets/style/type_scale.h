#pragma once

#include <QFont>
#include <QString>

namespace swimscope::gui {

/// Font roles of the design. They scale with the application font, which is the Body font.
enum class FontRole {
    Body,
    BodyStrong,
    Small,
    SmallStrong,
    Tiny,
    TinyStrong,
    Heading,
    Title,
    Page,
    Mono
};

QFont fontForRole(FontRole role);
/// Raises the application font to at least 10 pt. Without a desktop environment, the default font
/// on X11 is too small for the layout.
void applyBodyFont();
/// Elides a name in the middle to fit `width` pixels. The domain of a hostname is removed first,
/// because it does not distinguish one node from another.
QString elideMiddle(const QString& text, const QFont& font, int width);
/// Elides a sentence at its end to fit `width` pixels. A single word is treated as a name.
QString elideText(const QString& text, const QFont& font, int width);

}  // namespace swimscope::gui
