#pragma once

#include <QByteArray>
#include <QFrame>
#include <QHash>
#include <QList>
#include <QStringList>
#include <optional>

#include "engine/apps/delivery.h"
#include "gui/models/connection/message_size_limits.h"
#include "gui/models/connection/outgoing_message.h"

class QCheckBox;
class QComboBox;
class QLabel;
class QPlainTextEdit;
class QPushButton;
class QRadioButton;
class QToolButton;

namespace swimscope::gui {

class UserEventFields;

/// Reads pairs of hexadecimal digits, blanks between them ignored; nothing on anything else.
std::optional<QByteArray> parseHex(const QString& text);

/// Writes one message: to whom, how, and the bytes. Says why it cannot be sent before it is tried.
/// In a Serf cluster everybody gets a user event. It is one class because each choice decides what
/// the others may be.
class MessageComposer final : public QFrame {
    Q_OBJECT

public:
    /// Application by node name. A missing node counts as Application::Unknown.
    using Applications = QHash<QString, apps::Application>;

    explicit MessageComposer(QWidget* parent = nullptr);
    /// Sets the possible recipients. The selected node stays selected if it is among them.
    void setNodes(const QStringList& names, const Applications& applications = {});
    /// `node` empty is everyone; `event` is the name of a user event, which is for everyone.
    void setTarget(const QString& node, const QString& event = {});
    void setContent(const QByteArray& payload);
    /// False: the strip has locked sending, or there is no session; `reason` says which.
    /// `way` names the button that leads out of it; empty: there is none.
    void setAllowed(bool allowed, const QString& reason, const QString& unlockLabel = {});
    /// Sets the size limits without and with the Swimscope envelope.
    void setPayloadLimits(const MessageSizeLimits& raw, const MessageSizeLimits& envelope);
    void focusPayload();
    /// Leaves the history what room there is on a page of this height.
    void adaptToHeight(int pageHeight);
    /// Empty when the message can go.
    QString validationError() const;

Q_SIGNALS:
    /// The way out was pressed.
    void unlockRequested();
    void sendRequested(const OutgoingMessage& message);

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    enum class DeliveryMode { Stream, Packet, Gossip, Event };
    /// Why nothing can be sent, and what leads out of that.
    struct Lock {
        QString reason;
        QString unlockLabel;
    };

    QWidget* makeTargetRow();
    QWidget* makeDeliveryRow();
    QWidget* makePayloadBox();
    DeliveryMode deliveryMode() const;
    bool isHex() const;
    /// Returns why a recipient would discard or misread the message, or an empty string.
    QString recipientError() const;
    bool isConsulEvent() const;
    const MessageSizeLimits& limits() const;
    std::optional<QByteArray> payload() const;
    /// What counts against the limit.
    int encodedSize(const QByteArray& payload) const;
    /// Only of what could be sent now.
    int limit() const;
    QString formatSize(int bytes) const;
    QString tooLongError() const;
    void send();
    void refresh();
    void retranslate();

    QRadioButton* m_toNode;
    QRadioButton* m_toAll;
    QComboBox* m_nodes;
    QLabel* m_deliveryLabel;
    QList<QToolButton*> m_deliveryButtons;
    QLabel* m_deliveryHint;
    UserEventFields* m_event;
    QList<QToolButton*> m_format;
    QPlainTextEdit* m_text;
    QLabel* m_errorLabel;
    QLabel* m_size;
    QPushButton* m_unlock;
    QPushButton* m_send;
    QCheckBox* m_envelope;

    MessageSizeLimits m_rawLimits;
    MessageSizeLimits m_envelopeLimits;
    Applications m_applications;
    bool m_wasReliable = true;
    std::optional<Lock> m_lock = Lock();
};

}  // namespace swimscope::gui
