#include "engine/monitor/diagnosis/rules/application/large_state.h"

#include <utility>

#include "engine/common/base/format.h"
#include "engine/monitor/diagnosis/rules/rule.h"
#include "engine/node/wire/limits.h"

namespace swimscope::diagnosis {

namespace {

constexpr std::size_t kLargeStatePercent = 60;
/// The type byte and the length that precede an encrypted block, which the limit does not count.
constexpr std::size_t kEncryptedBlockHeaderBytes = 5;
/// The field names and the fixed fields of a member list entry with an IPv4 address.
constexpr std::size_t kEntryOverheadBytes = 62;

Phrase formatMebibytes(std::size_t bytes) {
    return phrase("{0} MiB", base::formatFixed(static_cast<double>(bytes) / (1U << 20U), 1));
}

bool isNearLimit(std::size_t bytes, std::size_t limit) {
    return bytes > limit * kLargeStatePercent / 100;
}

/// Returns the size that memberlist compares with its limit, or 0 for plaintext.
std::size_t measureEncryptedBlock(const PushPullSize& size) {
    const bool hasBlock = size.isEncrypted && size.wireBytes > kEncryptedBlockHeaderBytes;
    return hasBlock ? size.wireBytes - kEncryptedBlockHeaderBytes : 0;
}

Phrase adviseOnApplicationData() {
    return phrase("Check which data the application adds to a push/pull, and reduce that data.");
}

LargeState describeEncryptedBlock(const PushPullSize& size) {
    const std::size_t block = measureEncryptedBlock(size);
    std::size_t listBytes = 0;
    std::size_t departed = 0;
    for (const poller::ViewRow& row : size.rows) {
        listBytes += kEntryOverheadBytes + row.name().size() + row.identity->meta().size();
        if (row.state == wire::NodeState::Dead || row.state == wire::NodeState::Left) {
            ++departed;
        }
    }
    const bool isListLarger = listBytes > size.userStateBytes;

    LargeState result;
    if (block > wire::kMaxEncryptedStream) {
        result.severity = Severity::Critical;
        result.title = isListLarger
                           ? phrase("Push/pull above the 20 MiB limit: mostly the member list")
                           : phrase("Push/pull above the 20 MiB limit: mostly application data");
    } else {
        result.severity = Severity::Warning;
        result.title = isListLarger
                           ? phrase("Push/pull near the 20 MiB limit: mostly the member list")
                           : phrase("Push/pull near the 20 MiB limit: mostly application data");
    }
    result.evidence = {
        phrase("The encrypted push/pull has {0}. Above 20 MiB, joins and push/pull syncs fail.",
               formatMebibytes(block)),
        phrase("Member list before compression: about {0} (entries: {1}, dead or left: {2})",
               formatMebibytes(listBytes), size.rows.size(), departed),
        phrase("Application data before compression: {0}", formatMebibytes(size.userStateBytes))};
    if (!isListLarger) {
        result.advice = adviseOnApplicationData();
    } else if (2 * departed > size.rows.size()) {
        result.advice = phrase(
            "Check the program's memberlist version, and upgrade it if it is older than 0.3.1. "
            "Older versions never reap a node that has left.");
    } else {
        result.advice =
            phrase("Check the size of the nodes' metadata, and reduce it or split the cluster.");
    }
    return result;
}

LargeState describeUserState(std::size_t bytes) {
    return {
        .severity = Severity::Info,
        .title =
            bytes > wire::kMaxUserState
                ? phrase("Application data above the 20 MiB limit of newer memberlist versions")
                : phrase("Application data near the 20 MiB limit of newer memberlist versions"),
        .evidence = {phrase("Application data before compression: {0}", formatMebibytes(bytes)),
                     phrase("Since version 0.6.0, memberlist rejects a push/pull with more than 20 "
                            "MiB of application data. Gossip does not show the version.")},
        .advice = adviseOnApplicationData()};
}

/// All nodes have about the same state, so the largest response represents the cluster.
void reportLargeState(const RuleContext& context, Reporter& out) {
    const auto rank = [](const PushPullSize& size) {
        const std::size_t block = measureEncryptedBlock(size);
        return std::pair(isNearLimit(block, wire::kMaxEncryptedStream) ? block : 0,
                         size.userStateBytes);
    };
    PushPullSize largest;
    std::string sender;
    for (std::size_t responder = 0; responder < context.snapshot.responderCount(); ++responder) {
        const poller::MemberView& view = context.snapshot.view(responder);
        const PushPullSize size{.wireBytes = view.wireBytes,
                                .isEncrypted = view.encrypted,
                                .userStateBytes = view.userStateBytes,
                                .rows = {view.rows.begin(), view.rows.end()}};
        if (rank(size) > rank(largest)) {
            largest = size;
            sender = context.snapshot.responderName(responder);
        }
    }
    if (const std::optional<LargeState> large = describeLargeState(largest)) {
        out.add("")
            .severity(large->severity)
            .text(large->title)
            .evidence(large->evidence)
            .evidence(phrase("Measured on {0}", sender))
            .advice(large->advice);
    }
}

}  // namespace

std::optional<LargeState> describeLargeState(const PushPullSize& size) {
    if (isNearLimit(measureEncryptedBlock(size), wire::kMaxEncryptedStream)) {
        return describeEncryptedBlock(size);
    }
    if (isNearLimit(size.userStateBytes, wire::kMaxUserState)) {
        return describeUserState(size.userStateBytes);
    }
    return std::nullopt;
}

Rule makeLargeStateRule() {
    return {
        .code = "large-state",
        .severity = Severity::Warning,
        .kind = RuleKind::IndependentCause,
        .cluster = {.report = reportLargeState},
        .clearTime = kSporadicSampleTime,
    };
}

}  // namespace swimscope::diagnosis
