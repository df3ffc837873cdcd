#include "engine/monitor/recording/store/history_folder.h"

#include <algorithm>
#include <cstdlib>
#include <filesystem>
#include <set>

#include "engine/monitor/recording/store/files.h"
#include "engine/monitor/recording/store/store_reader.h"

namespace swimscope::recording {

namespace storage {
namespace {

/// Returns the sorted paths of the databases whose file name starts with `prefix`.
std::set<std::string> listDatabases(const std::string& folder, const std::string& prefix) {
    std::set<std::string> paths;
    std::error_code error;
    for (std::filesystem::directory_iterator entry(folder, error), end; !error && entry != end;
         entry.increment(error)) {
        const std::string name = entry->path().filename().string();
        if (name.starts_with(prefix) && name.ends_with(kHistoryExtension)) {
            paths.insert(entry->path().string());
        }
    }
    return paths;
}

base::WallTime lastRecordedTime(const StoredHistory& history) {
    return history.info.extent.value_or(TimeRange{}).until;
}

}  // namespace
}  // namespace storage

std::string defaultHistoryFolder() {
    const char* state = std::getenv("XDG_STATE_HOME");
    const char* home = std::getenv("HOME");
    std::filesystem::path root = std::filesystem::path(home ? home : "/") / ".local/state";
    // The XDG specification declares relative paths invalid.
    if (state && *state == '/') {
        root = state;
    }
    return (root / "swimscope/history").string();
}

base::Status createHistoryFolder(const std::string& folder) {
    std::error_code error;
    if (std::filesystem::create_directories(folder, error)) {
        std::filesystem::permissions(folder, std::filesystem::perms::owner_all, error);
    }
    return error ? base::Status(storage::makeWriteError(folder, error)) : base::Status();
}

bool canSetAside(const std::string& path) {
    std::error_code ignored;
    return path.ends_with(kHistoryExtension) && std::filesystem::is_regular_file(path, ignored);
}

base::Result<std::string> setHistoryAside(const std::string& path) {
    platform::FileLock lock;
    if (const base::Status locked = storage::lockDatabase(lock, path); !locked) {
        return locked.error();
    }
    const std::string target = storage::makeSetAsidePath(path);
    std::error_code error;
    std::filesystem::rename(path, target, error);
    if (error) {
        return storage::makeWriteError(path, error);
    }
    std::filesystem::rename(path + "-wal", target + "-wal", error);
    storage::deleteJournals(path);
    return target;
}

std::vector<StoredHistory> listHistories(const std::string& folder, const std::string& prefix) {
    std::vector<StoredHistory> histories;
    for (const std::string& path : storage::listDatabases(folder, prefix)) {
        if (const auto reader = StoreReader::open(path)) {
            if (auto info = (*reader)->readInfo()) {
                histories.push_back({path, *std::move(info)});
            }
        }
    }
    std::ranges::stable_sort(histories, std::greater(), storage::lastRecordedTime);
    return histories;
}

base::Status deleteHistory(const std::string& path) {
    platform::FileLock lock;
    if (base::Status locked = storage::lockDatabase(lock, path); !locked) {
        return locked;
    }
    std::error_code error;
    std::filesystem::remove(path, error);
    if (error) {
        return storage::makeWriteError(path, error);
    }
    storage::deleteJournals(path);
    return {};
}

void deleteExpiredHistories(const std::string& folder, base::WallTime now,
                            const Retention& retention) {
    if (retention.maxAge.count() == 0) {
        return;
    }
    for (const StoredHistory& history : listHistories(folder)) {
        if (std::chrono::ceil<std::chrono::seconds>(now - storage::lastRecordedTime(history)) >
            retention.maxAge) {
            // A database with a writer stays.
            static_cast<void>(deleteHistory(history.path));
        }
    }
}

}  // namespace swimscope::recording
