#pragma once

#include "engine/common/base/bytes.h"
#include "engine/common/base/result.h"
#include "engine/monitor/diagnosis/input/input.h"

/// Self-contained encodings for the summary tables and the remote messages. Text stays
/// translatable, because it is stored as a template and its arguments. The decoders accept
/// untrusted input.
namespace swimscope::recording {

base::Bytes encodePhrase(const base::Phrase& phrase);
base::Result<base::Phrase> decodePhrase(base::BytesView bytes);
base::Bytes encodeFinding(const diagnosis::Finding& finding);
base::Result<diagnosis::Finding> decodeFinding(base::BytesView bytes);
base::Bytes encodeMember(const diagnosis::SavedMember& member);
base::Result<diagnosis::SavedMember> decodeMember(base::BytesView bytes);
/// Encodes one analyzer input. Returns an empty result if it exceeds a limit in codec/limits.h.
base::Bytes encodeInput(const diagnosis::Input& input);
base::Result<diagnosis::Input> decodeInput(base::BytesView bytes);

}  // namespace swimscope::recording
