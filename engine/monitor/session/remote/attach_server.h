#pragma once

#include <functional>
#include <map>
#include <memory>
#include <string>

#include "engine/monitor/session/remote/entry_feed.h"

namespace swimscope::session::remote {

/// Serves the history and the live entries of a service's clusters on a Unix socket. Clients cannot
/// submit commands and receive no message payloads. Use only on the loop's thread, which must
/// ignore or block SIGPIPE.
class AttachServer {
public:
    struct Cluster {
        /// The SessionContext::entrySink of the cluster's session.
        std::shared_ptr<EntryFeed> feed;
        /// Path of the cluster's recording, or empty.
        std::string database;
    };

    /// Returns the running clusters, indexed by name.
    using ClusterLister = std::function<std::map<std::string, Cluster>()>;

    /// Creates the socket with mode 0660. Fails if another process listens on `path`.
    static base::Result<std::unique_ptr<AttachServer>> listen(net::Loop& loop,
                                                              const std::string& path,
                                                              ClusterLister listClusters);
    /// Deletes the socket. Blocks until running exports have finished.
    ~AttachServer();

private:
    struct Impl;
    explicit AttachServer(std::shared_ptr<Impl> impl) : m_impl(std::move(impl)) {}
    std::shared_ptr<Impl> m_impl;
};

}  // namespace swimscope::session::remote
