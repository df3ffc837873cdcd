#pragma once

#include <string>
#include <vector>

namespace swimscope::recording {

/// The last session that has reached the cluster of a database. It is not exported.
struct StoredConnection {
    /// ID of the profile to which the database belongs, or empty.
    std::string profileId{};
    std::vector<std::string> seeds{};
    /// See diagnosis::HistoryRestored::requiresEncryption.
    bool requiresEncryption = false;
};

}  // namespace swimscope::recording
