#pragma once

#include <string_view>

#include "engine/common/base/bytes.h"

namespace swimscope::base {

/// Decodes each group of four Base64 digits to three bytes. The groups must be complete, valid and
/// without padding, so use fromBase64() for any input. Native builds use OpenSSL, and
/// packaging/wasm has the implementation for the browser.
Bytes decodeBase64Groups(std::string_view groups);

}  // namespace swimscope::base
