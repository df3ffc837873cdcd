#pragma once

#include <QFont>
#include <QString>

namespace swimscope::gui {

/// The design's type roles, scaled with the application's font: body is that font itself.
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
    /// Read from the back of a room.
    Poster,
    Mono
};

QFont typeFont(TypeRole role);
/// Makes the body font at least 10 pt: bare X servers offer less, and the design counts on it.
void applyBodyFont();
/// What fits `width` pixels: cut in the middle, and a host first in the domain that others share.
QString elideMiddle(const QString& text, const QFont& font, int width);
/// What fits `width` pixels of a sentence: first its names are cut in the middle, as far as they
/// can still be told apart, and only then its end. A single word is a name.
QString elideText(const QString& text, const QFont& font, int width);

}  // namespace swimscope::gui
