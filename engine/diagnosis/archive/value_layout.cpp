// The saved form and the invariants of the value types in the analyzer's state.
#include <algorithm>

#include "engine/diagnosis/archive/state_layout.h"
#include "engine/diagnosis/limits.h"

namespace swimscope::diagnosis {

namespace {

void transferPhrase(Archive& archive, base::Phrase& text, std::size_t depth) {
    if (archive.transferNumber(text.empty() ? 0 : 1, 1) == 0) {
        return;
    }
    if (archive.isLoading() && depth > base::kMaxRestoredPhraseDepth) {
        archive.require(false);
        return;
    }
    std::string singular = text.singular();
    std::string key = text.empty() ? "" : text.key();
    std::uint64_t count = text.count();
    std::vector<base::Argument> arguments = text.arguments();
    archive(singular, key, count);
    arguments.resize(archive.transferNumber(arguments.size(), 10));
    for (auto& [plain, isEmptyText, nested] : arguments) {
        archive(plain, isEmptyText);
        transferPhrase(archive, nested, depth + 1);
    }
    if (archive.hasLoaded()) {
        const auto restored = base::Phrase::restore(singular, key, count, std::move(arguments));
        archive.require(restored.has_value());
        text = restored.value_or(base::Phrase());
    }
}

}  // namespace

void transfer(Archive& archive, base::IpAddress& ip) {
    std::string bytes(base::asText(ip.bytes()));
    std::uint32_t scope = ip.scopeId();
    archive(bytes, scope);
    if (archive.require(bytes.size() <= base::IpAddress::kMaxBytes)) {
        ip = base::IpAddress::fromBytes(base::asBytes(bytes))->withScopeId(scope);
    }
}

void transfer(Archive& archive, base::Phrase& phrase) {
    transferPhrase(archive, phrase, 1);
}

void transfer(Archive& archive, base::LocalizedText& text) {
    base::Phrase source = text.phrase();
    archive(source);
    if (archive.hasLoaded()) {
        text = source;
        archive.allocate(text.text().size());
    }
}

void transfer(Archive& archive, wire::IdentityRef& identity) {
    struct {
        std::string name;
        base::Endpoint address;
        std::string meta;
        std::string versions;
    } fields;
    if (!archive.isLoading()) {
        // Identity::address() would convert an IPv4-mapped address.
        const base::IpAddress ip = *base::IpAddress::fromBytes(identity->ipBytes());
        fields = {std::string(identity->name()),
                  {ip.withScopeId(identity->address().ip.scopeId()), identity->port()},
                  std::string(base::asText(identity->meta())),
                  std::string(base::asText(identity->versionBytes()))};
    }
    // Equal identities are saved once, whether or not they are the same object.
    const base::Bytes key = archive.isLoading() ? base::Bytes() : Archive::save(fields);
    archive.transferShared(identity, std::string(base::asText(key)), [&] {
        archive(fields);
        if (archive.allocate(sizeof(wire::Identity))) {
            identity =
                wire::Identity::create(fields.name, fields.address, base::asBytes(fields.meta),
                                       base::asBytes(fields.versions));
        }
    });
}

void transfer(Archive& archive, std::string_view& serfStatus) {
    constexpr std::array<std::string_view, 5> kNames{"", "alive", "leaving", "left", "failed"};
    const auto saved = std::ranges::find(kNames, serfStatus) - kNames.begin();
    const auto index = archive.transferNumber(static_cast<std::uint64_t>(saved), kNames.size() - 1);
    if (archive.hasLoaded()) {
        serfStatus = kNames[index];
    }
}

void transfer(Archive& archive, poller::MemberView& view) {
    auto& [observer, address, expectedName, nameBefore, nameAfter, rows, userState, requestedAt,
           receivedAt, wireBytes, encrypted, keyIndex, expectsEncryption, compressed, tcpOnly,
           partial, reason, lease, omitted] = view;
    archive(observer, address, expectedName, nameBefore, nameAfter, requestedAt, receivedAt,
            wireBytes, encrypted, keyIndex, expectsEncryption, compressed, tcpOnly, partial,
            reason);
    if (archive.isLoading()) {
        omitted.isRestored = true;
    }
}

void transfer(Archive& archive, NodeEvaluation& evaluation) {
    archive.transferFields(evaluation);
    const double lossRate = evaluation.lossRate.value_or(0);
    const MemberHistory& history = evaluation.history;
    archive.require(lossRate >= 0 && lossRate <= 1 && history.absences.size() <= kMaxAbsences &&
                    history.disputes.size() <= kMaxAbsences &&
                    history.refutations.size() <= kMaxRefutations);
}

void transfer(Archive& archive, MemberStatus& status) {
    wire::IdentityRef identity = status.identity();
    base::Ref<NodeEvaluation> evaluation = status.evaluation();
    archive(identity, evaluation);
    if (archive.require(static_cast<bool>(evaluation))) {
        status = {std::move(identity), std::move(evaluation)};
    }
}

void transfer(Archive& archive, Finding& finding) {
    archive.transferFields(finding);
    archive.require(finding.nodes.size() <= kMaxFindingNodes &&
                    finding.culpritCount <= finding.nodes.size());
}

void transfer(Archive& archive, Reachability& reach) {
    auto& [addresses, fetchedAt, failure, pings, udpAckAt, lastLossAt, tcpAckAt, tcpAcks,
           returnedAt, reverseProbeAt, restart] = reach;
    archive(addresses, fetchedAt, failure, pings, udpAckAt, lastLossAt, tcpAckAt, tcpAcks,
            returnedAt, reverseProbeAt, restart);
    archive.require(reach.checkInvariants());
}

void transfer(Archive& archive, LinkResults& results) {
    archive.transferFields(results);
    archive.require(results.failures == 0 || results.lastFailure != base::Instant::min());
}

/// Transfers durations that derive from the 32-bit Unix times of peers, and so can span 136 years.
template <typename Value>
static void transferPeerDurations(Archive& archive, Value& value) {
    archive.durationLimit = std::chrono::seconds(UINT32_MAX) + Archive::kMaxInstant;
    archive.transferFields(value);
    archive.durationLimit = Archive::kMaxDuration;
}

void transfer(Archive& archive, RingTracker::Ring& ring) {
    transferPeerDurations(archive, ring);
}

void transfer(Archive& archive, RingRow& row) {
    transferPeerDurations(archive, row);
}

}  // namespace swimscope::diagnosis
