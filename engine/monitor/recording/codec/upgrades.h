#pragma once

#include <string>

#include "engine/monitor/recording/codec/mapping.h"

/// All conversions of segment data that only earlier releases have written.
namespace swimscope::recording::codec {

/// Replace retired enumerators, before the message is mapped.
void upgrade(pb::Finding& stored);
void upgrade(pb::MessageRecord& stored);

/// Sets the flags that a finding without `is_reported_by_api` has only in its texts.
void deriveFlagsFromTexts(diagnosis::Finding& finding);

/// Removes a hint such as " (CLI: --label)" from a template, which yields its current key.
void removeCliHint(std::string& text);

}  // namespace swimscope::recording::codec
