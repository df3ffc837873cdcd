#pragma once

#include <QFont>
#include <QString>

namespace swimscope::gui {

/// Font roles of the design. They scale with the application font, which is the Body font.
enum class TypeRole {
    Body,
    BodyStrong,
    Small,
    SmallStrong,
    Tiny,
    TinyStrong,
    Heading,
    Title,
    Page,
    /// Very large text for presentations.
    Poster,
    Mono
};

QFont typeFont(TypeRole role);
/// Raises the application font to at least 10 pt. Bare X servers default to less than the layout
/// needs.
void applyBodyFont();
/// Elides a name in the middle to fit `width` pixels. A hostname loses its domain first, because
/// other nodes share it.
QString elideMiddle(const QString& text, const QFont& font, int width);
/// Elides a sentence to fit `width` pixels. Names in it are shortened first, as long as they stay
/// distinguishable, and only then is the end cut off. A single word is treated as a name.
QString elideText(const QString& text, const QFont& font, int width);

}  // namespace swimscope::gui
