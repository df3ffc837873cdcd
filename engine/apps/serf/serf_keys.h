#pragma once

#include <optional>
#include <string_view>

#include "engine/apps/serf/serf_message.h"
#include "engine/swim/command.h"
#include "engine/wire/keyring.h"

namespace swimscope::apps {

/// Returns true for the four gossip key queries, whose payloads must never be displayed.
bool isKeyQuery(std::string_view name);

struct KeyQueryResult {
    SerfKeyResponse response;
    /// Command to run on the local node before the response is sent.
    std::optional<swim::Command> command;
};

/// Returns the response to a key query and the keyring change to apply (protocol.md 8.5). Key
/// queries cannot be ignored: the next key rotation would isolate the node, and the operator's
/// command would fail without a response. A null or empty `ring` is never modified, because adding
/// a first key would enable encryption on this node only.
KeyQueryResult answerKeyQuery(std::string_view name, base::BytesView payload,
                              const wire::Keyring* ring);

}  // namespace swimscope::apps
