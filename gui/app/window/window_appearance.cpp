#include "gui/app/window/window_appearance.h"

#include <QDir>
#include <QFileInfo>
#include <QMainWindow>
#include <QScreen>
#include <QSettings>
#include <algorithm>

#include "engine/platform/file.h"
#include "gui/app/platform/translator.h"
#include "gui/app/window/window_layout.h"
#include "gui/app/window/window_menus.h"
#include "gui/bridge/settings_mapping.h"
#include "gui/models/logs/console_model.h"
#include "gui/pages/nodes/node_table_view.h"
#include "gui/pages/nodes/nodes_page.h"
#include "gui/widgets/confirm_dialog.h"
#include "gui/widgets/style/motion_settings.h"
#include "gui/widgets/style/theme.h"
#include "gui/widgets/style/zoom.h"
#include "gui/widgets/tables/filter_bar.h"

namespace swimscope::gui {
namespace {

/// Increment when docks or columns change so much that a saved layout no longer fits.
constexpr int kLayoutVersion = 1;
/// Increment when the node table's columns or their widths change.
constexpr int kColumnsVersion = 5;

const QStringList& themeNames() {
    static const QStringList names{QStringLiteral("system"), QStringLiteral("light"),
                                   QStringLiteral("dark")};
    return names;
}

/// Space for the window frame, whose size is unknown until the window is shown.
constexpr QSize kFrameAllowance(16, 48);

const QStringList& languageCodes() {
    static const QStringList names{QStringLiteral("system"), QStringLiteral("en"),
                                   QStringLiteral("zh_CN")};
    return names;
}

/// Creates the settings file if necessary and sets mode 0600, which QSettings preserves. Returns
/// false if that fails.
bool restrictToOwner(const QSettings& settings) {
    return QDir().mkpath(QFileInfo(settings.fileName()).path()) &&
           !platform::createPrivateFile(QFile::encodeName(settings.fileName()).toStdString());
}

}  // namespace

WindowAppearance::WindowAppearance(const WindowMenus& menus, const Translator& translator,
                                   QMainWindow& window)
    : QObject(&window), m_translator(translator), m_window(window) {
    const QSize available = window.screen()->availableSize() - kFrameAllowance;
    window.setMinimumSize(QSize(760, 480).boundedTo(available));
    window.resize(QSize(1280, 800).boundedTo(available));
    connectZoom(menus);
    connectTheme(menus);
    connectLanguage(menus);
    connectMotion(menus);
}

void WindowAppearance::connectZoom(const WindowMenus& menus) {
    Zoom& zoom = Zoom::instance();
    const auto by = [&zoom](int step) {
        return [&zoom, step] { zoom.setPercent(zoom.percent() + step * Zoom::kStep); };
    };
    connect(menus.zoomIn, &QAction::triggered, this, by(1));
    connect(menus.zoomOut, &QAction::triggered, this, by(-1));
    connect(menus.zoomReset, &QAction::triggered, this, [&zoom] { zoom.setPercent(100); });
}

/// Only a choice made in the menu is saved. A command-line option applies to one run.
void WindowAppearance::connectTheme(const WindowMenus& menus) {
    ThemeNotifier& notifier = ThemeNotifier::instance();
    for (int i = 0; i < menus.themes.size(); ++i) {
        connect(menus.themes[i], &QAction::triggered, this, [&notifier, i] {
            notifier.apply(parseThemeChoice(themeNames()[i]));
            QSettings().setValue(QStringLiteral("theme"), themeNames()[i]);
        });
    }
    const auto show = [&menus, &notifier] {
        const QString name = themeChoiceName(notifier.choice());
        menus.themes[static_cast<int>(themeNames().indexOf(name))]->setChecked(true);
    };
    connect(&notifier, &ThemeNotifier::changed, this, show);
    show();
}

void WindowAppearance::connectLanguage(const WindowMenus& menus) {
    for (int i = 0; i < menus.languages.size(); ++i) {
        connect(menus.languages[i], &QAction::triggered, this, [this, i] {
            QSettings().setValue(QStringLiteral("language"), languageCodes()[i]);
            if (m_translator.isCurrent(languageCodes()[i])) {
                return;
            }
            const Confirmation restart{
                .title = tr("Restart Swimscope?"),
                .message = tr("The language changes at the next start."),
                .detail = tr("Restarting now closes the current cluster, recording or lab."),
                .confirmLabel = tr("Restart now"),
                .requiredInput = {}};
            if (ConfirmDialog::confirm(restart, &m_window)) {
                Q_EMIT restartRequested();
            }
        });
    }
    const auto language = qMax(qsizetype(0), languageCodes().indexOf(m_translator.language()));
    menus.languages[static_cast<int>(language)]->setChecked(true);
}

void WindowAppearance::connectMotion(const WindowMenus& menus) {
    MotionSettings& motion = MotionSettings::instance();
    for (int i = 0; i < menus.motions.size(); ++i) {
        connect(menus.motions[i], &QAction::triggered, this,
                [&motion, i] { motion.setPreference(static_cast<MotionSettings::Preference>(i)); });
    }
    menus.motions[static_cast<int>(motion.preference())]->setChecked(true);
}

void WindowAppearance::restoreGeometry(const QByteArray& geometry) {
    m_window.restoreGeometry(geometry);
    // The geometry may have been saved on a larger screen.
    const QRect available = m_window.screen()->availableGeometry();
    if (available.contains(m_window.geometry())) {
        // Before the window is shown, move() would shift it by the height of the title bar.
        return;
    }
    m_window.resize(m_window.size().boundedTo(available.size()));
    const auto within = [](int at, int first, int last) {
        return std::clamp(at, first, std::max(first, last));
    };
    m_window.move(
        within(m_window.x(), available.left(), available.right() + 1 - m_window.width()),
        within(m_window.y(), available.top(), available.bottom() + 1 - m_window.height()));
}

void WindowAppearance::restore(WindowLayout& layout, NodesPage& nodes, ConsoleModel& console) {
    const QSettings settings;
    restrictToOwner(settings);
    Zoom::instance().setPercent(settings.value(QStringLiteral("zoom"), 100).toInt());
    restoreGeometry(settings.value(QStringLiteral("window/geometry")).toByteArray());
    m_window.restoreState(settings.value(QStringLiteral("window/state")).toByteArray(),
                          kLayoutVersion);
    if (settings.value(QStringLiteral("nodes/version")).toInt() == kColumnsVersion) {
        nodes.table().setColumnStates(settings.value(QStringLiteral("nodes/columns")).toMap());
    }
    nodes.traits().filterBar->setHistory(
        settings.value(QStringLiteral("nodes/filters")).toStringList());
    layout.setDetailsEnabled(settings.value(QStringLiteral("window/details"), true).toBool());
    console.setHistory(settings.value(QStringLiteral("console/history")).toStringList());
}

void WindowAppearance::save(const WindowLayout& layout, NodesPage& nodes,
                            const ConsoleModel& console) const {
    QSettings settings;
    settings.setValue(QStringLiteral("window/geometry"), m_window.saveGeometry());
    settings.setValue(QStringLiteral("window/state"), m_window.saveState(kLayoutVersion));
    settings.setValue(QStringLiteral("nodes/version"), kColumnsVersion);
    settings.setValue(QStringLiteral("nodes/columns"), nodes.table().columnStates());
    settings.setValue(QStringLiteral("nodes/filters"), nodes.traits().filterBar->history());
    settings.setValue(QStringLiteral("window/details"), layout.isDetailsEnabled());
    settings.setValue(QStringLiteral("console/history"),
                      restrictToOwner(settings)
                          ? selectStorableLines(console.history(), HistoryPreferences::load())
                          : QStringList());
    settings.setValue(QStringLiteral("zoom"), layout.zoom());
    settings.setValue(QStringLiteral("motion"),
                      MotionSettings::preferenceName(MotionSettings::instance().preference()));
}

}  // namespace swimscope::gui

#include "moc_window_appearance.cpp"
