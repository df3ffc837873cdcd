#pragma once

#include <chrono>
#include <cstdint>
#include <string>
#include <vector>

#include "engine/common/base/phrase.h"

namespace swimscope::recording {

/// Limits on a database. The oldest segments are deleted first. Zero disables a limit.
struct Retention {
    std::chrono::seconds maxAge = std::chrono::days(7);
    std::uint64_t maxBytes = 500'000'000;

    bool operator==(const Retention&) const = default;
};

/// Where and how a session is recorded. Without `file` and `folder`, the recording stays in memory.
struct RecordingSettings {
    /// Database to create or continue. It takes precedence over `folder`.
    std::string file{};
    /// Folder with one database per cluster; see findHistory(). It is created when it is missing,
    /// also if `file` is set.
    std::string folder{};
    /// ID of the saved profile, or empty.
    std::string profileId{};
    std::string label{};
    /// The command that reaches the cluster. Only its hash is stored, as part of the file name.
    std::string via{};
    std::vector<std::string> seeds{};
    std::string clusterName{};
    Retention retention{};
    /// Stores the payloads of messages and user events instead of only their size.
    bool includePayloads = false;
    /// If the clock is at most this far behind the end of the database, entries get the time of
    /// that end. SessionWriter describes the effect of a larger difference.
    std::chrono::seconds clockTolerance{15};
    /// True if the database is a copy from a service that still observes the cluster. The entries
    /// that arrived during the transfer are then added to it.
    bool isLiveCopy = false;

    bool operator==(const RecordingSettings&) const = default;
};

/// The current destination of a session's recording.
struct RecordingState {
    /// The argument for StoreReader::open(). Empty until the first commit. It changes when the
    /// cluster is identified, after a storage error and after a change of settings. Until the
    /// cluster is identified, it is the result of findKnownHistory() if there is one.
    std::string location{};
    /// Increases with each database that the session opens. It distinguishes a cleared database
    /// from the previous one at the same location.
    std::uint32_t generation = 0;
    /// False if the session is recorded in memory.
    bool isPersistent = false;
    std::uint64_t sizeBytes = 0;
    /// Why the recording is in memory although the settings name a file or folder. Otherwise empty.
    base::Phrase error{};
    /// True if `error` only states that another session saves the history of this cluster.
    bool isSavedElsewhere = false;
    /// Increases with each commit that contains a change of a node.
    std::uint32_t changeCommits = 0;

    bool operator==(const RecordingState&) const = default;
};

}  // namespace swimscope::recording
