#include "engine/recording/store/history_folder.h"

#include <algorithm>
#include <cstdlib>
#include <filesystem>
#include <set>

#include "engine/recording/store/files.h"
#include "engine/recording/store/store_reader.h"

namespace swimscope::recording {

namespace storage {
namespace {

constexpr const char* kExtension = ".swimscope";

/// Returns the 64-bit FNV-1a hash in hexadecimal. Labels and names may contain any byte, so they
/// cannot be part of a file name.
std::string hashForFileName(std::string_view text) {
    std::uint64_t hash = 0xcbf29ce484222325;
    for (const std::uint8_t byte : base::asBytes(text)) {
        hash = (hash ^ byte) * 0x100000001b3;
    }
    base::Bytes bytes;
    for (int shift = 56; shift >= 0; shift -= 8) {
        bytes.push_back(static_cast<std::uint8_t>(hash >> shift));
    }
    return base::toHex(bytes);
}

/// Returns the sorted paths of the databases whose file name starts with `prefix`.
std::set<std::string> listDatabases(const std::string& folder, const std::string& prefix) {
    std::set<std::string> paths;
    std::error_code error;
    for (std::filesystem::directory_iterator entry(folder, error), end; !error && entry != end;
         entry.increment(error)) {
        const std::string name = entry->path().filename().string();
        if (name.starts_with(prefix) && name.ends_with(kExtension)) {
            paths.insert(entry->path().string());
        }
    }
    return paths;
}

/// Returns how many of `names` the database contains, or 0 if they are too few to identify it.
std::size_t countMatchingNames(const std::string& path, const std::set<std::string>& names) {
    const auto reader = StoreReader::open(path);
    if (!reader) {
        return 0;
    }
    const auto stored = (*reader)->listNodeNames();
    if (!stored) {
        return 0;
    }
    const auto count = static_cast<std::size_t>(std::ranges::count_if(
        *stored, [&](const std::string& name) { return names.contains(name); }));
    return 4 * count >= std::min(names.size(), stored->size()) ? count : 0;
}

WallTime lastRecordedTime(const StoredHistory& history) {
    return history.info.extent.value_or(TimeRange{}).until;
}

}  // namespace
}  // namespace storage

std::string defaultHistoryFolder() {
    const char* state = std::getenv("XDG_STATE_HOME");
    const char* home = std::getenv("HOME");
    // The XDG specification declares relative paths invalid.
    const std::filesystem::path root =
        state && *state == '/' ? state : std::filesystem::path(home ? home : "/") / ".local/state";
    return (root / "swimscope/history").string();
}

base::Result<std::string> locateHistory(const std::string& folder, const ClusterIdentity& cluster) {
    std::error_code error;
    if (std::filesystem::create_directories(folder, error)) {
        std::filesystem::permissions(folder, std::filesystem::perms::owner_all, error);
    }
    if (error) {
        return storage::makeWriteError(folder, error);
    }
    const auto makePath = [&](const std::string& prefix, std::string_view key) {
        const std::string name = prefix + storage::hashForFileName(key) + storage::kExtension;
        return (std::filesystem::path(folder) / name).string();
    };
    if (!cluster.profileId.empty()) {
        return makePath("profile-", cluster.profileId);
    }
    const std::string prefix = "cluster-" + storage::hashForFileName(cluster.label) + "-";
    const std::set<std::string> names(cluster.nodeNames.begin(), cluster.nodeNames.end());
    // The default depends only on the cluster. Two sessions that start together therefore compete
    // for one file, and a file that has become unreadable is reported instead of being bypassed.
    std::string allNames;
    for (const std::string& name : names) {
        allNames += name + '\n';
    }
    std::string best = makePath(prefix, allNames);
    std::size_t bestCount = 0;
    for (const std::string& path : storage::listDatabases(folder, prefix)) {
        if (const std::size_t count = storage::countMatchingNames(path, names); count > bestCount) {
            best = path;
            bestCount = count;
        }
    }
    return best;
}

std::vector<StoredHistory> listHistories(const std::string& folder) {
    std::vector<StoredHistory> histories;
    for (const std::string& path : storage::listDatabases(folder, {})) {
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

void deleteExpiredHistories(const std::string& folder, WallTime now, const Retention& retention) {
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
