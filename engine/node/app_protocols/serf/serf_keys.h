#pragma once

#include <optional>
#include <string_view>

#include "engine/node/app_protocols/serf/serf_message.h"
#include "engine/node/swim/command.h"
#include "engine/node/wire/keyring.h"

namespace swimscope::app_protocols {

struct KeyQueryResult {
    SerfKeyResponse response;
    /// Command to run on the local node before the response is sent.
    std::optional<swim::Command> command;
};

/// Returns the response to a Serf key query (install, use, remove or list keys) and the keyring
/// change to apply (protocol.md 8.5). The local node must handle these queries. Otherwise a key
/// rotation would isolate it, and the operator's command would fail for lack of a response. A null
/// or empty `ring` means that encryption is off. The query then fails, because adding a first key
/// would enable encryption on this node only.
KeyQueryResult answerKeyQuery(std::string_view name, base::BytesView payload,
                              const wire::Keyring* ring);

}  // namespace swimscope::app_protocols
