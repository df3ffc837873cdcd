#include "engine/recording/store/history_folder.h"

#include <algorithm>
#include <cstdlib>
#include <filesystem>
#include <set>

#include "engine/base/address.h"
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

/// Returns how many of the cluster's nodes the database contains, or 0 if they are too few to
/// identify the cluster.
std::size_t countMatchingNodes(const std::string& path, const ClusterIdentity& cluster,
                               bool hasSameSeeds) {
    const auto reader = StoreReader::open(path);
    const auto stored = reader ? (*reader)->listNodes() : base::Error{reader.error()};
    if (!stored) {
        return 0;
    }
    std::size_t count = 0;
    for (const auto& [name, address] : cluster.nodes) {
        const auto node = stored->find(name);
        if (node != stored->end() && (hasSameSeeds || node->second == address)) {
            ++count;
        }
    }
    return 4 * count >= std::min(cluster.nodes.size(), stored->size()) ? count : 0;
}

/// Returns true if a seed of the form "[NAME/]HOST[:PORT]" names this host.
bool isLoopbackSeed(std::string_view seed) {
    seed.remove_prefix(seed.find('/') + 1);
    const std::size_t colon = seed.rfind(':');
    if (seed.starts_with('[')) {
        seed = seed.substr(1, seed.find(']') - 1);
    } else if (colon == seed.find(':')) {
        seed = seed.substr(0, colon);
    }
    const auto ip = base::IpAddress::parse(seed);
    return ip ? ip->isLoopback() || ip->isUnspecified()
              : seed.empty() || seed.find("localhost") != std::string_view::npos;
}

/// Returns the sorted seeds that identify a cluster, one per line.
std::string joinIdentifyingSeeds(const std::vector<std::string>& seeds) {
    std::string joined;
    for (const std::string& seed : std::set(seeds.begin(), seeds.end())) {
        if (!isLoopbackSeed(seed)) {
            joined += seed + '\n';
        }
    }
    return joined;
}

WallTime lastRecordedTime(const StoredHistory& history) {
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

std::string locateHistory(const std::string& folder, const ClusterIdentity& cluster) {
    using storage::hashForFileName;
    const std::string via = cluster.via.empty() ? std::string() : '\0' + cluster.via;
    const std::string prefix = cluster.profileId.empty()
                                   ? "cluster-" + hashForFileName(cluster.label + via)
                                   : "profile-" + hashForFileName(cluster.profileId + via);
    const std::string seeds = storage::joinIdentifyingSeeds(cluster.seeds);
    const std::string seedPrefix =
        (std::filesystem::path(folder) / prefix).string() + "-" + hashForFileName(seeds) + "-";
    // The default depends only on the cluster. Two sessions that start together therefore compete
    // for one file, and a file that has become unreadable is reported instead of being bypassed.
    std::string allNodes;
    for (const auto& [name, address] : cluster.nodes) {
        allNodes += name + '\n' + address + '\n';
    }
    std::string best = seedPrefix + hashForFileName(allNodes) + storage::kExtension;
    std::size_t bestCount = 0;
    for (const std::string& path : storage::listDatabases(folder, prefix)) {
        const std::size_t count = storage::countMatchingNodes(
            path, cluster, /*hasSameSeeds=*/!seeds.empty() && path.starts_with(seedPrefix));
        if (count > bestCount) {
            best = path;
            bestCount = count;
        }
    }
    return best;
}

bool canSetAside(const std::string& path) {
    std::error_code ignored;
    return path.ends_with(storage::kExtension) && std::filesystem::is_regular_file(path, ignored);
}

base::Result<std::string> setHistoryAside(const std::string& path) {
    platform::FileLock lock;
    if (const base::Status locked = storage::lockDatabase(lock, path); !locked) {
        return base::Error{locked.error()};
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
