#pragma once

#include "engine/session/command.h"
#include "engine/session/live/local_node.h"

/// Changes of the gossip keys. The local node owns the keyring, and passes it on to the settings
/// and the poller. Without a node, these functions change those two directly. Engine thread only.
namespace swimscope::session {

/// Applies `command` while there is no local node. Fails without a change if the keyring refuses
/// it.
base::Status changeStoredKeys(const KeysCommand& command, LiveSettings& settings,
                              ClusterMonitor& monitor);

/// Adds a valid key unless it is installed, and optionally makes it the primary key. `node` may be
/// null.
void installKey(base::Instant now, const base::Bytes& key, bool isPrimary, LiveSettings& settings,
                ClusterMonitor& monitor, LocalNode* node);

}  // namespace swimscope::session
