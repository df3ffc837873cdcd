#pragma once

#include <QAbstractTableModel>

#include "engine/events/message_record.h"
#include "gui/models/common/keyed_model.h"
#include "gui/models/common/node_name.h"

namespace swimscope::gui {

/// The spread of one message: the transmissions, and then the nodes to which no copy was seen.
class TransmissionTableModel final : public KeyedModel<QAbstractTableModel> {
    Q_OBJECT

public:
    enum Column { Elapsed, From, To, Copy, ColumnCount };

    using KeyedModel::KeyedModel;
    int rowCount(const QModelIndex& parent = {}) const override;
    int columnCount(const QModelIndex& parent = {}) const override;
    QVariant data(const QModelIndex& index, int role) const override;
    QVariant headerData(int section, Qt::Orientation orientation, int role) const override;

    void setMessage(const events::MessageRef& message);

private:
    QStringList formatRow(std::size_t row) const;

    events::MessageRef m_message;
    NodeNames m_unknown;
};

/// Returns the time since the first transmission, such as "+210 ms".
QString formatElapsed(const events::Transmission& transmission);

}  // namespace swimscope::gui
