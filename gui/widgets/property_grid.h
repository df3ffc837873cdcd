#pragma once

#include <QWidget>

class QLabel;

namespace swimscope::gui {

/// Two-column grid of names and values. Rows with an empty value are hidden.
class PropertyGrid final : public QWidget {
    Q_OBJECT

public:
    /// Creates one row for each object name in `rowNames`.
    PropertyGrid(QWidget* parent, const QString& objectName, const QStringList& rowNames);
    void setRow(int row, const QString& name, const QString& value);

private:
    QList<QLabel*> m_names;
    QList<QLabel*> m_values;
};

}  // namespace swimscope::gui
