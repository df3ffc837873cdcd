#pragma once

#include <QPushButton>
#include <QScreen>
#include <algorithm>

#include "gui/widgets/widget_kit.h"

namespace swimscope::gui {

/// Creates a link with a chevron, which is checked while the part below it is expanded.
inline QPushButton* makeExpanderButton(QWidget* parent, const QString& objectName,
                                       const QString& text) {
    QPushButton* button = makeButton(parent, objectName, "link", QStringLiteral("chevron-down"));
    button->setText(text);
    button->setCheckable(true);
    button->setAutoDefault(false);
    QObject::connect(button, &QPushButton::toggled, button, [button](bool isExpanded) {
        button->setIcon(icon(QLatin1String(isExpanded ? "chevron-up" : "chevron-down")));
    });
    return button;
}

/// Moves an expanded dialog up if its buttons would be below the screen.
inline void keepAboveScreenBottom(QWidget& dialog) {
    const QRect screen = dialog.screen()->availableGeometry();
    const int excess = dialog.frameGeometry().bottom() - screen.bottom();
    if (dialog.isVisible() && excess > 0) {
        dialog.move(dialog.x(), std::max(screen.top(), dialog.y() - excess));
    }
}

}  // namespace swimscope::gui
