#include "engine/monitor/poller/path/packet_size_search.h"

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

enum class SizeResult : std::uint8_t { Acked, TooLarge, NoResponse };

/// `packetSize` includes the IP and UDP headers. Returns the sequence number.
std::uint32_t sendPaddedPing(PollerContext& context, Inbox& inbox, const SendPaddedPings& target,
                             std::size_t packetSize) {
    const std::size_t overhead = target.address.ip.isV4() ? kIpv4Overhead : kIpv6Overhead;
    const std::uint32_t seqNo = context.sender.nextSeqNo();
    inbox.expect(AckKey{seqNo});
    ++context.pings;
    context.sender.sendPaddedPing(target.address, seqNo, target.node,
                                  std::max(packetSize, overhead) - overhead);
    return seqNo;
}

/// Repeats trials until a ping of `size` bytes is acked or has been lost `maxLosses` times.
io::Task<SizeResult> testSize(PollerContext& context, const SendPaddedPings& target,
                              std::size_t size, int maxLosses, std::size_t controlSize = 0) {
    int losses = 0;
    int silentTrials = 0;
    while (losses < maxLosses && silentTrials < kMaxSilentTrials) {
        // The padded ping goes first, so that a rate limit drops the control ping instead.
        Inbox inbox(context.waiters);
        const std::uint32_t padded = sendPaddedPing(context, inbox, target, size);
        sendPaddedPing(context, inbox, target, controlSize);

        base::Instant end = context.now() + kTrialTimeout;
        const Input first = co_await inbox.receive(end);
        if (first.kind == Input::Timeout) {
            ++silentTrials;
            continue;
        }
        end = std::min(end, context.now() + kSecondAckWait);
        const Input second = co_await inbox.receive(end);
        co_await context.waiters.sleepUntil(end);
        if (first.seqNo == padded || second.seqNo == padded) {
            co_return SizeResult::Acked;
        }
        silentTrials = 0;
        ++losses;
    }
    co_return losses == maxLosses ? SizeResult::TooLarge : SizeResult::NoResponse;
}

}  // namespace

io::Task<PaddedPingsCompleted> searchPacketSize(PollerContext& context,
                                                const base::Endpoint& address,
                                                const std::string& node) {
    const SendPaddedPings target{node, address};
    PaddedPingsCompleted search{node, address};

    SizeResult result = co_await testSize(context, target, kLargestPacket, kLossesPerSize);
    if (result == SizeResult::Acked) {
        search.result = PaddedPingsCompleted::Result::NoLimit;
        co_return search;
    }

    std::size_t largestAcked = 0;
    std::size_t smallestLost = kLargestPacket;
    while (result != SizeResult::NoResponse && largestAcked + kSizeStep < smallestLost) {
        const std::size_t size = (largestAcked + smallestLost) / 2 / kSizeStep * kSizeStep;
        result = co_await testSize(context, target, size, kLossesPerSize);
        if (result == SizeResult::Acked) {
            largestAcked = size;
        } else {
            smallestLost = size;
        }
    }
    if (result == SizeResult::NoResponse) {
        co_return search;
    }

    result = co_await testSize(context, target, smallestLost, kLossesToConfirm, largestAcked);
    if (result == SizeResult::TooLarge) {
        search.result = PaddedPingsCompleted::Result::Limited;
        search.maxPacketSize = largestAcked;
    }
    co_return search;
}

}  // namespace swimscope::poller
