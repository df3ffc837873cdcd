#pragma once

#include <map>
#include <memory>
#include <string>

#include "engine/session/remote/entry_feed.h"

namespace swimscope::session::remote {

/// Serves the history and the live entries of a service's clusters on a Unix socket. Clients cannot
/// submit commands and receive no message payloads. Use only on the loop's thread, which must
/// ignore or block SIGPIPE.
class AttachServer {
public:
    struct Cluster {
        /// The LiveSettings::entrySink of the cluster's session.
        std::shared_ptr<EntryFeed> feed;
        /// Path of the cluster's recording, or empty.
        std::string database;
    };

    /// Creates the socket with mode 0660. Fails if another process listens on `path`.
    static base::Result<std::unique_ptr<AttachServer>> listen(net::Loop& loop,
                                                              const std::string& path);
    /// Deletes the socket. Blocks until running exports have finished.
    ~AttachServer();

    /// Replaces the clusters, which are indexed by name. Disconnects the clients of a removed feed.
    void setClusters(std::map<std::string, Cluster> clusters);

private:
    struct Impl;
    explicit AttachServer(std::shared_ptr<Impl> impl) : m_impl(std::move(impl)) {}
    std::shared_ptr<Impl> m_impl;
};

}  // namespace swimscope::session::remote
