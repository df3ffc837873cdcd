#include "gui/models/nodes/tag_statistics.h"

#include <algorithm>
#include <string_view>
#include <unordered_map>
#include <utility>
#include <vector>

#include "gui/models/common/text_format.h"
#include "gui/models/nodes/node_store.h"

namespace swimscope::gui {
namespace {

enum class TagRank { Grouping, Unique, Rare, Long, Constant };

bool isLargeMajority(std::size_t count, std::size_t total) {
    return 4 * count >= 3 * total;
}

/// The values of one key.
struct TagTally {
    /// Number of running nodes by value.
    std::unordered_map<std::string_view, std::size_t> values;
    std::size_t nodeCount = 0;
    std::size_t maxLength = 0;

    void add(std::string_view value, bool isRunning) {
        values[value] += isRunning ? 1U : 0U;
        ++nodeCount;
        maxLength = std::max(maxLength, value.size());
    }

    TagRank rank(std::size_t peerCount) const {
        if (values.size() == 1 && nodeCount == peerCount) {
            return TagRank::Constant;
        }
        // A value such as a UUID would displace several other columns.
        constexpr std::size_t kLongValueLength = 28;
        if (maxLength >= kLongValueLength) {
            return TagRank::Long;
        }
        if (2 * nodeCount < peerCount) {
            return TagRank::Rare;
        }
        const bool isNearlyUnique = values.size() > 1 && 10 * values.size() > 9 * nodeCount;
        return isNearlyUnique ? TagRank::Unique : TagRank::Grouping;
    }

    std::optional<QString> findCommonValue(std::size_t runningCount) const {
        for (const auto& [value, count] : values) {
            if (count > 1 && isLargeMajority(count, runningCount)) {
                return TextFormat::escapeForDisplay(std::string(value));
            }
        }
        return std::nullopt;
    }
};

}  // namespace

TagStatistics collectTagStatistics(const NodeStore& store) {
    std::unordered_map<std::string_view, TagTally> tallies;
    TagTally builds;
    std::size_t peerCount = 0;
    std::size_t runningCount = 0;
    bool hasAgents = false;
    for (int i = 0; i < store.size(); ++i) {
        const NodeRecord& record = store.at(i);
        // The local node is known first, so its keys would take the first columns.
        if (record.isLocal || record.wasLocal || record.tags.empty()) {
            continue;
        }
        const bool isRunning = !record.isDeadOrLeft();
        ++peerCount;
        if (record.status.role()->isAgent) {
            hasAgents = true;
        }
        runningCount += isRunning ? 1U : 0U;
        builds.add(record.status.role()->version, isRunning);
        for (const auto& [key, value] : record.tags) {
            // The marker is not the user's data, and the Version column has its value.
            if (key != app_protocols::kSwimscopeTag) {
                tallies[key].add(value, isRunning);
            }
        }
    }
    std::vector<std::pair<TagRank, std::string_view>> ranked;
    for (const auto& [key, tally] : tallies) {
        ranked.emplace_back(tally.rank(peerCount), key);
    }
    std::ranges::sort(ranked);
    ranked.resize(std::min<std::size_t>(ranked.size(), TagStatistics::kMaxKeys));

    TagStatistics statistics;
    for (const auto& [rank, key] : ranked) {
        statistics.keys << TextFormat::escapeForDisplay(std::string(key));
        if (rank == TagRank::Constant) {
            statistics.constantKeys << statistics.keys.last();
        }
        if (const auto common = tallies.at(key).findCommonValue(runningCount)) {
            statistics.commonValues[statistics.keys.last()] = *common;
        }
    }
    if (hasAgents) {
        // The servers of Consul and Nomad are a minority by design.
        statistics.commonValues.remove(QStringLiteral("role"));
    }
    statistics.commonBuild = builds.findCommonValue(runningCount);
    return statistics;
}

}  // namespace swimscope::gui
