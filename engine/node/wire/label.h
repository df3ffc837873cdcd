#pragma once

#include "engine/common/base/bytes.h"
#include "engine/node/wire/security.h"

namespace swimscope::wire {

struct LabelCheck {
    enum class Verdict {
        NeedMore,  ///< The label header is incomplete.
        Accepted,
        Refused,
    };
    Verdict verdict = Verdict::NeedMore;
    /// Number of leading bytes to strip. Valid if the verdict is Accepted.
    std::size_t headerLength = 0;
    /// Valid if the verdict is Refused.
    base::LocalizedText reason{};
};

/// Checks the start of a packet or inbound stream against the configured label (protocol.md 3.5).
LabelCheck checkLabel(base::BytesView bytes, const Security& security);

/// Appends the label header (0xf4, length, label). Does nothing if there is no label.
void appendLabelHeader(const Security& security, base::Bytes& out);

}  // namespace swimscope::wire
