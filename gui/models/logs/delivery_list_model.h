#pragma once

#include <QAbstractListModel>

#include "engine/monitor/events/message_record.h"

namespace swimscope::gui {

class ConsoleModel;

/// The recipients of one message, or else the senders of its copies. Recipients with equal evidence
/// follow one caption, and failures come first. If the packets between peers are visible, the
/// evidence is the sender of the first copy.
class DeliveryListModel final : public QAbstractListModel {
    Q_OBJECT

public:
    struct Row {
        /// The label of a node, or a caption.
        QString text;
        bool isCaption = false;
        /// The time since the send, or the number of copies.
        QString value{};
        /// Unset for a sender.
        std::optional<events::RecipientStatus> status{};

        /// In a caption: what the times below it mean, unless an earlier caption still applies.
        QString timeHeading{};

        bool operator==(const Row&) const = default;
    };

    using QAbstractListModel::QAbstractListModel;
    int rowCount(const QModelIndex& parent = {}) const override;
    QVariant data(const QModelIndex& index, int role) const override;

    const Row& at(int row) const { return m_rows.at(row); }
    /// `console` provides the labels of the nodes.
    void setMessage(const events::MessageRecord& message, const ConsoleModel& console);

private:
    QList<Row> m_rows;
};

}  // namespace swimscope::gui
