#include "gui/widgets/button_key_filter.h"

#include <QAbstractButton>
#include <QApplication>
#include <QButtonGroup>
#include <QCheckBox>
#include <QDialog>
#include <QKeyEvent>
#include <QPushButton>

namespace swimscope::gui {
namespace {

/// Returns the checked button in the exclusive group of `button`. Returns null if no button is
/// checked or `button` is not exclusive.
QAbstractButton* checkedButtonInGroup(const QAbstractButton& button) {
    if (const QButtonGroup* group = button.group()) {
        return group->exclusive() ? group->checkedButton() : nullptr;
    }
    if (!button.autoExclusive() || button.parentWidget() == nullptr) {
        return nullptr;
    }
    for (auto* other : button.parentWidget()->findChildren<QAbstractButton*>(
             QString(), Qt::FindDirectChildrenOnly)) {
        if (other->autoExclusive() && other->group() == nullptr && other->isChecked()) {
            return other;
        }
    }
    return nullptr;
}

/// Returns whether the filter should click `button` when Enter is pressed. Push buttons in dialogs
/// are excluded because they already handle Enter. Check boxes and checked exclusive buttons are
/// excluded so that Enter reaches the default button.
bool shouldClickOnEnter(const QAbstractButton& button) {
    const bool handlesEnter = qobject_cast<const QPushButton*>(&button) != nullptr &&
                              qobject_cast<const QDialog*>(button.window()) != nullptr;
    return !handlesEnter && qobject_cast<const QCheckBox*>(&button) == nullptr &&
           checkedButtonInGroup(button) != &button;
}

bool isEnter(const QKeyEvent& event) {
    return (event.key() == Qt::Key_Return || event.key() == Qt::Key_Enter) &&
           (event.modifiers() & ~Qt::KeypadModifier) == 0;
}

bool isTabFocus(const QFocusEvent& event) {
    return event.reason() == Qt::TabFocusReason || event.reason() == Qt::BacktabFocusReason;
}

}  // namespace

ButtonKeyFilter::ButtonKeyFilter(QObject* parent) : QObject(parent) {
    qApp->installEventFilter(this);
}

bool ButtonKeyFilter::eventFilter(QObject* watched, QEvent* event) {
    if (event->type() != QEvent::KeyPress && event->type() != QEvent::FocusIn) {
        return false;
    }
    auto* button = qobject_cast<QAbstractButton*>(watched);
    if (button == nullptr) {
        return false;
    }
    if (event->type() == QEvent::FocusIn) {
        const auto& focus = static_cast<const QFocusEvent&>(*event);
        QAbstractButton* checked = checkedButtonInGroup(*button);
        const bool canFocusChecked =
            checked != nullptr && checked->isEnabled() && checked->isVisible();
        if (!isTabFocus(focus) || !canFocusChecked || checked == button) {
            return false;
        }
        checked->setFocus(focus.reason());
        return true;
    }
    const auto& key = static_cast<const QKeyEvent&>(*event);
    if (!isEnter(key) || !shouldClickOnEnter(*button)) {
        return false;
    }
    if (!key.isAutoRepeat()) {
        button->click();
    }
    return true;
}

}  // namespace swimscope::gui

#include "moc_button_key_filter.cpp"
