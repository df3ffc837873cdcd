#include "gui/views/button_keys.h"

#include <QAbstractButton>
#include <QApplication>
#include <QButtonGroup>
#include <QCheckBox>
#include <QDialog>
#include <QKeyEvent>
#include <QPushButton>

namespace swimscope::gui {
namespace {

/// Of those that this button excludes; null when there is none, and when it excludes nobody.
QAbstractButton* chosenBeside(const QAbstractButton& button) {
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

/// In a dialog Enter is the default button's, unless it is on another one.
bool pressesWithEnter(const QAbstractButton& button) {
    const bool knowsEnter = qobject_cast<const QPushButton*>(&button) != nullptr &&
                            qobject_cast<const QDialog*>(button.window()) != nullptr;
    return !knowsEnter && qobject_cast<const QCheckBox*>(&button) == nullptr &&
           chosenBeside(button) != &button;
}

bool isEnter(const QKeyEvent& event) {
    return (event.key() == Qt::Key_Return || event.key() == Qt::Key_Enter) &&
           (event.modifiers() & ~Qt::KeypadModifier) == 0;
}

bool isByTab(const QFocusEvent& event) {
    return event.reason() == Qt::TabFocusReason || event.reason() == Qt::BacktabFocusReason;
}

}  // namespace

ButtonKeys::ButtonKeys(QObject* parent) : QObject(parent) {
    qApp->installEventFilter(this);
}

bool ButtonKeys::eventFilter(QObject* watched, QEvent* event) {
    if (event->type() != QEvent::KeyPress && event->type() != QEvent::FocusIn) {
        return false;
    }
    auto* button = qobject_cast<QAbstractButton*>(watched);
    if (button == nullptr) {
        return false;
    }
    if (event->type() == QEvent::FocusIn) {
        const auto& focus = static_cast<const QFocusEvent&>(*event);
        QAbstractButton* chosen = chosenBeside(*button);
        if (!isByTab(focus) || chosen == nullptr || chosen == button || !chosen->isEnabled() ||
            !chosen->isVisible()) {
            return false;
        }
        chosen->setFocus(focus.reason());
        return true;
    }
    const auto& key = static_cast<const QKeyEvent&>(*event);
    if (!isEnter(key) || !pressesWithEnter(*button)) {
        return false;
    }
    if (!key.isAutoRepeat()) {
        button->click();
    }
    return true;
}

}  // namespace swimscope::gui

#include "moc_button_keys.cpp"
