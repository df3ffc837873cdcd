#pragma once

#include <chrono>
#include <optional>
#include <string>
#include <vector>

#include "engine/base/time.h"

namespace swimscope::session {

/// Default path of the Unix socket on which `swimscope-node serve` accepts attached sessions.
inline constexpr const char* kDefaultServiceSocket = "/run/swimscope/swimscope.sock";

/// Selects a cluster that a running `swimscope-node serve` monitors.
struct AttachSettings {
    /// Name of the cluster in the service's configuration. May be empty if there is only one.
    std::string cluster{};
    /// Path of the service's socket on the host that runs the service.
    std::string socket = kDefaultServiceSocket;
    /// Length of the recorded history to download. Zero downloads none.
    base::Duration history = std::chrono::hours(24);

    bool operator==(const AttachSettings&) const = default;
};

inline constexpr const char* kDefaultDebugImage = "busybox";

/// Selects the Kubernetes pods that form the cluster. The engine runs in one of them.
struct KubeSettings {
    /// "[NAMESPACE/]KIND/NAME[:PORT]"; see remote::parseKubeTarget().
    std::string target{};
    /// Empty means the context that is current when the session starts.
    std::string context{};
    /// Image of a debug container. It needs a shell. Empty means kDefaultDebugImage.
    std::string image{};
    /// Approves one debug container for the first connection in advance.
    bool allowDebugContainer = false;

    bool operator==(const KubeSettings&) const = default;
};

/// Settings of a session whose engine runs in another process. docs/remote.md describes them.
struct RemoteSettings {
    /// Command that runs a program on another host and carries its stdin and stdout, such as "ssh
    /// bastion". /bin/sh interprets it, so it must come from the user or have the user's approval.
    /// Empty means this host.
    std::string via{};
    /// Approves copying swimscope-node to the remote host in advance; see ApproveCommand.
    bool allowUpload = false;
    /// Path of a key file on the remote host. Its keys follow LiveSettings::keys.
    std::string keyFile{};
    /// If set, the session displays a service's cluster and sends no traffic to that cluster. It
    /// ignores the seeds and all other cluster settings, and rejects all commands.
    std::optional<AttachSettings> attach{};
    /// Replaces `via` and the seeds.
    std::optional<KubeSettings> kube{};
    /// Variables ("NAME=value") that direct the command's prompts to a program. If there are any,
    /// the command has no access to the terminal.
    std::vector<std::string> askpassEnvironment{};

    bool isEnabled() const { return !via.empty() || attach || kube; }
    /// Returns a text that distinguishes the histories of clusters with the same addresses.
    std::string identity() const {
        return kube ? "kube " + kube->target + " " + kube->context : via;
    }
    bool operator==(const RemoteSettings&) const = default;
};

}  // namespace swimscope::session
