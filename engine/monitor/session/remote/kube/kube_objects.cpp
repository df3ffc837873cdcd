#include "engine/monitor/session/remote/kube/kube_objects.h"

#include <algorithm>
#include <array>
#include <iomanip>
#include <sstream>
#include <utility>

#include "engine/common/json/json.h"
#include "engine/monitor/session/remote/limits.h"
#include "engine/monitor/session/settings/settings.h"

namespace swimscope::session::remote {

namespace {

base::Error invalidKubeOutput() {
    return base::Error{base::phrase("Invalid output of kubectl: expected a Kubernetes object")};
}

/// Returns a null value if `text` is malformed.
json::Value parseKubeObject(const std::string& text) {
    return json::parse(text, kMaxKubeObjectDepth).value_or(json::Value{});
}

std::string textAt(const json::Value& object, std::string_view path) {
    const json::Value& value = object.at(path);
    return value.type == json::Type::String ? value.text : std::string();
}

/// Returns 0 unless the value is a port number.
std::uint16_t portAt(const json::Value& object, std::string_view path) {
    const std::int64_t port = object.at(path).toInteger().value_or(0);
    return std::in_range<std::uint16_t>(port) ? static_cast<std::uint16_t>(port) : 0;
}

bool hasMember(const json::Value& object, std::string_view path) {
    return object.at(path).type != json::Type::Null;
}

/// Returns the element of `list` whose `key` has this value, or null.
const json::Value& findElement(const json::Value& list, const std::string& value,
                               const char* key = "name") {
    static const json::Value kNull;
    for (const json::Value& element : list.children) {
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

bool hasGossipName(const json::Value& port) {
    const std::string name = textAt(port, "name");
    return std::ranges::any_of(std::array{"memberlist", "gossip", "serflan", "mesh"},
                               [&name](const char* word) { return name.find(word) != name.npos; });
}

/// Returns the object's selector in the syntax of `kubectl get -l`, or "" if it has no valid one.
std::string formatSelector(const KubeTarget& target, const json::Value& selector) {
    std::string text;
    const json::Value& labels = target.kind == "service" ? selector : selector.at("matchLabels");
    for (const json::Value& label : labels.children) {
        if (label.type != json::Type::String) {
            return {};
        }
        text += "," + label.key + "=" + label.text;
    }
    for (const json::Value& expression : selector.at("matchExpressions").children) {
        const std::string operation = textAt(expression, "operator");
        text += (operation == "DoesNotExist" ? ",!" : ",") + textAt(expression, "key");
        std::string values;
        for (const json::Value& value : expression.at("values").children) {
            values += "," + value.text;
        }
        if (!values.empty()) {
            text += (operation == "In" ? " in (" : " notin (") + values.substr(1) + ")";
        }
    }
    return text.erase(0, 1);
}

/// Returns the container that has the gossip port, and the number of that port. `containers` must
/// not be empty.
std::pair<const json::Value&, std::uint16_t> findGossipPort(const PodQuery& query,
                                                            const json::Value& containers) {
    const auto matches = [&query](const json::Value& port) {
        if (!query.portName.empty()) {
            return textAt(port, "name") == query.portName;
        }
        return query.port != 0 ? portAt(port, "containerPort") == query.port : hasGossipName(port);
    };
    for (const json::Value& container : containers.children) {
        for (const json::Value& port : container.at("ports").children) {
            if (matches(port) && portAt(port, "containerPort") != 0) {
                return {container, portAt(port, "containerPort")};
            }
        }
    }
    return {containers.children.front(), query.port != 0 ? query.port : kDefaultPort};
}

/// Returns true for an unlimited emptyDir on disk. The kubelet evicts a pod that exceeds a size
/// limit, a file in memory counts toward the application's limit, and other volumes outlive the
/// pod.
bool isScratchVolume(const json::Value& volume) {
    return hasMember(volume, "emptyDir") && !hasMember(volume.at("emptyDir"), "sizeLimit") &&
           textAt(volume, "emptyDir/medium").empty();
}

std::vector<DebugContainer> listDebugContainers(const json::Value& item) {
    std::vector<DebugContainer> containers;
    for (const json::Value& spec : item.at("spec/ephemeralContainers").children) {
        DebugContainer container{textAt(spec, "name"), textAt(spec, "image")};
        const json::Value& state =
            findElement(item.at("status/ephemeralContainerStatuses"), container.name).at("state");
        const std::string details = hasMember(state, "terminated") ? "terminated" : "waiting";
        const std::string reason = textAt(state, details + "/reason");
        container.reason = base::truncateText(reason + ": " + textAt(state, details + "/message"),
                                              kErrorTailBytes);
        if (hasMember(state, "running")) {
            container.state = DebugContainer::State::Running;
        } else if (hasMember(state, "terminated")) {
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

/// Returns the address of a running pod that is not being deleted.
std::optional<base::IpAddress> findRunningPodIp(const json::Value& item) {
    if (!isKubeName(textAt(item, "metadata/name")) || textAt(item, "status/phase") != "Running" ||
        !textAt(item, "metadata/deletionTimestamp").empty()) {
        return std::nullopt;
    }
    return base::IpAddress::parse(textAt(item, "status/podIP"));
}

KubePod readPod(const PodQuery& query, const json::Value& item, const base::IpAddress& ip,
                std::chrono::sys_seconds now) {
    const auto [container, port] = findGossipPort(query, item.at("spec/containers"));
    KubePod pod;
    pod.container = textAt(container, "name");
    const json::Value& status = findElement(item.at("status/containerStatuses"), pod.container);
    const auto runningSince = parseKubeTime(textAt(status, "state/running/startedAt"));
    // A container in a crash loop never runs for long, so the age of its pod counts.
    const auto start = runningSince && status.at("restartCount").toInteger() == 0
                           ? runningSince
                           : parseKubeTime(textAt(item, "status/startTime"));
    pod.pod = {textAt(item, "metadata/name"),
               {ip, port},
               /*isExpected=*/now - start.value_or(now) >= kPodJoinTime};
    pod.isReady =
        textAt(findElement(item.at("status/conditions"), "Ready", "type"), "status") == "True";
    pod.image = textAt(container, "image");
    pod.isContainerRunning = runningSince.has_value();
    pod.hasReadOnlyRoot = container.at("securityContext/readOnlyRootFilesystem").text == "true";
    for (const json::Value* owner : {&item.at("spec"), &container}) {
        pod.user = owner->at("securityContext/runAsUser").toInteger().value_or(pod.user);
    }
    for (const json::Value& mount : container.at("volumeMounts").children) {
        const json::Value& volume = findElement(item.at("spec/volumes"), textAt(mount, "name"));
        if (isScratchVolume(volume)) {
            pod.folders.push_back(textAt(mount, "mountPath"));
        } else {
            pod.forbiddenFolders.push_back(textAt(mount, "mountPath"));
        }
    }
    pod.debugContainers = listDebugContainers(item);
    return pod;
}

}  // namespace

base::Result<PodQuery> readPodQuery(const KubeTarget& target, const std::string& json) {
    const json::Value object = parseKubeObject(json);
    if (object.type != json::Type::Object) {
        return invalidKubeOutput();
    }
    PodQuery query{textAt(object, "metadata/namespace"),
                   "--field-selector=metadata.name=" + target.name, target.port};
    if (target.kind != "pod") {
        const std::string selector = formatSelector(target, object.at("spec/selector"));
        if (selector.empty()) {
            return base::Error{
                base::phrase("{0}/{1} has no pod selector", target.kind, target.name)};
        }
        query.selector = "--selector=" + selector;
    }
    for (const json::Value& port : object.at("spec/ports").children) {
        if (target.port != 0 ? portAt(port, "port") == target.port : hasGossipName(port)) {
            query.portName = textAt(port, "targetPort");
            query.port = portAt(port, "targetPort");
            break;
        }
    }
    return query;
}

base::Result<std::vector<KubePod>> readPods(const PodQuery& query, const std::string& json,
                                            base::WallTime now) {
    const json::Value list = parseKubeObject(json);
    if (!hasMember(list, "items")) {
        return invalidKubeOutput();
    }
    std::vector<KubePod> pods;
    for (const json::Value& item : list.at("items").children) {
        if (const auto ip = findRunningPodIp(item)) {
            if (item.at("spec/containers").children.empty()) {
                return invalidKubeOutput();
            }
            pods.push_back(
                readPod(query, item, *ip, std::chrono::floor<std::chrono::seconds>(now)));
        }
    }
    return pods;
}

}  // namespace swimscope::session::remote
