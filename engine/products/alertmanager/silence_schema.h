#pragma once

#include "engine/app_protocols/message_schema.h"

namespace swimscope::products {

/// Returns the readable form of a message with silences: {"key": "sil", "data": [SILENCE, ...]}.
///
/// An edit follows Silences.Set() in Alertmanager's silence/silence.go:
///  - A changed silence gets a newer `updatedAt`, without which a replica ignores it.
///  - `expiresAt` keeps its distance from `endsAt`, which is the replica's retention.
///  - Changed matchers get a new ID, because a replica caches the matchers of each ID. Unlike the
///    API, the edit does not expire the original.
///
/// The user cannot set those three values or the key. Fields that the form omits are kept.
const app_protocols::MessageSchema& getSilenceSchema();

}  // namespace swimscope::products
