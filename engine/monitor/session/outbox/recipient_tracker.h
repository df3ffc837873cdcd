#pragma once

#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "engine/monitor/capture/message_tracker.h"
#include "engine/monitor/events/event_record.h"
#include "engine/monitor/session/outbox/packet_tagger.h"
#include "engine/monitor/session/outbox/payload_history.h"
#include "engine/node/app_protocols/serf/serf_message.h"

namespace swimscope::session {

/// A broadcast, user event or query that the local node is about to send.
struct GossipedMessage {
    swim::CommandId id = 0;
    events::Delivery delivery = events::Delivery::Broadcast;
    /// The user message as peers receive it.
    base::BytesView bytes{};
    std::vector<std::string> recipients{};
    /// The recipients that run Swimscope, whose state never contains user events.
    std::set<std::string> swimscopeNodes{};
    /// Time after the last transmission in which relays reach every connected node.
    base::Duration spreadTime{};
    /// The name of the local node.
    std::string sender{};
};

/// Collects, for each sent message, the strongest evidence that each recipient has received it, and
/// passes it to the record in capture::MessageTracker.
///
/// A missing confirmation is harmless and a false one is not, so only these inputs confirm a node:
///  - An ack or a response to a query.
///  - A polled state with the Lamport time, name and payload of a user event. The responder must be
///    the only node at the polled address, because a load balancer can defeat its identification.
///  - A copy of gossip with an ID (a user event, a query or an envelope), from an address that only
///    this node has.
///  - Such a copy of any other broadcast, if it comes over UDP and the session has neither sent nor
///    seen these bytes otherwise. A node can still produce them by chance, which is accepted.
///
/// The recipients of gossip include the nodes that may be beyond a partition, so that a result such
/// as "2 of 2" never describes only one side.
///
/// A message passes through these phases:
///  1. Sending, until its commands have their results. A query ends here.
///  2. Spreading, for a few seconds in which copies can arrive.
///  3. Checking, for a user event only. At most kMaxRecipientChecks unconfirmed nodes are polled
///     once each, and the phase ends with the last result or after kRecipientCheckTimeout.
///
/// Tracking also ends when all recipients of gossip are confirmed after phase 1, when the session
/// ends, after kMaxTrackingTime, and to stay within kMaxTrackedMessages. Changes are batched for
/// kRecipientUpdateInterval. Evidence never becomes weaker. Performs no I/O.
class RecipientTracker {
public:
    /// `records` and `tagger` must outlive the tracker.
    RecipientTracker(capture::MessageTracker& records, PacketTagger& tagger)
        : m_records(records), m_tagger(tagger) {}

    /// Starts the record of the command `id`, or adds a node to the record of its group. `sent` is
    /// the result of describeSentMessage() with its time.
    void beginSend(base::Instant now, swim::CommandId id, events::MessageRecord sent);
    /// Handles an event that the session is about to report.
    void handleEvent(base::Instant now, const events::SessionEvent& event);
    /// Returns true for a command result that handleEvent() would add to a message's record.
    bool isAwaitedResult(const events::SessionEvent& event) const;
    /// Ends the tracking of all messages, and closes their records.
    void finishAll(base::Instant now);
    /// Returns the ID of the query's record, or 0 if its tracking has ended.
    events::MessageId handleQueryReply(const app_protocols::QueryResponse& reply);
    /// Sets the bytes that the pending command `id` sends.
    void recordBytes(swim::CommandId id, base::BytesView bytes);
    /// Treats `bytes` as if the session had received them.
    void markAsSeen(base::BytesView bytes);
    void trackGossip(const GossipedMessage& gossip);
    /// Records that the gossip of the command `id` goes over TCP to `node` only.
    void recordTcpRelay(swim::CommandId id, const std::string& node);
    void recordTransmissions(const swim::CommandResult& result);
    /// Handles every received user message. `findSender` returns the only node at the source
    /// address, or an empty string. It is called only for a copy of a tracked message.
    void handleUserMessage(base::Instant now, base::BytesView bytes, swim::MessageTransport via,
                           const std::function<std::string()>& findSender);
    /// Handles a poll result whose application state has not been decoded yet.
    void handlePoll(base::Instant now, const poller::PollerEvent& event);

    /// Returns the nodes that the caller must poll. Unless `canPoll`, the checks are skipped.
    std::vector<std::string> expire(base::Instant now, bool canPoll);
    std::optional<base::Instant> deadline() const;
    bool hasPendingMessages() const { return !m_messages.empty(); }

private:
    struct Recipient {
        events::RecipientResult result;
        /// True if the record lists the node; see events::kMaxListedUnknownRecipients.
        bool isListed = false;
        /// True if a poll during the checks has succeeded or failed.
        bool isChecked = false;
        std::optional<base::Instant> polledAt{};
    };

    struct Message {
        Recipient& addRecipient(const std::string& node);
        /// Stores the evidence if `node` is a recipient that has only weaker evidence.
        void addEvidence(const std::string& node, events::DeliveryEvidence evidence,
                         base::Duration elapsed, base::Phrase reason = {});
        /// Explains why an input has not confirmed the recipient.
        void setReason(Recipient& recipient, base::Phrase reason);
        void markChanged(Recipient& recipient);
        /// Records a poll of `node`. `problem` is empty if the state contains the user event.
        void recordPoll(base::Instant now, const std::string& node, const base::Phrase& problem);
        void startChecks(base::Instant now);
        void takeDueChecks(base::Instant now, std::vector<std::string>& nodes);
        bool isConfirmedByAll() const;
        events::MessageRecord makeRecord();

        /// Lacks the recipients and their counts.
        events::MessageRecord record;
        base::Instant sentAt{};
        base::Duration spreadTime{};
        /// End of the spreading or the checking phase.
        base::Instant phaseEnd{};
        std::map<std::string, Recipient> recipients;
        /// The commands without a result, and the recipient of each one that is not gossiped.
        std::map<swim::CommandId, std::optional<std::string>> pendingCommands;
        /// The hash of the sent bytes. Unset for a direct message.
        std::optional<std::size_t> gossipHash;
        /// True if the session has neither sent nor seen the bytes, except for this message.
        bool hasNewBytes = false;
        bool hasChanged = true;

        std::optional<app_protocols::SerfUserEvent> userEvent;
        std::set<std::string> swimscopeNodes;
        bool isChecking = false;
        /// The selected nodes without a poll result, and whether their poll has been requested.
        std::map<std::string, bool> openChecks;
    };
    using Messages = std::map<swim::CommandId, Message>;

    Message& addMessage(base::Instant now, events::MessageRecord sent);
    /// Adds the nodes that may be running although the local node does not list them as live.
    void addUnreachedNodes(Message& message, const std::string& sender) const;
    Messages::iterator findByCommand(swim::CommandId id);
    void handleResult(base::Instant now, const swim::CommandResult& result);
    void handleView(base::Instant now, const poller::MemberView& view);
    /// Moves the message to its next phase if that is due. Returns false after the last phase.
    static bool advance(base::Instant now, Message& message, bool canPoll);
    void finish(base::Instant now, Messages::iterator entry);

    capture::MessageTracker& m_records;
    PacketTagger& m_tagger;
    Messages m_messages;
    PayloadHistory m_payloads;
    /// Null until the first evaluation.
    diagnosis::ClusterStatusRef m_status;
    /// The last finished direct message. A slow remote connection can still add to its group.
    std::optional<Message> m_lastDirect;
    base::Instant m_nextUpdate{};
};

}  // namespace swimscope::session
