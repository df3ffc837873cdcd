#include "gui/models/connection/message_draft.h"

#include <QLocale>

#include "gui/models/common/engine_text.h"
#include "gui/models/common/text_format.h"

namespace swimscope::gui {

events::PreparedMessage MessageDraft::prepare() const {
    events::MessageRequest request{.delivery = message.delivery,
                                   .payload = toBytesView(message.payload),
                                   .envelope = message.envelope,
                                   .eventName = message.name.toStdString()};
    if (message.delivery == events::Delivery::Query) {
        request.query = message.toQuery();
    } else if (isDirectDelivery(message.delivery)) {
        for (const NodeName& node : message.nodes) {
            request.recipients.insert(applications.value(node));
        }
    } else {
        request.recipients.insert(applications.begin(), applications.end());
    }
    return events::prepareMessage(request, context);
}

bool MessageDraft::failsWith(base::ErrorCode code) const {
    const base::Status status = prepare().status;
    return !status && status.error().code == code;
}

QString MessageDraft::error() const {
    if (isDirectDelivery(message.delivery) && message.nodes.size() > kMaxRecipients) {
        return tr("Too many recipients: %1 (maximum %2).")
            .arg(TextFormat::number(message.nodes.size()), TextFormat::number(kMaxRecipients));
    }
    if (message.delivery == events::Delivery::Query && !context.usesSerfProtocol()) {
        return translatePhrase(base::phrase("Cannot send: queries require a Serf cluster."));
    }
    if (payloadError) {
        return *payloadError;
    }
    if (const base::Status status = prepare().status; !status) {
        return translatePhrase(status.error().phrase());
    }
    if (message.payload.size() * message.nodes.size() > kMaxTotalBytes) {
        return tr("The message is too large for this many recipients. Select fewer nodes.");
    }
    return {};
}

QString MessageDraft::warning() const {
    if (message.delivery != events::Delivery::BestEffort) {
        return {};
    }
    const events::PreparedMessage prepared = prepare();
    const bool exceedsPacket = prepared.limit > 0 && prepared.size > prepared.limit;
    return exceedsPacket ? tr("The packet may be fragmented. Shorten it or use reliable delivery.")
                         : QString();
}

QString MessageDraft::sizeText() const {
    using events::Delivery;
    const events::PreparedMessage prepared = prepare();
    const QString size = QLocale().toString(qulonglong{prepared.size});
    const QString limit = QLocale().toString(qulonglong{prepared.limit});
    if (message.delivery == Delivery::UserEvent || message.delivery == Delivery::Query) {
        return tr("%1 of %2 B (including name and header)").arg(size, limit);
    }
    if (prepared.limit > 0 && message.delivery != Delivery::Reliable) {
        return tr("%1 of %2 B (packet limit)").arg(size, limit);
    }
    return message.envelope ? tr("%1 B, wrapped in an envelope").arg(size) : tr("%1 B").arg(size);
}

}  // namespace swimscope::gui
