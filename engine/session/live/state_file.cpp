#include "engine/session/live/state_file.h"

#include <algorithm>
#include <cerrno>
#include <cstring>
#include <filesystem>
#include <fstream>
#include <utility>

#include "engine/base/text_file.h"
#include "engine/diagnosis/state_file.h"
#include "engine/platform/file.h"
#include "engine/session/limits.h"

namespace swimscope::session {

base::Result<std::vector<diagnosis::SavedMember>> StateFile::read() {
    if (auto other = isEnabled() ? base::fileTypeError(m_path) : std::nullopt) {
        m_foreign = true;
        return base::Error{*std::move(other)};
    }
    std::error_code missing;
    const std::uintmax_t size = std::filesystem::file_size(m_path, missing);
    if (!isEnabled() || missing) {
        return std::vector<diagnosis::SavedMember>{};
    }
    std::ifstream file(m_path, std::ios::binary);
    if (!file) {
        m_foreign = true;
        return base::Error{
            base::phrase("Cannot read {0}: {1}", m_path, std::string(std::strerror(errno)))};
    }
    std::string text(std::min<std::uintmax_t>(size, kMaxStateFile), '\0');
    file.read(text.data(), static_cast<std::streamsize>(text.size()));
    text.resize(static_cast<std::size_t>(file.gcount()));
    auto members = diagnosis::parseStateFile(text);
    if (!members) {
        m_foreign = true;
        return base::Error{
            base::phrase("Cannot load the state file {0}: {1}. The file will not be modified, and "
                         "known nodes will not be saved.",
                         m_path, members.error().phrase())};
    }
    return members;
}

base::Status StateFile::write(const std::vector<diagnosis::SavedMember>& members) {
    std::string text = isEnabled() ? diagnosis::serializeStateFile(members) : std::string();
    if (text == m_written || m_foreign) {
        return {};
    }
    std::error_code failed;
    const std::filesystem::path folder = std::filesystem::path(m_path).parent_path();
    if (std::filesystem::create_directories(folder, failed)) {
        std::filesystem::permissions(folder, std::filesystem::perms::owner_all, failed);
    }
    if (const std::error_code error = platform::replacePrivateFile(m_path, text)) {
        return base::Error{
            base::phrase("Cannot write the state file {0}: {1}", m_path, error.message())};
    }
    m_written = std::move(text);
    return {};
}

}  // namespace swimscope::session
