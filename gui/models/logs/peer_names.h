#pragma once

#include <map>
#include <optional>
#include <string_view>

#include "engine/base/address.h"
#include "engine/diagnosis/cluster_status_ref.h"
#include "gui/models/common/node_name.h"

namespace swimscope::gui {

/// Maps addresses to the nodes of a cluster status, except those that left or were replaced.
class PeerNames {
public:
    /// `status` may be null.
    void setStatus(const diagnosis::ClusterStatusRef& status);
    /// Returns nullopt unless exactly one node has the address.
    std::optional<NodeName> find(const base::Endpoint& address);
    /// Like find(), but falls back to a node that has left the address.
    std::optional<NodeName> findCurrentOrFormer(const base::Endpoint& address);

private:
    void buildIndex();

    diagnosis::ClusterStatusRef m_status;
    /// Built by the first find() for a status. The names point into m_status.
    std::map<base::Endpoint, std::string_view> m_names;
    std::map<base::Endpoint, std::string_view> m_formerNames;
};

}  // namespace swimscope::gui
