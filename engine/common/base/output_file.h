#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <system_error>

#include "engine/common/base/result.h"
#include "engine/common/platform/file.h"

/// Writing whole files, and recognizing those that an output must not overwrite. All functions are
/// thread-safe and block on I/O.
namespace swimscope::base {

using platform::NewFileMode;

/// The SQLite application ID of a recording: "SWIM".
inline constexpr std::uint32_t kRecordingApplicationId = 0x5357494d;

/// Writes a whole file. Both programs write every such file with this function. After a failure,
/// the old file is unchanged. Refuses the paths of checkOutputPath(). platform::writeFile() has the
/// rules for modes, links and pipes.
Status writeFile(const std::string& path, std::string_view contents, NewFileMode mode);

/// Fails if `path` is a packet capture, a recording or a file that SQLite keeps next to a
/// recording. Their data cannot be produced again.
Status checkOutputPath(const std::string& path);

/// Returns true if `path` is a regular file that starts like a recording or has a write-ahead log.
bool hasRecordingSignature(const std::string& path);
/// Returns true if `path` is a regular file that starts like a pcap or pcapng file.
bool hasCaptureSignature(const std::string& path);

/// Returns "Cannot write PATH: reason".
Error makeWriteError(const std::string& path, std::error_code error);

}  // namespace swimscope::base
