#pragma once

#include <QProxyStyle>

namespace swimscope::gui {

/// Application-wide proxy over the desktop's or the user's style. Text that does not fit is elided
/// instead of clipped, and a tooltip shows it in full. A single word is treated as a name and
/// elided in the middle. The dialogs that Qt builds itself, such as the file dialog on a desktop
/// without a native one, get the window's monochrome icons and buttons without icons.
class ElidingProxyStyle final : public QProxyStyle {
    Q_OBJECT

public:
    /// Installs the style on the application, wrapping `baseStyle` or, if that is empty, the
    /// current style.
    static void install(const QString& baseStyle);

    void drawControl(ControlElement element, const QStyleOption* option, QPainter* painter,
                     const QWidget* widget) const override;
    void drawItemText(QPainter* painter, const QRect& rect, int flags, const QPalette& palette,
                      bool enabled, const QString& text,
                      QPalette::ColorRole textRole) const override;
    int styleHint(StyleHint hint, const QStyleOption* option, const QWidget* widget,
                  QStyleHintReturn* returnData) const override;
    QIcon standardIcon(StandardPixmap which, const QStyleOption* option,
                       const QWidget* widget) const override;

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    explicit ElidingProxyStyle(const QString& baseStyle);
};

}  // namespace swimscope::gui
