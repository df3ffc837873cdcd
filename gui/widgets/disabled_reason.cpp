#include "gui/widgets/disabled_reason.h"

#include <QAction>
#include <QToolButton>

namespace swimscope::gui {

void setDisabledReason(QAction& action, const QString& reason) {
    action.setEnabled(reason.isEmpty());
    action.setToolTip(reason);
    // Keyboard users do not see tooltips, so show the reason in the status bar too.
    action.setStatusTip(reason);
}

void setDisabledReason(QWidget& widget, const QString& reason) {
    widget.setEnabled(reason.isEmpty());
    widget.setToolTip(reason);
    widget.setAccessibleDescription(reason);
}

QString reasonIf(bool condition, const QString& reason) {
    return condition ? reason : QString();
}

QString firstReason(std::initializer_list<QString> reasons) {
    for (const QString& reason : reasons) {
        if (!reason.isEmpty()) {
            return reason;
        }
    }
    return {};
}

void bindButton(QToolButton& button, QAction& action) {
    button.setDefaultAction(&action);
    const auto update = [&button, &action] {
        button.setAccessibleName(action.iconText());
        button.setAccessibleDescription(action.statusTip());
        // The tooltip shows the same text. A status tip would cover the status bar, and Qt does not
        // remove it if the action is enabled while the pointer is over the button.
        button.setStatusTip({});
    };
    QObject::connect(&action, &QAction::changed, &button, update);
    update();
}

}  // namespace swimscope::gui
