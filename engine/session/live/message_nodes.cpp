#include "engine/session/live/message_nodes.h"

#include <algorithm>

#include "engine/app_protocols/app_protocol.h"
#include "engine/app_protocols/member_role.h"
#include "engine/swim/membership/member_table.h"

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

bool hasQueriedTags(const swim::Identity& identity, const app_protocols::UserQuery& query) {
    app_protocols::Tags tags = app_protocols::readTagsAsSerf(identity.meta());
    return std::ranges::all_of(query.tags,
                               [&](const auto& tag) { return tags[tag.first] == tag.second; });
}

}  // namespace

std::string findSenderName(const swim::Node& node, const app_protocols::AppMessage& message) {
    const base::IpAddress source = message.from.ip.unmapped();
    std::string_view name;
    std::size_t candidates = 0;
    forEachLivePeer(node, [&](const swim::Identity& peer) {
        const base::IpAddress ip = peer.address().ip.unmapped();
        // A connection from any loopback address can have the source 127.0.0.1.
        if (message.via == swim::MessageTransport::Packet
                ? peer.address().isSameAddress(message.from)
                : ip == source || (ip.isLoopback() && source.isLoopback())) {
            name = peer.name();
            ++candidates;
        }
    });
    return candidates == 1 ? std::string(name) : std::string();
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
            if (!app_protocols::isSwimscope(peer.meta()) && hasQueriedTags(peer, query)) {
                names.emplace_back(peer.name());
            }
        });
    }
    return names;
}

}  // namespace swimscope::session
