#include "engine/monitor/capture/message_tracker.h"

#include <algorithm>
#include <bit>

#include "engine/monitor/capture/message_content.h"
#include "engine/monitor/capture/packet_description.h"

namespace swimscope::capture {

namespace {

/// Estimated memory of an entry in a set or map of small values.
constexpr std::size_t kIndexEntryBytes = 64;
/// The updates within 50 ms share one deadline.
using UpdateSlot = std::chrono::duration<std::int64_t, std::ratio<1, 20>>;

std::size_t hashContent(base::BytesView bytes) {
    return std::hash<std::string_view>()(base::asText(bytes));
}

/// Hashes the fields that packets without a copy can change.
std::size_t makeFingerprint(const events::MessageRecord& record) {
    std::size_t hash = 0;
    const auto add = [&hash](std::size_t value) { hash = hash * 1'000'003 + value; };
    const std::hash<std::string_view> hashText;
    add(hashText(record.header->format));
    add(record.caveat.empty() ? 0 : 1);
    add(record.counts.unknown);
    for (const events::Transmission& copy : record.transmissions) {
        add(hashText(copy.from));
        add(hashText(copy.to));
    }
    return hash;
}

base::Duration measureElapsed(const events::MessageRecord& record, base::WallTime time) {
    return std::max<base::Duration>(time - record.time, {});
}

}  // namespace

events::MessageId makeMessageId(events::MessageId previous, base::WallTime time) {
    const std::int64_t microseconds = time.time_since_epoch() / std::chrono::microseconds(1);
    return std::max(previous + 1,
                    static_cast<events::MessageId>(std::max<std::int64_t>(microseconds, 0)));
}

events::MessageId MessageTracker::makeId(base::WallTime time) {
    m_lastId = makeMessageId(m_lastId, time);
    return m_lastId;
}

events::MessageId MessageTracker::reserveId(base::Instant now, base::WallTime time,
                                            base::BytesView bytes, bool isOutgoing) {
    expire(now);
    const std::size_t hash = hashContent(bytes);
    if (const Message* open = isOutgoing ? findByHash(hash) : findForReceivedCopy(hash)) {
        return open->record.id;
    }
    Message& message = addMessage(now, makeId(time), time);
    assignHash(message, hash);
    return message.record.id;
}

void MessageTracker::addComplete(events::MessageRecord record) {
    Message& message = m_messages[record.id];
    message.record = std::move(record);
    message.isClosed = true;
    schedule(message, base::Instant::min());
}

void MessageTracker::addReceived(base::Instant now, const ReceivedCopy& copy,
                                 std::optional<events::MessageRecord> content,
                                 const std::function<std::string()>& findSender) {
    expire(now);
    const std::size_t hash = hashContent(copy.bytes);
    Message* message = findForReceivedCopy(hash);
    const bool isKnown = message && message->hasContent;
    if (!isKnown && !content) {
        return;
    }
    if (!message) {
        message = &addMessage(now, makeId(copy.time), copy.time);
        assignHash(*message, hash);
    }
    events::MessageRecord& record = message->record;
    if (!isKnown) {
        setContent(*message, *std::move(content));
    } else if (content && !record.isOutgoing() && !record.hasCallback) {
        record.direction = events::MessageDirection::Incoming;
        record.hasCallback = content->hasCallback;
        record.isSample = content->isSample;
        record.isAcked = content->isAcked;
    }
    if (message->path.empty()) {
        if (events::CopySender* sender = countCopy(*message, copy.from, copy.time)) {
            sender->node = findSender();
        }
    }
    keepOpen(now, *message);
    schedule(*message, std::max(now, message->nextUpdateAt));
}

std::vector<events::MessageId> MessageTracker::addPacket(base::Instant now, const Packet& packet) {
    expire(now);
    m_meter.addPacket(m_cluster, packet);
    std::vector<events::MessageId> ids;
    for (const base::BytesView bytes : listUserPayloads(packet)) {
        const std::size_t hash = hashContent(bytes);
        Message* message = packet.isTcp ? nullptr : findByHash(hash);
        if (!message || !message->hasContent) {
            std::optional<events::MessageRecord> content =
                decodeMessageContent(bytes, packet.isTcp);
            if (!content) {
                continue;
            }
            if (!message) {
                message = &addMessage(now, makeId(packet.time), packet.time);
            }
            if (!packet.isTcp) {
                assignHash(*message, hash);
            }
            content->direction = events::MessageDirection::BetweenPeers;
            setContent(*message, *std::move(content));
        }
        addToPath(*message, packet);
        countMessage(*message, packet.isTcp);
        keepOpen(now, *message);
        // A capture controls its own clock, so time alone does not limit the updates of a long
        // path.
        const bool isLong = message->path.size() > 2 * kMaxTransmissions;
        if (!isLong || std::has_single_bit(message->record.copyCount)) {
            schedule(*message, std::max(now, message->nextUpdateAt));
        }
        ids.push_back(message->record.id);
    }
    return ids;
}

void MessageTracker::updateSent(base::Instant now, events::MessageRecord record, bool isUrgent) {
    const auto found = m_messages.find(record.id);
    Message& message =
        found != m_messages.end() ? found->second : addMessage(now, record.id, record.time);
    if (found != m_messages.end()) {
        record.isUpdate = message.record.isUpdate;
        record.copyCount = message.record.copyCount;
        record.senderCount = message.record.senderCount;
        record.senders = std::move(message.record.senders);
    }
    message.record = std::move(record);
    message.hasContent = true;
    message.isClosed = false;
    schedule(message, isUrgent ? now : std::max(now, message.nextUpdateAt));

    const events::RecipientCounts& counts = message.record.counts;
    const bool canHaveCopies = !message.hashes.empty() && counts.failed < counts.total();
    if (message.record.isPending) {
        leaveClosingOrder(message);
    } else if (canHaveCopies) {
        charge(message, message.record.memoryUsage());
        keepOpen(now, message);
    } else {
        close(message);
    }
}

void MessageTracker::addSentBytes(events::MessageId id, base::BytesView bytes) {
    assignHash(m_messages.at(id), hashContent(bytes));
}

MessageTracker::Message* MessageTracker::findByHash(std::size_t hash) {
    const auto found = m_idsByHash.find(hash);
    return found == m_idsByHash.end() ? nullptr : &m_messages.at(found->second);
}

MessageTracker::Message* MessageTracker::findForReceivedCopy(std::size_t hash) {
    Message* message = findByHash(hash);
    if (!message || seesTransmissions()) {
        return message;
    }
    const bool isDirectSend =
        message->record.isOutgoing() && message->record.delivery == events::Delivery::BestEffort;
    return isDirectSend ? nullptr : message;
}

MessageTracker::Message& MessageTracker::addMessage(base::Instant now, events::MessageId id,
                                                    base::WallTime time) {
    Message& message = m_messages[id];
    message.record.id = id;
    message.record.time = time;
    message.startedAt = now;
    message.nextUpdateAt = now;
    charge(message, sizeof(Message) + 3 * kIndexEntryBytes);
    keepOpen(now, message);
    return message;
}

void MessageTracker::assignHash(Message& message, std::size_t hash) {
    events::MessageId& owner = m_idsByHash[hash];
    if (owner != message.record.id) {
        owner = message.record.id;
        message.hashes.push_back(hash);
    }
}

void MessageTracker::setContent(Message& message, events::MessageRecord content) {
    content.id = message.record.id;
    content.time = message.record.time;
    charge(message, content.memoryUsage() - sizeof(content));
    message.record = std::move(content);
    message.hasContent = true;
}

events::CopySender* MessageTracker::countCopy(Message& message, const base::Endpoint& from,
                                              base::WallTime time) {
    events::MessageRecord& record = message.record;
    ++record.copyCount;
    for (events::CopySender& sender : record.senders) {
        if (sender.address.port == from.port && sender.address.isSameAddress(from)) {
            ++sender.copies;
            return nullptr;
        }
    }
    if (record.senders.size() < events::kMaxListedSenders) {
        const base::Duration elapsed = record.senders.empty() && !record.isOutgoing()
                                           ? base::Duration()
                                           : measureElapsed(record, time);
        ++record.senderCount;
        charge(message, sizeof(events::CopySender));
        record.senders.push_back({.address = from, .elapsed = elapsed});
        return &record.senders.back();
    }
    if (record.senderCount < kMaxCountedSenders && message.unlistedSenders.insert(from).second) {
        ++record.senderCount;
        charge(message, kIndexEntryBytes);
    }
    return nullptr;
}

void MessageTracker::addToPath(Message& message, const Packet& packet) {
    if (message.path.empty()) {
        // The copies that addReceived() has counted are not transmissions between nodes.
        message.record.copyCount = 0;
        message.record.senderCount = 0;
        message.record.senders.clear();
        message.unlistedSenders.clear();
    }
    countCopy(message, packet.from, packet.time);
    if (message.path.size() >= kMaxTransmissions) {
        if (message.pathRecipients.empty()) {
            for (const CapturedCopy& copy : message.path) {
                message.pathRecipients.insert(copy.to);
            }
        }
        const bool isNewRecipient = message.pathRecipients.insert(packet.to).second;
        if (!isNewRecipient) {
            return;
        }
    }
    // A pipe delivers the packets of peers later than the session's own. A larger step back is a
    // jump of the capturing host's clock.
    base::Duration elapsed = packet.time - message.record.time;
    if (elapsed < -kCopyWindow && !message.path.empty()) {
        elapsed = message.path.back().elapsed;
    }
    message.path.insert(std::ranges::upper_bound(message.path, elapsed, {}, &CapturedCopy::elapsed),
                        {elapsed, packet.from, packet.to, packet.isTcp});
    // The vector can have twice the capacity.
    charge(message, 2 * sizeof(CapturedCopy));
}

void MessageTracker::charge(Message& message, std::size_t bytes) {
    message.bytes += bytes;
    m_bytes += bytes;
}

void MessageTracker::keepOpen(base::Instant now, Message& message) {
    message.lastCopyAt = now;
    if (message.closingPosition) {
        m_closingOrder.splice(m_closingOrder.end(), m_closingOrder, *message.closingPosition);
    } else if (!message.record.isPending) {
        message.closingPosition = m_closingOrder.insert(m_closingOrder.end(), &message);
    }
}

void MessageTracker::leaveClosingOrder(Message& message) {
    if (message.closingPosition) {
        m_closingOrder.erase(*message.closingPosition);
        message.closingPosition.reset();
    }
}

void MessageTracker::schedule(Message& message, base::Instant time) {
    if (message.dueAt) {
        if (*message.dueAt <= time) {
            return;
        }
        m_due.erase({*message.dueAt, message.record.id});
    }
    message.dueAt = time;
    m_due.emplace(time, message.record.id);
}

void MessageTracker::expire(base::Instant now) {
    m_now = now;
    while (!m_closingOrder.empty()) {
        Message& oldest = *m_closingOrder.front();
        const bool isFull = m_bytes > m_maxBytes || m_closingOrder.size() > kMaxOpenMessages;
        const bool isEarly = now <= oldest.lastCopyAt + kCopyWindow;
        if (!isFull && isEarly) {
            return;
        }
        if (isEarly && !oldest.hashes.empty()) {
            // Further copies would start a record that lacks the first ones.
            m_meter.addGap();
        }
        countCopies(oldest);
        close(oldest);
    }
}

void MessageTracker::countMessage(Message& message, bool isTcp) {
    if (message.kind || message.record.isOutgoing()) {
        return;
    }
    if (m_product) {
        applyProductFormat(*m_product, message.record);
    }
    message.kind = m_meter.countMessage(message.record, isTcp);
}

void MessageTracker::countCopies(Message& message) {
    if (!message.kind || message.path.front().isTcp) {
        return;
    }
    events::MessageRecord& record = message.record;
    record.reach = m_meter.countCopies(m_cluster, *message.kind, record, message.path);
    if (record.reach != events::MessageReach::NoKnownMiss) {
        schedule(message, base::Instant::min());
    }
}

void MessageTracker::close(Message& message) {
    const events::MessageId id = message.record.id;
    for (const std::size_t hash : std::exchange(message.hashes, {})) {
        const auto owner = m_idsByHash.find(hash);
        if (owner != m_idsByHash.end() && owner->second == id) {
            m_idsByHash.erase(owner);
        }
    }
    leaveClosingOrder(message);
    m_bytes -= std::exchange(message.bytes, 0);
    message.isClosed = true;
    if (message.dueAt || message.publishedCopies != message.record.copyCount) {
        message.fingerprint.reset();
    } else if (!message.fingerprint) {
        m_messages.erase(id);
        return;
    }
    schedule(message, base::Instant::min());
}

events::MessageRef MessageTracker::takeRecord(base::Instant now, base::Duration maxInterval) {
    while (!m_due.empty() && m_due.begin()->first <= now) {
        const auto entry = m_messages.find(m_due.begin()->second);
        m_due.erase(m_due.begin());
        Message& message = entry->second;
        message.dueAt.reset();
        events::MessageRef record = publish(message);
        if (message.isClosed) {
            m_messages.erase(entry);
        } else {
            const base::Instant latest = std::max(now, message.lastCopyAt);
            const base::Duration age = latest - message.startedAt;
            message.nextUpdateAt = std::chrono::ceil<UpdateSlot>(
                latest + std::clamp(age, kMinMessageUpdateInterval, maxInterval));
        }
        if (record) {
            return record;
        }
    }
    return nullptr;
}

events::MessageRef MessageTracker::publish(Message& message) {
    if (m_product) {
        applyProductFormat(*m_product, message.record);
    }
    auto record = std::make_shared<events::MessageRecord>(message.record);
    message.record.isUpdate = true;
    message.publishedCopies = record->copyCount;
    if (message.path.empty()) {
        return record;
    }
    addMessagePath(m_cluster, message.path, *record);
    const std::optional<std::size_t> previous = std::exchange(message.fingerprint, std::nullopt);
    if (message.isClosed && previous && *previous == makeFingerprint(*record)) {
        return nullptr;
    }
    if (m_now < message.startedAt + kCopyWindow) {
        message.fingerprint = makeFingerprint(*record);
    }
    return record;
}

std::optional<base::Instant> MessageTracker::deadline() const {
    return m_due.empty() ? std::nullopt : std::optional(m_due.begin()->first);
}

std::optional<base::WallTime> MessageTracker::findUnpublishedTime() const {
    for (const auto& [time, id] : m_due) {
        const events::MessageRecord& record = m_messages.at(id).record;
        if (!record.isUpdate) {
            return record.time;
        }
    }
    return std::nullopt;
}

}  // namespace swimscope::capture
