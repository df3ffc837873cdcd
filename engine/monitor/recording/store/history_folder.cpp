#include "engine/monitor/recording/store/history_folder.h"

#include <algorithm>
#include <chrono>
#include <cstdlib>
#include <filesystem>
#include <map>
#include <mutex>
#include <set>
#include <utility>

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

struct Description {
    std::optional<StoredHistory> history{};
    /// False if a read has failed. The next one may succeed.
    bool isWhole = false;
};

Description readDescription(const std::string& path) {
    const auto reader = StoreReader::open(path);
    auto info = reader ? (*reader)->readInfo() : reader.error();
    if (!info) {
        return {};
    }
    StoredHistory history{path, *std::move(info)};
    auto connection = (*reader)->readConnection();
    if (!connection) {
        return {std::move(history)};
    }
    history.connection = *std::move(connection);
    const auto nodes = (*reader)->readSavedNodes();
    if (!nodes) {
        return {std::move(history)};
    }
    for (const diagnosis::SavedMember& node : *nodes) {
        history.nodeAddresses.push_back(node.address);
    }
    return {std::move(history), /*isWhole=*/true};
}

/// The descriptions of the databases that have not changed. A session lists its folder six times
/// while it connects, and opening the databases takes nearly all of that time.
class HistoryCache {
public:
    std::vector<StoredHistory> describe(const std::set<std::string>& paths) {
        // A second caller waits for the descriptions instead of reading them too.
        const std::scoped_lock lock(m_mutex);
        std::map<std::string, FileStamp> stamps;
        auto latest = std::filesystem::file_time_type::min();
        for (const std::string& path : paths) {
            latest = std::max(latest, (stamps[path] = stampDatabase(path)).modified);
        }
        std::vector<StoredHistory> histories;
        for (const auto& [path, stamp] : stamps) {
            if (const auto kept = m_entries.find(path);
                kept != m_entries.end() && kept->second.first == stamp) {
                histories.push_back(kept->second.second);
                continue;
            }
            m_entries.erase(path);
            if (auto [history, isWhole] = readDescription(path); history) {
                // Another write within the resolution of the file times could keep the stamp.
                if (isWhole && stamp.modified + kFileTimeResolution < latest) {
                    m_entries[path] = {stamp, *history};
                }
                histories.push_back(*std::move(history));
            }
        }
        return histories;
    }

private:
    /// That of FAT, which has the coarsest times.
    static constexpr std::chrono::seconds kFileTimeResolution{2};

    std::mutex m_mutex;
    std::map<std::string, std::pair<FileStamp, StoredHistory>> m_entries;
};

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
    std::string target = storage::makeSetAsidePath(path);
    std::error_code error;
    std::filesystem::rename(path, target, error);
    if (error) {
        return storage::makeWriteError(path, error);
    }
    std::filesystem::rename(path + "-wal", target + "-wal", error);
    storage::deleteJournals(path);
    return target;
}

std::optional<StoredHistory> describeHistory(const std::string& path) {
    return storage::readDescription(path).history;
}

std::vector<StoredHistory> listHistories(const std::string& folder, const std::string& prefix) {
    static storage::HistoryCache cache;
    std::vector<StoredHistory> histories = cache.describe(storage::listDatabases(folder, prefix));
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
