#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>

#include "engine/common/base/result.h"

namespace swimscope::base {

/// Returns an error message if `path` is a directory or a device (which may never reach EOF).
/// Returns nullopt for files, pipes and paths that do not exist.
std::optional<Phrase> fileTypeError(const std::string& path);

/// Reads a user-specified file or pipe. Fails for a directory, a device, more than `maxBytes`
/// bytes, or a pipe that has no writer for three seconds. The error includes the path.
Result<std::string> readFile(const std::string& path, std::size_t maxBytes);

/// Returns the content of a text file as UTF-8. A byte order mark, which Windows tools write,
/// selects UTF-8 or UTF-16 and is removed. Other bytes are returned unchanged. Fails for invalid
/// UTF-16.
Result<std::string> decodeText(std::string_view bytes);

/// Like readFile() and decodeText(), but requires printable text. The error does not quote the
/// contents.
Result<std::string> readTextFile(const std::string& path, std::size_t maxBytes);

}  // namespace swimscope::base
