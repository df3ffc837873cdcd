#include "engine/monitor/session/live/join/setup_warning_detector.h"

#include <algorithm>
#include <utility>

#include "engine/monitor/session/limits.h"
#include "engine/node/swim/membership/transition.h"
#include "engine/node/wire/limits.h"

namespace swimscope::session {

namespace {

/// Maximum number of members for which a warning about an unrefutable suspicion (one at the maximum
/// incarnation number) is logged. More warnings would only flood the log.
constexpr std::size_t kMaxUnrefutable = 64;

}  // namespace

std::optional<base::Phrase> SetupWarningDetector::onEvent(const swim::Event& event) {
    if (const auto* joined = std::get_if<swim::NodeJoined>(&event)) {
        return onMember(joined->member);
    }
    if (const auto* suspected = std::get_if<swim::NodeSuspected>(&event)) {
        return onSuspicion(suspected->member);
    }
    if (const auto* died = std::get_if<swim::NodeDied>(&event)) {
        return onSuspicion(died->member);
    }
    const auto* refuted = std::get_if<swim::SelfRefuted>(&event);
    if (refuted == nullptr || refuted->incarnation > 0 || !m_unrefutable.insert("").second) {
        return std::nullopt;
    }
    if (refuted->suspectedBy.empty()) {
        return base::phrase(
            "Received an alive message for the local node at the maximum incarnation "
            "({0}), so peers will ignore its updates. Use a different name to recover "
            "immediately.",
            swim::kMaxIncarnation);
    }
    return base::phrase(
        "The local node is suspected at the maximum incarnation ({0}), which cannot "
        "be refuted. Peers that receive the suspicion will list it as dead until they "
        "reap it. Use a different name to rejoin immediately.",
        swim::kMaxIncarnation);
}

std::optional<base::Phrase> SetupWarningDetector::onSuspicion(const swim::Member& member) {
    if (member.incarnation != swim::kMaxIncarnation || m_unrefutable.size() >= kMaxUnrefutable ||
        !m_unrefutable.emplace(member.name()).second) {
        return std::nullopt;
    }
    return base::phrase(
        "{0} is suspected at the maximum incarnation ({1}), which cannot be refuted. It will "
        "remain dead until all nodes reap it. It can rejoin immediately under a different name.",
        member.name(), swim::kMaxIncarnation);
}

std::optional<base::Phrase> SetupWarningDetector::onMember(const swim::Member& member) {
    const base::IpAddress peerIp = member.identity->address().ip;
    if (member.identity->address() == m_advertised) {
        return std::nullopt;
    }
    if (peerIp.isUnspecified()) {
        if (m_warnedUnspecified) {
            return std::nullopt;
        }
        m_warnedUnspecified = true;
        return base::phrase(
            "{0} advertises the wildcard address {1}, which peers cannot connect to. Set an "
            "advertise address on that node.",
            member.name(), peerIp.toString());
    }
    if (m_advertised.ip.isLoopback() && !peerIp.isLoopback()) {
        if (m_warnedLocalLoopback) {
            return std::nullopt;
        }
        m_warnedLocalLoopback = true;
        return base::phrase(
            "The local node advertises the loopback address {0}, which {1} at {2} cannot reach "
            "unless it runs on this host.",
            m_advertised.ip.toString(), member.name(), peerIp.toString());
    }
    if (!m_advertised.ip.isLoopback() && peerIp.isLoopback()) {
        if (m_warnedPeerLoopback) {
            return std::nullopt;
        }
        m_warnedPeerLoopback = true;
        return base::phrase(
            "{0} advertises the loopback address {1}, which other hosts cannot reach.",
            member.name(), peerIp.toString());
    }
    return std::nullopt;
}

std::optional<base::Phrase> SetupWarningDetector::onMetrics(const swim::Counters& counters,
                                                            std::uint64_t lost) {
    const std::uint64_t size = std::max(counters.sizeLocal, counters.sizeRemote);
    if (size > wire::kMaxEncryptedStream * kStateWarnPercent / 100 && !m_warnedSize) {
        m_warnedSize = true;
        return base::phrase(
            "A push/pull transferred {0} MiB. The limit for an encrypted push/pull is {1} MiB.",
            size >> 20, wire::kMaxEncryptedStream >> 20);
    }
    if (lost > 0 && !m_warnedLost) {
        m_warnedLost = true;
        return base::phrase("The kernel dropped {0} incoming UDP packets.", lost);
    }
    return std::nullopt;
}

}  // namespace swimscope::session
