#pragma once

#include <cstddef>
#include <optional>
#include <span>
#include <vector>

#include "engine/common/base/phrase.h"
#include "engine/monitor/diagnosis/status/finding.h"
#include "engine/monitor/poller/member_view.h"

/// Compares a push/pull with the two limits of 20 MiB in memberlist (net.go, maxPushStateBytes).
///
/// Rules.
///  1. Every version rejects an encrypted message above the limit, after its compression. Above
///     60%, where memberlist logs a warning, the result is a warning. Above the limit, it is
///     critical.
///  2. Only version 0.6.0 and later limit the application's data by itself, before its compression.
///     Gossip does not show the version, so the result above 60% is info.
namespace swimscope::diagnosis {

/// The sizes of one push/pull response.
struct PushPullSize {
    std::size_t wireBytes = 0;
    bool isEncrypted = false;
    /// Before compression.
    std::size_t userStateBytes = 0;
    std::span<const poller::ViewRow> rows;
};

struct LargeState {
    Severity severity = Severity::Info;
    base::Phrase title;
    std::vector<base::Phrase> evidence;
    base::Phrase advice;
};

/// Returns nullopt if the push/pull is near neither limit.
std::optional<LargeState> describeLargeState(const PushPullSize& size);

}  // namespace swimscope::diagnosis
