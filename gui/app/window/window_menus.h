#pragma once

#include <QAction>
#include <QList>
#include <QObject>
#include <functional>
#include <map>

class QMainWindow;
class QMenu;

namespace swimscope::gui {

/// The menu bar. It consists of sections, which the controllers fill. One call of add() defines the
/// label of an action, its effect and its state.
class WindowMenus final : public QObject {
    Q_OBJECT

public:
    /// A run of entries between two separators. Entries appear in the order of their addition.
    enum class Section {
        // File
        Connect,
        Open,
        ExportHistory,
        ExportPage,
        LabStart,
        StartPage,
        Quit,
        // Edit
        Copy,
        // View
        History,
        Playback,
        HistorySettings,
        Decoding,
        Appearance,
        Zoom,
        Screen,
        // Cluster
        Mode,
        Polling,
        LocalNode,
        Alerts,
        // Help
        Help,
    };
    struct Label {
        QByteArray objectName;
        QString text;
        /// In the format of QKeySequence::PortableText.
        QByteArray shortcut = {};
        const char* iconName = nullptr;
    };
    using Handler = std::function<void()>;
    /// Returns why an action is disabled, or an empty string if it is enabled.
    using Reason = std::function<QString()>;
    using Predicate = std::function<bool()>;

    explicit WindowMenus(QMainWindow& window);

    /// Appends an action to a section or submenu. An action with `isChecked` is checkable. The
    /// callbacks must stay valid as long as this object.
    QAction* add(Section section, const Label& label, Handler run, Reason disabledReason = {},
                 Predicate isChecked = {});
    QAction* add(QMenu& submenu, const Label& label, Handler run, Reason disabledReason = {});
    /// Appends one of the mutually exclusive choices of `submenu`.
    QAction* addChoice(QMenu& submenu, const Label& label, Handler run, Predicate isChecked,
                       Reason disabledReason = {});
    QMenu& addSubmenu(Section section, const Label& label, Reason disabledReason = {});
    /// Creates an action that is not in the menu bar. Use it if the window has a visible control
    /// for the action.
    QAction* createAction(const Label& label, Handler run, Reason disabledReason = {},
                          Predicate isChecked = {});
    /// Enables and checks all actions according to their callbacks. Also runs after each action.
    void refresh();

    /// Returns all actions that have a shortcut, also those without a menu entry, sorted by key.
    QList<QAction*> actionsWithShortcuts() const;
    /// Gives Ctrl+K and Ctrl+E priority over a focused line edit, which could otherwise consume
    /// them as editing commands.
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    struct Position {
        QMenu* menu;
        /// The separator that ends the section. QMenu hides redundant separators.
        QAction* end;
    };
    struct State {
        QAction* action;
        Reason disabledReason;
        Predicate isChecked;
    };

    void addSections(QMenu& menu, std::initializer_list<Section> sections);

    QMainWindow& m_window;
    std::map<Section, Position> m_sections;
    QList<State> m_states;
};

}  // namespace swimscope::gui
