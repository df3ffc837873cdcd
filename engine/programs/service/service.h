#pragma once

#include <map>
#include <memory>
#include <string>

#include "engine/monitor/session/remote/attach_server.h"
#include "engine/programs/service/cluster_runner.h"
#include "engine/programs/service/http_server.h"
#include "engine/programs/service/metrics.h"

namespace swimscope::service {

/// Monitors the clusters of a configuration file and serves their metrics over HTTP. Use the
/// service only on the thread of its loop, which must outlive it. The destructor stops all
/// sessions.
class Service {
public:
    Service(net::Loop& loop, std::string configPath, LogHandler log);

    /// Applies the first configuration. Fails only if the HTTP address or the socket cannot be
    /// bound. A session that cannot start is retried.
    base::Status start(const Config& config) { return apply(config); }
    /// Loads the configuration file again and restarts the sessions whose settings or keys have
    /// changed. After an error, the previous configuration stays in effect.
    void reload();

private:
    base::Status applyConfigFile();
    base::Status apply(const Config& config);
    base::Result<std::unique_ptr<session::remote::AttachServer>> openSocket(
        const std::string& path);
    void updateClusters(const std::vector<ClusterConfig>& clusters);
    HttpResponse handleRequest(const std::string& path) const;
    std::vector<ClusterState> clusterStates() const;

    net::Loop& m_loop;
    const std::string m_configPath;
    const LogHandler m_log;
    ServiceState m_state;
    /// The configured address, which may have port 0. Empty before start().
    base::Endpoint m_listen;
    std::map<std::string, std::shared_ptr<ClusterRunner>> m_clusters;
    HttpServer m_http;
    /// Path of the socket for attached sessions. Empty, with a null server, if it is disabled.
    std::string m_socket;
    std::unique_ptr<session::remote::AttachServer> m_attach;
};

}  // namespace swimscope::service
