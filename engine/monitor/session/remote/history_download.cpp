#include "engine/monitor/session/remote/history_download.h"

#include <cerrno>
#include <filesystem>

#include "engine/common/platform/file.h"
#include "engine/common/platform/terminal.h"
#include "engine/monitor/recording/store/store_reader.h"

namespace swimscope::session::remote {

TemporaryRecording::TemporaryRecording() {
    m_path = std::filesystem::temp_directory_path(m_error) / "swimscope-history";
    if (!m_error) {
        m_error = platform::createTemporaryFile(m_path);
    }
    if (m_error) {
        m_path.clear();
    }
}

TemporaryRecording::~TemporaryRecording() {
    // A reader that has the database open can continue to use it.
    for (const char* suffix : {"", "-wal", "-shm"}) {
        std::error_code ignored;
        if (!m_path.empty()) {
            std::filesystem::remove(m_path + suffix, ignored);
        }
    }
}

HistoryDownload::HistoryDownload() : m_output(platform::openForAppending(m_file.path())) {
    if (!m_output) {
        const std::error_code openError(errno, std::generic_category());
        m_writeError = m_file.error() ? m_file.error() : openError;
    }
}

base::Status HistoryDownload::append(const HistoryChunk& chunk) {
    m_receivedBytes += chunk.data.size();
    if (m_receivedBytes > kMaxHistoryBytes) {
        return base::Error{base::phrase("The history exceeds 2 GB. Select a shorter period.")};
    }
    if (!m_writeError) {
        m_writeError.assign(platform::writeAll(m_output.get(), chunk.data),
                            std::generic_category());
    }
    return {};
}

base::Status HistoryDownload::import(const std::string& path) {
    if (m_receivedBytes == 0) {
        return {};
    }
    if (m_writeError) {
        return base::Error{
            base::phrase("Cannot write to the temporary folder: {0}", m_writeError.message())};
    }
    const auto reader = recording::StoreReader::open(m_file.path());
    const auto info = reader ? (*reader)->readInfo() : reader.error();
    if (!info) {
        return info.error();
    }
    return info->extent ? (*reader)->exportRange(*info->extent, path) : base::Status();
}

bool AttachedHistory::beginDownload() {
    if (m_import.valid()) {
        return false;
    }
    m_download = std::make_unique<HistoryDownload>();
    return true;
}

void AttachedHistory::beginImport() {
    m_nextCopy = std::make_unique<TemporaryRecording>();
    const auto work = [download = std::shared_ptr(std::move(m_download)),
                       target = m_nextCopy->path()] { return download->import(target); };
    // The deferred policy is the fallback if no thread can be started.
    m_import = std::async(std::launch::async | std::launch::deferred, work);
}

std::optional<base::Status> AttachedHistory::takeImportResult() {
    if (!m_import.valid() ||
        m_import.wait_for(std::chrono::seconds(0)) == std::future_status::timeout) {
        return std::nullopt;
    }
    base::Status status = m_import.get();
    m_copy = std::move(m_nextCopy);
    return status;
}

}  // namespace swimscope::session::remote
