#include "gui/widgets/property_grid.h"

#include <QGridLayout>
#include <QLabel>

#include "gui/widgets/widget_kit.h"

namespace swimscope::gui {

PropertyGrid::PropertyGrid(QWidget* parent, const QString& objectName, const QStringList& rowNames)
    : QWidget(parent) {
    setObjectName(objectName);
    auto* grid = new QGridLayout(this);
    grid->setContentsMargins(0, 0, 0, 0);
    grid->setHorizontalSpacing(12);
    grid->setVerticalSpacing(4);
    grid->setColumnStretch(1, 1);
    for (const QString& rowName : rowNames) {
        auto* name = makeLabel(this, rowName + QStringLiteral("Name"), FontRole::Body, "secondary");
        auto* value = makeParagraph(this, rowName);
        value->setTextInteractionFlags(Qt::TextSelectableByMouse);
        value->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
        const int row = static_cast<int>(m_names.size());
        grid->addWidget(name, row, 0, Qt::AlignTop);
        grid->addWidget(value, row, 1, Qt::AlignTop);
        m_names << name;
        m_values << value;
    }
}

void PropertyGrid::setRow(int row, const QString& name, const QString& value) {
    m_names[row]->setText(name);
    m_values[row]->setText(value);
    m_values[row]->setAccessibleName(name);
    m_names[row]->setVisible(!value.isEmpty());
    m_values[row]->setVisible(!value.isEmpty());
}

}  // namespace swimscope::gui

#include "moc_property_grid.cpp"
