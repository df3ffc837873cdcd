#include "engine/monitor/session/outbox/recipient_tracker.h"

#include <algorithm>

#include "engine/common/base/format.h"
#include "engine/common/base/natural_order.h"
#include "engine/common/base/redactor.h"
#include "engine/monitor/diagnosis/status/cluster_status.h"
#include "engine/monitor/diagnosis/summary/headline.h"
#include "engine/monitor/poller/limits.h"
#include "engine/monitor/session/limits.h"
#include "engine/node/app_protocols/serf/serf_codec.h"
#include "engine/node/app_protocols/serf/serf_state_codec.h"
#include "engine/payload/gossip_keys.h"

namespace swimscope::session {

namespace {

bool isDirectMessage(events::Delivery delivery) {
    return delivery == events::Delivery::Reliable || delivery == events::Delivery::BestEffort;
}

bool isConfirmedRecipient(const events::RecipientResult& result) {
    return result.status() == events::RecipientStatus::Confirmed;
}

bool isResponderAloneAtAddress(const poller::MemberView& view) {
    const auto isAtAddress = [&view](const poller::ViewRow& row) {
        return row.identity->address().isSameAddress(view.address);
    };
    const poller::ViewRow* own = view.observer.empty() ? nullptr : view.find(view.observer);
    return own && isAtAddress(*own) && std::ranges::count_if(view.rows, isAtAddress) == 1;
}

bool containsUserEvent(const app_protocols::SerfPushPull& state,
                       const app_protocols::SerfUserEvent& event) {
    const auto hasSameContent = [&event](const app_protocols::SerfSlotEvent& stored) {
        return stored.name == event.name && stored.payload == event.payload;
    };
    return std::ranges::any_of(state.events, [&](const auto& slot) {
        return slot && slot->ltime == event.ltime &&
               std::ranges::any_of(slot->events, hasSameContent);
    });
}

/// Returns false for a query with a filter.
bool isMeantForAllNodes(const GossipedMessage& gossip) {
    if (gossip.delivery != events::Delivery::Query) {
        return true;
    }
    const auto query = app_protocols::decodeSerfQuery(gossip.bytes.subspan(1));
    return query && query->filters.empty();
}

/// A silent host may be cut off. Only a closed port or the user confirms that a node is down.
bool mayBeRunningPeer(const diagnosis::ClusterStatus& status,
                      const diagnosis::MemberStatus& member) {
    const std::optional<diagnosis::Absence>& absence = member.history()->currentAbsence;
    const bool isDown = (absence && absence->refused) || member.isAcknowledged();
    return !isDown && !member.isVisitor() && diagnosis::isExpectedToRespond(status, member);
}

std::size_t hashUserMessage(base::BytesView bytes) {
    return std::hash<std::string_view>()(base::asText(bytes));
}

/// Returns the evidence in the final result of a command that sent a message to one node.
events::DeliveryEvidence findSendEvidence(const swim::CommandResult& result, bool isTcp) {
    using Evidence = events::DeliveryEvidence;
    if (result.ok) {
        return isTcp ? Evidence::TcpClosed : Evidence::PacketSent;
    }
    return result.isCloseTimeout ? Evidence::TcpWritten : Evidence::SendFailed;
}

/// Omits the recipient's name, which the record has. The failure of a single recipient is the
/// message's result, so it is a whole sentence.
base::Phrase describeSendFailure(const swim::CommandResult& result, std::size_t recipients) {
    if (result.ok) {
        return {};
    }
    if (result.cause.text.empty() || result.cause.code == base::ErrorCode::UnknownNode) {
        return result.text.phrase();
    }
    const base::Phrase cause = result.cause.text.phrase();
    return recipients > 1 ? cause : base::phrase("Cannot send: {0}", cause);
}

}  // namespace

RecipientTracker::Recipient& RecipientTracker::Message::addRecipient(const std::string& node) {
    const auto [entry, isNew] = recipients.try_emplace(node, Recipient{.result = {node}});
    if (isNew && recipients.size() <= events::kMaxListedUnknownRecipients) {
        markChanged(entry->second);
    }
    return entry->second;
}

void RecipientTracker::Message::addEvidence(const std::string& node,
                                            events::DeliveryEvidence evidence,
                                            base::Duration elapsed, base::Phrase reason) {
    const auto found = recipients.find(node);
    if (found == recipients.end() || found->second.result.evidence >= evidence) {
        return;
    }
    found->second.result = {node, evidence, elapsed, std::move(reason)};
    markChanged(found->second);
}

void RecipientTracker::Message::setReason(Recipient& recipient, base::Phrase reason) {
    const bool hasFailed = recipient.result.status() == events::RecipientStatus::Failed;
    if (hasFailed || isConfirmedRecipient(recipient.result) || recipient.result.reason == reason) {
        return;
    }
    recipient.result.reason = std::move(reason);
    markChanged(recipient);
}

void RecipientTracker::Message::markChanged(Recipient& recipient) {
    recipient.isListed = true;
    hasChanged = true;
}

void RecipientTracker::Message::recordPoll(base::Instant now, const std::string& node,
                                           const base::Phrase& problem) {
    const auto found = recipients.find(node);
    if (found == recipients.end() || swimscopeNodes.contains(node)) {
        return;
    }
    Recipient& recipient = found->second;
    recipient.polledAt = now;
    if (problem.empty()) {
        addEvidence(node, events::DeliveryEvidence::InPolledState, now - sentAt);
    }
    if (!isChecking) {
        return;
    }
    setReason(recipient, problem);
    const bool wasSelected = openChecks.erase(node) > 0;
    // A routine poll that misses the event also counts, so that the summary cannot hide the miss.
    if (wasSelected || !isConfirmedRecipient(recipient.result)) {
        recipient.isChecked = true;
    }
}

void RecipientTracker::Message::startChecks(base::Instant now) {
    isChecking = true;
    phaseEnd = now + kRecipientCheckTimeout;
    // The hash spreads the sample over the cluster, where similar names often share a network.
    std::vector<std::pair<std::size_t, std::string>> candidates;
    for (const auto& [node, recipient] : recipients) {
        if (!isConfirmedRecipient(recipient.result) && !swimscopeNodes.contains(node)) {
            candidates.emplace_back(
                std::hash<std::string>()(std::to_string(record.commandId) + node), node);
        }
    }
    std::ranges::sort(candidates);
    candidates.resize(std::min(candidates.size(), kMaxRecipientChecks));
    for (const auto& [hash, node] : candidates) {
        openChecks[node] = false;
    }
}

void RecipientTracker::Message::takeDueChecks(base::Instant now, std::vector<std::string>& nodes) {
    for (auto& [node, isRequested] : openChecks) {
        const std::optional<base::Instant> polledAt = recipients.at(node).polledAt;
        const bool isThrottled = polledAt && now <= *polledAt + poller::kMinUrgentPollInterval;
        if (!isRequested && !isThrottled) {
            isRequested = true;
            nodes.push_back(node);
        }
    }
}

bool RecipientTracker::Message::isConfirmedByAll() const {
    return std::ranges::all_of(
        recipients, [](const auto& entry) { return isConfirmedRecipient(entry.second.result); });
}

events::MessageRecord RecipientTracker::Message::makeRecord() {
    events::MessageRecord update = record;
    for (const auto& [node, recipient] : recipients) {
        update.counts.add(recipient.result.status());
        // The successful polls end first, so an intermediate count would be too optimistic.
        if (!record.isPending && recipient.isChecked) {
            ++update.counts.checked;
            if (isConfirmedRecipient(recipient.result)) {
                ++update.counts.checkedConfirmed;
            }
        }
        if (recipient.isListed) {
            update.recipients.push_back(recipient.result);
        }
    }
    std::ranges::sort(update.recipients, [](const auto& a, const auto& b) {
        return base::compareNatural(a.node, b.node) < 0;
    });
    hasChanged = false;
    record.isUpdate = true;
    return update;
}

void RecipientTracker::handleEvent(base::Instant now, const events::SessionEvent& event) {
    const auto* result = std::get_if<swim::CommandResult>(std::get_if<swim::Event>(&event));
    if (result && result->final) {
        handleResult(now, *result);
    } else if (const auto* evaluated = std::get_if<events::StatusEvaluated>(&event)) {
        m_status = evaluated->status;
    } else if (std::holds_alternative<events::SessionEnded>(event)) {
        finishAll(now);
    }
}

bool RecipientTracker::isAwaitedResult(const events::SessionEvent& event) const {
    const auto* result = std::get_if<swim::CommandResult>(std::get_if<swim::Event>(&event));
    return result && std::ranges::any_of(m_messages, [result](const auto& entry) {
               return entry.second.pendingCommands.contains(result->id);
           });
}

void RecipientTracker::finishAll(base::Instant now) {
    while (!m_messages.empty()) {
        finish(now, m_messages.begin());
    }
    m_records.expire(base::Instant::max());
}

RecipientTracker::Message& RecipientTracker::addMessage(base::Instant now,
                                                        events::MessageRecord sent) {
    if (m_messages.empty()) {
        m_nextUpdate = now + kRecipientUpdateInterval;
    } else if (m_messages.size() >= kMaxTrackedMessages) {
        const auto oldestSent = std::ranges::find_if(
            m_messages, [](const auto& entry) { return entry.second.pendingCommands.empty(); });
        finish(now, oldestSent == m_messages.end() ? m_messages.begin() : oldestSent);
    }
    Message& message = m_messages[sent.commandId];
    if (m_lastDirect && m_lastDirect->record.commandId == sent.commandId) {
        message = *std::exchange(m_lastDirect, std::nullopt);
        return message;
    }
    message.record = std::move(sent);
    message.record.id = m_records.makeId(message.record.time);
    message.sentAt = now;
    message.spreadTime = kMinSpreadTime;
    return message;
}

RecipientTracker::Messages::iterator RecipientTracker::findByCommand(swim::CommandId id) {
    return std::ranges::find_if(
        m_messages, [id](const auto& entry) { return entry.second.pendingCommands.contains(id); });
}

void RecipientTracker::beginSend(base::Instant now, swim::CommandId id,
                                 events::MessageRecord sent) {
    std::optional<std::string> node;
    if (isDirectMessage(sent.delivery)) {
        node = std::exchange(sent.addressees, {}).front();
    }
    const auto group = m_messages.find(sent.commandId);
    Message& message = group != m_messages.end() ? group->second : addMessage(now, std::move(sent));
    message.pendingCommands[id] = node;
    if (node) {
        message.record.addressees.push_back(*node);
        message.addRecipient(*node);
    }
    if (!message.record.isPending) {
        message.record.isPending = true;
        m_records.updateSent(now, message.makeRecord(), /*isUrgent=*/true);
    }
}

void RecipientTracker::markAsSeen(base::BytesView bytes) {
    m_payloads.add(hashUserMessage(bytes));
}

void RecipientTracker::trackGossip(const GossipedMessage& gossip) {
    Message& message = m_messages.at(gossip.id);
    message.spreadTime = gossip.spreadTime;
    message.swimscopeNodes = gossip.swimscopeNodes;
    for (const std::string& node : gossip.recipients) {
        message.addRecipient(node);
    }
    if (isMeantForAllNodes(gossip)) {
        addUnreachedNodes(message, gossip.sender);
    }
    if (gossip.delivery == events::Delivery::UserEvent) {
        if (auto event = app_protocols::decodeSerfUserEvent(gossip.bytes.subspan(1))) {
            message.userEvent = *std::move(event);
        }
    }
    message.gossipHash = hashUserMessage(gossip.bytes);
    recordBytes(gossip.id, gossip.bytes);
}

void RecipientTracker::addUnreachedNodes(Message& message, const std::string& sender) const {
    if (!m_status) {
        return;
    }
    for (const diagnosis::MemberStatus& member : m_status->members) {
        const std::string name(member.name());
        const bool isMissing = name != sender && !message.recipients.contains(name);
        if (isMissing && mayBeRunningPeer(*m_status, member)) {
            message.addRecipient(name).result.reason =
                base::phrase("Not alive in the local node's member list");
        }
    }
}

void RecipientTracker::recordBytes(swim::CommandId id, base::BytesView bytes) {
    const auto sending = findByCommand(id);
    if (sending == m_messages.end()) {
        return;
    }
    const std::size_t hash = hashUserMessage(bytes);
    for (auto& [group, message] : m_messages) {
        if (message.gossipHash == hash) {
            message.hasNewBytes = !m_payloads.contains(hash);
        }
    }
    m_payloads.add(hash);
    const events::MessageRecord& record = sending->second.record;
    m_tagger.recordSend(record, bytes);
    // The recipient of a TCP message can relay it by gossip.
    if (record.delivery != events::Delivery::Reliable || m_records.seesTransmissions()) {
        m_records.addSentBytes(record.id, bytes);
    }
}

void RecipientTracker::recordTcpRelay(swim::CommandId id, const std::string& node) {
    if (const auto entry = findByCommand(id); entry != m_messages.end()) {
        entry->second.pendingCommands[id] = node;
    }
}

void RecipientTracker::recordTransmissions(const swim::CommandResult& result) {
    const auto entry = findByCommand(result.id);
    if (entry == m_messages.end()) {
        return;
    }
    Message& message = entry->second;
    for (const swim::Transmission& transmission : result.transmissions) {
        // The node may have joined after the command. A query also goes to nodes that only relay.
        if (message.record.delivery != events::Delivery::Query) {
            message.addRecipient(transmission.node);
        }
        message.addEvidence(transmission.node, events::DeliveryEvidence::PacketSent,
                            transmission.elapsed);
    }
}

void RecipientTracker::handleResult(base::Instant now, const swim::CommandResult& result) {
    const auto entry = findByCommand(result.id);
    if (entry == m_messages.end()) {
        return;
    }
    recordTransmissions(result);
    Message& message = entry->second;
    const std::optional<std::string> node = message.pendingCommands.at(result.id);
    message.pendingCommands.erase(result.id);
    message.phaseEnd = now + message.spreadTime;
    if (node) {
        const bool isTcp = message.record.delivery != events::Delivery::BestEffort;
        message.addEvidence(*node, findSendEvidence(result, isTcp), now - message.sentAt,
                            describeSendFailure(result, message.recipients.size()));
        if (message.recipients.size() == 1) {
            m_records.updateSent(now, message.makeRecord(), /*isUrgent=*/true);
        }
        return;
    }
    // The result of a sent query is also an error if a node has not replied.
    const bool isSentQuery =
        message.record.delivery == events::Delivery::Query && message.gossipHash.has_value();
    if (isSentQuery) {
        finish(now, entry);
    } else if (!result.ok) {
        message.record.error = result.text.phrase();
        message.hasChanged = true;
        if (result.transmissions.empty()) {
            std::erase_if(message.recipients, [](const auto& recipient) {
                return recipient.second.result.evidence == events::DeliveryEvidence::None;
            });
            finish(now, entry);
        }
    }
}

events::MessageId RecipientTracker::handleQueryReply(const app_protocols::QueryResponse& reply) {
    const auto entry = findByCommand(reply.id);
    if (entry == m_messages.end()) {
        return 0;
    }
    using Evidence = events::DeliveryEvidence;
    Message& message = entry->second;
    // SerfQueryTracker limits the number of unexpected responders.
    Recipient& recipient = message.addRecipient(reply.node);
    message.addEvidence(reply.node, reply.isAck ? Evidence::Acknowledged : Evidence::Responded,
                        reply.elapsed);
    if (!reply.isAck && !payload::containsKeys(reply.payload)) {
        // A known key could no longer be masked after the cut.
        const std::string masked = base::maskKnownKeys(base::asText(reply.payload));
        recipient.result.response =
            base::toBytes(std::string_view(masked).substr(0, events::kMaxResponsePreviewBytes));
    }
    return message.record.id;
}

void RecipientTracker::handleUserMessage(base::Instant now, base::BytesView bytes,
                                         swim::MessageTransport via,
                                         const std::function<std::string()>& findSender) {
    const std::size_t hash = hashUserMessage(bytes);
    m_payloads.add(hash);
    for (auto& [group, message] : m_messages) {
        if (message.gossipHash != hash) {
            continue;
        }
        const std::string node = findSender();
        const auto found = message.recipients.find(node);
        if (node.empty() || found == message.recipients.end()) {
            continue;
        }
        const bool hasId = message.record.delivery != events::Delivery::Broadcast ||
                           message.record.header->hasEnvelope;
        const bool isRelayed = message.hasNewBytes && via == swim::MessageTransport::Packet;
        if (!hasId && !isRelayed) {
            message.setReason(found->second,
                              base::phrase("Sent the same bytes, which may be another message"));
        } else if (found->second.result.status() != events::RecipientStatus::Failed) {
            message.addEvidence(node, events::DeliveryEvidence::CopyReceived, now - message.sentAt);
        }
    }
}

void RecipientTracker::handlePoll(base::Instant now, const poller::PollerEvent& event) {
    if (const auto* fetched = std::get_if<poller::FetchSucceeded>(&event)) {
        handleView(now, *fetched->view);
    } else if (const auto* failed = std::get_if<poller::FetchFailed>(&event)) {
        for (auto& [group, message] : m_messages) {
            message.recordPoll(now, failed->name, base::phrase("Poll failed: {0}", failed->reason));
        }
    }
}

void RecipientTracker::handleView(base::Instant now, const poller::MemberView& view) {
    const auto isUserEvent = [](const auto& entry) { return entry.second.userEvent.has_value(); };
    if (std::ranges::none_of(m_messages, isUserEvent)) {
        return;
    }
    const auto state = app_protocols::decodeSerfPushPull(view.userState);
    const bool isUsable = state && isResponderAloneAtAddress(view);
    for (auto& [group, message] : m_messages) {
        if (!message.userEvent) {
            continue;
        }
        if (!isUsable) {
            message.recordPoll(now, view.expectedName,
                               base::phrase("No state of this node in the poll"));
        } else if (containsUserEvent(*state, *message.userEvent)) {
            message.recordPoll(now, view.observer, /*problem=*/{});
        } else {
            message.recordPoll(now, view.observer,
                               base::phrase("Not in the polled state after {0}",
                                            base::formatDuration(now - message.sentAt)));
        }
    }
}

bool RecipientTracker::advance(base::Instant now, Message& message, bool canPoll) {
    if (now >= message.sentAt + kMaxTrackingTime) {
        return false;
    }
    if (!message.pendingCommands.empty()) {
        return true;
    }
    if (!isDirectMessage(message.record.delivery) && message.isConfirmedByAll()) {
        return false;
    }
    if (!message.isChecking) {
        if (now < message.phaseEnd) {
            return true;
        }
        if (!message.userEvent) {
            return false;
        }
        message.startChecks(now);
    }
    return canPoll && !message.openChecks.empty() && now < message.phaseEnd;
}

std::vector<std::string> RecipientTracker::expire(base::Instant now, bool canPoll) {
    m_nextUpdate = now + kRecipientUpdateInterval;
    std::vector<std::string> nodesToPoll;
    for (auto next = m_messages.begin(); next != m_messages.end();) {
        const auto entry = next++;
        Message& message = entry->second;
        const bool isActive = advance(now, message, canPoll);
        if (!isActive) {
            finish(now, entry);
            continue;
        }
        message.takeDueChecks(now, nodesToPoll);
        if (message.hasChanged) {
            m_records.updateSent(now, message.makeRecord(), /*isUrgent=*/false);
        }
    }
    return nodesToPoll;
}

std::optional<base::Instant> RecipientTracker::deadline() const {
    return m_messages.empty() ? std::nullopt : std::optional(m_nextUpdate);
}

void RecipientTracker::finish(base::Instant now, Messages::iterator entry) {
    entry->second.record.isPending = false;
    m_records.updateSent(now, entry->second.makeRecord(), /*isUrgent=*/true);
    if (isDirectMessage(entry->second.record.delivery)) {
        m_lastDirect = std::move(entry->second);
    }
    m_messages.erase(entry);
}

}  // namespace swimscope::session
