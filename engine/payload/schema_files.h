#pragma once

#include <cstdint>
#include <filesystem>
#include <string>
#include <vector>

#include "engine/common/base/phrase.h"
#include "engine/payload/schema.h"

/// Reads a Schema from the user's files. All functions block, and are thread-safe.
namespace swimscope::payload {

/// The state of a file or a folder at the time at which it was read.
struct FileStamp {
    std::filesystem::path path;
    std::filesystem::file_time_type modified{};
    std::uintmax_t size = 0;

    bool operator==(const FileStamp&) const = default;
};

struct LoadedSchema {
    /// Has the valid files and assignments. Null without any path and assignment.
    SchemaRef schema{};
    /// The paths that have supplied nothing. An error in a file names the file and the line.
    std::vector<base::Phrase> fileErrors{};
    std::vector<base::Phrase> assignmentErrors{};
    /// The invalid files of a folder that also has valid ones, and the invalid imports.
    std::vector<base::Phrase> warnings{};
    std::vector<FileStamp> stamps{};

    /// Returns an empty phrase if there is no error.
    base::Phrase firstError() const;
    /// Returns true if a file has been changed, added or removed.
    bool isOutdated() const;
};

/// Each path is a .proto file, a folder with such files at any depth, or a descriptor set. See
/// Schema::assign() for the assignments.
///
/// An import is a well-known type, or a file relative to a parent folder of the importing file or
/// to a given folder. Failing that, it is the given file whose path has the longest equal ending.
/// An import may be missing, and so may the type of a field.
LoadedSchema loadSchema(const std::vector<std::string>& paths,
                        const std::vector<std::string>& assignments);

}  // namespace swimscope::payload
