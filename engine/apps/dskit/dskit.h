#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <vector>

#include "engine/apps/protobuf_limits.h"
#include "engine/base/bytes.h"

/// What dskit says over memberlist, on which Loki, Mimir, Tempo and Cortex stand: keys with values,
/// among them the rings by which their instances share work. Read for display.
namespace swimscope::apps {

/// One user message, or one element of a push/pull state.
struct DskitPair {
    /// "collectors/ring", for one.
    std::string key;
    /// As its codec wrote it.
    base::Bytes value;
    std::string codec;
    bool deleted = false;
};

/// The codec whose values decodeRing() reads.
inline constexpr const char* kRingCodec = "ringDesc";

struct RingInstance {
    std::string id;
    /// Where it takes work; another port than that of its gossip.
    std::string address;
    /// "ACTIVE", "LEAVING", "PENDING", "JOINING", "LEFT", or "?" for one not known here.
    std::string state;
    /// "" where there are no zones.
    std::string zone;
    bool readOnly = false;
};

/// A push/pull user state: pairs with their lengths before them, at most kMaxDskitPairs. What is
/// behind the first damage is left out; nothing when that is everything.
std::vector<DskitPair> decodeDskitState(base::BytesView bytes);

/// The first `most` instances of a ring; nothing when it is damaged.
std::optional<std::vector<RingInstance>> decodeRing(base::BytesView value, std::size_t limit);

}  // namespace swimscope::apps
