#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "engine/base/result.h"
#include "engine/diagnosis/analyzer.h"

/// The members of a record as text for a file, and back.
namespace swimscope::diagnosis {

/// A line for the version, then one a member: its verdict, its address, when it became so ("<"
/// before it when only the latest possible time is known) and when that was last confirmed (in
/// milliseconds since 1970, UTC), its name.
std::string serializeStateFile(const std::vector<SavedMember>& members);

/// At most kMaxTracked members. A line that says no member is passed over; a text that is no record
/// of ours, or one of a later version, is an error.
base::Result<std::vector<SavedMember>> parseStateFile(std::string_view text);

}  // namespace swimscope::diagnosis
