#include "engine/products/future_timestamp.h"

#include <algorithm>
#include <chrono>
#include <span>
#include <string_view>

#include "engine/common/base/format.h"

namespace swimscope::products {

namespace {

constexpr const char* kClockSkewCode = "clock-skew";
constexpr base::Duration kMaxClusterClockError = std::chrono::minutes(10);
constexpr base::Duration kMaxHostClockError = std::chrono::hours(24);

}  // namespace

bool ReferenceClocks::isImpossible(base::WallTime timestamp, base::Instant firstSeenAt) const {
    if (!host) {
        return false;
    }
    const base::WallTime latest = std::max(*host, cluster.value_or(*host));
    const base::Duration tolerance = cluster ? kMaxClusterClockError : kMaxHostClockError;
    return timestamp > latest && timestamp - latest > tolerance - (at - firstSeenAt);
}

Rule makeClockSkewRule() {
    return {
        .code = kClockSkewCode,
        .severity = Severity::Warning,
        .cluster = {.report = reportProductFindings},
        .clearTime = kSporadicSampleTime,
    };
}

bool isClockSkew(CauseCode code) {
    return std::string_view(causeName(code)) == kClockSkewCode;
}

FindingBuilder& describeFutureEntries(const Phrase& state, const std::vector<FutureEntry>& entries,
                                      const ReferenceClocks& clocks, FindingBuilder& finding) {
    if (clocks.cluster) {
        finding.text(phrase("Timestamps in the future: {0}", state));
    } else {
        finding.text(phrase("Timestamps ahead of this host's clock: {0}", state))
            .evidence(phrase("Either the clock of this host is slow, or the timestamps are wrong"));
    }
    for (const FutureEntry& entry :
         std::span(entries).first(std::min(entries.size(), kMaxFutureEntries))) {
        finding.evidence(phrase(
            "Dated {0}: {1}", base::formatTime(entry.timestamp, base::TimeStyle::Utc), entry.name));
    }
    return finding;
}

}  // namespace swimscope::products
