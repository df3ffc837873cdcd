#pragma once

#include <optional>
#include <span>
#include <string>
#include <vector>

#include "engine/base/phrase.h"
#include "engine/poller/member_view.h"

namespace swimscope::poller {

/// Nobody can merge: some member speaks a version outside of what all living ones understand.
struct VersionConflict {
    /// Without these everybody else would agree; the smallest such group, by name, at most
    /// kMaxIncompatibleNodes of them. Empty when no one group explains it.
    std::vector<std::string> incompatibleNodes;
    std::size_t incompatibleCount = 0;
    /// "speaks protocol 0 and understands none, while the others meet in 1 to 5", without a
    /// subject.
    base::Phrase description;
};

inline constexpr std::size_t kMaxIncompatibleNodes = 8;

/// memberlist's own check over all rows of one table (protocol.md 4.9): the living set the range,
/// everybody, dead and left ones too, must speak a version inside it. Nothing when it holds.
std::optional<VersionConflict> findVersionConflict(std::span<const ViewRow> rows);
/// The same of somebody who announces these versions and comes to members that agree: in what it
/// does not fit them, without a subject. Nothing when it does, or when they do not agree anyway.
std::optional<base::Phrase> findJoinVersionConflict(std::span<const ViewRow> rows,
                                                    const base::Bytes& versions);

}  // namespace swimscope::poller
