#pragma once

#include <QString>

#include "engine/common/base/address.h"
#include "engine/monitor/diagnosis/status/cluster_status_ref.h"
#include "gui/models/common/node_name.h"
#include "gui/models/common/shared_domain.h"

namespace swimscope::gui {

/// Returns the text by which every view displays a node: the escaped name without `domain`, or the
/// address if the name is a generated ID. Findings use the same rule, diagnosis::labelNode().
QString labelNode(const NodeName& name, const base::Endpoint& address,
                  const SharedDomain& domain = {});
/// Takes the address from `status`, which may be null, and omits the SharedDomain.
QString labelNode(const NodeName& name, const diagnosis::ClusterStatus* status);
/// Returns true if labelNode() returns the address in place of the name.
bool isLabeledByAddress(const NodeName& name, const base::Endpoint& address);

}  // namespace swimscope::gui
