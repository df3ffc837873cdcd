#pragma once

#include <cstdint>
#include <filesystem>
#include <string>
#include <system_error>

#include "engine/common/base/output_file.h"
#include "engine/common/base/result.h"
#include "engine/common/platform/file.h"

/// The files that belong to a database, and the errors in accessing them.
namespace swimscope::recording::storage {

base::Error makeReadError(const std::string& path, std::error_code error);
using base::makeWriteError;
base::Error makeNotRecordingError(const std::string& path);
base::Error makeNewerVersionError(const std::string& path);
base::Error makeOlderVersionError(const std::string& path);
base::Error makeDamagedError(const std::string& path);
base::Error makeCanceledError();
base::Error makeLockedError(const std::string& path);
/// Replaces makeLockedError() for a history whose file the user has not named.
base::Error makeSharedHistoryError();

/// Acquires the lock that permits writing, replacing or deleting the database at `path`.
base::Status lockDatabase(platform::FileLock& lock, const std::string& path);
/// Returns true if the database file is complete without a write-ahead log or a journal.
bool isCheckpointed(const std::string& path);

/// Changes with each write to a database or its write-ahead log.
struct FileStamp {
    /// The latest time of both files.
    std::filesystem::file_time_type modified{};
    std::uintmax_t size = 0;
    std::uintmax_t logSize = 0;

    bool operator==(const FileStamp&) const = default;
};
/// Opens no file. An empty log counts as none, because a reader creates one.
FileStamp stampDatabase(const std::string& path);

/// Deletes the files that SQLite keeps next to a database. Ignores errors.
void deleteJournals(const std::string& path);

/// Returns an unused path in the same folder for data that is removed from the database at `path`.
std::string makeSetAsidePath(const std::string& path);

}  // namespace swimscope::recording::storage
