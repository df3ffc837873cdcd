#pragma once

#include <optional>

#include "engine/base/bytes.h"
#include "engine/base/phrase.h"

namespace swimscope::wire {

/// What to say of bytes with which another program has found our port: HTTP, TLS and SSH by their
/// names; nothing of all others. Nothing of memberlist begins as they do.
std::optional<base::Phrase> detectForeignProtocol(base::BytesView bytes);

}  // namespace swimscope::wire
