#include "gui/app/window/cluster_menus.h"

#include <QCoreApplication>
#include <QMenu>

#include "gui/app/controllers/connection_controller.h"
#include "gui/widgets/style/cluster_color.h"
#include "gui/widgets/widget_kit.h"

namespace swimscope::gui {
namespace {

/// More entries would not fit on the smallest screen. The connection dialog lists them all.
constexpr int kMaxMenuEntries = 12;
constexpr int kSwatchSize = 12;

struct ClusterMenus {
    Q_DECLARE_TR_FUNCTIONS(ClusterMenus)
};

void addClusters(QMenu& menu, ConnectionController& flow, const QList<RecentCluster>& clusters) {
    for (const RecentCluster& cluster : clusters) {
        const QString name = QString(cluster.name).replace(QLatin1Char('&'), QLatin1String("&&"));
        const QString title =
            cluster.production ? ClusterMenus::tr("%1 (production)").arg(name) : name;
        // Text after a tab is right-aligned in the shortcut column.
        QAction* action =
            menu.addAction(QIcon(clusterSwatch(clusterColor(cluster.color), kSwatchSize)),
                           title + QLatin1Char('\t') + accessModeLabel(cluster.settings.mode));
        action->setToolTip(cluster.settings.seeds.join(QStringLiteral(", ")));
        QObject::connect(action, &QAction::triggered, &flow,
                         [&flow, cluster] { flow.startRecent(cluster); });
    }
}

}  // namespace

void setupRecentMenu(QMenu& menu, ConnectionController& flow) {
    QObject::connect(&menu, &QMenu::aboutToShow, &flow, [&menu, &flow] {
        menu.clear();
        addClusters(menu, flow, flow.recents().list(kMaxMenuEntries));
    });
}

void setupSavedMenu(QMenu& menu, ConnectionController& flow) {
    QObject::connect(&menu, &QMenu::aboutToShow, &flow, [&menu, &flow] {
        const QList<RecentCluster> saved = flow.recents().saved();
        menu.clear();
        addClusters(menu, flow, saved.mid(0, kMaxMenuEntries));
        menu.addSeparator();
        menu.addAction(icon(QStringLiteral("plus")), ClusterMenus::tr("&New connection…"), &flow,
                       [&flow] { flow.openDialog(); });
        QAction* manage = menu.addAction(ClusterMenus::tr("&Manage profiles…"), &flow,
                                         &ConnectionController::manageProfiles);
        setDisabledReason(*manage,
                          saved.isEmpty() ? ClusterMenus::tr("No saved profiles") : QString());
    });
}

}  // namespace swimscope::gui
