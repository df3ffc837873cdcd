#include "gui/lab/simulation/action_menu.h"

#include "engine/simulator/lab/play/action_list.h"
#include "gui/lab/picture/scene_labels.h"
#include "gui/lab/simulation/player_driver.h"
#include "gui/models/common/engine_text.h"

namespace swimscope::gui {

ActionMenu::ActionMenu(PlayerDriver& driver, QWidget* parent) : QMenu(parent), m_driver(driver) {
    setObjectName(QStringLiteral("labActionMenu"));
    connect(this, &QMenu::aboutToShow, this, &ActionMenu::rebuild);
}

void ActionMenu::rebuild() {
    qDeleteAll(findChildren<QMenu*>(Qt::FindDirectChildrenOnly));
    clear();
    for (const lab::ActionGroup& group : lab::listActions(m_driver.playback())) {
        QMenu* menu = this;
        if (!group.title.empty()) {
            menu = addMenu(translatePhrase(group.title));
        } else if (!isEmpty()) {
            addSeparator();
        }
        for (const sim::Fault& fault : group.actions) {
            const QString text = SceneLabels::nameAction(fault, m_driver.playback().scene());
            menu->addAction(text, &m_driver, [this, fault] { m_driver.apply(fault); });
        }
    }
}

}  // namespace swimscope::gui

#include "moc_action_menu.cpp"
