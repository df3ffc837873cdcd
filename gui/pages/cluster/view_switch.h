#pragma once

#include <QWidget>

class QButtonGroup;

namespace swimscope::gui {

/// The buttons Table, Map and Both. The window can suggest a view until the user has chosen one.
class ViewSwitch final : public QWidget {
    Q_OBJECT

public:
    enum class View { Table, Map, Both };

    explicit ViewSwitch(QWidget* parent);

    bool showsTable() const { return view() != View::Map; }
    bool showsMap() const { return view() != View::Table; }
    /// Has the effect of a click.
    void choose(View chosen);
    /// Does nothing after a choice.
    void suggest(View suggested);

    /// Returns the name of the chosen view for the settings, or an empty string.
    QString saveChoice() const;
    /// Ignores an unknown name.
    void restoreChoice(const QString& name);

Q_SIGNALS:
    void changed();

private:
    View view() const;
    void select(View selected);

    QButtonGroup* m_buttons;
    bool m_isChosen = false;
};

}  // namespace swimscope::gui
