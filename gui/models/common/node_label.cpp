#include "gui/models/common/node_label.h"

#include "engine/monitor/diagnosis/findings/node_label.h"
#include "engine/monitor/diagnosis/status/cluster_status.h"

namespace swimscope::gui {

QString labelNode(const NodeName& name, const base::Endpoint& address, const SharedDomain& domain) {
    return domain.shorten(NodeName(diagnosis::labelNode(name.wireBytes(), address)));
}

QString labelNode(const NodeName& name, const diagnosis::ClusterStatus* status) {
    const diagnosis::MemberStatus* member = status ? status->find(name.wireBytes()) : nullptr;
    if (member == nullptr) {
        return name.escaped();
    }
    return labelNode(name, member->address(), SharedDomain(status));
}

bool isLabeledByAddress(const NodeName& name, const base::Endpoint& address) {
    return diagnosis::labelNode(name.wireBytes(), address) != name.wireBytes();
}

}  // namespace swimscope::gui
