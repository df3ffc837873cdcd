#pragma once

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

#include "engine/common/base/phrase.h"

namespace swimscope::events {

/// Maximum number of tags or metadata fields that the text of a JoinRisk names.
inline constexpr std::size_t kMaxNamedFields = 8;

/// Returns the text of the risk that the local node lacks metadata fields of its peers. The join
/// dialog updates this risk while the user edits the metadata.
inline base::Phrase describeMissingFields(const std::vector<std::string>& fields) {
    return base::phrase(
        "The program may read missing metadata fields as zero or empty. Swimscope has no value for "
        "{0}.",
        base::formatList(fields, kMaxNamedFields));
}

}  // namespace swimscope::events
