#pragma once

#include <optional>
#include <string>
#include <vector>

#include "engine/common/base/address.h"
#include "engine/common/base/result.h"
#include "engine/monitor/recording/recording_settings.h"
#include "engine/monitor/recording/store/stored_connection.h"
#include "engine/monitor/recording/summary.h"

/// The folder that contains one history database per cluster. All functions block on I/O.
namespace swimscope::recording {

inline constexpr const char* kHistoryExtension = ".swimscope";

struct StoredHistory {
    std::string path;
    RecordingInfo info;
    /// Empty if they are unreadable.
    StoredConnection connection{};
    std::vector<base::Endpoint> nodeAddresses{};
};

/// Returns "$XDG_STATE_HOME/swimscope/history", with the XDG default if the variable is not set.
std::string defaultHistoryFolder();
/// Creates `folder` with mode 0700 if it is missing.
base::Status createHistoryFolder(const std::string& folder);
/// Returns true if `path` is a regular file with the extension of a recording. Other files may
/// belong to another program and must never be moved.
bool canSetAside(const std::string& path);
/// Renames a database and its write-ahead log, and returns the new path. Fails while the database
/// has a writer.
base::Result<std::string> setHistoryAside(const std::string& path);
/// Returns nullopt if the file is not a readable database.
std::optional<StoredHistory> describeHistory(const std::string& path);
/// Returns the readable databases in `folder` whose name starts with `prefix`, most recent first.
/// It opens one at a time, and only those that have changed since an earlier call. Thread-safe.
std::vector<StoredHistory> listHistories(const std::string& folder, const std::string& prefix = {});
/// Deletes a database. Fails while it has a writer.
base::Status deleteHistory(const std::string& path);
/// Deletes the databases that have no writer and no data within the retention period. `now`
/// must come from StoreWriter::confirmedTime().
void deleteExpiredHistories(const std::string& folder, base::WallTime now,
                            const Retention& retention);

}  // namespace swimscope::recording
