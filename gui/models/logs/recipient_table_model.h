#pragma once

#include <QAbstractTableModel>

#include "engine/events/message_record.h"
#include "gui/models/common/keyed_model.h"

namespace swimscope::gui {

/// The recipients of one sent message with their evidence. Failed nodes come first, followed by the
/// unknown, sent and confirmed ones.
class RecipientTableModel final : public KeyedModel<QAbstractTableModel> {
    Q_OBJECT

public:
    enum Column { Node, Status, Elapsed, Evidence, ColumnCount };
    enum Role {
        /// bool: true if the message could not be sent to the node.
        FailedRole = Qt::UserRole + 1,
    };

    using KeyedModel::KeyedModel;
    int rowCount(const QModelIndex& parent = {}) const override;
    int columnCount(const QModelIndex& parent = {}) const override;
    QVariant data(const QModelIndex& index, int role) const override;
    QVariant headerData(int section, Qt::Orientation orientation, int role) const override;

    void setMessage(const events::MessageRef& message);
    /// Returns the node and the evidence of a valid row.
    QString describeRow(int row) const;

private:
    QString displayText(int row, int column) const;

    QList<events::RecipientResult> m_results;
    events::MessageRef m_message;
};

}  // namespace swimscope::gui
