#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "engine/base/result.h"
#include "engine/diagnosis/analyzer.h"

namespace swimscope::session {

/// The file that keeps a cluster's members from one start of the program to the next. It is written
/// whole or not at all, and for its owner's eyes only.
class StateFile {
public:
    /// Empty: nothing is kept.
    explicit StateFile(std::string path) : m_path(std::move(path)) {}

    bool isEnabled() const { return !m_path.empty(); }
    /// No file is a first start, and no error. What is no record of ours is never written over.
    base::Result<std::vector<diagnosis::SavedMember>> read();
    /// Does nothing while the members are as they were written last.
    base::Status write(const std::vector<diagnosis::SavedMember>& members);

private:
    std::string m_path;
    std::string m_written;
    bool m_foreign = false;
};

}  // namespace swimscope::session
