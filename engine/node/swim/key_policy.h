#pragma once

#include "engine/common/base/result.h"
#include "engine/node/wire/security.h"

/// Rules and results of changes to the encryption. Callable from any thread.
namespace swimscope::swim {

/// Fails if there is no key to use or remove, or if adding the first key would isolate the node
/// from its peers (protocol.md 3.4).
base::Status checkKeyChange(const wire::Security& security, bool isAdding, bool hasPeers);

/// Returns the result text of SetGossipVerify.
base::Phrase describeVerification(const wire::Security& security);

}  // namespace swimscope::swim
