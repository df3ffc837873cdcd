#pragma once

#include <QAbstractTableModel>

#include "gui/models/common/keyed_model.h"
#include "gui/models/logs/logged_message.h"

namespace swimscope::gui {

/// The nodes that sent copies of one received message, in the order of their first copies.
class SenderTableModel final : public KeyedModel<QAbstractTableModel> {
    Q_OBJECT

public:
    enum Column { Node, Copies, Delay, ColumnCount };

    using KeyedModel::KeyedModel;
    int rowCount(const QModelIndex& parent = {}) const override;
    int columnCount(const QModelIndex& parent = {}) const override;
    QVariant data(const QModelIndex& index, int role) const override;
    QVariant headerData(int section, Qt::Orientation orientation, int role) const override;

    void setSenders(const QList<CopySender>& senders);

private:
    QString displayText(int row, int column) const;

    QList<CopySender> m_senders;
};

}  // namespace swimscope::gui
