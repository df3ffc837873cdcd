#include "engine/programs/service/service.h"

#include <algorithm>
#include <utility>

#include "engine/programs/service/resource_check.h"

namespace swimscope::service {

namespace {

HttpResponse reportReadiness(const std::vector<ClusterState>& clusters) {
    HttpResponse response;
    for (const ClusterState& cluster : clusters) {
        const char* problem = cluster.isSessionRunning ? "not connected" : "session failed";
        response.body += cluster.name + ": " + (cluster.isUp() ? "connected" : problem) + "\n";
    }
    if (!std::ranges::all_of(clusters, &ClusterState::isUp)) {
        response.status = "503 Service Unavailable";
    }
    return response;
}

}  // namespace

Service::Service(net::Loop& loop, std::string configPath, LogHandler log)
    : m_loop(loop),
      m_configPath(std::move(configPath)),
      m_log(std::move(log)),
      m_http(loop, [this](const std::string& path) { return handleRequest(path); }) {}

void Service::reload() {
    const base::Status applied = applyConfigFile();
    m_state.isLastReloadSuccessful = static_cast<bool>(applied);
    if (applied) {
        m_log(logging::Level::Info, "Configuration reloaded");
    } else {
        m_log(logging::Level::Error,
              "Cannot reload, keeping the previous configuration: " + applied.error().text);
    }
}

base::Status Service::applyConfigFile() {
    const auto config = loadConfig(m_configPath);
    if (!config) {
        return config.error();
    }
    // `systemctl reload` returns the result of `serve --check`, so the same files must fail here.
    if (const auto checked = checkResources(*config); !checked) {
        return checked.error();
    }
    return apply(*config);
}

base::Status Service::apply(const Config& config) {
    // The steps that can fail come first, so that a failure changes nothing.
    auto attach = openSocket(config.socket == m_socket ? std::string() : config.socket);
    if (!attach) {
        return attach.error();
    }
    if (config.listen != m_listen) {
        if (base::Status listening = m_http.listen(config.listen); !listening) {
            return listening;
        }
        m_listen = config.listen;
        m_log(logging::Level::Info, "Serving http://" + m_http.address().toString() + "/metrics");
    }
    if (config.socket != m_socket) {
        m_socket = config.socket;
        m_attach = *std::move(attach);
    }
    updateClusters(config.clusters);
    m_state.configTime = std::chrono::system_clock::now();
    return {};
}

/// Returns null for an empty path.
base::Result<std::unique_ptr<session::remote::AttachServer>> Service::openSocket(
    const std::string& path) {
    using session::remote::AttachServer;
    if (path.empty()) {
        return std::unique_ptr<AttachServer>();
    }
    return AttachServer::listen(m_loop, path, [this] {
        std::map<std::string, AttachServer::Cluster> running;
        for (const auto& [name, runner] : m_clusters) {
            if (runner->feed()) {
                running[name] = {runner->feed(), runner->config().databasePath()};
            }
        }
        return running;
    });
}

void Service::updateClusters(const std::vector<ClusterConfig>& clusters) {
    // Old sessions stop first, because new sessions may need their ports and databases.
    std::erase_if(m_clusters, [&clusters](const auto& entry) {
        return std::ranges::find(clusters, entry.second->config()) == clusters.end();
    });
    for (const ClusterConfig& cluster : clusters) {
        if (std::shared_ptr<ClusterRunner>& runner = m_clusters[cluster.name]; !runner) {
            runner = std::make_shared<ClusterRunner>(m_loop, cluster, m_log);
            runner->startSession();
        }
    }
}

HttpResponse Service::handleRequest(const std::string& path) const {
    if (path == "/metrics") {
        return {.body = formatMetrics(m_state, clusterStates()),
                .contentType = kMetricsContentType};
    }
    if (path == "/-/healthy") {
        return {.body = "The service is running.\n"};
    }
    if (path == "/-/ready") {
        return reportReadiness(clusterStates());
    }
    return {"404 Not Found", "Invalid path: expected /metrics, /-/healthy or /-/ready\n"};
}

std::vector<ClusterState> Service::clusterStates() const {
    std::vector<ClusterState> states;
    states.reserve(m_clusters.size());
    for (const auto& [name, runner] : m_clusters) {
        states.push_back(runner->state());
    }
    return states;
}

}  // namespace swimscope::service
