#include "gui/models/logs/delivery_list_model.h"

#include <QHash>
#include <set>

#include "gui/models/common/engine_text.h"
#include "gui/models/common/text_format.h"
#include "gui/models/logs/console_model.h"

namespace swimscope::gui {
namespace {

using DeliveryRows = QList<DeliveryListModel::Row>;

/// Groups rows by caption, in the order in which the captions first appear.
class DeliveryGroups {
public:
    void add(const QString& caption, const DeliveryListModel::Row& row) {
        DeliveryRows& group = m_groups[caption];
        if (group.isEmpty()) {
            m_captions << caption;
            group.append({.text = caption, .isCaption = true, .status = row.status});
        }
        group << row;
    }

    DeliveryRows flatten() const {
        DeliveryRows rows;
        for (const QString& caption : m_captions) {
            rows << m_groups[caption];
        }
        return rows;
    }

private:
    QStringList m_captions;
    QHash<QString, DeliveryRows> m_groups;
};

DeliveryRows listRecipientRows(const events::MessageRecord& message, const ConsoleModel& console) {
    using Status = events::RecipientStatus;
    if (events::isSentOnlyToSession(message)) {
        return {};
    }
    std::vector<events::Transmission> firstCopies;
    std::set<std::string> traced;
    for (const events::Transmission& copy : message.transmissions) {
        if (copy.isFirstCopy && hasSpread(message)) {
            firstCopies.push_back(copy);
            traced.insert(copy.to);
        }
    }
    const bool listsUnknown = message.isOutgoing() || message.transmissions.size() > 1;
    DeliveryGroups groups;
    for (const events::RecipientResult& result : events::sortRecipientsByUrgency(message)) {
        const Status status = result.status();
        if (status == Status::Unknown && !listsUnknown) {
            continue;
        }
        if (status == Status::Sent && traced.contains(result.node)) {
            continue;
        }
        traced.erase(result.node);
        QString caption = translatePhrase(events::formatDeliveryEvidence(message, result));
        if (status != Status::Sent) {
            caption.prepend(translatePhrase(events::formatRecipientStatus(status)) +
                            QStringLiteral(" · "));
        }
        groups.add(caption,
                   {.text = console.nodeLabel(result.node),
                    .value = result.elapsed ? TextFormat::duration(*result.elapsed,
                                                                   base::DurationStyle::Rounded)
                                            : QString(),
                    .status = status});
    }
    for (const events::Transmission& copy : firstCopies) {
        if (traced.contains(copy.to)) {
            groups.add(
                DeliveryListModel::tr("First copy from %1").arg(console.nodeLabel(copy.from)),
                {.text = console.nodeLabel(copy.to),
                 .value = formatElapsed(copy),
                 .status = Status::Sent});
        }
    }
    return groups.flatten();
}

/// Returns no rows if the only copy came from the message's origin.
DeliveryRows listSenderRows(const events::MessageRecord& message, const ConsoleModel& console) {
    DeliveryRows rows;
    for (const events::CopySender& sender : message.senders) {
        const bool isRelay = !sender.node.empty() && sender.node != message.origin();
        if (message.copyCount > 1 || isRelay) {
            rows.append({.text = console.nodeLabel(sender.displayName()),
                         .value = QStringLiteral("%1×").arg(sender.copies)});
        }
    }
    return rows;
}

}  // namespace

int DeliveryListModel::rowCount(const QModelIndex& parent) const {
    return parent.isValid() ? 0 : static_cast<int>(m_rows.size());
}

QVariant DeliveryListModel::data(const QModelIndex& index, int role) const {
    if (!checkIndex(index, CheckIndexOption::IndexIsValid)) {
        return {};
    }
    const Row& row = at(index.row());
    switch (role) {
        case Qt::DisplayRole:
            return row.value.isEmpty() ? row.text : QString(row.text + u' ' + row.value);
        case Qt::ToolTipRole:
            return TextFormat::toolTip(row.text);
        default:
            return {};
    }
}

void DeliveryListModel::setMessage(const events::MessageRecord& message,
                                   const ConsoleModel& console) {
    DeliveryRows rows = listRecipientRows(message, console);
    if (rows.isEmpty()) {
        rows = listSenderRows(message, console);
    }
    if (rows != m_rows) {
        beginResetModel();
        m_rows = rows;
        endResetModel();
    }
}

}  // namespace swimscope::gui

#include "moc_delivery_list_model.cpp"
