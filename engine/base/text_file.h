#pragma once

#include <cstddef>
#include <optional>
#include <string>

#include "engine/base/result.h"

namespace swimscope::base {

/// What stands at a path in place of a file, as a sentence: a folder or a device, which may have no
/// end. Nothing for files, pipes, and where there is nothing.
std::optional<Phrase> fileTypeError(const std::string& path);

/// What a file holds that a person names; a pipe serves as well. A folder, a device, more than
/// `most` bytes, and a pipe that nobody writes to for three seconds are errors of one sentence with
/// the path.
Result<std::string> readFile(const std::string& path, std::size_t maxBytes);

/// The same for what has to be text in UTF-8, such as a script. Anything else is refused by what it
/// is, without a byte of it.
Result<std::string> readTextFile(const std::string& path, std::size_t maxBytes);

}  // namespace swimscope::base
