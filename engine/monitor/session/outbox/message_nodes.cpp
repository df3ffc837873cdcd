#include "engine/monitor/session/outbox/message_nodes.h"

#include <algorithm>

#include "engine/monitor/diagnosis/status/cluster_status.h"
#include "engine/monitor/session/demo/demo_identity.h"
#include "engine/monitor/session/limits.h"
#include "engine/node/app_protocols/app_protocol.h"
#include "engine/node/app_protocols/member_role.h"
#include "engine/node/swim/membership/member_table.h"

namespace swimscope::session {

namespace {

template <typename Visit>
void forEachLivePeer(const swim::Node& node, Visit visit) {
    const swim::MemberTable& table = node.table();
    table.forEach([&](swim::Slot row) {
        const swim::State state = table.state(row);
        if ((state == swim::State::Alive || state == swim::State::Suspect) &&
            table.identity(row).name() != node.options().name) {
            visit(table.identity(row));
        }
    });
}

/// Returns true if the node that advertises `address` can send a message from `source`.
bool canSendFrom(const base::Endpoint& address, const base::Endpoint& source,
                 swim::MessageTransport via) {
    if (via == swim::MessageTransport::Packet) {
        return address.isSameAddress(source);
    }
    const base::IpAddress ip = address.ip.unmapped();
    const base::IpAddress sourceIp = source.ip.unmapped();
    // A connection from any loopback address can have the source 127.0.0.1.
    return ip == sourceIp || (ip.isLoopback() && sourceIp.isLoopback());
}

bool hasQueriedTags(const swim::Identity& identity, const app_protocols::UserQuery& query) {
    app_protocols::Tags tags = app_protocols::readTagsAsSerf(identity.meta());
    return std::ranges::all_of(query.tags,
                               [&](const auto& tag) { return tags[tag.first] == tag.second; });
}

}  // namespace

std::string findSenderName(const swim::Node& node, const swim::MessageReceived& message) {
    std::string_view name;
    std::size_t candidates = 0;
    forEachLivePeer(node, [&](const swim::Identity& peer) {
        if (canSendFrom(peer.address(), message.from, message.via)) {
            name = peer.name();
            ++candidates;
        }
    });
    if (candidates == 0 && message.via == swim::MessageTransport::Packet) {
        // The local node can receive its own broadcast.
        return findOnlyNodeAt(node, message.from, message.via);
    }
    return candidates == 1 ? std::string(name) : std::string();
}

std::string findOnlyNodeAt(const swim::Node& node, const base::Endpoint& source,
                           swim::MessageTransport via) {
    std::vector<std::string_view> names;
    node.table().forEach([&](swim::Slot row) {
        const swim::Identity& identity = node.table().identity(row);
        if (canSendFrom(identity.address(), source, via)) {
            names.push_back(identity.name());
        }
    });
    return names.size() == 1 ? std::string(names.front()) : std::string();
}

std::string findOnlyNodeAt(const diagnosis::ClusterStatus& status, const base::Endpoint& source) {
    std::vector<std::string_view> names;
    for (const diagnosis::MemberStatus& member : status.members) {
        if (member.address().isSameAddress(source)) {
            names.push_back(member.name());
        }
    }
    return names.size() == 1 ? std::string(names.front()) : std::string();
}

GossipedMessage describeGossipedMessage(const swim::Node& node, swim::CommandId id,
                                        events::Delivery delivery, base::BytesView bytes) {
    GossipedMessage gossip{id, delivery, bytes};
    gossip.sender = node.options().name;
    forEachLivePeer(node, [&gossip](const swim::Identity& peer) {
        gossip.recipients.emplace_back(peer.name());
        if (app_protocols::isSwimscope(peer) || hasDemoIdentity(peer.name(), peer.meta())) {
            gossip.swimscopeNodes.emplace(peer.name());
        }
    });
    // Like the number of rounds that gossip needs, the limit is logarithmic in the cluster size.
    const auto rounds = swim::retransmitLimit(node.options().retransmitMult, node.table().size());
    gossip.spreadTime = kMinSpreadTime + static_cast<int>(rounds) * node.options().gossipInterval;
    return gossip;
}

std::vector<std::string> findQueryRecipients(const swim::Node& node,
                                             const app_protocols::UserQuery& query) {
    std::vector<std::string> names;
    for (const std::string& name : query.nodes) {
        const std::optional<swim::Member> member = node.find(name);
        if (!member || hasQueriedTags(*member->identity, query)) {
            names.push_back(name);
        }
    }
    if (query.nodes.empty()) {
        forEachLivePeer(node, [&](const swim::Identity& peer) {
            if (!app_protocols::isSwimscope(peer) && hasQueriedTags(peer, query)) {
                names.emplace_back(peer.name());
            }
        });
    }
    return names;
}

}  // namespace swimscope::session
