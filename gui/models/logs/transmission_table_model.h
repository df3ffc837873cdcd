#pragma once

#include <QAbstractTableModel>
#include <memory>

#include "engine/events/spread.h"
#include "gui/models/common/keyed_model.h"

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

    /// Null empties the table.
    void setSpread(const std::shared_ptr<const events::Spread>& spread);

private:
    QStringList formatRow(std::size_t row) const;

    std::shared_ptr<const events::Spread> m_spread;
};

/// Returns the time since the first transmission, such as "+210 ms".
QString formatElapsed(const events::Transmission& transmission);

}  // namespace swimscope::gui
