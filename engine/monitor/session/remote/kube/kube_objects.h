#pragma once

#include <chrono>
#include <string>
#include <vector>

#include "engine/common/base/time.h"
#include "engine/monitor/diagnosis/input/input.h"
#include "engine/monitor/session/settings/kube_target.h"

/// Reads the output of `kubectl get -o json`, which is untrusted.
namespace swimscope::session::remote {

/// The debug containers of Swimscope have this name, followed by a number.
inline constexpr std::string_view kDebugContainerPrefix = "swimscope-";

/// How to find the pods of a target and their gossip port.
struct PodQuery {
    std::string namespaceName{};
    /// An option of `kubectl get pods`.
    std::string selector{};
    /// The number or the name of a container port. If neither is set, the name decides.
    std::uint16_t port = 0;
    std::string portName{};
};

struct DebugContainer {
    enum class State : std::uint8_t { Starting, Running, Failed, Exited };
    std::string name;
    std::string image;
    State state = State::Starting;
    /// The kubelet's explanation of the states Failed and Exited.
    std::string reason{};
};

/// A pod in the phase Running that is not being deleted.
struct KubePod {
    diagnosis::Pod pod;
    bool isReady = false;
    /// The container with the gossip port, or else the first one. The next fields describe it.
    std::string container;
    std::string image;
    bool isContainerRunning = false;
    bool hasReadOnlyRoot = false;
    /// `runAsUser`, or 0 if that is not set.
    std::int64_t user = 0;
    /// The mount points of the volumes in which the engine may be stored, and of all other volumes.
    std::vector<std::string> folders;
    std::vector<std::string> forbiddenFolders;
    std::vector<DebugContainer> debugContainers;
};

/// Fails if `json` is malformed or the object has no selector.
base::Result<PodQuery> readPodQuery(const KubeTarget& target, const std::string& json);
/// Fails if `json` is malformed.
base::Result<std::vector<KubePod>> readPods(const PodQuery& query, const std::string& json,
                                            base::WallTime now);

}  // namespace swimscope::session::remote
