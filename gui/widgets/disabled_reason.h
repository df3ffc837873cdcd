#pragma once

#include <QString>
#include <initializer_list>

class QAction;
class QToolButton;
class QWidget;

/// A disabled control always states the reason.
namespace swimscope::gui {

/// Disables the action and shows `reason` as its tooltip and status tip. An empty `reason` enables
/// the action.
void setDisabledReason(QAction& action, const QString& reason);
/// Like the overload for actions, but uses the accessible description instead of the status tip.
void setDisabledReason(QWidget& widget, const QString& reason);
/// Returns `reason` if `condition` is true, or else an empty string.
QString reasonIf(bool condition, const QString& reason);
/// Returns the first reason that is not empty, or an empty string.
QString firstReason(std::initializer_list<QString> reasons);
/// Makes `action` the default action of `button`, and derives the button's accessible name from it.
void bindButton(QToolButton& button, QAction& action);

}  // namespace swimscope::gui
