#pragma once

#include <string>
#include <vector>

#include "engine/base/result.h"
#include "engine/recording/store/store_writer.h"
#include "engine/recording/summary.h"

/// The folder that contains one history database per cluster. All functions block on I/O.
namespace swimscope::recording {

struct ClusterIdentity {
    /// ID of the saved profile, or empty.
    std::string profileId;
    std::string label;
    std::vector<std::string> nodeNames;
};

struct StoredHistory {
    std::string path;
    RecordingInfo info;
};

/// Returns "$XDG_STATE_HOME/swimscope/history", with the XDG default if the variable is not set.
std::string defaultHistoryFolder();
/// Returns the path of the cluster's database, which may not exist yet. A cluster is identified by
/// its profile, or else by its label and overlapping node names. A quarter of the smaller set of
/// names must match. Creates `folder` with mode 0700.
base::Result<std::string> locateHistory(const std::string& folder, const ClusterIdentity& cluster);
/// Returns the readable databases in `folder`, most recent first.
std::vector<StoredHistory> listHistories(const std::string& folder);
/// Deletes a database. Fails while it has a writer.
base::Status deleteHistory(const std::string& path);
/// Deletes the databases that have no writer and no data within the retention period.
void deleteExpiredHistories(const std::string& folder, WallTime now, const Retention& retention);

}  // namespace swimscope::recording
