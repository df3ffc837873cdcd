#include "engine/cluster/inbox.h"

#include <algorithm>
#include <map>
#include <string_view>
#include <utility>

#include "engine/base/reuse.h"
#include "engine/cluster/limits.h"

namespace swimscope::cluster {

namespace {

/// Merges two undelivered changes of one member, where `last` is the newer. Returns nullopt if they
/// cancel out, which is the case for a join followed by a leave.
std::optional<MemberChange::Kind> mergeChangeKinds(MemberChange::Kind first,
                                                   MemberChange::Kind last) {
    using Kind = MemberChange::Kind;
    const bool wasMember = first != Kind::Join;
    if (last == Kind::Leave) {
        return wasMember ? std::optional(Kind::Leave) : std::nullopt;
    }
    return wasMember ? Kind::Update : Kind::Join;
}

MemberChange makeJoinChange(swim::Member member) {
    return {std::move(member.identity), member.state, MemberChange::Kind::Join};
}

}  // namespace

Inbox::Inbox() : m_mergeThreshold(kMaxQueuedChanges) {}

void Inbox::put(Item item) {
    const std::lock_guard lock(m_mutex);
    putLocked(std::move(item));
}

void Inbox::put(std::vector<Item>& items) {
    if (items.empty()) {
        return;
    }
    const std::lock_guard lock(m_mutex);
    for (Item& item : items) {
        putLocked(std::move(item));
    }
    items.clear();
}

void Inbox::put(swim::NodeJoinBatch arrived) {
    const std::lock_guard lock(m_mutex);
    if (empty()) {
        m_batchedJoins = std::move(arrived.members);
        std::reverse(m_batchedJoins.begin(), m_batchedJoins.end());
        return wake();
    }
    for (swim::Member& member : arrived.members) {
        m_changes.push_back({makeJoinChange(std::move(member)), ++m_lastSequence});
    }
    mergeAndNotify(/*wasEmpty=*/false);
}

MemberChange Inbox::takeBatchedJoin() {
    MemberChange change = makeJoinChange(std::move(m_batchedJoins.back()));
    m_batchedJoins.pop_back();
    if (m_batchedJoins.empty()) {
        base::clearForReuse(m_batchedJoins);
    }
    return change;
}

void Inbox::putLocked(Item item) {
    if (!hasCapacityFor(item)) {
        ++m_dropped;
        return;
    }
    const bool wasEmpty = empty();
    if (auto* change = std::get_if<MemberChange>(&item)) {
        m_changes.push_back({std::move(*change), ++m_lastSequence});
    } else {
        updateCounters(item, /*isAdded=*/true);
        m_otherItems.push_back({std::move(item), ++m_lastSequence});
    }
    mergeAndNotify(wasEmpty);
}

void Inbox::mergeAndNotify(bool wasEmpty) {
    if (m_changes.size() - m_consumedChanges > m_mergeThreshold) {
        mergeChanges();
    }
    if (wasEmpty) {
        wake();
    }
}

std::optional<Inbox::Item> Inbox::next() {
    const std::lock_guard lock(m_mutex);
    if (const std::uint64_t dropped = std::exchange(m_dropped, 0); dropped > 0) {
        return Notice{std::to_string(dropped) +
                      " messages or notices were dropped because the application did not dispatch "
                      "them in time"};
    }
    if (empty()) {
        return std::nullopt;
    }
    if (!m_batchedJoins.empty()) {
        return takeBatchedJoin();
    }
    std::optional<Item> item;
    if (m_otherItems.empty() || (!m_changes.empty() && m_changes[m_consumedChanges].sequence <
                                                           m_otherItems.front().sequence)) {
        item = std::move(m_changes[m_consumedChanges].value);
        if (++m_consumedChanges > m_changes.size() / 8 * 7) {
            eraseConsumedChanges();
        }
    } else {
        item = std::move(m_otherItems.front().value);
        m_otherItems.pop_front();
        updateCounters(*item, /*isAdded=*/false);
    }
    return item;
}

std::size_t Inbox::size() const {
    const std::lock_guard lock(m_mutex);
    return m_batchedJoins.size() + m_changes.size() - m_consumedChanges + m_otherItems.size();
}

void Inbox::clearWakeup() {
    const std::lock_guard lock(m_mutex);
    if (empty()) {
        m_wakeup.clear();
    }
}

bool Inbox::hasCapacityFor(const Item& item) const {
    if (const auto* message = std::get_if<swim::MessageReceived>(&item)) {
        return m_messages < kMaxQueuedMessages &&
               m_messageBytes + message->bytes.size() <= kMaxQueuedBytes;
    }
    return !std::holds_alternative<Notice>(item) || m_notices < kMaxQueuedNotices;
}

void Inbox::updateCounters(const Item& item, bool isAdded) {
    const auto change = [isAdded](std::size_t& counter, std::size_t by) {
        counter = isAdded ? counter + by : counter - by;
    };
    if (const auto* message = std::get_if<swim::MessageReceived>(&item)) {
        change(m_messages, 1);
        change(m_messageBytes, message->bytes.size());
    }
    change(m_notices, std::holds_alternative<Notice>(item));
}

void Inbox::eraseConsumedChanges() {
    m_changes.erase(
        m_changes.begin(),
        m_changes.begin() + static_cast<std::ptrdiff_t>(std::exchange(m_consumedChanges, 0)));
    if (m_changes.empty()) {
        base::clearForReuse(m_changes);
    }
}

void Inbox::mergeChanges() {
    eraseConsumedChanges();
    struct MergeState {
        MemberChange::Kind first;
        std::uint64_t last;
    };
    std::map<std::string_view, MergeState> seen;
    for (const auto& [change, sequence] : m_changes) {
        seen.try_emplace(change.identity->name(), MergeState{change.kind, sequence})
            .first->second.last = sequence;
    }
    std::vector<Entry<MemberChange>> merged;
    for (const auto& [change, sequence] : m_changes) {
        const MergeState& member = seen.at(change.identity->name());
        const auto kind = mergeChangeKinds(member.first, change.kind);
        if (member.last == sequence && kind) {
            merged.push_back({MemberChange{change.identity, change.state, *kind}, sequence});
        }
    }
    m_changes = std::move(merged);
    m_mergeThreshold = std::max(kMaxQueuedChanges, 2 * m_changes.size());
}

}  // namespace swimscope::cluster
