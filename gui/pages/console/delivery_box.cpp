#include "gui/pages/console/delivery_box.h"

#include <QSignalBlocker>
#include <QStandardItemModel>

namespace swimscope::gui {

DeliveryBox::DeliveryBox(QWidget* parent) : QComboBox(parent) {
    setObjectName(QStringLiteral("delivery"));
    setAccessibleName(tr("Delivery method"));
    setSizeAdjustPolicy(QComboBox::AdjustToContents);
}

events::Delivery DeliveryBox::delivery() const {
    return static_cast<events::Delivery>(currentData().toInt());
}

void DeliveryBox::setDelivery(events::Delivery method, const QList<events::Delivery>& offered) {
    const QSignalBlocker blocker(this);
    // The nodes can change while the list is open, so an unchanged list keeps its items.
    if (m_offered != offered) {
        m_offered = offered;
        clear();
        for (const events::Delivery listed : offered) {
            addDelivery(listed, describeDelivery(listed));
        }
        if (!offered.contains(events::Delivery::Reliable)) {
            const QString reason =
                tr("Not available: the agents parse every direct message as a Serf message.");
            addDelivery(events::Delivery::Reliable, reason).setEnabled(false);
        }
    }
    if (findData(static_cast<int>(method)) < 0) {
        addDelivery(method, {}).setEnabled(false);
    }
    setCurrentIndex(findData(static_cast<int>(method)));
}

QStandardItem& DeliveryBox::addDelivery(events::Delivery method, const QString& toolTip) {
    auto* item = new QStandardItem(deliveryName(method));
    item->setData(static_cast<int>(method), Qt::UserRole);
    item->setToolTip(toolTip);
    qobject_cast<QStandardItemModel*>(model())->appendRow(item);
    return *item;
}

QString DeliveryBox::deliveryName(events::Delivery method) {
    switch (method) {
        case events::Delivery::Reliable:
            return tr("Reliable (TCP)");
        case events::Delivery::BestEffort:
            return tr("Best effort (UDP)");
        case events::Delivery::Broadcast:
            return tr("Broadcast (gossip)");
        case events::Delivery::UserEvent:
            return tr("User event");
        case events::Delivery::Query:
        case events::Delivery::Response:
            return tr("Query");
    }
    return {};
}

QString DeliveryBox::describeDelivery(events::Delivery method) {
    switch (method) {
        case events::Delivery::Reliable:
            return tr("Uses TCP. Send failures are reported.");
        case events::Delivery::BestEffort:
            return tr("Uses UDP. Delivery is not confirmed.");
        case events::Delivery::Broadcast:
            return tr("Uses gossip. Relayed only if the application re-queues the message.");
        case events::Delivery::UserEvent:
            return tr("Uses gossip. Relayed by all agents.");
        case events::Delivery::Query:
        case events::Delivery::Response:
            return tr("Uses gossip. Agents send acks and responses over UDP.");
    }
    return {};
}

}  // namespace swimscope::gui

#include "moc_delivery_box.cpp"
