#include "gui/widgets/style/theme.h"

#include <QApplication>
#include <utility>

#include "gui/widgets/style/style_sheet.h"
#include "gui/widgets/style/zoom.h"

namespace swimscope::gui {
namespace {

/// One design token with its light and dark values.
struct Entry {
    const char* name;
    QColor Theme::* color;
    const char* light;
    const char* dark;
};

const auto kEntries = std::to_array<Entry>({
    {"window", &Theme::window, "#F3F4F7", "#15181D"},
    {"surface", &Theme::surface, "#FFFFFF", "#1B1F26"},
    {"sunken", &Theme::sunken, "#F8F9FB", "#181C22"},
    {"raised", &Theme::raised, "#FFFFFF", "#242932"},
    {"border", &Theme::border, "#DFE2E8", "#2D333D"},
    {"borderStrong", &Theme::borderStrong, "#C4CAD4", "#3F4754"},
    {"control", &Theme::control, "#838B99", "#737D8D"},
    {"text", &Theme::text, "#1A1E26", "#E5E8ED"},
    {"text2", &Theme::text2, "#535C6A", "#A3ACBA"},
    {"text3", &Theme::text3, "#5E6674", "#9CA6B4"},
    {"disabled", &Theme::disabled, "#9AA2AF", "#5F6876"},
    {"accent", &Theme::accent, "#2F55D4", "#4B6BEF"},
    {"onAccent", &Theme::onAccent, "#FFFFFF", "#FFFFFF"},
    {"link", &Theme::link, "#2A4CC2", "#93ACFF"},
    {"focus", &Theme::focus, "#2F55D4", "#7F9BFF"},
    {"selection", &Theme::selection, "#DBE5FD", "#283A66"},
    {"selectionText", &Theme::selectionText, "#1A1E26", "#F2F4F8"},
    {"selectionInactive", &Theme::selectionInactive, "#E7E9EE", "#2B313B"},
    {"hover", &Theme::hover, "#F1F4F9", "#222730"},
    {"tooltip", &Theme::tooltip, "#22262E", "#E5E8ED"},
    {"tooltipText", &Theme::tooltipText, "#F2F4F7", "#1A1E26"},
    {"aliveFill", &Theme::aliveFill, "#009E73", "#12A57C"},
    {"aliveOutline", &Theme::aliveOutline, "#00694D", "#5BD8B3"},
    {"aliveText", &Theme::aliveText, "#006B4F", "#4FD1AB"},
    {"aliveTint", &Theme::aliveTint, "#E2F4EE", "#15352E"},
    {"suspectFill", &Theme::suspectFill, "#E69F00", "#E69F00"},
    {"suspectOutline", &Theme::suspectOutline, "#8A5A00", "#FFCB66"},
    {"suspectText", &Theme::suspectText, "#7A4F00", "#F5BC4B"},
    {"suspectTint", &Theme::suspectTint, "#FDF2DB", "#3A2E14"},
    {"deadFill", &Theme::deadFill, "#B3261E", "#C93C32"},
    {"deadOutline", &Theme::deadOutline, "#7D1711", "#FF8D82"},
    {"deadText", &Theme::deadText, "#B3261E", "#FF8D82"},
    {"deadTint", &Theme::deadTint, "#FCE9E7", "#43211F"},
    {"leftOutline", &Theme::leftOutline, "#6B7482", "#98A2B1"},
    {"leftText", &Theme::leftText, "#535C6A", "#A3ACBA"},
    {"leftTint", &Theme::leftTint, "#EEF0F3", "#2A3039"},
    {"disputedFill", &Theme::disputedFill, "#CC79A7", "#CC79A7"},
    {"disputedOutline", &Theme::disputedOutline, "#8A3E68", "#F0B4D2"},
    {"disputedText", &Theme::disputedText, "#8A3366", "#E9A0C6"},
    {"disputedTint", &Theme::disputedTint, "#F9EAF2", "#3B2433"},
    {"info", &Theme::info, "#2A4CC2", "#93ACFF"},
    {"infoTint", &Theme::infoTint, "#E8EEFD", "#212C4B"},
    {"warning", &Theme::warning, "#7A4F00", "#F5BC4B"},
    {"warningTint", &Theme::warningTint, "#FDF2DB", "#3A2E14"},
    {"error", &Theme::error, "#B3261E", "#FF8D82"},
    {"errorTint", &Theme::errorTint, "#FCE9E7", "#43211F"},
    {"ok", &Theme::ok, "#006B4F", "#4FD1AB"},
    {"okTint", &Theme::okTint, "#E2F4EE", "#15352E"},
    {"danger", &Theme::danger, "#B3261E", "#C93C32"},
    {"replayTint", &Theme::replayTint, "#E7E4DC", "#312E26"},
    {"replayBorder", &Theme::replayBorder, "#CBC5B6", "#524C3D"},
    {"replayText", &Theme::replayText, "#4D4637", "#DAD1BA"},
    {"series1", &Theme::series1, "#2F55D4", "#8AA4FF"},
    {"series2", &Theme::series2, "#0B7285", "#45C2D6"},
    {"series3", &Theme::series3, "#8F3FB0", "#CF98EC"},
    {"series5", &Theme::series5, "#C2255C", "#FF8AB0"},
    {"series6", &Theme::series6, "#5C6773", "#A3AFBF"},
    {"grid", &Theme::grid, "#E8EAEF", "#262B34"},
    {"axis", &Theme::axis, "#5E6674", "#9CA6B4"},
    {"band", &Theme::band, "#EEF1F6", "#20252D"},
});

/// Every level has less contrast with the surface than the glyph of an unreachable link.
const std::array<const char*, 6> kHeatLight = {"#EDF2FC", "#DAE4F9", "#C2D3F4",
                                               "#A9C0EF", "#8FADE9", "#7599E2"};
const std::array<const char*, 6> kHeatDark = {"#222C3E", "#253450", "#283D64",
                                              "#2C477A", "#305190", "#355CA8"};

Theme buildTheme(bool isDark) {
    Theme theme;
    theme.isDark = isDark;
    for (const Entry& entry : kEntries) {
        theme.*entry.color = QColor(isDark ? entry.dark : entry.light);
    }
    for (std::size_t i = 0; i < theme.heat.size(); ++i) {
        theme.heat[i] = QColor(isDark ? kHeatDark[i] : kHeatLight[i]);
    }
    return theme;
}

const Theme* g_current = nullptr;

/// Returns whether the desktop's palette is dark. The application's own palette hides the
/// desktop's, so this function resets the application's palette temporarily.
bool isDesktopDark() {
    QApplication::setPalette(QPalette());
    const bool dark = QApplication::palette().color(QPalette::Window).lightness() < 128;
    QApplication::setPalette(theme().palette());
    return dark;
}

}  // namespace

const Theme& Theme::light() {
    static const Theme instance = buildTheme(/*isDark=*/false);
    return instance;
}

const Theme& Theme::dark() {
    static const Theme instance = buildTheme(/*isDark=*/true);
    return instance;
}

const Theme& Theme::highContrast(bool isDark) {
    const auto make = [](const Theme& normal) {
        Theme theme = normal;
        for (QColor Theme::* gray :
             {&Theme::text2, &Theme::text3, &Theme::axis, &Theme::borderStrong, &Theme::control}) {
            theme.*gray = normal.text;
        }
        theme.border = normal.control;
        theme.grid = normal.borderStrong;
        theme.window = normal.surface;
        theme.disabled = normal.text3;
        return theme;
    };
    static const std::array<Theme, 2> both = {make(light()), make(dark())};
    return both[isDark ? 1 : 0];
}

const std::vector<Theme::Token>& Theme::tokens() {
    static const std::vector<Token> all = [] {
        std::vector<Token> result;
        for (const Entry& entry : kEntries) {
            result.push_back({entry.name, entry.color});
        }
        return result;
    }();
    return all;
}

QPalette Theme::palette() const {
    QPalette p;
    p.setColor(QPalette::Window, window);
    p.setColor(QPalette::WindowText, text);
    p.setColor(QPalette::Base, surface);
    p.setColor(QPalette::AlternateBase, sunken);
    p.setColor(QPalette::Text, text);
    p.setColor(QPalette::PlaceholderText, text3);
    p.setColor(QPalette::Button, surface);
    p.setColor(QPalette::ButtonText, text);
    p.setColor(QPalette::BrightText, error);
    p.setColor(QPalette::Light, raised);
    p.setColor(QPalette::Midlight, hover);
    p.setColor(QPalette::Mid, border);
    p.setColor(QPalette::Dark, borderStrong);
    p.setColor(QPalette::Shadow, control);
    p.setColor(QPalette::Highlight, selection);
    p.setColor(QPalette::HighlightedText, selectionText);
    p.setColor(QPalette::Inactive, QPalette::Highlight, selectionInactive);
    p.setColor(QPalette::Inactive, QPalette::HighlightedText, text);
    p.setColor(QPalette::Link, link);
    p.setColor(QPalette::LinkVisited, link);
    p.setColor(QPalette::ToolTipBase, tooltip);
    p.setColor(QPalette::ToolTipText, tooltipText);
    for (const auto role : {QPalette::WindowText, QPalette::Text, QPalette::ButtonText}) {
        p.setColor(QPalette::Disabled, role, disabled);
    }
    return p;
}

ThemeChoice parseThemeChoice(const QString& name) {
    if (name == QLatin1String("light")) {
        return ThemeChoice::Light;
    }
    return name == QLatin1String("dark") ? ThemeChoice::Dark : ThemeChoice::System;
}

QString themeChoiceName(ThemeChoice choice) {
    switch (choice) {
        case ThemeChoice::Light:
            return QStringLiteral("light");
        case ThemeChoice::Dark:
            return QStringLiteral("dark");
        case ThemeChoice::System:
            break;
    }
    return QStringLiteral("system");
}

const Theme& theme() {
    return g_current != nullptr ? *g_current : Theme::light();
}

ThemeNotifier& ThemeNotifier::instance() {
    static ThemeNotifier notifier;
    return notifier;
}

ThemeNotifier::ThemeNotifier() : m_probe(&isDesktopDark) {
    m_desktopIsDark = QApplication::palette().color(QPalette::Window).lightness() < 128;
    connect(&Zoom::instance(), &Zoom::changed, this, [this] {
        // Reapply the theme, because its style sheet contains sizes that depend on the zoom.
        if (g_current != nullptr) {
            apply(m_choice);
        }
    });
}

void ThemeNotifier::setDarkDesktopDetector(std::function<bool()> probe) {
    m_probe = probe ? std::move(probe) : std::function<bool()>(&isDesktopDark);
}

void ThemeNotifier::refreshDesktopTheme() {
    if (m_busy) {
        return;
    }
    m_busy = true;
    const bool wasDark = std::exchange(m_desktopIsDark, m_probe());
    // A desktop theme change may also have replaced the application's palette.
    const bool paletteIntact = QApplication::palette() == theme().palette();
    m_busy = false;
    if ((m_choice == ThemeChoice::System && wasDark != m_desktopIsDark) || !paletteIntact) {
        apply(m_choice);
    }
}

void ThemeNotifier::setHighContrast(bool enabled) {
    if (m_highContrast != enabled) {
        m_highContrast = enabled;
        apply(m_choice);
    }
}

void ThemeNotifier::apply(ThemeChoice choice) {
    if (m_busy) {
        return;
    }
    m_busy = true;
    m_choice = choice;
    const bool dark =
        choice == ThemeChoice::Dark || (choice == ThemeChoice::System && m_desktopIsDark);
    g_current = dark ? &Theme::dark() : &Theme::light();
    if (m_highContrast) {
        g_current = &Theme::highContrast(dark);
    }
    QApplication::setPalette(g_current->palette());
    // Set the style sheet last, because its palette references are resolved when widgets are
    // polished.
    if (auto* application = qobject_cast<QApplication*>(QCoreApplication::instance())) {
        runPreservingFonts([&] {
            // Replacing a style sheet directly polishes each widget once per ancestor, and keeps
            // the fonts of the previous zoom.
            application->setStyleSheet({});
            application->setStyleSheet(styleSheet(*g_current));
        });
    }
    m_busy = false;
    Q_EMIT changed();
}

}  // namespace swimscope::gui

#include "moc_theme.cpp"
