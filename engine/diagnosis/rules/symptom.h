#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

#include "engine/base/phrase.h"
#include "engine/base/time.h"

namespace swimscope::diagnosis {

/// What contradicts a healthy cluster, as it is seen.
enum class SymptomKind : std::uint8_t {
    ReportedDead,     ///< present members hold it dead, or their application calls it failed
    ReportedSuspect,  ///< present members suspect it, or gossip says that somebody does
    Missing,          ///< some list it and others do not, for longer than news travels
    Reaped,           ///< nobody present lists it any more, and it did not leave
    FetchFailed,      ///< its table could not be read
    NoAck,            ///< pings by datagram are lost, several in a row
    PingLoss,         ///< a share of the pings is lost
    LinkDown,         ///< it and another member do not reach each other
    RepeatedRefutes,  ///< it refutes doubts again and again
    Restarted,        ///< its process began anew
    Renamed,          ///< another name answers at its address
};
inline constexpr std::size_t kSymptomKindCount = static_cast<std::size_t>(SymptomKind::Renamed) + 1;
/// "held-dead", ...: stable, for studies.
const char* symptomName(SymptomKind kind);

struct Symptom {
    SymptomKind kind = SymptomKind::ReportedDead;
    std::string node;
    /// The other end of what is between two members: who began to doubt one that answers.
    std::string other = {};
    /// As evidence under a finding.
    base::Phrase text;
    base::Instant since{};
};

}  // namespace swimscope::diagnosis
