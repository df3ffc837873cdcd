#pragma once

#include <QComboBox>
#include <QList>

#include "gui/models/connection/outgoing_message.h"

class QStandardItem;

namespace swimscope::gui {

/// Combo box for the delivery method of a message.
class DeliveryBox final : public QComboBox {
    Q_OBJECT

public:
    explicit DeliveryBox(QWidget* parent);
    events::Delivery delivery() const;
    /// Lists the `offered` methods and selects `method`, as a disabled item if it is not offered.
    /// Emits no signal.
    void setDelivery(events::Delivery method, const QList<events::Delivery>& offered);

    static QString deliveryName(events::Delivery method);
    /// Returns the transport and the guarantees of the method, as sentences.
    static QString describeDelivery(events::Delivery method);

private:
    QStandardItem& addDelivery(events::Delivery method, const QString& toolTip);

    QList<events::Delivery> m_offered;
};

}  // namespace swimscope::gui
