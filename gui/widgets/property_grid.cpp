#include "gui/widgets/property_grid.h"

#include <QGridLayout>
#include <QLabel>

#include "gui/widgets/widget_kit.h"
#include "gui/widgets/wrapping_label.h"

namespace swimscope::gui {

PropertyGrid::PropertyGrid(QWidget* parent, const QString& objectName, const QStringList& rowNames)
    : QWidget(parent) {
    setObjectName(objectName);
    auto* grid = new QGridLayout(this);
    grid->setContentsMargins(0, 0, 0, 0);
    grid->setHorizontalSpacing(12);
    grid->setVerticalSpacing(5);
    grid->setColumnStretch(0, 3);
    grid->setColumnStretch(1, 5);
    for (const QString& rowName : rowNames) {
        addRow(rowName);
    }
}

void PropertyGrid::addRow(const QString& rowName) {
    const int row = static_cast<int>(m_names.size());
    m_names << new WrappingLabel(this, rowName + QStringLiteral("Name"), FontRole::Body,
                                 "secondary");
    m_values << new WrappingLabel(this, rowName);
    int column = 0;
    for (QLabel* label : {m_names.last(), m_values.last()}) {
        QSizePolicy policy(QSizePolicy::Ignored, QSizePolicy::Preferred);
        policy.setHeightForWidth(true);
        label->setSizePolicy(policy);
        static_cast<QGridLayout*>(layout())->addWidget(label, row, column++);
    }
}

void PropertyGrid::hideRowsFrom(int row) {
    for (; row < m_names.size(); ++row) {
        setRow(row, {}, {});
    }
}

void PropertyGrid::setRow(int row, const QString& name, const QString& value, const char* tone) {
    while (m_names.size() <= row) {
        addRow(objectName() + QString::number(m_names.size()));
    }
    setStyleProperty(*m_values[row], "tone", QString::fromLatin1(tone));
    m_names[row]->setText(name);
    m_values[row]->setText(value);
    m_values[row]->setAccessibleName(name);
    m_values[row]->setAccessibleDescription(value);
    m_names[row]->setVisible(!value.isEmpty());
    m_values[row]->setVisible(!value.isEmpty());
}

}  // namespace swimscope::gui

#include "moc_property_grid.cpp"
