#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

#include "engine/common/base/result.h"

/// The diagnostic log of the process. Recent lines are always kept in memory. configure() adds
/// stderr or a file as an output. All functions are thread-safe.
namespace swimscope::logging {

enum class Level : std::uint8_t { Debug, Info, Warning, Error };

/// Number of lines kept in memory.
inline constexpr std::size_t kRecentLines = 500;
/// Size in bytes at which the log file "NAME.EXT" replaces "NAME.1.EXT" and starts again.
inline constexpr std::size_t kMaxFileBytes = 10 << 20;

struct Options {
    /// Number of -v options. 1 writes Info and above to stderr, and 2 or more adds Debug.
    int verbosity = 0;
    /// File that receives the log instead of stderr, even if `verbosity` is 0. Empty for none.
    std::string file;
};

/// Replaces the log's output. Fails if the file is not a regular file or is not writable. The file
/// is appended to and gets mode 0600. An output has its own thread, which inherits the caller's
/// signal mask. At exit, the process waits up to one second for queued lines.
base::Status configure(const Options& options);

/// Returns false if write() would discard a line of this level.
bool isEnabled(Level level);
bool isWritingToStderr();
/// Returns true if Options::verbosity is at least 1.
bool isVerbose();

/// Logs one line, escaped and truncated to 2 KiB. Never waits for the output: if the output is too
/// slow, its oldest queued lines are dropped. `text` must not contain keys or payloads.
void write(Level level, std::string_view component, std::string_view text);

/// Returns the last kRecentLines lines, oldest first, each terminated by a newline.
std::string recentLines();

}  // namespace swimscope::logging
