#pragma once

#include <chrono>

#include "engine/common/base/phrase.h"
#include "engine/common/base/time.h"

/// The UDP test is a period in which a session probes as it does in a cluster that relays its
/// broadcasts. Only the user starts it; see ClusterStatus::isUdpWithheld.
namespace swimscope::diagnosis {

/// Covers a ping series and its repetition.
inline constexpr base::Duration kUdpTestTime = std::chrono::seconds(35);

/// Returns a sentence that states what the test can cost.
base::Phrase describeUdpTestCost();
/// Returns `text`, followed by the advice to run the test and by its cost.
base::Phrase appendUdpTestOffer(const base::Phrase& text);

}  // namespace swimscope::diagnosis
