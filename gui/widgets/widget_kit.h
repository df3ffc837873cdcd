#pragma once

#include <QEvent>
#include <QList>
#include <QString>
#include <QVariant>
#include <functional>

#include "gui/widgets/style/icons.h"
#include "gui/widgets/style/type_scale.h"

class QAbstractScrollArea;
class QAction;
class QComboBox;
class QFrame;
class QHBoxLayout;
class QLabel;
class QLineEdit;
class QPushButton;
class QScrollArea;
class QToolButton;
class QVBoxLayout;
class QWidget;

namespace swimscope::gui {

/// Sets a dynamic property that the style sheet looks at, and polishes the widget anew.
void setStyleProperty(QWidget& widget, const char* property, const QVariant& value);
/// Calls `say` now, and again whenever the application speaks another language.
void onLanguageChange(QWidget& widget, std::function<void()> retranslate);
/// Calls `answer` at every change of these kinds that the widget hears of.
void onWidgetEvents(QWidget& widget, const QList<QEvent::Type>& types,
                    std::function<void()> callback);
/// Lets an action be chosen, or says in one sentence why it cannot be: empty when it can. Menus and
/// tool bars show the sentence.
void setDisabledReason(QAction& action, const QString& reason);
/// Both names at once: what tests find and what a screen reader says.
void setWidgetNames(QWidget& widget, const QString& objectName, const QString& accessibleName = {});

/// A button in the field that empties it. Qt's own looks for its icon in the desktop's themes,
/// which is a twentieth of the program's start.
void addClearButton(QLineEdit& field);
QLabel* makeLabel(QWidget* parent, const QString& objectName, TypeRole role = TypeRole::Body,
                  const char* tone = nullptr);
QPushButton* makeButton(QWidget* parent, const QString& objectName, const char* kind = nullptr,
                        const QString& iconName = {});
/// A flat 24 px button with an icon only.
QToolButton* makeIconButton(QWidget* parent, const QString& objectName, const QString& iconName);
/// For nodes that come while it is shown: as wide as their names need, up to a limit.
QComboBox* makeNodeComboBox(QWidget* parent, const QString& objectName);
/// Exclusive buttons side by side that look like one control.
QList<QToolButton*> makeSegments(QWidget* parent, const QString& objectName, int count);
/// A frame whose ground and edge come from the style sheet.
QFrame* makePanel(QWidget* parent, const QString& objectName, const char* panel);
QFrame* makeHairline(QWidget* parent);
/// Side by side, or one below the other, without gaps and margins.
QHBoxLayout* makeRow(QWidget* parent);
QVBoxLayout* makeColumn(QWidget* parent);
/// Stands in for a view that has nothing to show yet: why, and one way to change that. They are
/// called `name` with "Empty" behind it, and `wayName`.
struct EmptyPage {
    QWidget* page;
    QLabel* message;
    QPushButton* button;
};
EmptyPage makeEmptyPage(QWidget* parent, const QString& name, const QString& buttonName,
                        const QString& iconName);
/// Says on the ground of a view why it is empty.
QLabel* makeEmptyNote(QAbstractScrollArea& view, const QString& objectName);
/// What is as wide as its place and may be higher; without a ground or a focus of its own. A body
/// that is not there yet is set later, and has a ground then.
QScrollArea* makeScrollArea(QWidget* parent, const QString& objectName, QWidget* body = nullptr);
/// For text without anything in it that Tab would stop at: the keys scroll it.
void enableKeyboardScrolling(QScrollArea& scroll);
/// Lets Tab go through all below `root` as the layouts have it, whatever was made first.
void setTabOrderFromLayout(QWidget& root);

}  // namespace swimscope::gui
