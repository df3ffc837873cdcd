#pragma once

#include <QCoreApplication>
#include <QWidget>

#include "engine/monitor/events/message_record.h"

class QLabel;
class QTableView;

namespace swimscope::gui {

class ConsoleModel;
class DeliveryBar;
class DeliveryListModel;

/// The section of the MessageInspector with the result of a message and its recipients or senders.
/// It is as high as its content, and hidden if there is no result.
class DeliveryView final : public QWidget {
    Q_DECLARE_TR_FUNCTIONS(DeliveryView)

public:
    /// `action` is placed above the list of nodes.
    DeliveryView(QWidget* action, QWidget* parent);
    void setMessage(const events::MessageRecord& message, const ConsoleModel& console);

private:
    void fitListHeight();

    QLabel* m_reach;
    DeliveryBar* m_bar;
    QLabel* m_result;
    QLabel* m_caveats;
    DeliveryListModel* m_model;
    QTableView* m_list;
};

}  // namespace swimscope::gui
