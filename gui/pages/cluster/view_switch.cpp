#include "gui/pages/cluster/view_switch.h"

#include <QButtonGroup>
#include <QToolButton>

#include "gui/widgets/box_layout.h"
#include "gui/widgets/widget_kit.h"

namespace swimscope::gui {
namespace {

/// In the order of ViewSwitch::View.
QStringList listStoredViewNames() {
    return {QStringLiteral("table"), QStringLiteral("map"), QStringLiteral("both")};
}

}  // namespace

ViewSwitch::ViewSwitch(QWidget* parent) : QWidget(parent) {
    setObjectName(QStringLiteral("nodeViewSwitch"));
    const QList<QToolButton*> buttons = makeSegmentButtons(this, objectName(), 3);
    buttons[0]->setText(tr("Table"));
    buttons[1]->setText(tr("Map"));
    buttons[2]->setText(tr("Both"));
    makeRowLayout(this, {buttons[0], buttons[1], buttons[2]});
    m_buttons = buttons[0]->group();
    // A click on the checked button toggles nothing, and an arrow key checks one without a click.
    connect(m_buttons, &QButtonGroup::idClicked, this, [this] { choose(view()); });
    connect(m_buttons, &QButtonGroup::idToggled, this, [this](int id, bool isChecked) {
        if (isChecked) {
            choose(static_cast<View>(id));
        }
    });
}

ViewSwitch::View ViewSwitch::view() const {
    return static_cast<View>(m_buttons->checkedId());
}

void ViewSwitch::select(View selected) {
    const QSignalBlocker blocker(m_buttons);
    m_buttons->button(static_cast<int>(selected))->setChecked(true);
    Q_EMIT changed();
}

void ViewSwitch::choose(View chosen) {
    m_isChosen = true;
    select(chosen);
}

void ViewSwitch::suggest(View suggested) {
    if (!m_isChosen) {
        select(suggested);
    }
}

QString ViewSwitch::saveChoice() const {
    return m_isChosen ? listStoredViewNames().at(m_buttons->checkedId()) : QString();
}

void ViewSwitch::restoreChoice(const QString& name) {
    if (const qsizetype index = listStoredViewNames().indexOf(name); index >= 0) {
        choose(static_cast<View>(index));
    }
}

}  // namespace swimscope::gui

#include "moc_view_switch.cpp"
