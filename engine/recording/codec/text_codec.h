#pragma once

#include "engine/base/bytes.h"
#include "engine/base/result.h"
#include "engine/diagnosis/input.h"

/// Self-contained encodings for the summary tables. Text stays translatable, because it is stored
/// as a template and its arguments. The decoders accept untrusted input.
namespace swimscope::recording {

base::Bytes encodePhrase(const base::Phrase& phrase);
base::Result<base::Phrase> decodePhrase(base::BytesView bytes);
base::Bytes encodeFinding(const diagnosis::Finding& finding);
base::Result<diagnosis::Finding> decodeFinding(base::BytesView bytes);
base::Bytes encodeMember(const diagnosis::SavedMember& member);
base::Result<diagnosis::SavedMember> decodeMember(base::BytesView bytes);

}  // namespace swimscope::recording
