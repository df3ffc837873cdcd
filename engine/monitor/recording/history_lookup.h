#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "engine/monitor/diagnosis/input/input.h"
#include "engine/monitor/poller/member_view.h"
#include "engine/monitor/recording/cluster_nodes.h"
#include "engine/monitor/recording/recording_settings.h"

/// The rule by which every session finds the history that it restores and continues.
///
/// - The *candidates* are RecordingSettings::file, or else the databases in the folder that have
///   the same label and `via` command. A session with a profile ignores those of other profiles.
/// - A candidate is *known* if its last session had the same seeds. One common seed is not enough,
///   because that session may have observed two clusters. Loopback seeds do not count, because a
///   port forward can lead to any cluster.
/// - The first member list must pass the identity check of cluster_nodes.h. If the history is
///   known, names suffice, because containers get new addresses.
///
/// The functions that take settings block on I/O.
namespace swimscope::recording {

/// Applies the start or the end of the local node to `localName`. Ignores other inputs.
void updateLocalName(std::string& localName, const diagnosis::Input& input);
/// Returns true if `view` was polled with a key that the session requires, and was encrypted.
bool provesEncryption(const poller::MemberView& view);

/// Returns the path of the most recent known candidate, or an empty string. It may belong to
/// another cluster than the one to which the seeds lead now.
std::string findKnownHistory(const RecordingSettings& settings);
/// Returns true if the last session at one of the seeds has required encryption, whichever cluster
/// that session has recorded.
bool doSeedsRequireEncryption(const RecordingSettings& settings);

/// A cluster that a session can offer if its seeds do not respond.
struct SavedCluster {
    /// The nodes that had not left.
    std::vector<std::string> nodeNames;
    base::WallTime observedUntil;
    /// The seeds that make the history known. If it has none, the addresses of a few nodes.
    std::vector<std::string> seeds;
};
/// Returns the cluster of the only candidate that has one of the seeds, as a node's address or as a
/// seed of its last session. Returns nullopt if a history is known, because the session then polls
/// its nodes anyway. `defaultPort` completes the seeds.
std::optional<SavedCluster> findClusterOfSeeds(const RecordingSettings& settings,
                                               std::uint16_t defaultPort);

struct FoundHistory {
    /// Empty if no candidate passes the identity check.
    std::string path;
    ClusterNodes nodes;
};
/// Returns the candidate that passes the identity check with the most nodes.
FoundHistory findHistory(const RecordingSettings& settings, const IdentifyingNodes& list);
/// Returns a path in the folder for a cluster without a history. If `list` is empty, the path
/// depends on `now`, so that no later session continues the file.
std::string makeHistoryPath(const RecordingSettings& settings, const IdentifyingNodes& list,
                            base::WallTime now = {});

}  // namespace swimscope::recording
