#include "engine/monitor/recording/store/node_summarizer.h"

#include <algorithm>
#include <iterator>
#include <utility>

#include "engine/common/base/redactor.h"
#include "engine/monitor/diagnosis/input/saved_member.h"
#include "engine/monitor/recording/codec/text_codec.h"
#include "engine/monitor/recording/store/limits.h"
#include "engine/monitor/recording/store/schema.h"
#include "engine/node/app_protocols/display_tags.h"

namespace swimscope::recording::storage {

namespace {

/// A lane does not continue the last known state while no node responds.
MemberState selectLaneState(const diagnosis::MemberStatus& member, bool isConnectionLost) {
    return isConnectionLost ? MemberState::Unknown : member.nodeVerdict().state();
}

/// Assigns `next` to `current`, and adds the keys of the entries that differ to `changed`.
template <typename Map>
void assignAndListChanges(Map& current, const Map& next, std::vector<std::string>& changed) {
    std::vector<std::pair<std::string, typename Map::mapped_type>> difference;
    std::ranges::set_symmetric_difference(current, next, std::back_inserter(difference));
    for (auto& entry : difference) {
        changed.push_back(std::move(entry.first));
    }
    if (!difference.empty()) {
        current = next;
    }
}

}  // namespace

void NodeSummarizer::update(base::WallTime now, base::Instant instant,
                            const diagnosis::ClusterStatus& status,
                            const ClusterNodes::Exceptions& exceptions) {
    m_instant = instant;
    m_hasOnlySwimscopeNodes =
        std::ranges::all_of(status.members, &diagnosis::MemberStatus::runsSwimscope);
    std::vector<std::string> changed;
    assignAndListChanges(m_successors, status.successors, changed);
    assignAndListChanges(m_exceptions, exceptions, changed);
    for (const std::string& name : changed) {
        if (const diagnosis::MemberStatus* member = status.find(name)) {
            saveMember(now, *member);
        }
    }
    compareMembers(now, status.members, status.connectionLostSince.has_value());
}

void NodeSummarizer::compareMembers(base::WallTime now, const diagnosis::MemberStatuses& members,
                                    bool isConnectionLost) {
    constexpr std::size_t kBlock = diagnosis::MemberStatuses::kBlockSize;
    const bool wasConnectionLost = std::exchange(m_isConnectionLost, isConnectionLost);
    for (std::size_t old = 0, next = 0; old < m_members.size() || next < members.size();) {
        const diagnosis::MemberStatus* before = old < m_members.size() ? &m_members[old] : nullptr;
        const diagnosis::MemberStatus* after = next < members.size() ? &members[next] : nullptr;
        const bool isAtBlockStart = old == next && old % kBlock == 0;
        if (!after || (before && before->name() < after->name())) {
            removeMember(now, m_members[old++]);
        } else if (!before || after->name() < before->name()) {
            writeIdentity(*after);
            saveMember(now, *after);
            openInterval(now, after->name(), selectLaneState(*after, isConnectionLost));
            ++next;
        } else if (wasConnectionLost == isConnectionLost && isAtBlockStart &&
                   members.sharesBlock(old / kBlock, m_members)) {
            old += kBlock;
            next += kBlock;
        } else {
            if ((before->identity() != after->identity() &&
                 *before->identity() != *after->identity()) ||
                before->productTags() != after->productTags()) {
                writeIdentity(*after);
                saveMember(now, *after);
            } else if (before->verdict() != after->verdict() ||
                       before->isAcknowledged() != after->isAcknowledged()) {
                saveMember(now, *after);
            }
            const MemberState state = selectLaneState(*after, isConnectionLost);
            if (state != selectLaneState(*before, wasConnectionLost)) {
                closeInterval(now, after->name());
                openInterval(now, after->name(), state);
            }
            ++old;
            ++next;
        }
    }
    m_members = members;
}

void NodeSummarizer::removeMember(base::WallTime now, const diagnosis::MemberStatus& member) {
    m_batch.push_back({"UPDATE nodes SET data = NULL WHERE name = ?", {member.name()}});
    if (!member.isVisitor() || member.verdict() != diagnosis::Verdict::Alive) {
        closeInterval(now, member.name());
        return;
    }
    // The local node disappears while alive only if its join was refused, so it was never a member.
    m_batch.push_back(
        {"DELETE FROM node_states WHERE until_ms IS NULL AND node = ?", {member.name()}});
}

void NodeSummarizer::writeIdentity(const diagnosis::MemberStatus& member) {
    const bool hasAddress = !member.identity()->ipBytes().empty();
    m_batch.push_back(
        {"INSERT INTO nodes (name, address) VALUES (?1, ?2) "
         "ON CONFLICT (name) DO UPDATE SET address = ?2 WHERE ?2 != ''",
         {member.name(), hasAddress ? member.address().toString() : std::string()}});
    app_protocols::Tags tags = app_protocols::readDisplayTags(member.identity()->meta());
    tags.insert(member.productTags()->begin(), member.productTags()->end());
    // A reaped node that only the application still lists keeps its last recorded tags.
    if (member.wasEverListed() || !tags.empty()) {
        m_batch.push_back({"DELETE FROM node_tags WHERE node = ?", {member.name()}});
    }
    std::size_t bytes = 0;
    for (const auto& [key, value] : tags) {
        bytes += member.name().size() + key.size() + value.size();
        if (bytes > kMaxNodeTagBytes) {
            break;
        }
        // Two tag names can be equal after gossip keys are masked.
        m_batch.push_back(
            {"INSERT OR REPLACE INTO node_tags VALUES (?, ?, ?)", {member.name(), key, value}});
    }
}

void NodeSummarizer::saveMember(base::WallTime now, const diagnosis::MemberStatus& member) {
    const auto exception = m_exceptions.find(member.name());
    const std::optional<base::Endpoint> address =
        exception == m_exceptions.end() ? member.address() : exception->second;
    if (!address) {
        m_batch.push_back({"UPDATE nodes SET data = x'' WHERE name = ?", {member.name()}});
        return;
    }
    const auto successor = m_successors.find(member.name());
    std::optional<diagnosis::SavedMember> saved =
        diagnosis::saveMember(member, subtractAge(now, m_instant - member.verdictSince()),
                              successor == m_successors.end() ? std::string() : successor->second);
    if (!saved && m_hasOnlySwimscopeNodes) {
        // The node is not restored, but it identifies this cluster.
        saved = diagnosis::SavedMember{.name = std::string(member.name()),
                                       .address = *address,
                                       .verdict = member.verdict(),
                                       .since = now,
                                       .meta = base::toBytes(member.identity()->meta())};
    }
    Value data;
    // A masked name would be restored as another node.
    if (saved && !base::containsKnownKey(member.name())) {
        saved->address = *address;
        data = encodeMember(*saved);
    }
    m_batch.push_back(
        {"UPDATE nodes SET data = ? WHERE name = ?", {std::move(data), member.name()}});
}

void NodeSummarizer::openInterval(base::WallTime now, std::string_view node, MemberState state) {
    m_batch.push_back({"INSERT INTO node_states VALUES (?, NULL, ?, ?)",
                       {now, node, diagnosis::memberStateName(state)}});
}

void NodeSummarizer::closeInterval(base::WallTime now, std::string_view node) {
    m_batch.push_back(
        {"UPDATE node_states SET until_ms = ? WHERE until_ms IS NULL AND node = ?", {now, node}});
}

}  // namespace swimscope::recording::storage
