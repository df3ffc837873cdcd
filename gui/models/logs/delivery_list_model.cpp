#include "gui/models/logs/delivery_list_model.h"

#include <QHash>
#include <algorithm>
#include <set>

#include "gui/models/common/engine_text.h"
#include "gui/models/common/text_format.h"
#include "gui/models/logs/console_model.h"

namespace swimscope::gui {
namespace {

using DeliveryRows = QList<DeliveryListModel::Row>;

QString describeDeliveryTime(events::RecipientStatus status) {
    switch (status) {
        case events::RecipientStatus::Confirmed:
            return DeliveryListModel::tr("Confirmed after");
        case events::RecipientStatus::Sent:
            return DeliveryListModel::tr("Sent after");
        case events::RecipientStatus::Failed:
            return DeliveryListModel::tr("Failed after");
        case events::RecipientStatus::Unknown:
            break;
    }
    return {};
}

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
        std::optional<events::RecipientStatus> headed;
        for (const QString& caption : m_captions) {
            DeliveryRows group = m_groups[caption];
            const bool hasTimes = std::ranges::any_of(
                group, [](const DeliveryListModel::Row& row) { return !row.value.isEmpty(); });
            if (hasTimes && group.first().status != headed) {
                headed = group.first().status;
                group.first().timeHeading = describeDeliveryTime(*headed);
            }
            rows << group;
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
        case Qt::AccessibleDescriptionRole:
            return row.timeHeading;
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
