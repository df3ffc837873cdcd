#include "engine/monitor/recording/history_lookup.h"

#include <algorithm>
#include <filesystem>
#include <set>
#include <utility>
#include <vector>

#include "engine/common/base/address.h"
#include "engine/common/base/seed.h"
#include "engine/monitor/recording/store/history_folder.h"
#include "engine/monitor/recording/store/store_reader.h"

namespace swimscope::recording {

namespace {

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

std::string makeFilePrefix(const RecordingSettings& settings) {
    return "cluster-" + hashForFileName(settings.label + '\0' + settings.via) + "-";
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
              : seed.empty() || seed.contains("localhost");
}

std::set<std::string> selectIdentifyingSeeds(const std::vector<std::string>& seeds) {
    std::set<std::string> selected(seeds.begin(), seeds.end());
    std::erase_if(selected, isLoopbackSeed);
    return selected;
}

struct HistoryCandidate : StoredHistory {
    bool isKnown = false;
};

/// Returns the readable candidates, most recent first.
std::vector<HistoryCandidate> listCandidates(const RecordingSettings& settings) {
    std::vector<StoredHistory> histories;
    if (settings.file.empty() && !settings.folder.empty()) {
        histories = listHistories(settings.folder, makeFilePrefix(settings));
    } else if (std::optional<StoredHistory> named = describeHistory(settings.file)) {
        histories.push_back(*std::move(named));
    }
    const std::set<std::string> seeds = selectIdentifyingSeeds(settings.seeds);
    std::vector<HistoryCandidate> candidates;
    for (StoredHistory& history : histories) {
        const StoredConnection& last = history.connection;
        if (!settings.profileId.empty() && !last.profileId.empty() &&
            settings.profileId != last.profileId) {
            continue;
        }
        const bool isKnown = !seeds.empty() && seeds == selectIdentifyingSeeds(last.seeds);
        candidates.push_back({std::move(history), isKnown});
    }
    return candidates;
}

/// Returns no nodes for an unreadable file.
std::vector<diagnosis::SavedMember> readSavedNodesFrom(const std::string& path) {
    const auto reader = StoreReader::open(path);
    auto nodes = reader ? (*reader)->readSavedNodes() : reader.error();
    return nodes ? *std::move(nodes) : std::vector<diagnosis::SavedMember>();
}

/// Returns the seeds that can identify a cluster, in one spelling.
std::set<std::string> normalizeSeeds(const std::vector<std::string>& seeds,
                                     std::uint16_t defaultPort) {
    std::set<std::string> normalized;
    for (const std::string& text : selectIdentifyingSeeds(seeds)) {
        if (const auto seed = base::parseSeed(text, defaultPort); seed && seed->ip) {
            normalized.insert(base::Endpoint{*seed->ip, seed->port}.toString());
        } else if (seed) {
            normalized.insert(seed->host + ':' + std::to_string(seed->port));
        }
    }
    return normalized;
}

std::optional<SavedCluster> describeSavedCluster(const HistoryCandidate& candidate) {
    constexpr std::size_t kMaxNodeSeeds = 5;
    if (!candidate.info.extent) {
        return std::nullopt;
    }
    SavedCluster cluster{{}, candidate.info.extent->until, candidate.connection.seeds};
    std::erase_if(cluster.seeds, isLoopbackSeed);
    const bool needsNodeSeeds = cluster.seeds.empty();
    for (const diagnosis::SavedMember& node : readSavedNodesFrom(candidate.path)) {
        if (node.verdict != diagnosis::Verdict::Left) {
            cluster.nodeNames.push_back(node.name);
        }
        const bool wasRunning =
            node.verdict == diagnosis::Verdict::Alive && !node.address.ip.empty();
        if (needsNodeSeeds && wasRunning && cluster.seeds.size() < kMaxNodeSeeds) {
            cluster.seeds.push_back(node.address.toString());
        }
    }
    if (cluster.nodeNames.empty() || cluster.seeds.empty()) {
        return std::nullopt;
    }
    return cluster;
}

}  // namespace

void updateLocalName(std::string& localName, const diagnosis::Input& input) {
    if (const auto* started = std::get_if<diagnosis::LocalNodeStarted>(&input)) {
        localName = started->name;
    } else if (std::holds_alternative<diagnosis::LocalNodeStopped>(input)) {
        localName.clear();
    }
}

bool provesEncryption(const poller::MemberView& view) {
    return view.encrypted && view.expectsEncryption;
}

std::string findKnownHistory(const RecordingSettings& settings) {
    for (const HistoryCandidate& candidate : listCandidates(settings)) {
        if (candidate.isKnown) {
            return candidate.path;
        }
    }
    return {};
}

bool doSeedsRequireEncryption(const RecordingSettings& settings) {
    std::set<std::string> seeds = selectIdentifyingSeeds(settings.seeds);
    for (const HistoryCandidate& candidate : listCandidates(settings)) {
        for (const std::string& seed : candidate.connection.seeds) {
            const bool isLastSession = seeds.erase(seed) > 0;
            if (isLastSession && candidate.connection.requiresEncryption) {
                return true;
            }
        }
    }
    return false;
}

std::optional<SavedCluster> findClusterOfSeeds(const RecordingSettings& settings,
                                               std::uint16_t defaultPort) {
    const std::set<std::string> entered = normalizeSeeds(settings.seeds, defaultPort);
    const auto isEntered = [&entered](const std::string& seed) { return entered.contains(seed); };
    std::optional<SavedCluster> cluster;
    std::size_t count = 0;
    for (const HistoryCandidate& candidate : listCandidates(settings)) {
        std::set<std::string> listed = normalizeSeeds(candidate.connection.seeds, defaultPort);
        for (const base::Endpoint& address : candidate.nodeAddresses) {
            listed.insert(address.toString());
        }
        if (candidate.nodeAddresses.empty() || std::ranges::none_of(listed, isEntered)) {
            continue;
        }
        ++count;
        if (candidate.isKnown || count > 1) {
            return std::nullopt;
        }
        cluster = describeSavedCluster(candidate);
    }
    return cluster;
}

FoundHistory findHistory(const RecordingSettings& settings, const IdentifyingNodes& list) {
    FoundHistory best;
    std::size_t bestCount = 0;
    std::set<base::Endpoint> addresses;
    for (const poller::ViewRow& row : list) {
        addresses.insert(row.identity->address());
    }
    const auto isListed = [&](const base::Endpoint& address) {
        return addresses.contains(address);
    };
    for (const HistoryCandidate& candidate : listCandidates(settings)) {
        // Without a common address, an unknown history has no shared node.
        if (!candidate.isKnown && std::ranges::none_of(candidate.nodeAddresses, isListed)) {
            continue;
        }
        ClusterNodes nodes(readSavedNodesFrom(candidate.path));
        const std::size_t count = nodes.checkIdentity(list, !candidate.isKnown);
        if (count > bestCount) {
            best = {candidate.path, std::move(nodes)};
            bestCount = count;
        }
    }
    return best;
}

std::string makeHistoryPath(const RecordingSettings& settings, const IdentifyingNodes& list,
                            base::WallTime now) {
    // The path is not random. Two sessions that start together therefore compete for one file, and
    // a file that has become unreadable is reported instead of being bypassed.
    std::string identity = settings.profileId + '\n';
    for (const poller::ViewRow& row : list) {
        identity += std::string(row.name()) + '\n' + row.identity->address().toString() + '\n';
    }
    if (list.empty()) {
        identity += std::to_string(now.time_since_epoch().count());
    }
    for (;;) {
        const std::string name =
            makeFilePrefix(settings) + hashForFileName(identity) + kHistoryExtension;
        std::string path = (std::filesystem::path(settings.folder) / name).string();
        // Another cluster may have begun with the same nodes, and replaced them since.
        if (readSavedNodesFrom(path).empty()) {
            return path;
        }
        identity += '\n';
    }
}

}  // namespace swimscope::recording
