#include "engine/poller/path/packet_size_search.h"

#include <algorithm>

namespace swimscope::poller {

namespace {

using namespace std::chrono_literals;

/// The MTU of Ethernet. Larger pings would be fragmented on a healthy network.
constexpr std::size_t kLargestPacket = 1500;
/// Resolution of the search in bytes.
constexpr std::size_t kSizeStep = 4;
/// Size of the IP and UDP headers.
constexpr std::size_t kIpv4Overhead = 28;
constexpr std::size_t kIpv6Overhead = 48;
/// Number of lost padded pings that mark a size as too large, and that confirm the limit. At 50%
/// random loss, both happen by chance in 0.2% of the searches.
constexpr int kLossesPerSize = 3;
constexpr int kLossesToConfirm = 6;
constexpr int kMaxSilentTrials = 5;
constexpr base::Duration kTrialTimeout = 2s;
/// Time to wait for the second ack of a trial. It also limits the rate of the trials.
constexpr base::Duration kSecondAckWait = 200ms;

}  // namespace

PacketSizeSearch::PacketSizeSearch(base::Instant now, PollerContext& context,
                                   const SendPaddedPings& command)
    : m_context(context), m_result{command.node, command.address}, m_next(now) {}

bool PacketSizeSearch::handleAck(base::Instant now, std::uint32_t seqNo) {
    if (!m_trial || (seqNo != m_trial->paddedSeqNo && seqNo != m_trial->controlSeqNo)) {
        return false;
    }
    if (seqNo == m_trial->paddedSeqNo) {
        m_trial->isPaddedAcked = true;
    } else {
        m_trial->isControlAcked = true;
    }
    m_next = std::min(m_next, now + kSecondAckWait);
    return true;
}

bool PacketSizeSearch::isConfirming() const {
    return m_smallestLost == m_largestAcked + kSizeStep;
}

std::size_t PacketSizeSearch::selectSize() const {
    if (m_smallestLost == 0) {
        return kLargestPacket;
    }
    return isConfirming() ? m_smallestLost
                          : (m_largestAcked + m_smallestLost) / 2 / kSizeStep * kSizeStep;
}

bool PacketSizeSearch::evaluateTrial() {
    using Result = PaddedPingsCompleted::Result;
    if (!m_trial->isPaddedAcked && !m_trial->isControlAcked) {
        ++m_silentTrials;
        return m_silentTrials == kMaxSilentTrials;
    }
    m_silentTrials = 0;
    if (m_trial->isPaddedAcked) {
        if (m_smallestLost == 0) {
            m_result.result = Result::NoLimit;
        }
        if (m_smallestLost == 0 || isConfirming()) {
            return true;
        }
        m_largestAcked = selectSize();
        m_losses = 0;
        return false;
    }
    ++m_losses;
    if (m_losses == kLossesToConfirm) {
        m_result.result = Result::Limited;
        m_result.maxPacketSize = m_largestAcked;
        return true;
    }
    if (m_losses == kLossesPerSize && !isConfirming()) {
        m_smallestLost = selectSize();
        m_losses = 0;
    }
    return false;
}

std::optional<PollerEvent> PacketSizeSearch::advance(base::Instant now) {
    if (m_trial && evaluateTrial()) {
        return m_result;
    }
    // The padded ping goes first, so that a rate limit drops the control ping instead.
    m_trial = {sendPing(selectSize()), sendPing(isConfirming() ? m_largestAcked : 0)};
    m_next = now + kTrialTimeout;
    return std::nullopt;
}

std::uint32_t PacketSizeSearch::sendPing(std::size_t packetSize) {
    const std::size_t overhead = m_result.address.ip.isV4() ? kIpv4Overhead : kIpv6Overhead;
    const std::uint32_t seqNo = m_context.sender.nextSeqNo();
    ++m_context.pings;
    m_context.sender.sendPaddedPing(m_result.address, seqNo, m_result.node,
                                    std::max(packetSize, overhead) - overhead);
    return seqNo;
}

}  // namespace swimscope::poller
