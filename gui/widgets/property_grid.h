#pragma once

#include <QWidget>

class QLabel;

namespace swimscope::gui {

/// Two-column grid of names and values, both of which wrap. Grids of equal width have equal
/// columns. Rows with an empty value are hidden.
class PropertyGrid final : public QWidget {
    Q_OBJECT

public:
    /// Creates one row for each object name in `rowNames`.
    PropertyGrid(QWidget* parent, const QString& objectName, const QStringList& rowNames = {});
    /// Adds rows as needed. `tone` is the style sheet's name for the color of the value.
    void setRow(int row, const QString& name, const QString& value, const char* tone = "");
    void hideRowsFrom(int row);

private:
    void addRow(const QString& rowName);

    QList<QLabel*> m_names;
    QList<QLabel*> m_values;
};

}  // namespace swimscope::gui
