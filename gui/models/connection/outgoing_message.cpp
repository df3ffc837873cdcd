#include "gui/models/connection/outgoing_message.h"

#include "gui/models/common/text_format.h"

namespace swimscope::gui {

app_protocols::UserQuery OutgoingMessage::toQuery() const {
    app_protocols::UserQuery query{
        name.toStdString(), base::toBytes(toBytesView(payload)), {}, tags, timeout};
    for (const NodeName& node : nodes) {
        query.nodes.push_back(node.wireBytes());
    }
    return query;
}

}  // namespace swimscope::gui
