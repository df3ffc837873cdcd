#include "gui/app/window/cluster_menus.h"

#include <QCoreApplication>
#include <QMenu>

#include "gui/app/controllers/connection_controller.h"
#include "gui/models/common/text_format.h"
#include "gui/widgets/disabled_reason.h"
#include "gui/widgets/style/cluster_color.h"
#include "gui/widgets/style/icons.h"

namespace swimscope::gui {
namespace {

/// More entries would not fit on the smallest screen. The connection dialog lists them all.
constexpr int kMaxMenuEntries = 12;
constexpr int kSwatchSize = 12;

struct ClusterMenus {
    Q_DECLARE_TR_FUNCTIONS(ClusterMenus)
};

void addClusterActions(QMenu& menu, ConnectionController& controller,
                       const QList<RecentCluster>& clusters) {
    for (const RecentCluster& cluster : clusters) {
        const QString name = QString(cluster.name).replace(QLatin1Char('&'), QLatin1String("&&"));
        const QString title =
            cluster.production ? ClusterMenus::tr("%1 (production)").arg(name) : name;
        // Text after a tab is right-aligned in the shortcut column.
        QAction* action =
            menu.addAction(QIcon(clusterSwatch(clusterColor(cluster.color), kSwatchSize)),
                           title + QLatin1Char('\t') + accessModeLabel(cluster.settings));
        action->setToolTip(
            TextFormat::toolTip(describeTarget(cluster.settings).join(QStringLiteral(", "))));
        QObject::connect(action, &QAction::triggered, &controller,
                         [&controller, cluster] { controller.startRecentCluster(cluster); });
    }
}

}  // namespace

void setupRecentMenu(QMenu& menu, ConnectionController& controller) {
    QObject::connect(&menu, &QMenu::aboutToShow, &controller, [&menu, &controller] {
        menu.clear();
        addClusterActions(menu, controller, controller.recents().list(kMaxMenuEntries));
    });
    const auto enable = [&menu, &controller] {
        setDisabledReason(*menu.menuAction(), reasonIf(controller.recents().list(1).isEmpty(),
                                                       ClusterMenus::tr("No recent connections")));
    };
    QObject::connect(&controller.recents(), &RecentClusters::changed, &menu, enable);
    enable();
}

void setupProfilesMenu(QMenu& menu, ConnectionController& controller) {
    QObject::connect(&menu, &QMenu::aboutToShow, &controller, [&menu, &controller] {
        const QList<RecentCluster> saved = controller.recents().savedClusters();
        menu.clear();
        addClusterActions(menu, controller, saved.mid(0, kMaxMenuEntries));
        menu.addSeparator();
        menu.addAction(icon(QStringLiteral("plus")), ClusterMenus::tr("&New connection…"),
                       &controller, [&controller] { controller.openDialog(); });
        QAction* manage = menu.addAction(ClusterMenus::tr("&Manage profiles…"), &controller,
                                         &ConnectionController::manageProfiles);
        setDisabledReason(*manage,
                          saved.isEmpty() ? ClusterMenus::tr("No saved profiles") : QString());
        if (controller.isShowingFile()) {
            return;
        }
        menu.addAction(ClusterMenus::tr("&Edit this connection…"), &controller,
                       &ConnectionController::editCurrentConnection)
            ->setObjectName(QStringLiteral("actionEditConnection"));
    });
}

}  // namespace swimscope::gui
