#include "engine/node/library/notices.h"

#include <string>
#include <variant>

#include "engine/node/library/limits.h"

namespace swimscope::library {

namespace {

template <typename Other>
std::optional<Notice> toNotice(const Other&) {
    return std::nullopt;
}

Notice toNotice(const swim::ProbeFailed& event) {
    return {NoticeLevel::Info, "probe of " + event.node + " failed: no ack received"};
}

Notice toNotice(const swim::NodeSuspected& event) {
    return {NoticeLevel::Info, std::string(event.member.name()) + " is suspected by " + event.from};
}

Notice toNotice(const swim::NodeRefuted& event) {
    return {NoticeLevel::Info, std::string(event.member.name()) + " refuted a suspicion"};
}

Notice toNotice(const swim::NodeDied& event) {
    return {NoticeLevel::Info,
            std::string(event.member.name()) + " was marked dead by " + event.from};
}

Notice toNotice(const swim::SelfRefuted& event) {
    // The incarnation has wrapped around, so peers ignore the refutation.
    if (event.incarnation == 0) {
        return {NoticeLevel::Error,
                "cannot refute a message with the maximum incarnation: peers may mark the local "
                "node dead until they reap its entry"};
    }
    if (event.suspectedBy.empty()) {
        return {NoticeLevel::Warning, "the local node refuted a peer's outdated entry for it"};
    }
    return {NoticeLevel::Warning, "the local node refuted a suspicion by " + event.suspectedBy};
}

Notice toNotice(const swim::NodeNameConflict& event) {
    const std::string name(event.existing.name());
    return {NoticeLevel::Error,
            name + " is listed at " + event.existing.identity->address().toString() +
                ", but a node at " + event.other.toString() + " also claims the name " + name};
}

Notice toNotice(const swim::NameTaken& event) {
    if (event.holder.ip.empty()) {
        return {NoticeLevel::Info, "name conflict resolved: the local node has joined the cluster"};
    }
    return {NoticeLevel::Error, "name conflict: the local node's name is still registered to " +
                                    event.holder.toString() +
                                    ", so the local node cannot join until peers reap that entry"};
}

Notice toNotice(const swim::UdpBlocked& event) {
    return {NoticeLevel::Warning,
            event.node + " responds over TCP but not UDP; UDP may be blocked"};
}

Notice toNotice(const swim::PeerInputRejected& event) {
    // The event also reports a failed outgoing push/pull, in which the peer may have sent nothing.
    return {NoticeLevel::Warning,
            "communication error with " + event.from.toString() + ": " + event.reason.text()};
}

bool isRateLimited(const swim::Event& event) {
    return std::holds_alternative<swim::PeerInputRejected>(event) ||
           std::holds_alternative<swim::NodeNameConflict>(event) ||
           std::holds_alternative<swim::UdpBlocked>(event);
}

}  // namespace

std::string formatMessageCount(std::size_t count) {
    return count == 1 ? "1 message" : std::to_string(count) + " messages";
}

std::optional<Notice> NoticeFormatter::format(base::Instant now, const swim::Event& event) {
    if (isRateLimited(event)) {
        base::Instant& suppressUntil = m_suppressUntil[event.index()];
        if (now < suppressUntil) {
            return std::nullopt;
        }
        suppressUntil = now + kWarningInterval;
    }
    return std::visit([](const auto& value) -> std::optional<Notice> { return toNotice(value); },
                      event);
}

}  // namespace swimscope::library
