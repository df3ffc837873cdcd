#include "gui/models/connectivity/connectivity_model.h"

#include <algorithm>
#include <limits>
#include <tuple>
#include <utility>

#include "engine/common/base/natural_order.h"
#include "engine/monitor/diagnosis/status/cluster_status.h"
#include "gui/models/common/saturating.h"
#include "gui/models/common/text_format.h"

namespace swimscope::gui {

namespace {

using Verdict = events::LinkProbe::Verdict;

/// The results of a reaped node stay visible for this long, as evidence about its failure.
constexpr std::chrono::minutes kDepartedRetention{10};

std::uint64_t pairKey(std::uint32_t from, std::uint32_t to) {
    return (std::uint64_t{from} << 32) | to;
}

/// Orders the results of ConnectivityModel::sortKey() by group, and then naturally by name.
bool precedesInMatrix(const std::pair<std::size_t, std::string_view>& a,
                      const std::pair<std::size_t, std::string_view>& b) {
    if (a.first != b.first) {
        return a.first < b.first;
    }
    return base::compareNatural(a.second, b.second) < 0;
}

bool isReachable(const LinkMeasurement& link) {
    return link.verdict == Verdict::Reachable;
}

}  // namespace

ConnectivityModel::ConnectivityModel(QObject* parent) : MatrixModel(parent) {}

std::uint32_t ConnectivityModel::internName(const std::string& name) {
    if (const auto known = m_ids.find(name); known != m_ids.end()) {
        return known->second;
    }
    if (m_freeIds.empty()) {
        m_freeIds.push_back(static_cast<std::uint32_t>(m_names.size()));
        m_names.emplace_back();
        m_lastResultTimes.emplace_back();
    }
    const std::uint32_t id = m_freeIds.back();
    m_freeIds.pop_back();
    m_names[id] = name;
    m_ids.emplace(name, id);
    return id;
}

void ConnectivityModel::addMeasurement(const events::FeedRecord& report,
                                       const events::LinkProbe& probed) {
    LinkMeasurement link;
    link.verdict = probed.verdict;
    link.rtt = probed.rtt;
    link.probeTimeout = probed.probeTimeout;
    link.delivers = probed.oneWayDelivered;
    link.at = wallTime(report);
    const std::uint32_t from = internName(probed.from);
    const std::uint32_t to = internName(probed.to);
    m_members.insert({from, to});
    m_lastResultTimes[from] = m_lastResultTimes[to] = link.at;
    m_failure = {};
    const auto slot = m_links.try_emplace(pairKey(from, to)).first;
    // Only some failed probes are followed by a one-way test. As in the diagnosis, its result
    // applies until a probe succeeds.
    if (!link.delivers.has_value() && !isReachable(link)) {
        link.delivers = slot->second.delivers;
    }
    slot->second = link;
    if (link.verdict == Verdict::Unreachable) {
        m_failedPairs.insert(slot->first);
    } else {
        m_failedPairs.erase(slot->first);
    }
}

void ConnectivityModel::apply(const std::vector<events::FeedRecord>& reports) {
    bool modified = std::exchange(m_isJumping, false);
    for (const events::FeedRecord& report : reports) {
        if (const auto* update = report.as<events::StatusUpdate>()) {
            const WallClock clock = WallClock::fromRecord(report);
            removeDepartedNodes(clock.wall, *update->status);
            modified |= updateAvailability(clock, *update->status);
            modified |= updateGroups(*update->status);
        } else if (const auto* probed = report.as<events::LinkProbe>()) {
            addMeasurement(report, *probed);
            modified = true;
        } else if (const auto* result = report.as<events::CommandResult>()) {
            modified |= handleResult(*result);
        }
    }
    if (modified) {
        rebuildDisplayData();
    }
}

void ConnectivityModel::removeDepartedNodes(base::WallTime now,
                                            const diagnosis::ClusterStatus& status) {
    std::set<std::uint32_t> departed;
    for (const auto& [name, id] : m_ids) {
        if (timeBetween(m_lastResultTimes[id], now) > kDepartedRetention) {
            const diagnosis::MemberStatus* member = status.find(name);
            if (member == nullptr || member->reapedSince()) {
                departed.insert(id);
            }
        }
    }
    if (departed.empty()) {
        return;
    }
    const auto isDeparted = [&departed](const auto& entry) {
        return departed.contains(static_cast<std::uint32_t>(entry.first >> 32)) ||
               departed.contains(static_cast<std::uint32_t>(entry.first));
    };
    std::erase_if(m_links, isDeparted);
    std::erase_if(m_failedPairs, [this](std::uint64_t key) { return !m_links.contains(key); });
    for (const std::uint32_t id : departed) {
        m_ids.erase(m_names[id]);
        m_members.erase(id);
        m_availability.erase(id);
        m_freeIds.push_back(id);
    }
    // The rows must be gone before their IDs are reused.
    rebuildDisplayData();
}

bool ConnectivityModel::updateAvailability(const WallClock& clock,
                                           const diagnosis::ClusterStatus& status) {
    std::map<std::uint32_t, Availability> availability;
    int unmeasured = 0;
    for (const diagnosis::MemberStatus& member : status.members) {
        const auto known = m_ids.find(std::string(member.name()));
        const bool isLivePeer =
            member.verdict() == diagnosis::Verdict::Alive && !member.isVisitor();
        const bool isMeasured = known != m_ids.end() && m_members.contains(known->second);
        if (isLivePeer && !isMeasured) {
            ++unmeasured;
        }
        if (known == m_ids.end()) {
            continue;
        }
        const MemberState state = member.nodeVerdict().state();
        Availability nodeInfo;
        nodeInfo.isDown = state == MemberState::Dead || state == MemberState::Left;
        if (const auto& absence = member.history()->currentAbsence) {
            nodeInfo.silentSince = clock.toWallTime(absence->from);
            nodeInfo.isDown |= state == MemberState::Suspect;
        }
        if (status.connectionLostSince) {
            nodeInfo.failuresValidFrom = base::WallTime::max();
        } else if (member.evaluation()->linkFailureCutoff) {
            nodeInfo.failuresValidFrom = clock.toWallTime(*member.evaluation()->linkFailureCutoff);
        }
        if (nodeInfo != Availability()) {
            availability.emplace(known->second, nodeInfo);
        }
    }
    // The results of a node outlast its entry in the status.
    for (const auto& [id, nodeInfo] : m_availability) {
        if (nodeInfo.isDown && status.find(m_names[id]) == nullptr) {
            availability.emplace(id, nodeInfo);
        }
    }
    const bool countChanged = std::exchange(m_unmeasuredNodes, unmeasured) != unmeasured;
    if (availability == m_availability) {
        return countChanged;
    }
    m_availability = std::move(availability);
    return true;
}

LinkFreshness ConnectivityModel::freshness(std::uint32_t from, std::uint32_t to,
                                           const LinkMeasurement& link) const {
    LinkFreshness result = LinkFreshness::Current;
    for (const std::uint32_t member : {from, to}) {
        const auto known = m_availability.find(member);
        if (known == m_availability.end()) {
            continue;
        }
        const Availability& nodeInfo = known->second;
        if (nodeInfo.isDown) {
            return LinkFreshness::NodeDown;
        }
        if (nodeInfo.silentSince && link.at < *nodeInfo.silentSince) {
            result = LinkFreshness::Outdated;
        }
        if (!isReachable(link) && nodeInfo.failuresValidFrom &&
            link.at <= *nodeInfo.failuresValidFrom) {
            result = LinkFreshness::Outdated;
        }
    }
    return result;
}

LinkFreshness ConnectivityModel::freshness(int from, int to) const {
    return freshness(m_order[static_cast<std::size_t>(from)], m_order[static_cast<std::size_t>(to)],
                     *link(from, to));
}

bool ConnectivityModel::isDown(int at) const {
    const auto known = m_availability.find(m_order[static_cast<std::size_t>(at)]);
    return known != m_availability.end() && known->second.isDown;
}

bool ConnectivityModel::isTested(std::uint32_t from, std::uint32_t to,
                                 const LinkMeasurement* link) const {
    return link != nullptr && link->verdict != Verdict::HelperUnresponsive &&
           freshness(from, to, *link) == LinkFreshness::Current;
}

qint64 ConnectivityModel::measuredPairCount() const {
    return std::ranges::count_if(m_links, [this](const auto& entry) {
        return isTested(static_cast<std::uint32_t>(entry.first >> 32),
                        static_cast<std::uint32_t>(entry.first), &entry.second);
    });
}

bool ConnectivityModel::handleResult(const events::CommandResult& result) {
    if (result.id != m_commandId || !result.final) {
        return false;
    }
    m_commandId.reset();
    m_failure = result.ok ? base::Phrase() : result.text.phrase();
    return true;
}

void ConnectivityModel::beginMeasurement(swim::CommandId id) {
    clearLinks();
    m_commandId = id;
    rebuildDisplayData();
}

void ConnectivityModel::abortMeasurement() {
    if (m_commandId) {
        m_commandId.reset();
        rebuildDisplayData();
    }
}

void ConnectivityModel::clear() {
    beginJump();
    apply({});
    m_names.clear();
    m_lastResultTimes.clear();
    m_freeIds.clear();
    m_ids.clear();
    m_groupByName.clear();
}

void ConnectivityModel::beginJump() {
    m_availability.clear();
    m_unmeasuredNodes = 0;
    m_commandId.reset();
    clearLinks();
    m_isJumping = true;
}

void ConnectivityModel::clearLinks() {
    m_links.clear();
    m_members.clear();
    m_failedPairs.clear();
    m_failure = {};
}

bool ConnectivityModel::updateGroups(const diagnosis::ClusterStatus& status) {
    std::unordered_map<std::string, std::size_t> groups;
    for (std::size_t group = 0; group < status.partitions.size(); ++group) {
        for (const std::string& name : status.partitions[group]) {
            groups.emplace(name, group);
        }
    }
    m_groupByName.swap(groups);
    return m_groupByName != groups;
}

std::pair<std::size_t, std::string_view> ConnectivityModel::sortKey(const std::string& name) const {
    const auto group = m_groupByName.find(name);
    if (group == m_groupByName.end()) {
        return {std::numeric_limits<std::size_t>::max(), name};
    }
    return {group->second, name};
}

std::vector<int> ConnectivityModel::groupBreaks() const {
    std::vector<int> breaks;
    for (std::size_t i = 1; i < m_order.size(); ++i) {
        if (sortKey(m_names[m_order[i]]).first != sortKey(m_names[m_order[i - 1]]).first) {
            breaks.push_back(static_cast<int>(i));
        }
    }
    return breaks;
}

void ConnectivityModel::rebuildDisplayData() {
    std::set<std::uint32_t> shown = m_members;
    if (isMeasuring()) {
        for (const std::uint32_t id : m_order) {
            if (m_ids.contains(m_names[id])) {
                shown.insert(id);
            }
        }
    }
    rebuildFailedProbes();
    changeCells([&] {
        m_order.assign(shown.begin(), shown.end());
        std::ranges::sort(m_order, precedesInMatrix,
                          [this](std::uint32_t id) { return sortKey(m_names[id]); });
    });
}

void ConnectivityModel::rebuildFailedProbes() {
    m_failedProbes.clear();
    for (const std::uint64_t key : m_failedPairs) {
        if (m_failedProbes.size() == kMaxFailedProbes) {
            break;
        }
        const auto from = static_cast<std::uint32_t>(key >> 32);
        const auto to = static_cast<std::uint32_t>(key);
        if (freshness(from, to, m_links.at(key)) == LinkFreshness::Current) {
            m_failedProbes.push_back({NodeName(m_names[from]), NodeName(m_names[to])});
        }
    }
    for (const auto end : {&FailedProbe::to, &FailedProbe::from}) {
        std::ranges::stable_sort(m_failedProbes, precedesInMatrix, [&](const FailedProbe& probe) {
            return sortKey((probe.*end).wireBytes());
        });
    }
}

std::vector<TestedLink> ConnectivityModel::listTestedLinks() const {
    std::vector<TestedLink> links;
    for (const auto& [key, forward] : m_links) {
        const auto from = static_cast<std::uint32_t>(key >> 32);
        const auto to = static_cast<std::uint32_t>(key);
        const LinkMeasurement* reverse = findLink(to, from);
        const bool isSuperseded =
            isTested(to, from, reverse) && std::tie(reverse->at, to) > std::tie(forward.at, from);
        if (isTested(from, to, &forward) && !isSuperseded) {
            links.push_back({NodeName(m_names[from]), NodeName(m_names[to]), !isReachable(forward),
                             forward.at});
        }
    }
    return links;
}

const LinkMeasurement* ConnectivityModel::findLink(std::uint32_t from, std::uint32_t to) const {
    const auto found = m_links.find(pairKey(from, to));
    return found == m_links.end() ? nullptr : &found->second;
}

NodeName ConnectivityModel::nodeNameAt(int at) const {
    return NodeName(m_names[m_order[static_cast<std::size_t>(at)]]);
}

int ConnectivityModel::indexOf(const NodeName& name) const {
    const std::string& raw = name.wireBytes();
    const auto found =
        std::ranges::lower_bound(m_order, sortKey(raw), precedesInMatrix,
                                 [this](std::uint32_t id) { return sortKey(m_names[id]); });
    return found != m_order.end() && m_names[*found] == raw
               ? static_cast<int>(found - m_order.begin())
               : -1;
}

const LinkMeasurement* ConnectivityModel::link(int from, int to) const {
    return findLink(m_order[static_cast<std::size_t>(from)], m_order[static_cast<std::size_t>(to)]);
}

ExportTable ConnectivityModel::exportRows(const QList<int>& targets) const {
    struct Pair {
        NodeName from;
        NodeName to;
        LinkMeasurement link;
    };
    std::vector<Pair> pairs;
    for (int from = 0; from < nodeCount(); ++from) {
        for (const int to : targets) {
            const LinkMeasurement* measured = link(from, to);
            if (measured != nullptr && freshness(from, to) == LinkFreshness::Current) {
                pairs.push_back({nodeNameAt(from), nodeNameAt(to), *measured});
            }
        }
    }

    const std::vector<ExportField<Pair>> fields{
        {"from", [](const Pair& pair) { return pair.from.escaped(); }},
        {"to", [](const Pair& pair) { return pair.to.escaped(); }},
        {"reachable",
         [](const Pair& pair) {
             const bool tested = pair.link.verdict != Verdict::HelperUnresponsive;
             return tested ? QVariant(isReachable(pair.link)) : QVariant();
         }},
        {"rttMs", [](const Pair& pair) { return makeMillisecondsCell(pair.link.rtt); }},
        {"oneWayDelivered",
         [](const Pair& pair) {
             return pair.link.delivers ? QVariant(*pair.link.delivers) : QVariant();
         }},
        {"probeTimeoutMs",
         [](const Pair& pair) { return makeMillisecondsCell(pair.link.probeTimeout); }},
        {"at", [](const Pair& pair) { return makeTimeCell(pair.link.at); }},
    };
    return makeExportTable(QStringLiteral("connectivity"), fields, std::move(pairs));
}

}  // namespace swimscope::gui

#include "moc_connectivity_model.cpp"
