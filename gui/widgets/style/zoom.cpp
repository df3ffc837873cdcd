#include "gui/widgets/style/zoom.h"

#include <QApplication>
#include <QEvent>
#include <QHash>
#include <QVariant>
#include <QWidget>
#include <algorithm>

namespace swimscope::gui {

namespace {

constexpr char kDesignHeight[] = "designHeight";

/// Returns each widget that has an explicit font size, mapped to its font scaled by `ratio`. These
/// widgets do not follow the application font.
QHash<QWidget*, QFont> explicitFonts(double ratio) {
    QHash<QWidget*, QFont> found;
    for (QWidget* widget : QApplication::allWidgets()) {
        QFont font = widget->font();
        if (widget->testAttribute(Qt::WA_SetFont) && font.pointSizeF() > 0 &&
            (font.resolveMask() & QFont::SizeResolved) != 0) {
            font.setPointSizeF(font.pointSizeF() * ratio);
            found.insert(widget, font);
        }
    }
    return found;
}

}  // namespace

Zoom& Zoom::instance() {
    static Zoom zoom;
    return zoom;
}

void Zoom::setPercent(int percent) {
    const int clamped = std::clamp(percent, kMinPercent, kMaxPercent);
    if (clamped == m_percent) {
        return;
    }
    const double ratio = double(clamped) / m_percent;
    const auto fonts = explicitFonts(ratio);
    m_percent = clamped;
    QFont body = QApplication::font();
    body.setPointSizeF(body.pointSizeF() * ratio);
    QApplication::setFont(body);
    QCoreApplication::sendPostedEvents(nullptr, QEvent::ApplicationFontChange);
    for (QWidget* widget : QApplication::allWidgets()) {
        const QVariant height = widget->property(kDesignHeight);
        if (height.isValid()) {
            widget->setFixedHeight(scaled(height.toInt()));
        }
        widget->update();
    }
    for (auto font = fonts.begin(); font != fonts.end(); ++font) {
        font.key()->setFont(font.value());
    }
    Q_EMIT changed(ratio);
}

void runPreservingFonts(const std::function<void()>& work) {
    const auto fonts = explicitFonts(/*ratio=*/1);
    work();
    for (auto font = fonts.begin(); font != fonts.end(); ++font) {
        if (font.key()->font().pointSizeF() != font.value().pointSizeF()) {
            font.key()->setFont(font.value());
        }
    }
}

int scaled(int pixels) {
    const int result = pixels * Zoom::instance().percent() / 100;
    return result == 0 ? pixels : result;
}

double scaledF(double pixels) {
    return pixels * Zoom::instance().percent() / 100;
}

void setScaledHeight(QWidget& widget, int pixels) {
    widget.setProperty(kDesignHeight, pixels);
    widget.setFixedHeight(scaled(pixels));
}

}  // namespace swimscope::gui

#include "moc_zoom.cpp"
