#include "engine/node/library/inbox.h"

#include <algorithm>
#include <map>
#include <string_view>
#include <utility>

#include "engine/node/library/limits.h"

namespace swimscope::library {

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

std::size_t memberSize(const swim::Member& member) {
    return member.name().size() + member.identity->meta().size();
}

/// Returns the size of an item that counts as a message, or nullopt for any other item.
std::optional<std::size_t> findMessageSize(const Inbox::Item& item) {
    if (const auto* message = std::get_if<swim::MessageReceived>(&item)) {
        return message->bytes.size();
    }
    if (const auto* remote = std::get_if<RemoteState>(&item)) {
        return remote->state.size();
    }
    if (const auto* ping = std::get_if<CompletedPing>(&item)) {
        return memberSize(ping->member) + ping->payload.size();
    }
    if (const auto* conflict = std::get_if<swim::NodeNameConflict>(&item)) {
        return memberSize(conflict->existing);
    }
    return std::nullopt;
}

bool isTcpMessage(const Inbox::Item& item) {
    const auto* message = std::get_if<swim::MessageReceived>(&item);
    return message != nullptr && message->via == swim::MessageTransport::Stream;
}

bool isNotice(const Inbox::Item& item) {
    const auto* failure = std::get_if<FailedMessage>(&item);
    return std::holds_alternative<Notice>(item) || (failure != nullptr && !failure->callback);
}

}  // namespace

Inbox::Inbox() : m_mergeThreshold(kMaxQueuedChanges) {}

void Inbox::put(Item item) {
    const std::lock_guard lock(m_mutex);
    putLocked(std::move(item));
}

void Inbox::put(swim::NodeJoinBatch arrived) {
    const std::lock_guard lock(m_mutex);
    if (empty()) {
        m_batchedJoins = std::move(arrived.members);
        std::reverse(m_batchedJoins.begin(), m_batchedJoins.end());
        wake();
        return;
    }
    for (swim::Member& member : arrived.members) {
        putLocked(makeJoinChange(std::move(member)));
    }
}

MemberChange Inbox::takeBatchedJoin() {
    MemberChange change = makeJoinChange(std::move(m_batchedJoins.back()));
    m_batchedJoins.pop_back();
    if (m_batchedJoins.empty()) {
        m_batchedJoins.shrink_to_fit();
    }
    return change;
}

void Inbox::putLocked(Item item) {
    if (!hasCapacityFor(item)) {
        ++m_dropped;
        return;
    }
    if (empty()) {
        wake();
    }
    if (std::holds_alternative<JoinStatus>(item) && m_joinStates >= kMaxQueuedJoinStates) {
        std::erase_if(m_items,
                      [](const Item& older) { return std::holds_alternative<JoinStatus>(older); });
        m_joinStates = 0;
    }
    updateCounters(item, /*isAdded=*/true);
    m_items.push_back(std::move(item));
    if (m_changes > m_mergeThreshold) {
        mergeChanges();
    }
}

std::optional<Notice> Inbox::takeDropNotice() {
    const std::lock_guard lock(m_mutex);
    if (m_dropped == 0) {
        return std::nullopt;
    }
    return Notice{NoticeLevel::Warning,
                  std::to_string(std::exchange(m_dropped, 0)) +
                      " UDP messages, states or other events were dropped because the application "
                      "did not dispatch them in time"};
}

std::optional<Inbox::Item> Inbox::next() {
    const std::lock_guard lock(m_mutex);
    if (empty()) {
        return std::nullopt;
    }
    if (!m_batchedJoins.empty()) {
        return takeBatchedJoin();
    }
    Item item = std::move(m_items.front());
    m_items.pop_front();
    updateCounters(item, /*isAdded=*/false);
    return item;
}

std::size_t Inbox::size() const {
    const std::lock_guard lock(m_mutex);
    return m_batchedJoins.size() + m_items.size();
}

bool Inbox::hasRoomForTcpMessage() const {
    const std::lock_guard lock(m_mutex);
    return m_reliable.messages < kMaxQueuedMessages && m_reliable.bytes < kMaxQueuedBytes;
}

void Inbox::clearWakeup() {
    const std::lock_guard lock(m_mutex);
    if (empty()) {
        m_wakeup.clear();
    }
}

Inbox::Usage& Inbox::findUsage(const Item& item) {
    if (std::holds_alternative<RemoteState>(item)) {
        return m_states;
    }
    return isTcpMessage(item) ? m_reliable : m_droppable;
}

bool Inbox::hasCapacityFor(const Item& item) {
    if (isTcpMessage(item)) {
        return true;
    }
    if (const auto size = findMessageSize(item)) {
        const Usage& usage = findUsage(item);
        return usage.messages < kMaxQueuedMessages && usage.bytes + *size <= kMaxQueuedBytes;
    }
    return !isNotice(item) || m_notices < kMaxQueuedNotices;
}

void Inbox::updateCounters(const Item& item, bool isAdded) {
    const auto change = [isAdded](std::size_t& counter, std::size_t by) {
        counter = isAdded ? counter + by : counter - by;
    };
    if (const auto size = findMessageSize(item)) {
        Usage& usage = findUsage(item);
        change(usage.messages, 1);
        change(usage.bytes, *size);
    }
    change(m_changes, std::holds_alternative<MemberChange>(item));
    change(m_notices, isNotice(item));
    change(m_joinStates, std::holds_alternative<JoinStatus>(item));
}

void Inbox::mergeChanges() {
    struct MergeState {
        MemberChange::Kind first;
        const MemberChange* last;
    };
    std::map<std::string_view, MergeState> seen;
    for (const Item& item : m_items) {
        if (const auto* change = std::get_if<MemberChange>(&item)) {
            seen.try_emplace(change->identity->name(), MergeState{change->kind, change})
                .first->second.last = change;
        }
    }
    std::deque<Item> merged;
    m_changes = 0;
    for (Item& item : m_items) {
        const auto* change = std::get_if<MemberChange>(&item);
        if (change == nullptr) {
            merged.push_back(std::move(item));
            continue;
        }
        const MergeState& member = seen.at(change->identity->name());
        const auto kind = mergeChangeKinds(member.first, change->kind);
        if (member.last == change && kind) {
            merged.emplace_back(MemberChange{change->identity, change->state, *kind});
            ++m_changes;
        }
    }
    m_items = std::move(merged);
    m_mergeThreshold = std::max(kMaxQueuedChanges, 2 * m_changes);
}

}  // namespace swimscope::library
