#include "engine/monitor/recording/store/files.h"

#include <algorithm>
#include <array>
#include <filesystem>

namespace swimscope::recording::storage {

namespace {

/// Resolves symbolic links, as SQLite does before it appends a suffix.
std::string makeSiblingPath(const std::string& path, const char* suffix) {
    std::error_code error;
    const std::string resolved = std::filesystem::weakly_canonical(path, error).string();
    return (error ? path : resolved) + suffix;
}

}  // namespace

base::Error makeReadError(const std::string& path, std::error_code error) {
    return {base::phrase("Cannot read {0}: {1}", path, error.message())};
}

base::Error makeNotRecordingError(const std::string& path) {
    return {base::phrase("Cannot open {0}: the file is not a Swimscope recording", path),
            base::ErrorCode::InvalidContent};
}

base::Error makeNewerVersionError(const std::string& path) {
    return {base::phrase("Cannot open {0}: the file requires a newer version of Swimscope", path),
            base::ErrorCode::InvalidContent};
}

base::Error makeOlderVersionError(const std::string& path) {
    return {base::phrase("Cannot open {0}: the file requires an older version of Swimscope", path),
            base::ErrorCode::InvalidContent};
}

base::Error makeDamagedError(const std::string& path) {
    return {base::phrase("Cannot read {0}: the file is damaged", path),
            base::ErrorCode::InvalidContent};
}

base::Error makeCanceledError() {
    return {base::phrase("Loading was canceled")};
}

base::Error makeLockedError(const std::string& path) {
    return {base::phrase("Cannot write {0}: another Swimscope session is recording to it", path),
            base::ErrorCode::Locked};
}

base::Error makeSharedHistoryError() {
    return {base::phrase("Another Swimscope session is saving the history of this cluster.")};
}

base::Status lockDatabase(platform::FileLock& lock, const std::string& path) {
    // The lock needs its own file, because closing any descriptor of the database would release
    // the POSIX locks of all SQLite connections in this process.
    const std::error_code error = lock.acquire(makeSiblingPath(path, "-lock"));
    if (error == std::errc::operation_would_block) {
        return makeLockedError(path);
    }
    return error ? base::Status(makeWriteError(path, error)) : base::Status();
}

bool isCheckpointed(const std::string& path) {
    const auto isEmpty = [&](const char* suffix) {
        std::error_code error;
        return std::filesystem::is_empty(makeSiblingPath(path, suffix), error) || error;
    };
    return isEmpty("-wal") && isEmpty("-journal");
}

FileStamp stampDatabase(const std::string& path) {
    std::error_code error;
    FileStamp stamp{std::filesystem::last_write_time(path, error),
                    std::filesystem::file_size(path, error)};
    const std::string log = makeSiblingPath(path, "-wal");
    if (const std::uintmax_t size = std::filesystem::file_size(log, error); !error && size > 0) {
        stamp.logSize = size;
        stamp.modified = std::max(stamp.modified, std::filesystem::last_write_time(log, error));
    }
    return stamp;
}

std::string makeSetAsidePath(const std::string& path) {
    const std::string name = std::filesystem::path(path).filename().string();
    std::filesystem::path unused = path;
    std::error_code ignored;
    int number = 0;
    do {
        unused.replace_filename("set-aside-" + std::to_string(++number) + "-" + name);
    } while (exists(unused, ignored));
    return unused.string();
}

void deleteJournals(const std::string& path) {
    for (const char* suffix : {"-wal", "-shm", "-journal"}) {
        std::error_code ignored;
        std::filesystem::remove(path + suffix, ignored);
    }
}

}  // namespace swimscope::recording::storage
