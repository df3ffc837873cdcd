#pragma once

#include <algorithm>
#include <functional>
#include <list>
#include <optional>
#include <set>
#include <string>
#include <unordered_map>
#include <utility>
#include <vector>

#include "engine/monitor/capture/limits.h"
#include "engine/monitor/capture/message_path.h"
#include "engine/monitor/capture/packet.h"
#include "engine/monitor/capture/traffic_meter.h"
#include "engine/monitor/events/message_record.h"

namespace swimscope::diagnosis {
class Product;
}

namespace swimscope::capture {

/// Returns an ID above `previous`. `time` keeps the IDs of different sessions apart.
events::MessageId makeMessageId(events::MessageId previous, base::WallTime time);

/// Groups the copies of user messages into records, for live sessions, the demo and captures.
///
/// Grouping:
///  - Each TCP message has its own record.
///  - Each send of the session starts a record, which takes the later UDP copies of its bytes.
///    Unless the transmissions are visible, a TCP send takes none, and received bytes start their
///    own record after a direct UDP send.
///  - Other UDP messages with equal bytes share a record.
///
/// A record is open until no copy has come for kCopyWindow. Beyond the memory limit, the record
/// with the oldest last copy closes early. A pending send stays open.
///
/// A record is due at its first copy. An update is due after a change, but only when the age of the
/// record has doubled, or after a maximum interval.
///
/// Performs no I/O and is not thread-safe.
class MessageTracker {
public:
    /// A copy that the session has received.
    struct ReceivedCopy {
        base::WallTime time{};
        base::Endpoint from{};
        base::BytesView bytes{};
    };

    explicit MessageTracker(std::size_t maxBytes) : m_maxBytes(maxBytes) {}
    MessageTracker(const MessageTracker&) = delete;

    /// Required for addPacket(). Addresses become names only when a record is taken, because a name
    /// can appear later than the message. Paths need more memory, so the limit rises.
    void setCluster(CapturedCluster cluster) {
        m_cluster = std::move(cluster);
        m_maxBytes = std::max(m_maxBytes, kMaxCapturedMessageBytes);
    }
    bool seesTransmissions() const { return static_cast<bool>(m_cluster.findName); }
    /// Receives the packets of addPacket() and the peers' messages in them.
    TrafficMeter& meter() { return m_meter; }
    void countIfRejected(const Packet& packet) { m_meter.countIfRejected(m_cluster, packet); }
    /// Sets the product that decodes the records that are taken from then on.
    void setProduct(const diagnosis::Product& product) { m_product = &product; }

    events::MessageId makeId(base::WallTime time);
    /// Returns the ID that a UDP copy with these bytes has, or will have once it is added.
    events::MessageId reserveId(base::Instant now, base::WallTime time, base::BytesView bytes,
                                bool isOutgoing);

    /// Adds a message that cannot have further copies. `record` has its ID and time.
    void addComplete(events::MessageRecord record);
    /// Adds a received UDP copy. `content` is unset if the application has discarded the copy,
    /// which then counts only for an open record. `findSender` returns events::CopySender::node.
    void addReceived(base::Instant now, const ReceivedCopy& copy,
                     std::optional<events::MessageRecord> content,
                     const std::function<std::string()>& findSender);
    /// Adds the transmissions in `packet`, and returns the IDs of their messages. Add each packet
    /// once. For a message with transmissions, addReceived() counts no copies.
    std::vector<events::MessageId> addPacket(base::Instant now, const Packet& packet);

    /// Adds or replaces the content and the evidence of an outgoing message. If `isUrgent`, the
    /// record is due at once.
    void updateSent(base::Instant now, events::MessageRecord record, bool isUrgent);
    /// Assigns the later UDP copies of `bytes` to the pending message `id`.
    void addSentBytes(events::MessageId id, base::BytesView bytes);

    /// Closes the records whose time has ended. Their last changes are then due at any time.
    void expire(base::Instant now);
    /// Returns the next record that is due at `now`, or null. An earlier `now` than that of the
    /// copies delays the records, which then are more complete. `maxInterval` limits the delay of
    /// the record's next update.
    events::MessageRef takeRecord(base::Instant now,
                                  base::Duration maxInterval = kMaxMessageUpdateInterval);
    /// Returns when the next record is due, which can be base::Instant::min().
    std::optional<base::Instant> deadline() const;
    /// Returns the time of the next message that has never been taken.
    std::optional<base::WallTime> findUnpublishedTime() const;

private:
    struct Message {
        /// Lacks what addMessagePath() adds.
        events::MessageRecord record;
        /// False while the ID is only reserved.
        bool hasContent = false;
        bool isClosed = false;
        /// The copies in the last taken record.
        std::size_t publishedCopies = 0;
        base::Instant startedAt{};
        base::Instant lastCopyAt{};
        base::Instant nextUpdateAt{};
        /// The entries in m_due, m_closingOrder and m_idsByHash, and the share of m_bytes.
        std::optional<base::Instant> dueAt;
        std::optional<std::list<Message*>::iterator> closingPosition;
        std::vector<std::size_t> hashes;
        std::size_t bytes = 0;

        std::vector<CapturedCopy> path;
        /// Set once the meter has counted the message.
        std::optional<TrafficMeter::KindIndex> kind;
        /// The recipients in `path`, once that has reached kMaxTransmissions.
        std::set<base::Endpoint> pathRecipients;
        std::set<base::Endpoint> unlistedSenders;
        /// Summarizes a record with a path that was taken within kCopyWindow of its start. Later
        /// packets can still reveal a name or the product, which causes a last update.
        std::optional<std::size_t> fingerprint;
    };

    Message* findByHash(std::size_t hash);
    /// Returns the open message to which a received copy belongs, or null.
    Message* findForReceivedCopy(std::size_t hash);
    Message& addMessage(base::Instant now, events::MessageId id, base::WallTime time);
    void assignHash(Message& message, std::size_t hash);
    void setContent(Message& message, events::MessageRecord content);
    /// Returns the sender if it is new and listed.
    events::CopySender* countCopy(Message& message, const base::Endpoint& from,
                                  base::WallTime time);
    void addToPath(Message& message, const Packet& packet);
    void charge(Message& message, std::size_t bytes);
    void keepOpen(base::Instant now, Message& message);
    void leaveClosingOrder(Message& message);
    void schedule(Message& message, base::Instant time);
    void countMessage(Message& message, bool isTcp);
    void countCopies(Message& message);
    void close(Message& message);
    /// Returns null if the record equals the last one.
    events::MessageRef publish(Message& message);

    std::size_t m_maxBytes;
    CapturedCluster m_cluster;
    TrafficMeter m_meter;
    const diagnosis::Product* m_product = nullptr;
    /// The time of the last expire().
    base::Instant m_now{};

    std::unordered_map<events::MessageId, Message> m_messages;
    /// The open message for the hash of each UDP payload.
    std::unordered_map<std::size_t, events::MessageId> m_idsByHash;
    /// The open messages that are not pending, by the time of their last copy.
    std::list<Message*> m_closingOrder;
    std::set<std::pair<base::Instant, events::MessageId>> m_due;
    std::size_t m_bytes = 0;
    events::MessageId m_lastId = 0;
};

}  // namespace swimscope::capture
