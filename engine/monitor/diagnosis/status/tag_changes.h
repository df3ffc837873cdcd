#pragma once

#include "engine/common/base/bytes.h"
#include "engine/common/base/phrase.h"

namespace swimscope::diagnosis {

/// Formats the added, changed and removed tags with their old and new values. If no tag differs,
/// formats the start of the old and the new metadata.
base::Phrase formatTagChanges(base::BytesView before, base::BytesView now);

}  // namespace swimscope::diagnosis
