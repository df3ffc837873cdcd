#pragma once

#include "engine/monitor/events/message_record.h"
#include "engine/payload/field_values.h"
#include "gui/pages/inspector/inspector_view.h"

class QLabel;
class QMenu;
class QPushButton;
class QScrollArea;

namespace swimscope::gui {

class CaptureOffer;
class ConsoleModel;
class DecodingModel;
class DeliveryView;
class MessageComposer;
class PayloadView;

/// Shows the origin, the payload and the delivery of one message.
class MessageInspector final : public InspectorView {
    Q_OBJECT

public:
    /// Replies and resends go through `composer`. Both arguments must exist while the view is used.
    MessageInspector(const ConsoleModel& console, MessageComposer& composer, QWidget* parent);
    /// Null if no message is selected.
    const events::MessageRef& message() const { return m_message; }
    /// An update of the same message keeps the format and the scroll position.
    void setMessage(const events::MessageRef& message);
    /// Sets the action that is offered for a gossiped message without a path.
    void setCaptureAction(QAction& action);
    void setDecoding(DecodingModel& model);

Q_SIGNALS:
    void packetsRequested(const events::MessageRecord& message);
    void effectRequested(const swimscope::events::MessageRef& message);
    void filterRequested(const QString& term);
    void plotRequested(const swimscope::payload::FieldPath& path);

private:
    void fillFieldMenu(QMenu& menu, const payload::LocatedField& field);
    QWidget* makeButtons();
    void refreshCaptureOffer();
    void replyOrResend();
    void editAsNew();
    /// Adds a saved message, or writes a large payload to a file.
    void save();
    QString describeOrigin() const;
    QString describePayload() const;
    void refresh();
    void refreshButtons();

    const ConsoleModel& m_console;
    MessageComposer& m_composer;
    QScrollArea* m_scroll;
    QLabel* m_title;
    QLabel* m_origin;
    /// Replies to a received message or resends a sent one.
    QPushButton* m_send;
    QPushButton* m_edit;
    QPushButton* m_save;
    PayloadView* m_payload;
    QLabel* m_details;
    DeliveryView* m_delivery;
    QPushButton* m_resendToUnknown;
    QPushButton* m_checkEffect;
    CaptureOffer* m_capture;
    events::MessageRef m_message;
};

}  // namespace swimscope::gui
