#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "engine/base/result.h"
#include "engine/diagnosis/analyzer.h"

namespace swimscope::session {

/// File that persists a cluster's members across restarts. It is written atomically and is readable
/// only by its owner.
class StateFile {
public:
    /// An empty path disables persistence.
    explicit StateFile(std::string path) : m_path(std::move(path)) {}

    bool isEnabled() const { return !m_path.empty(); }
    /// Returns the saved members, or an empty list if the file does not exist. An invalid file is
    /// an error and is never overwritten.
    base::Result<std::vector<diagnosis::SavedMember>> read();
    /// Writes the members unless they are unchanged since the last write.
    base::Status write(const std::vector<diagnosis::SavedMember>& members);

private:
    std::string m_path;
    std::string m_written;
    bool m_foreign = false;
};

}  // namespace swimscope::session
