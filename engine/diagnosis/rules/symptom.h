#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

#include "engine/base/phrase.h"
#include "engine/base/time.h"

namespace swimscope::diagnosis {

/// An observation that is inconsistent with a healthy cluster.
enum class SymptomKind : std::uint8_t {
    ReportedDead,     ///< Observers report the node dead, or the application reports it failed.
    ReportedSuspect,  ///< Observers or gossip report the node suspect.
    Missing,          ///< Some observers omit the node for longer than propagation takes.
    Reaped,           ///< No observer lists the node any longer, and it did not leave.
    FetchFailed,      ///< The node's member list could not be fetched.
    NoAck,            ///< Several consecutive UDP pings were lost.
    PingLoss,         ///< Some of the pings are lost.
    LinkDown,         ///< The node and a peer cannot reach each other.
    RepeatedRefutes,  ///< The node keeps refuting suspicions.
    Restarted,        ///< The node's process restarted.
    Renamed,          ///< A different name responds at the node's address.
};
inline constexpr std::size_t kSymptomKindCount = static_cast<std::size_t>(SymptomKind::Renamed) + 1;

struct Symptom {
    SymptomKind kind = SymptomKind::ReportedDead;
    std::string node;
    /// The second node involved, if any: the other end of a link, or the node that started the
    /// suspicion.
    std::string other = {};
    /// The line shown as evidence in a finding.
    base::Phrase text;
    base::Instant since{};
};

}  // namespace swimscope::diagnosis
