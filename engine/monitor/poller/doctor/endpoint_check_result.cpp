#include "engine/monitor/poller/doctor/endpoint_check_result.h"

#include <algorithm>

namespace swimscope::poller {

const CheckResponse* EndpointCheckResult::find(CheckKind kind) const {
    const auto found =
        std::find_if(responses.rbegin(), responses.rend(),
                     [&](const CheckResponse& entry) { return entry.request.kind == kind; });
    return found == responses.rend() ? nullptr : &*found;
}

const CheckResponse& EndpointCheckResult::findReply(
    std::initializer_list<CheckReply> replies) const {
    for (const CheckResponse& response : responses) {
        if (std::find(replies.begin(), replies.end(), response.reply) != replies.end()) {
            return response;
        }
    }
    return first();
}

const ListedMember* EndpointCheckResult::findMember(const std::string& name) const {
    const auto found = std::ranges::find(members, name, &ListedMember::name);
    return found == members.end() ? nullptr : &*found;
}

NamedPingCounts EndpointCheckResult::countNamedPings(const std::string& name) const {
    NamedPingCounts counts;
    for (const CheckResponse& response : responses) {
        if (response.request.kind == CheckKind::NamedPing && !response.request.otherAddress &&
            response.request.targetName == name) {
            counts.acked += response.reply == CheckReply::Ack;
            counts.rejected += response.reply == CheckReply::Closed;
        }
    }
    return counts;
}

namespace {

/// Returns true if the checked node was pinged with the name of every live node in its own member
/// list and rejected them all. A node accepts pings for its own name, so one of them should have
/// been acked.
bool areAllNamesRejected(const EndpointCheckResult& result) {
    return result.liveCount > 1 && result.liveCount == result.members.size() &&
           std::all_of(result.members.begin(), result.members.end(),
                       [&](const ListedMember& entry) {
                           return result.countNamedPings(entry.name).rejected > 0;
                       });
}

bool hasUnnamedPingAck(const EndpointCheckResult& result) {
    const CheckResponse* ping = result.find(CheckKind::Ping);
    return ping != nullptr && ping->reply == CheckReply::Ack;
}

}  // namespace

NameLookup lookUpName(const EndpointCheckResult& result) {
    NameLookup lookup;
    const auto consider = [&](const std::string& name, bool ackedByUdp) {
        const NamedPingCounts counts = result.countNamedPings(name);
        if (counts.acked == 0 && !ackedByUdp) {
            return;
        }
        if (counts.rejected > 0 || !lookup.name.empty()) {
            lookup.varies = true;
        }
        if (lookup.name.empty()) {
            lookup.name = name;
        } else {
            lookup.otherName = name;
        }
    };
    if (!result.pingedName.empty()) {
        consider(result.pingedName, result.namedPing.rtt.has_value());
    }
    for (const ListedMember& entry : result.members) {
        if (entry.name != result.pingedName) {
            consider(entry.name, /*ackedByUdp=*/false);
        }
    }
    if (areAllNamesRejected(result) && hasUnnamedPingAck(result)) {
        lookup.varies = true;
    }
    return lookup;
}

}  // namespace swimscope::poller
