#pragma once

#include "engine/monitor/session/command.h"
#include "engine/monitor/session/live/join/local_node.h"

namespace swimscope::session {

/// Changes the gossip keys and their verification in the settings, the poller and, if it exists,
/// the local node. For the engine thread only.
struct KeyChanger {
    CurrentSettings& settings;
    ClusterMonitor& monitor;
    LocalNode* node;

    /// Fails without a change if planKeyEdit() fails.
    base::Status changeKeys(base::Instant now, const KeysCommand& command, bool hasCluster) const;
    void setVerification(base::Instant now, const SetVerificationCommand& command) const;
    /// Adds a valid key unless it is installed, and optionally makes it the primary key.
    void installKey(base::Instant now, const base::Bytes& key, bool isPrimary) const;

private:
    /// Passes the settings to the poller, and the equivalent `command` to the node.
    void propagate(base::Instant now, swim::Command command) const;
};

}  // namespace swimscope::session
