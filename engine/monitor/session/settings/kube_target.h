#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "engine/common/base/result.h"

namespace swimscope::session::remote {

/// The Kubernetes object whose pods form a cluster.
struct KubeTarget {
    /// Empty for the namespace of kubectl's context.
    std::string namespaceName{};
    /// "service", "statefulset" or "pod".
    std::string kind{};
    std::string name{};
    /// Zero selects the port by its name.
    std::uint16_t port = 0;
};

/// Parses "[NAMESPACE/]KIND/NAME[:PORT]". KIND may also be kubectl's plural or short name.
base::Result<KubeTarget> parseKubeTarget(std::string_view text);
/// Returns true if `text` is a valid name of a Kubernetes object (an RFC 1123 subdomain). kubectl
/// cannot mistake such a name for an option.
bool isKubeName(std::string_view text);

}  // namespace swimscope::session::remote
