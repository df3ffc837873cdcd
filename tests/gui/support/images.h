#pragma once

#include <QAbstractButton>
#include <QAccessible>
#include <QColor>
#include <QImage>
#include <QLabel>
#include <QPainter>
#include <QStringList>
#include <QWidget>
#include <algorithm>
#include <cmath>
#include <functional>

namespace swimscope::gui::test {

/// Runs `paint` on an image filled with `background` and returns the image.
inline QImage renderImage(const QSize& size, const QColor& background,
                          const std::function<void(QPainter&)>& paint) {
    QImage image(size, QImage::Format_ARGB32_Premultiplied);
    image.fill(background);
    QPainter painter(&image);
    paint(painter);
    return image;
}

/// Counts the pixels that differ from `background`.
inline int countPaintedPixels(const QImage& image, const QColor& background) {
    int count = 0;
    for (int y = 0; y < image.height(); ++y) {
        for (int x = 0; x < image.width(); ++x) {
            count += image.pixelColor(x, y).rgba() != background.rgba() ? 1 : 0;
        }
    }
    return count;
}

/// Counts the pixels of exactly the given color.
inline int countPixels(const QImage& image, const QColor& color) {
    int count = 0;
    for (int y = 0; y < image.height(); ++y) {
        for (int x = 0; x < image.width(); ++x) {
            count += image.pixelColor(x, y).rgb() == color.rgb() ? 1 : 0;
        }
    }
    return count;
}

inline QImage grabImage(QWidget& widget) {
    return widget.grab().toImage();
}

/// Relative luminance and contrast ratio as defined by the Web Content Accessibility Guidelines 2.
inline double luminance(const QColor& color) {
    const auto linear = [](double channel) {
        return channel <= 0.04045 ? channel / 12.92 : std::pow((channel + 0.055) / 1.055, 2.4);
    };
    return 0.2126 * linear(color.redF()) + 0.7152 * linear(color.greenF()) +
           0.0722 * linear(color.blueF());
}

inline double contrast(const QColor& a, const QColor& b) {
    const double first = luminance(a);
    const double second = luminance(b);
    return (std::max(first, second) + 0.05) / (std::min(first, second) + 0.05);
}

/// Returns the name that a screen reader announces. A button or a label falls back to its text.
/// Other widgets need an explicit accessible name.
inline QString screenReaderName(QWidget& widget) {
    const bool hasText = qobject_cast<QAbstractButton*>(&widget) || qobject_cast<QLabel*>(&widget);
    return hasText ? QAccessible::queryAccessibleInterface(&widget)->text(QAccessible::Name)
                   : widget.accessibleName();
}

/// Lists the visible, tab-focusable widgets under `root` that lack an object name or an accessible
/// name. Qt's internal widgets ("qt_" prefix) and popups are skipped.
inline QStringList findUnnamedWidgets(const QWidget& root) {
    QStringList found;
    for (QWidget* widget : root.findChildren<QWidget*>()) {
        if (!(widget->focusPolicy() & Qt::TabFocus) || !widget->isVisibleTo(&root) ||
            widget->window() != root.window() ||
            widget->objectName().startsWith(QLatin1String("qt_"))) {
            continue;
        }
        if (widget->objectName().isEmpty() || screenReaderName(*widget).isEmpty()) {
            found << QStringLiteral("%1 \"%2\" in %3")
                         .arg(QLatin1String(widget->metaObject()->className()),
                              widget->objectName(), widget->parentWidget()->objectName());
        }
    }
    return found;
}

}  // namespace swimscope::gui::test
