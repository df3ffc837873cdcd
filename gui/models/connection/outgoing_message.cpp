#include "gui/models/connection/outgoing_message.h"

#include "gui/models/common/text_format.h"

namespace swimscope::gui {

OutgoingMessage OutgoingMessage::fromRecord(const events::MessageRecord& record) {
    const bool isResponse = record.delivery == events::Delivery::Response;
    return {.nodes = toNodeNames(record.addressees),
            .payload = toByteArray(*record.payload),
            .delivery = isResponse ? events::Delivery::Query : record.delivery,
            .name = QString::fromStdString(record.header->name),
            .coalesce = record.header->coalesce,
            .envelope = record.header->hasEnvelope,
            .tags = record.header->tags};
}

app_protocols::UserQuery OutgoingMessage::toQuery() const {
    app_protocols::UserQuery query{
        name.toStdString(), base::toBytes(toBytesView(payload)), {}, tags, timeout};
    for (const NodeName& node : nodes) {
        query.nodes.push_back(node.wireBytes());
    }
    return query;
}

}  // namespace swimscope::gui
