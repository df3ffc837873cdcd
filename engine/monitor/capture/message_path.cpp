#include "engine/monitor/capture/message_path.h"

#include <algorithm>
#include <map>
#include <set>

#include "engine/common/base/natural_order.h"

namespace swimscope::capture {

namespace {

/// Sorted by bytes.
using MemberNames = std::vector<std::string_view>;

base::Duration findPathStart(std::span<const CapturedCopy> copies) {
    return std::min(copies.front().elapsed, base::Duration());
}

/// Names the senders, and puts them in the order of their first copies.
void describeSenders(const CapturedCluster& cluster, std::span<const CapturedCopy> copies,
                     events::MessageRecord& message) {
    std::map<base::Endpoint, base::Duration> firstCopies;
    for (const CapturedCopy& copy : copies) {
        firstCopies.try_emplace(copy.from, copy.elapsed - findPathStart(copies));
    }
    for (events::CopySender& sender : message.senders) {
        sender.node = cluster.findName(sender.address);
        if (const auto first = firstCopies.find(sender.address); first != firstCopies.end()) {
            sender.elapsed = first->second;
        }
    }
    std::ranges::stable_sort(message.senders, {}, &events::CopySender::elapsed);
}

void addTransmissions(const CapturedCluster& cluster, std::span<const CapturedCopy> copies,
                      events::MessageRecord& message) {
    const auto describe = [&cluster](const base::Endpoint& address) {
        std::string name = cluster.findName(address);
        return name.empty() ? address.toString() : std::move(name);
    };
    // The set refers to the strings of the transmissions, which therefore must not move.
    message.transmissions.reserve(copies.size());
    std::set<std::string_view> reached;
    for (const CapturedCopy& copy : copies) {
        message.transmissions.push_back({copy.elapsed - findPathStart(copies), describe(copy.from),
                                         describe(copy.to), copy.isTcp});
        events::Transmission& added = message.transmissions.back();
        added.isFirstCopy =
            added.to != message.transmissions.front().from && reached.insert(added.to).second;
    }
}

/// Marks each member with a copy as sent, unless the session has other evidence.
void addSentRecipients(const MemberNames& members, events::MessageRecord& message) {
    std::map<std::string, std::size_t> rows;
    for (std::size_t row = 0; row < message.recipients.size(); ++row) {
        rows[message.recipients[row].node] = row;
    }
    // A query also goes to nodes that only relay it.
    const bool hasFixedRecipients =
        message.isOutgoing() && message.delivery == events::Delivery::Query;
    for (const events::Transmission& copy : message.transmissions) {
        if (!copy.isFirstCopy) {
            continue;
        }
        const auto evidence =
            copy.isTcp ? events::DeliveryEvidence::TcpSeen : events::DeliveryEvidence::PacketSent;
        if (const auto row = rows.find(copy.to); row != rows.end()) {
            events::RecipientResult& result = message.recipients[row->second];
            if (result.evidence == events::DeliveryEvidence::None) {
                result.evidence = evidence;
                result.elapsed = copy.elapsed;
                --message.counts.unknown;
                ++message.counts.sent;
            }
        } else if (!hasFixedRecipients &&
                   std::ranges::binary_search(members, std::string_view(copy.to))) {
            const bool hasUnlistedNodes = message.recipients.size() < message.counts.total();
            if (hasUnlistedNodes) {
                --message.counts.unknown;
            }
            ++message.counts.sent;
            message.recipients.push_back({copy.to, evidence, copy.elapsed});
        }
    }
}

/// Confirms the nodes that have relayed the session's gossip to other peers. The session confirms a
/// node only if a copy identifies the message, so one confirmation shows that all copies do.
void confirmRelayingNodes(events::MessageRecord& message) {
    const bool isGossip = message.delivery == events::Delivery::Broadcast ||
                          message.delivery == events::Delivery::UserEvent;
    if (!message.isOutgoing() || !isGossip || message.counts.confirmed == 0) {
        return;
    }
    std::map<std::string_view, base::Duration> firstRelays;
    for (const events::Transmission& copy : message.transmissions) {
        if (!copy.isTcp) {
            firstRelays.try_emplace(copy.from, copy.elapsed);
        }
    }
    for (events::RecipientResult& result : message.recipients) {
        const auto relay = firstRelays.find(result.node);
        if (relay != firstRelays.end() && result.status() == events::RecipientStatus::Sent) {
            result.evidence = events::DeliveryEvidence::CopyReceived;
            result.elapsed = relay->second;
            --message.counts.sent;
            ++message.counts.confirmed;
        }
    }
}

/// Adds the members that are no end of any copy. A sender already has the message.
void addUnknownRecipients(const MemberNames& members, events::MessageRecord& message) {
    std::vector<char> isInvolved(members.size());
    message.counts.unknown = members.size();
    const auto exclude = [&](std::string_view node) {
        const auto index =
            static_cast<std::size_t>(std::ranges::lower_bound(members, node) - members.begin());
        if (index < members.size() && members[index] == node && !isInvolved[index]) {
            isInvolved[index] = true;
            --message.counts.unknown;
        }
    };
    exclude(message.header->author);
    for (const events::RecipientResult& result : message.recipients) {
        exclude(result.node);
    }
    for (const events::CopySender& sender : message.senders) {
        exclude(sender.node);
    }
    if (message.senders.size() < message.senderCount) {
        for (const events::Transmission& copy : message.transmissions) {
            exclude(copy.from);
        }
    }
    const std::size_t rowCount =
        message.recipients.size() +
        std::min(message.counts.unknown, events::kMaxListedUnknownRecipients);
    message.recipients.reserve(rowCount);
    for (std::size_t i = 0; message.recipients.size() < rowCount; ++i) {
        if (!isInvolved[i]) {
            message.recipients.emplace_back().node = members[i];
        }
    }
}

}  // namespace

void addMessagePath(const CapturedCluster& cluster, std::span<const CapturedCopy> copies,
                    events::MessageRecord& message) {
    describeSenders(cluster, copies, message);
    addTransmissions(cluster, copies, message);
    const bool isTcp = copies.front().isTcp;
    if (!isTcp) {
        message.caveat = cluster.findCaveat();
    }
    const MemberNames members = cluster.listNodes(copies.front().to, message.time);
    addSentRecipients(members, message);
    confirmRelayingNodes(message);
    // A command defines its own recipients, and a TCP message has only one.
    if (!message.isOutgoing() && !isTcp) {
        addUnknownRecipients(members, message);
    }
    std::ranges::sort(message.recipients, [](const auto& a, const auto& b) {
        return base::compareNatural(a.node, b.node) < 0;
    });
}

}  // namespace swimscope::capture
