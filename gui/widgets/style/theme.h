#pragma once

#include <QColor>
#include <QObject>
#include <QPalette>
#include <QString>
#include <array>
#include <functional>
#include <vector>

namespace swimscope::gui {

/// One color per design token. This is the only place in the GUI that defines colors. A node state
/// has a fill and an outline for its shapes, a text color and a background tint. The severities use
/// the same hues: warning that of suspect, and error that of dead. The HTML report repeats these
/// colors in engine/monitor/recording/report/style_sheet.h.
struct Theme {
    bool isDark = false;
    QColor window;
    QColor surface;
    QColor sunken;
    QColor raised;
    QColor border;
    QColor borderStrong;
    QColor control;
    QColor text;
    QColor text2;
    QColor text3;
    QColor disabled;
    QColor accent;
    QColor onAccent;
    QColor link;
    QColor focus;
    QColor selection;
    QColor selectionText;
    QColor selectionInactive;
    QColor hover;
    QColor tooltip;
    QColor tooltipText;
    QColor aliveFill;
    QColor aliveOutline;
    QColor aliveText;
    QColor aliveTint;
    QColor suspectFill;
    QColor suspectOutline;
    QColor suspectText;
    QColor suspectTint;
    QColor deadFill;
    QColor deadOutline;
    QColor deadText;
    QColor deadTint;
    QColor leftOutline;
    QColor leftText;
    QColor leftTint;
    QColor disputedFill;
    QColor disputedOutline;
    QColor disputedText;
    QColor disputedTint;
    QColor info;
    QColor infoTint;
    QColor warning;
    QColor warningTint;
    QColor error;
    QColor errorTint;
    QColor ok;
    QColor okTint;
    QColor danger;
    QColor replayTint;
    QColor replayBorder;
    QColor replayText;
    QColor series1;
    QColor series2;
    QColor series3;
    QColor series5;
    QColor series6;
    QColor grid;
    QColor axis;
    QColor band;
    std::array<QColor, 6> heat;

    static const Theme& light();
    static const Theme& dark();
    /// Returns the high-contrast variant for projectors, in which gray text and lines use the main
    /// text color.
    static const Theme& highContrast(bool isDark);

    struct Token {
        const char* name;
        QColor Theme::* color;
    };
    /// Returns all single-color tokens with their names, for the style sheet.
    static const std::vector<Token>& tokens();
    QPalette palette() const;
};

enum class ThemeChoice { System, Light, Dark };
/// Parses "system", "light" or "dark". Any other text gives System.
ThemeChoice parseThemeChoice(const QString& name);
QString themeChoiceName(ThemeChoice choice);

/// Returns the current theme. Painting code should call this on every paint.
const Theme& theme();

/// Applies themes and emits changed() after the palette and the style sheet have been set.
class ThemeNotifier final : public QObject {
    Q_OBJECT

public:
    static ThemeNotifier& instance();
    /// Sets the application's palette and style sheet. System selects light or dark from the
    /// lightness of the desktop's palette.
    void apply(ThemeChoice choice);
    /// Checks whether the desktop's theme has changed. Call this on QEvent::ThemeChange.
    void refreshDesktopTheme();
    /// For tests: replaces the function that detects whether the desktop is dark.
    void setDarkDesktopDetector(std::function<bool()> probe);
    ThemeChoice choice() const { return m_choice; }
    /// Turns high contrast on or off, independently of the theme choice.
    void setHighContrast(bool enabled);

Q_SIGNALS:
    void changed();

private:
    ThemeNotifier();

    ThemeChoice m_choice = ThemeChoice::System;
    bool m_highContrast = false;
    std::function<bool()> m_probe;
    bool m_desktopIsDark = false;
    /// Guards against reentry, because setting a palette triggers change events.
    bool m_busy = false;
};

}  // namespace swimscope::gui
