#pragma once

#include <variant>

#include "engine/monitor/session/command.h"
#include "engine/monitor/session/live/join/join_planner.h"

/// Plans the edits of the local node. An edit changes the settings, and a running node follows
/// them. The checks are therefore the same with and without a node. All functions are pure.
namespace swimscope::session {

using MetadataEdit = std::variant<SetMetaCommand, SetTagsCommand>;

/// Returns the settings after `edit`. Fails if the metadata is invalid, or if the plan gains a risk
/// and the edit is not confirmed. The consent to a risk of the metadata ends with that risk.
/// `facts.view` is null if no cluster has responded yet. The next plan then asks about the risks.
base::Result<LiveSettings> planMetadataEdit(const SessionConfig& config, const JoinFacts& facts,
                                            const MetadataEdit& edit);

/// Returns the keys after `command`, primary first. Fails if the keyring refuses the change, or if
/// a first key would isolate the local node (protocol.md 3.4). `hasCluster` is true if a cluster
/// has accepted the current keys.
base::Result<std::vector<base::Bytes>> planKeyEdit(const LiveSettings& settings,
                                                   const KeysCommand& command, bool hasCluster);

}  // namespace swimscope::session
