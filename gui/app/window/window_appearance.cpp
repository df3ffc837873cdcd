#include "gui/app/window/window_appearance.h"

#include <QFileInfo>
#include <QMainWindow>
#include <QScreen>
#include <algorithm>

#include "engine/common/base/redactor.h"
#include "gui/app/platform/translator.h"
#include "gui/app/window/window_menus.h"
#include "gui/models/storage/files.h"
#include "gui/models/storage/settings_file.h"
#include "gui/pages/cluster/cluster_page.h"
#include "gui/pages/frame/session_pages.h"
#include "gui/pages/inspector/inspector.h"
#include "gui/pages/nodes/nodes_pane.h"
#include "gui/widgets/confirm_dialog.h"
#include "gui/widgets/style/motion_settings.h"
#include "gui/widgets/style/projector_style.h"
#include "gui/widgets/style/theme.h"
#include "gui/widgets/style/zoom.h"

namespace swimscope::gui {
namespace {

/// Increment when panes or columns change so much that a saved layout no longer fits.
constexpr int kLayoutVersion = 2;
/// Increment when the node table's columns or their widths change.
constexpr int kColumnsVersion = 5;

/// Space for the window frame, whose size is unknown until the window is shown.
constexpr QSize kFrameAllowance(16, 48);

QStringList dropLinesWithKeys(QStringList lines) {
    lines.removeIf(
        [](const QString& line) { return base::containsPossibleKey(line.toStdString()); });
    return lines;
}

}  // namespace

WindowAppearance::WindowAppearance(WindowMenus& menus, const Translator& translator,
                                   QMainWindow& window)
    : QObject(&window),
      m_translator(translator),
      m_language(translator.language()),
      m_window(window) {
    const QSize available = window.screen()->availableSize() - kFrameAllowance;
    window.setMinimumSize(QSize(760, 480).boundedTo(available));
    window.resize(QSize(1280, 800).boundedTo(available));
    addThemeMenu(menus);
    addLanguageMenu(menus);
    addMotionMenu(menus);
    addZoomActions(menus);
}

/// Only a choice made in the menu is saved. A command-line option applies to one run.
void WindowAppearance::addThemeMenu(WindowMenus& menus) {
    QMenu& menu = menus.addSubmenu(WindowMenus::Section::Appearance, {"themeMenu", tr("T&heme")});
    const auto addTheme = [&](const WindowMenus::Label& label, ThemeChoice choice) {
        menus.addChoice(
            menu, label,
            [choice] {
                ThemeNotifier::instance().apply(choice);
                SettingsFile::setValue(QStringLiteral("theme"), themeChoiceName(choice));
            },
            [choice] { return ThemeNotifier::instance().choice() == choice; });
    };
    addTheme({"actionThemeSystem", tr("System")}, ThemeChoice::System);
    addTheme({"actionThemeLight", tr("Light")}, ThemeChoice::Light);
    addTheme({"actionThemeDark", tr("Dark")}, ThemeChoice::Dark);
}

void WindowAppearance::addLanguageMenu(WindowMenus& menus) {
    QMenu& menu =
        menus.addSubmenu(WindowMenus::Section::Appearance, {"languageMenu", tr("Lan&guage")});
    const auto addLanguage = [&](const WindowMenus::Label& label, const QString& code) {
        menus.addChoice(
            menu, label, [this, code] { chooseLanguage(code); },
            [this, code] { return m_language == code; });
    };
    addLanguage({"actionLanguageSystem", tr("System")}, QStringLiteral("system"));
    addLanguage({"actionLanguageEnglish", QStringLiteral("English")}, QStringLiteral("en"));
    addLanguage({"actionLanguageChinese", QStringLiteral("简体中文")}, QStringLiteral("zh_CN"));
}

void WindowAppearance::chooseLanguage(const QString& code) {
    m_language = code;
    SettingsFile::setValue(QStringLiteral("language"), code);
    if (m_translator.isCurrent(code)) {
        return;
    }
    // The user may be able to read only one of the two languages.
    const auto inBoth = [&code](const char* text, const char* separator) -> QString {
        return Translator::translateInto(code, staticMetaObject.className(), text) +
               QLatin1String(separator) + tr(text);
    };
    const Confirmation restart{
        .title = inBoth(QT_TR_NOOP("Restart Swimscope?"), " / "),
        .message = inBoth(QT_TR_NOOP("The language changes at the next start."), "\n"),
        .detail = inBoth(QT_TR_NOOP("Restarting now closes all windows, with their clusters, "
                                    "recordings and labs."),
                         "\n"),
        .confirmLabel = inBoth(QT_TR_NOOP("Restart now"), " / "),
        .requiredInput = {},
        .cancelLabel = inBoth(QT_TR_NOOP("Later"), " / ")};
    if (ConfirmDialog::confirm(restart, &m_window)) {
        Q_EMIT restartRequested();
    }
}

void WindowAppearance::addMotionMenu(WindowMenus& menus) {
    using Preference = MotionSettings::Preference;
    QMenu& menu =
        menus.addSubmenu(WindowMenus::Section::Appearance, {"motionMenu", tr("Animati&ons")});
    const auto addMotion = [&](const WindowMenus::Label& label, Preference choice) {
        menus.addChoice(
            menu, label, [choice] { MotionSettings::instance().setPreference(choice); },
            [choice] { return MotionSettings::instance().preference() == choice; });
    };
    addMotion({"actionMotionSystem", tr("System")}, Preference::System);
    addMotion({"actionMotionFull", tr("Full")}, Preference::Full);
    addMotion({"actionMotionReduced", tr("Reduced")}, Preference::Reduced);
}

void WindowAppearance::addZoomActions(WindowMenus& menus) {
    const auto section = WindowMenus::Section::Zoom;
    Zoom& zoom = Zoom::instance();
    QAction* zoomIn = menus.add(section, {"actionZoomIn", tr("&Zoom in"), "Ctrl++"},
                                [&zoom] { zoom.setPercent(zoom.percent() + Zoom::kStep); });
    // Also accept Ctrl+=, because + requires Shift on many keyboards.
    zoomIn->setShortcuts({zoomIn->shortcut(), QKeySequence(QStringLiteral("Ctrl+="))});
    menus.add(section, {"actionZoomOut", tr("Zoom o&ut"), "Ctrl+-"},
              [&zoom] { zoom.setPercent(zoom.percent() - Zoom::kStep); });
    menus.add(section, {"actionZoomReset", tr("Actua&l size"), "Ctrl+0"},
              [&zoom] { zoom.setPercent(100); });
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

void WindowAppearance::restore(SessionPages& pages) {
    NodesPane& nodes = pages.nodes();
    restrictToOwner(QFileInfo(SettingsFile::path()));
    Zoom::instance().setPercent(SettingsFile::value(QStringLiteral("zoom"), 100).toInt());
    restoreGeometry(SettingsFile::value(QStringLiteral("window/geometry")).toByteArray());
    m_window.restoreState(SettingsFile::value(QStringLiteral("window/state")).toByteArray(),
                          kLayoutVersion);
    if (SettingsFile::value(QStringLiteral("nodes/version")).toInt() == kColumnsVersion) {
        nodes.setColumnStates(SettingsFile::value(QStringLiteral("nodes/columns")).toMap());
    }
    nodes.setFilterHistory(SettingsFile::value(QStringLiteral("nodes/filters")).toStringList());
    pages.inspector().restoreLayout(
        SettingsFile::value(QStringLiteral("window/inspector")).toMap());
    pages.cluster().restoreLayout(SettingsFile::value(QStringLiteral("window/panes")).toMap());
}

void WindowAppearance::save(SessionPages& pages) const {
    NodesPane& nodes = pages.nodes();
    SettingsFile::change([&](QVariantMap& values) {
        values["window/geometry"] = m_window.saveGeometry();
        values["window/state"] = m_window.saveState(kLayoutVersion);
        values["nodes/version"] = kColumnsVersion;
        values["nodes/columns"] = nodes.columnStates();
        values["nodes/filters"] = dropLinesWithKeys(nodes.filterHistory());
        values["window/panes"] = pages.cluster().saveLayout();
        values["window/inspector"] = pages.inspector().saveLayout();
        values["zoom"] = zoomWithoutProjector();
        values["motion"] = MotionSettings::preferenceName(MotionSettings::instance().preference());
        // Version 0.4.0 saved command lines, which can contain payloads.
        removeSettingsGroup(values, QStringLiteral("console"));
    });
}

}  // namespace swimscope::gui

#include "moc_window_appearance.cpp"
