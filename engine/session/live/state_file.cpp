#include "engine/session/live/state_file.h"

#include <algorithm>
#include <cerrno>
#include <cstring>
#include <filesystem>
#include <fstream>
#include <utility>

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include "engine/base/text_file.h"
#include "engine/diagnosis/state_file.h"
#include "engine/session/limits.h"

namespace swimscope::session {

namespace {

base::Error makeWriteError(const std::string& path, int code) {
    return {base::phrase("Cannot write the state file {0}: {1}", path,
                         std::string(std::strerror(code)))};
}

/// Writes a new file with mode 0600. Returns 0 or an errno value.
int writePrivateFile(const std::string& path, std::string_view text) {
    const int file = ::open(path.c_str(), O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0600);
    if (file < 0) {
        return errno;
    }
    int failed = ::fchmod(file, 0600) == 0 ? 0 : errno;
    while (failed == 0 && !text.empty()) {
        const ssize_t wrote = ::write(file, text.data(), text.size());
        if (wrote >= 0) {
            text.remove_prefix(static_cast<std::size_t>(wrote));
        } else if (errno != EINTR) {
            failed = errno;
        }
    }
    return ::close(file) == 0 || failed != 0 ? failed : errno;
}

}  // namespace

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
    std::filesystem::create_directories(std::filesystem::path(m_path).parent_path(), failed);
    // Use a per-process temporary file, so that concurrent writers cannot corrupt each other's
    // data.
    const std::string tempPath = m_path + "." + std::to_string(::getpid());
    int code = writePrivateFile(tempPath, text);
    if (code == 0 && std::rename(tempPath.c_str(), m_path.c_str()) != 0) {
        code = errno;
    }
    if (code != 0) {
        ::unlink(tempPath.c_str());
        return makeWriteError(m_path, code);
    }
    m_written = std::move(text);
    return {};
}

}  // namespace swimscope::session
