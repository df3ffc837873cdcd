#pragma once

#include <functional>
#include <map>
#include <string>
#include <vector>

#include "engine/monitor/session/remote/kube/kube_objects.h"
#include "engine/monitor/session/remote/kube/kubectl.h"
#include "engine/monitor/session/remote/launcher.h"

namespace swimscope::session::remote {

/// Keeps the list of a target's pods current, and finds a container in which the engine can run.
///
/// A search takes the first of these steps that applies:
///  1. Use a running debug container of Swimscope.
///  2. Use a pod's own container, unless an equal one has had no shell or no writable folder.
///  3. Wait for a debug container that is starting, or report why it cannot start.
///  4. Add a debug container. Kubernetes cannot remove one, so each needs its own approval,
///     which is valid only for the pod that the request has named.
/// Ready pods are preferred, and then those with the fewest attempts, so that a pod on a failed
/// host does not prevent a reconnection. The context and the namespace are fixed at the start,
/// because the user may switch kubectl to another cluster during the session.
///
/// Use only on the loop's thread. A handler must not destroy the router.
class KubeRouter {
public:
    struct Handlers {
        /// Called after each change of the list or of the engine's pod, and before onRoute.
        std::function<void(const diagnosis::PodsListed&)> onPods;
        ProgressHandler onProgress;
        /// Ends a search.
        std::function<void(base::Result<Route>)> onRoute;
    };

    /// `source` must have a valid target. `environment` is SessionContext::askpassEnvironment.
    KubeRouter(net::Loop& loop, KubeSource source, std::vector<std::string> environment,
               Handlers handlers);

    void search();
    /// Continues the last search, because its route has no shell or no writable folder.
    void rejectRoute(const base::Phrase& reason);
    /// Makes the next search prefer any other pod to that of the last route. Returns false, and has
    /// no effect, if every other pod would need an approval.
    bool avoidLastPod(bool allowsUpload);
    /// Grants or withdraws the approval for one debug container.
    void setApproved(bool isApproved) { m_settings.allowDebugContainer = isApproved; }
    /// Ends the search and the refreshes.
    void stop();

private:
    void readTarget();
    void listPods();
    void handlePods(base::Result<std::vector<KubePod>> pods);
    void selectContainer();
    bool useRunningContainer(const std::string& avoidedPod);
    bool awaitDebugContainer();
    void addDebugContainer();
    void endSearch(base::Result<Route> route);

    KubeSource m_settings;
    const KubeTarget m_target;
    const Handlers m_handlers;
    std::optional<Kubectl> m_kubectl;
    net::TimerSet m_timer;
    std::optional<PodQuery> m_query;
    /// In order of preference.
    std::vector<KubePod> m_pods;
    diagnosis::PodsListed m_reported;
    bool m_isSearching = false;
    /// Number of routes to each pod.
    std::map<std::string, int> m_attempts;
    /// The configuration of the last route's container, and why others were rejected.
    std::string m_lastConfiguration;
    std::map<std::string, base::Phrase> m_rejected;
    /// The pod of the last request for an approval. Empty if the user has not been asked.
    std::string m_proposedPod;
    /// The pod that was last used for the engine or proposed for a debug container.
    std::string m_lastPod;
    /// A former `m_lastPod` that is no longer running. The next approval request names it.
    std::string m_endedPod;
    /// See avoidLastPod().
    std::string m_avoidedPod;
    /// "POD/CONTAINER" of the debug container that the current search has added.
    std::string m_added;
};

}  // namespace swimscope::session::remote
