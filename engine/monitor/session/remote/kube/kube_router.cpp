#include "engine/monitor/session/remote/kube/kube_router.h"

#include <algorithm>
#include <utility>

#include "engine/common/json/json.h"

namespace swimscope::session::remote {

namespace {

/// The user "nonroot" of distroless images.
constexpr std::int64_t kDebugUser = 65532;
/// As PID 1, sleep would ignore SIGTERM and delay the pod's deletion by its whole grace period.
constexpr const char* kDebugCommand = "trap 'exit 0' TERM; sleep 2147483647 & wait";

/// Returns the settings that determine whether the pod has a shell and a writable folder.
std::string describeConfiguration(const KubePod& pod) {
    std::string text =
        pod.image + (pod.hasReadOnlyRoot ? " ro " : " rw ") + std::to_string(pod.user);
    for (const std::string& folder : pod.folders) {
        text += " " + folder;
    }
    return text;
}

}  // namespace

KubeRouter::KubeRouter(net::Loop& loop, KubeSource source, std::vector<std::string> environment,
                       Handlers handlers)
    : m_settings(std::move(source)),
      m_target(*parseKubeTarget(m_settings.target)),
      m_handlers(std::move(handlers)),
      m_kubectl(std::in_place, loop, std::move(environment)),
      m_timer(loop) {
    m_kubectl->context = m_settings.context;
    m_kubectl->namespaceName = m_target.namespaceName;
    if (m_settings.image.empty()) {
        m_settings.image = kDefaultDebugImage;
    }
}

void KubeRouter::search() {
    m_isSearching = true;
    if (m_query) {
        listPods();
    } else if (!m_kubectl->context.empty()) {
        readTarget();
    } else {
        m_kubectl->run({"config", "current-context"}, [this](const Kubectl::Output& name) {
            // Inside a pod, kubectl works without a context.
            m_kubectl->context = name ? name->substr(0, name->find('\n')) : "";
            readTarget();
        });
    }
}

void KubeRouter::rejectRoute(const base::Phrase& reason) {
    m_rejected[m_lastConfiguration] = reason;
    search();
}

bool KubeRouter::avoidLastPod(bool allowsUpload) {
    const auto isUsable = [&](const KubePod& pod) {
        const bool hasDebugContainer =
            std::ranges::count(pod.debugContainers, DebugContainer::State::Running,
                               &DebugContainer::state) > 0;
        const bool acceptsUpload = allowsUpload && !m_rejected.contains(describeConfiguration(pod));
        const bool canRunEngine = pod.isReady && (hasDebugContainer || acceptsUpload);
        return pod.pod.name != m_lastPod && canRunEngine;
    };
    if (std::ranges::none_of(m_pods, isUsable)) {
        return false;
    }
    m_avoidedPod = m_lastPod;
    return true;
}

void KubeRouter::stop() {
    m_timer.cancel();
    m_kubectl.reset();
}

void KubeRouter::readTarget() {
    const auto handleObject = [this](const Kubectl::Output& json) {
        const auto query = json ? readPodQuery(m_target, *json) : json.error();
        if (!query) {
            endSearch(query.error());
            return;
        }
        m_query = *query;
        m_kubectl->namespaceName = query->namespaceName;
        listPods();
    };
    m_kubectl->run({"get", m_target.kind, m_target.name, "--output=json"}, handleObject);
}

void KubeRouter::listPods() {
    m_timer.cancel();
    const auto handleList = [this](const Kubectl::Output& json) {
        m_timer.after(kPodRefreshInterval, [this] { listPods(); });
        handlePods(json ? readPods(*m_query, *json, std::chrono::system_clock::now())
                        : json.error());
    };
    m_kubectl->run({"get", "pods", m_query->selector, "--output=json"}, handleList);
}

void KubeRouter::handlePods(base::Result<std::vector<KubePod>> pods) {
    diagnosis::PodsListed list{.pods = {}, .enginePod = m_reported.enginePod};
    if (pods) {
        m_pods = *pods;
        std::ranges::transform(m_pods, std::back_inserter(list.pods), &KubePod::pod);
    } else {
        list.pods = m_reported.pods;
        list.error = pods.error().phrase();
    }
    if (m_reported != list) {
        m_reported = list;
        m_handlers.onPods(list);
    }
    if (!m_isSearching) {
        return;
    }
    if (std::ranges::count(list.pods, m_lastPod, &diagnosis::Pod::name) == 0) {
        m_endedPod = m_lastPod;
    }
    std::ranges::stable_sort(m_pods, {}, [this](const KubePod& pod) {
        return std::pair(!pod.isReady, m_attempts[pod.pod.name]);
    });
    if (!pods) {
        endSearch(base::Error{list.error});
    } else if (m_pods.empty()) {
        endSearch(base::Error{base::phrase("{0} has no running pod", m_settings.target)});
    } else {
        selectContainer();
    }
}

/// Prefers a running container outside the avoided pod, then any running container, then a debug
/// container.
void KubeRouter::selectContainer() {
    const std::string avoidedPod = std::exchange(m_avoidedPod, {});
    if (useRunningContainer(avoidedPod)) {
        return;
    }
    if (useRunningContainer({})) {
        return;
    }
    if (!awaitDebugContainer()) {
        addDebugContainer();
    }
}

bool KubeRouter::useRunningContainer(const std::string& avoidedPod) {
    const auto use = [this](const KubePod& pod, const std::string& container, Route route) {
        ++m_attempts[pod.pod.name];
        m_lastPod = pod.pod.name;
        m_reported.enginePod = pod.pod.name;
        m_handlers.onPods(m_reported);
        route.command =
            m_kubectl->formatCommand({"exec", "-i", pod.pod.name, "-c", container, "--"});
        const std::string name = m_query->namespaceName + "/" + pod.pod.name;
        route.pod = m_kubectl->context.empty()
                        ? base::verbatim(name)
                        : base::phrase("{0} (context: {1})", name, m_kubectl->context);
        endSearch(std::move(route));
        return true;
    };
    for (const KubePod& pod : m_pods) {
        // Otherwise, the only debug container would be tried forever after its host has failed.
        const bool hasFailed =
            !pod.isReady && m_pods.front().isReady && m_attempts[pod.pod.name] > 1;
        if (hasFailed || pod.pod.name == avoidedPod) {
            continue;
        }
        for (const DebugContainer& debug : pod.debugContainers) {
            m_lastConfiguration = debug.image;
            if (debug.state == DebugContainer::State::Running &&
                !m_rejected.contains(debug.image)) {
                return use(pod, debug.name, {.isDedicated = true});
            }
        }
    }
    for (const KubePod& pod : m_pods) {
        m_lastConfiguration = describeConfiguration(pod);
        if (pod.pod.name != avoidedPod && pod.isContainerRunning &&
            !m_rejected.contains(m_lastConfiguration)) {
            return use(pod, pod.container,
                       {.folders = pod.folders, .forbiddenFolders = pod.forbiddenFolders});
        }
    }
    return false;
}

bool KubeRouter::awaitDebugContainer() {
    using State = DebugContainer::State;
    const auto fail = [this](const base::Phrase& reason) {
        endSearch(
            base::Error{base::phrase("The debug container cannot run {0} ({1}). Set an image with "
                                     "a shell that the cluster can "
                                     "pull.",
                                     m_settings.image, reason)});
        return true;
    };
    if (const auto rejected = m_rejected.find(m_settings.image); rejected != m_rejected.end()) {
        return fail(rejected->second);
    }
    for (const KubePod& pod : m_pods) {
        for (const DebugContainer& debug : pod.debugContainers) {
            // An admission webhook may have rewritten the image of the added container.
            const bool isAdded = pod.pod.name + "/" + debug.name == m_added;
            const bool isReusable = debug.image == m_settings.image && debug.state != State::Exited;
            const bool isAwaited = debug.state != State::Running && (isAdded || isReusable);
            if (!isAwaited) {
                continue;
            }
            if (debug.state != State::Starting) {
                return fail(base::verbatim(debug.reason));
            }
            m_timer.after(kContainerStartInterval, [this] { listPods(); });
            m_handlers.onProgress(
                base::phrase("Starting the debug container in pod {0}.", pod.pod.name),
                Approval::None);
            return true;
        }
    }
    return false;
}

void KubeRouter::addDebugContainer() {
    const auto proposed = std::ranges::find_if(m_pods, [this](const KubePod& pod) {
        return pod.pod.name == m_proposedPod && pod.isReady == m_pods.front().isReady;
    });
    const KubePod& pod = proposed == m_pods.end() ? m_pods.front() : *proposed;
    const bool isApproved =
        m_settings.allowDebugContainer && (m_proposedPod.empty() || m_proposedPod == pod.pod.name);
    // An approval is valid for one attempt.
    m_settings.allowDebugContainer = false;
    if (!isApproved) {
        m_proposedPod = pod.pod.name;
        m_lastPod = pod.pod.name;
        base::Phrase request = base::phrase(
            "No running container has a shell, a suitable folder and 64 MB of free memory. "
            "Swimscope can add a debug "
            "container ({0}) to pod {1}/{2} in the context {3}, and run swimscope-node "
            "there. The container cannot be removed until the pod is deleted.",
            m_settings.image, m_query->namespaceName, pod.pod.name, m_kubectl->context);
        if (!m_endedPod.empty()) {
            request = base::phrase("Pod {0} has ended. {1}", m_endedPod, request);
        }
        m_handlers.onProgress(request, Approval::DebugContainer);
        return;
    }
    const std::string name =
        std::string(kDebugContainerPrefix) + std::to_string(pod.debugContainers.size() + 1);
    m_endedPod.clear();
    m_added = pod.pod.name + "/" + name;
    m_timer.cancel();
    // The restricted profile passes every Pod Security Standard, but needs a user other than root.
    json::Value context{json::Type::Object};
    context.add("runAsUser",
                json::makeNumber(std::to_string(pod.user > 0 ? pod.user : kDebugUser)));
    json::Value custom{json::Type::Object};
    custom.add("securityContext", std::move(context));
    m_kubectl->run(
        {"debug", pod.pod.name, "--container=" + name, "--image=" + m_settings.image,
         "--image-pull-policy=IfNotPresent", "--profile=restricted", "--custom=/dev/stdin", "--",
         "sh", "-c", kDebugCommand},
        [this](const Kubectl::Output& output) {
            if (output) {
                listPods();
            } else {
                endSearch(output.error());
            }
        },
        json::write(custom));
}

void KubeRouter::endSearch(base::Result<Route> route) {
    m_isSearching = false;
    m_added.clear();
    m_handlers.onRoute(std::move(route));
}

}  // namespace swimscope::session::remote
