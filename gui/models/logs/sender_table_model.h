#pragma once

#include <QAbstractTableModel>

#include "engine/events/message_record.h"
#include "gui/models/common/keyed_model.h"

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

    void setSenders(const std::vector<events::CopySender>& senders);

private:
    QString displayText(int row, int column) const;

    std::vector<events::CopySender> m_senders;
};

}  // namespace swimscope::gui
