#pragma once

#include <map>
#include <optional>
#include <string_view>

#include "engine/common/base/address.h"
#include "engine/monitor/diagnosis/status/cluster_status_ref.h"
#include "gui/models/common/node_name.h"

namespace swimscope::gui {

/// Maps addresses to the nodes of a cluster status.
class PeerNames {
public:
    /// `status` may be null.
    void setStatus(const diagnosis::ClusterStatusRef& status);
    /// Returns the only node that has the address, or else the only one that has left it.
    std::optional<NodeName> find(const base::Endpoint& address);

private:
    void buildIndex();

    diagnosis::ClusterStatusRef m_status;
    /// Built by the first find() for a status. The names point into m_status.
    std::map<base::Endpoint, std::string_view> m_names;
    std::map<base::Endpoint, std::string_view> m_formerNames;
};

}  // namespace swimscope::gui
