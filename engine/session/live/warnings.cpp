#include "engine/session/live/warnings.h"

#include <algorithm>
#include <utility>

#include "engine/session/limits.h"
#include "engine/swim/membership/transition.h"
#include "engine/wire/limits.h"

namespace swimscope::session {

namespace {

/// Maximum number of members reported with an unrefutable suspicion. More would only flood the log.
constexpr std::size_t kMaxUnrefutable = 64;

}  // namespace

std::optional<base::Phrase> SetupWarnings::onEvent(const swim::Event& event) {
    if (const auto* joined = std::get_if<swim::Joined>(&event)) {
        return onMember(joined->member);
    }
    if (const auto* suspected = std::get_if<swim::Suspected>(&event)) {
        return onSuspicion(suspected->member);
    }
    if (const auto* died = std::get_if<swim::Died>(&event)) {
        return onSuspicion(died->member);
    }
    const auto* refuted = std::get_if<swim::SelfRefuted>(&event);
    if (refuted == nullptr || refuted->incarnation > 0 || !m_unrefutable.insert("").second) {
        return std::nullopt;
    }
    return refuted->suspectedBy.empty()
               ? base::phrase(
                     "Somebody speaks for us at incarnation {0}, the highest there is: what we say "
                     "of ourselves is not heard. Under another name it is at once.",
                     swim::kMaxIncarnation)
               : base::phrase(
                     "We are accused at incarnation {0}, the highest there is: no refutation is "
                     "possible. Whoever hears of it holds us dead until it has forgotten us; under "
                     "another "
                     "name we are a member at once.",
                     swim::kMaxIncarnation);
}

std::optional<base::Phrase> SetupWarnings::onSuspicion(const swim::Member& member) {
    if (member.incarnation != swim::kMaxIncarnation || m_unrefutable.size() >= kMaxUnrefutable ||
        !m_unrefutable.emplace(member.name()).second) {
        return std::nullopt;
    }
    return base::phrase(
        "{0} is accused at incarnation {1}, the highest there is: no refutation is possible. It is "
        "held dead until all have forgotten it; under another name it is a member at once.",
        member.name(), swim::kMaxIncarnation);
}

std::optional<base::Phrase> SetupWarnings::onMember(const swim::Member& member) {
    const base::IpAddress peerIp = member.identity->address().ip;
    if (member.identity->address() == m_advertised) {
        return std::nullopt;
    }
    if (peerIp.isUnspecified()) {
        if (std::exchange(m_warnedUnspecified, true)) {
            return std::nullopt;
        }
        return base::phrase(
            "{0} announces {1}, which nobody can dial; it needs an advertise address.",
            member.name(), peerIp.toString());
    }
    if (m_advertised.ip.isLoopback() && !peerIp.isLoopback()) {
        if (std::exchange(m_warnedLocalLoopback, true)) {
            return std::nullopt;
        }
        return base::phrase(
            "We announce {0}, but {1} is at {2}: it cannot dial us unless it runs on this "
            "computer.",
            m_advertised.ip.toString(), member.name(), peerIp.toString());
    }
    if (!m_advertised.ip.isLoopback() && peerIp.isLoopback()) {
        if (std::exchange(m_warnedPeerLoopback, true)) {
            return std::nullopt;
        }
        return base::phrase(
            "{0} announces the loopback address {1}: only programs on its own computer can dial "
            "it.",
            member.name(), peerIp.toString());
    }
    return std::nullopt;
}

std::optional<base::Phrase> SetupWarnings::onMetrics(const swim::Counters& counters,
                                                     std::uint64_t lost) {
    const std::uint64_t size = std::max(counters.sizeLocal, counters.sizeRemote);
    if (size > wire::kMaxEncryptedStream * kStateWarnPercent / 100 &&
        !std::exchange(m_warnedSize, true)) {
        return base::phrase("A push/pull took {0} MiB; above {1} MiB an encrypted one is refused.",
                            size >> 20, wire::kMaxEncryptedStream >> 20);
    }
    if (lost > 0 && !std::exchange(m_warnedLost, true)) {
        return base::phrase(
            "The kernel threw away {0} datagrams for us; the health command shows how many it "
            "becomes.",
            lost);
    }
    return std::nullopt;
}

}  // namespace swimscope::session
