#pragma once

#include <string>

#include "engine/common/base/bytes.h"

namespace swimscope::gui {

/// Returns `meta` with one field changed, in the format of `peerMeta`. `key` is a key of
/// app_protocols::readDisplayTags(peerMeta). The field is a string if the peer's field is one, or
/// if `text` is not JSON. An empty `text` removes the field.
base::Bytes setMetadataField(base::BytesView meta, base::BytesView peerMeta, const std::string& key,
                             const std::string& text);

}  // namespace swimscope::gui
