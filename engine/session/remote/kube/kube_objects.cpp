#include "engine/session/remote/kube/kube_objects.h"

#include <algorithm>
#include <array>
#include <iomanip>
#include <sstream>

#include <nlohmann/json.hpp>

#include "engine/session/remote/limits.h"
#include "engine/session/settings.h"

namespace swimscope::session::remote {

namespace {

using Json = nlohmann::json;

base::Error invalidKubeOutput() {
    return base::Error{base::phrase("Invalid output of kubectl: expected a Kubernetes object")};
}

/// Returns the value at a JSON pointer, or null, which is also an empty range.
const Json& valueAt(const Json& json, std::string_view path) {
    static const Json kNull;
    const Json::json_pointer pointer{std::string(path)};
    return json.contains(pointer) ? json[pointer] : kNull;
}

std::string textAt(const Json& json, std::string_view path) {
    const Json& value = valueAt(json, path);
    return value.is_string() ? value.get<std::string>() : std::string();
}

/// Returns the element of `list` whose `key` has this value, or null.
const Json& findElement(const Json& list, const std::string& value, const char* key = "/name") {
    static const Json kNull;
    for (const Json& element : list) {
        if (textAt(element, key) == value) {
            return element;
        }
    }
    return kNull;
}

/// Parses an RFC 3339 time in UTC, as the API server writes it.
std::optional<std::chrono::sys_seconds> parseKubeTime(const std::string& text) {
    using namespace std::chrono;
    std::tm time{};
    if (!(std::istringstream(text) >> std::get_time(&time, "%Y-%m-%dT%H:%M:%S"))) {
        return std::nullopt;
    }
    return sys_days(year(time.tm_year + 1900) / (time.tm_mon + 1) / time.tm_mday) +
           hours(time.tm_hour) + minutes(time.tm_min) + seconds(time.tm_sec);
}

bool hasGossipName(const Json& port) {
    const std::string name = textAt(port, "/name");
    return std::ranges::any_of(std::array{"memberlist", "gossip", "serflan", "mesh"},
                               [&name](const char* word) { return name.find(word) != name.npos; });
}

/// Returns the object's selector in the syntax of `kubectl get -l`.
std::string formatSelector(const KubeTarget& target, const Json& selector) {
    std::string text;
    const Json& labels = target.kind == "service" ? selector : valueAt(selector, "/matchLabels");
    for (const auto& label : labels.items()) {
        text += "," + label.key() + "=" + label.value().get<std::string>();
    }
    for (const Json& expression : valueAt(selector, "/matchExpressions")) {
        const std::string operation = textAt(expression, "/operator");
        text += (operation == "DoesNotExist" ? ",!" : ",") + textAt(expression, "/key");
        std::string values;
        for (const Json& value : valueAt(expression, "/values")) {
            values += "," + value.get<std::string>();
        }
        if (!values.empty()) {
            text += (operation == "In" ? " in (" : " notin (") + values.substr(1) + ")";
        }
    }
    return text.erase(0, 1);
}

/// Returns the container that has the gossip port, and the number of that port.
std::pair<const Json&, std::uint16_t> findGossipPort(const PodQuery& query,
                                                     const Json& containers) {
    const auto matches = [&query](const Json& port) {
        if (!query.portName.empty()) {
            return textAt(port, "/name") == query.portName;
        }
        return query.port != 0 ? port.at("containerPort") == query.port : hasGossipName(port);
    };
    for (const Json& container : containers) {
        for (const Json& port : valueAt(container, "/ports")) {
            if (matches(port)) {
                return {container, port.at("containerPort").get<std::uint16_t>()};
            }
        }
    }
    return {containers.at(0), query.port != 0 ? query.port : kDefaultPort};
}

std::vector<std::string> listVolumeFolders(const Json& item, const Json& container) {
    std::vector<std::string> folders;
    for (const char* type : {"emptyDir", "persistentVolumeClaim"}) {
        for (const Json& mount : valueAt(container, "/volumeMounts")) {
            const Json& volume =
                findElement(valueAt(item, "/spec/volumes"), textAt(mount, "/name"));
            // The kubelet evicts a pod that exceeds a size limit.
            if (volume.contains(type) && !volume[type].contains("sizeLimit")) {
                folders.push_back(textAt(mount, "/mountPath"));
            }
        }
    }
    return folders;
}

std::vector<DebugContainer> listDebugContainers(const Json& item) {
    std::vector<DebugContainer> containers;
    for (const Json& spec : valueAt(item, "/spec/ephemeralContainers")) {
        DebugContainer container{textAt(spec, "/name"), textAt(spec, "/image")};
        const Json& state = valueAt(
            findElement(valueAt(item, "/status/ephemeralContainerStatuses"), container.name),
            "/state");
        const std::string details = state.contains("terminated") ? "/terminated" : "/waiting";
        const std::string reason = textAt(state, details + "/reason");
        container.reason = base::truncateText(reason + ": " + textAt(state, details + "/message"),
                                              kErrorTailBytes);
        if (state.contains("running")) {
            container.state = DebugContainer::State::Running;
        } else if (state.contains("terminated")) {
            container.state = DebugContainer::State::Exited;
        } else if (!reason.empty() && reason != "ContainerCreating" &&
                   reason != "PodInitializing") {
            container.state = DebugContainer::State::Failed;
        }
        if (container.name.starts_with(kDebugContainerPrefix)) {
            containers.push_back(std::move(container));
        }
    }
    return containers;
}

std::optional<KubePod> readPod(const PodQuery& query, const Json& item,
                               std::chrono::sys_seconds now) {
    const auto ip = base::IpAddress::parse(textAt(item, "/status/podIP"));
    const std::string name = textAt(item, "/metadata/name");
    if (!ip || !isKubeName(name) || textAt(item, "/status/phase") != "Running" ||
        !textAt(item, "/metadata/deletionTimestamp").empty()) {
        return std::nullopt;
    }
    const auto [container, port] = findGossipPort(query, valueAt(item, "/spec/containers"));
    KubePod pod;
    pod.container = textAt(container, "/name");
    const Json& status = findElement(valueAt(item, "/status/containerStatuses"), pod.container);
    const auto runningSince = parseKubeTime(textAt(status, "/state/running/startedAt"));
    // A container in a crash loop never runs for long, so the age of its pod counts.
    const auto start = runningSince && valueAt(status, "/restartCount") == 0
                           ? runningSince
                           : parseKubeTime(textAt(item, "/status/startTime"));
    pod.pod = {name, {*ip, port}, /*isExpected=*/now - start.value_or(now) >= kPodJoinTime};
    pod.isReady = textAt(findElement(valueAt(item, "/status/conditions"), "Ready", "/type"),
                         "/status") == "True";
    pod.image = textAt(container, "/image");
    pod.isContainerRunning = runningSince.has_value();
    pod.hasReadOnlyRoot = valueAt(container, "/securityContext/readOnlyRootFilesystem") == true;
    for (const Json* owner : {&item.at("spec"), &container}) {
        pod.user = owner->value(Json::json_pointer("/securityContext/runAsUser"), pod.user);
    }
    pod.folders = listVolumeFolders(item, container);
    pod.debugContainers = listDebugContainers(item);
    return pod;
}

}  // namespace

base::Result<PodQuery> readPodQuery(const KubeTarget& target, const std::string& json) try {
    const Json object = Json::parse(json);
    PodQuery query{textAt(object, "/metadata/namespace"),
                   "--field-selector=metadata.name=" + target.name, target.port};
    if (target.kind != "pod") {
        const std::string selector = formatSelector(target, valueAt(object, "/spec/selector"));
        if (selector.empty()) {
            return base::Error{
                base::phrase("{0}/{1} has no pod selector", target.kind, target.name)};
        }
        query.selector = "--selector=" + selector;
    }
    for (const Json& port : valueAt(object, "/spec/ports")) {
        if (target.port != 0 ? port.at("port") == target.port : hasGossipName(port)) {
            query.portName = textAt(port, "/targetPort");
            query.port = query.portName.empty() ? port.at("targetPort").get<std::uint16_t>() : 0;
            break;
        }
    }
    return query;
} catch (const Json::exception&) {
    return invalidKubeOutput();
}

base::Result<std::vector<KubePod>> readPods(const PodQuery& query, const std::string& json,
                                            base::WallTime now) try {
    const Json list = Json::parse(json);
    std::vector<KubePod> pods;
    for (const Json& item : list.at("items")) {
        if (auto pod = readPod(query, item, std::chrono::floor<std::chrono::seconds>(now))) {
            pods.push_back(*std::move(pod));
        }
    }
    return pods;
} catch (const Json::exception&) {
    return invalidKubeOutput();
}

}  // namespace swimscope::session::remote
