#pragma once

#include "engine/monitor/capture/packet_description.h"
#include "engine/payload/payload.h"

/// Sets Field::range in the descendants of a field that has bytes. The decoders report no
/// positions, so each field is found again by its name. A range covers the key and the value.
namespace swimscope::capture {

void locateMessageFields(Field& message);
/// Supports msgpack and JSON. `decoded` is the result of decoding the bytes of `payload`, which
/// must not be empty.
void locatePayloadFields(Field& payload, const payload::DecodedPayload& decoded);

}  // namespace swimscope::capture
