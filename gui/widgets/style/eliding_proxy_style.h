#pragma once

#include <QProxyStyle>

namespace swimscope::gui {

/// The style of every window of the program, on top of the desktop's or of a person's choice. A
/// text that has too little room ends with an ellipsis instead of being cut without a sign, and
/// the pointer brings up the whole of it. A single word is a name: it keeps both ends.
class ElidingProxyStyle final : public QProxyStyle {
    Q_OBJECT

public:
    using QProxyStyle::polish;
    /// Makes it the application's; empty: on top of the style that it has.
    static void install(const QString& baseStyle);

    /// The rows of a drop-down list are those of the style sheet.
    void polish(QWidget* widget) override;
    void drawControl(ControlElement element, const QStyleOption* option, QPainter* painter,
                     const QWidget* widget) const override;
    void drawItemText(QPainter* painter, const QRect& rect, int flags, const QPalette& palette,
                      bool enabled, const QString& text,
                      QPalette::ColorRole textRole) const override;

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    explicit ElidingProxyStyle(const QString& baseStyle);
};

}  // namespace swimscope::gui
