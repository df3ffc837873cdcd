#pragma once

#include <chrono>
#include <cstddef>
#include <string>
#include <variant>

#include "engine/common/base/time.h"

/// The sources of a connection. remote.md describes those in another process.
namespace swimscope::session {

/// Default path of the Unix socket on which `swimscope-node serve` accepts attached sessions.
inline constexpr const char* kDefaultServiceSocket = "/run/swimscope/swimscope.sock";
inline constexpr const char* kDefaultDebugImage = "busybox";
/// Maximum length of ViaSource::command in bytes. A longer command could not be reviewed.
inline constexpr std::size_t kMaxViaLength = 1000;

/// The engine runs in this process and contacts the seeds.
struct DirectSource {
    bool operator==(const DirectSource&) const = default;
};

/// The engine runs on another host.
struct ViaSource {
    /// Command that runs a program on that host and carries its stdin and stdout, such as "ssh
    /// bastion". /bin/sh interprets it, so it must come from the user or have the user's approval.
    std::string command{};

    bool operator==(const ViaSource&) const = default;
};

/// A cluster of Kubernetes pods. Their addresses are the seeds, and the engine runs in one pod.
struct KubeSource {
    /// "[NAMESPACE/]KIND/NAME[:PORT]"; see remote::parseKubeTarget().
    std::string target{};
    /// Empty means the context that is current when the session starts.
    std::string context{};
    /// Image of a debug container. It needs a shell. Empty means kDefaultDebugImage.
    std::string image{};
    /// Approves one debug container for the first connection in advance.
    bool allowDebugContainer = false;

    bool operator==(const KubeSource&) const = default;
};

/// A running `swimscope-node serve` monitors the cluster. The session sends no traffic to the
/// cluster and rejects all commands.
struct AttachSource {
    /// Name of the cluster in the service's configuration. May be empty if there is only one.
    std::string cluster{};
    /// Path of the service's socket on the host that runs the service.
    std::string socket = kDefaultServiceSocket;
    /// Length of the recorded history to download. Zero downloads none.
    base::Duration history = std::chrono::hours(24);
    /// See ViaSource::command. Empty if the service runs on this host.
    std::string via{};

    bool operator==(const AttachSource&) const = default;
};

/// A recording, which the GUI shows without starting a session.
struct FileSource {
    /// In the encoding of the file system.
    std::string path{};

    bool operator==(const FileSource&) const = default;
};

/// A DemoCluster, which the GUI starts before the session; see DemoCluster::sessionSettings().
struct DemoSource {
    bool operator==(const DemoSource&) const = default;
};

using Source =
    std::variant<DirectSource, ViaSource, KubeSource, AttachSource, FileSource, DemoSource>;

}  // namespace swimscope::session
