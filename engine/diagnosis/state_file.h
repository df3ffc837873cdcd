#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "engine/base/result.h"
#include "engine/diagnosis/input.h"

/// Reads and writes the state file, which stores the known members between runs.
namespace swimscope::diagnosis {

/// Returns a version line followed by one line per member: verdict, address, start time of the
/// verdict (prefixed with "<" if it is an upper bound), time of the last confirmation, and name.
/// Times are milliseconds since the Unix epoch.
std::string serializeStateFile(const std::vector<SavedMember>& members);

/// Parses at most kMaxTracked members and skips malformed lines. Returns an error if the header is
/// missing or has a later version.
base::Result<std::vector<SavedMember>> parseStateFile(std::string_view text);

}  // namespace swimscope::diagnosis
