#include "engine/common/base/output_file.h"

#include <algorithm>
#include <cerrno>
#include <filesystem>
#include <fstream>

namespace swimscope::base {

namespace {

/// Returns the first bytes of a regular file. Missing bytes are zero.
std::string readSignature(const std::string& path, std::size_t size) {
    std::string start(size, '\0');
    if (std::error_code ignored; std::filesystem::is_regular_file(path, ignored)) {
        std::ifstream(path, std::ios::binary)
            .read(start.data(), static_cast<std::streamsize>(size));
    }
    return start;
}

bool isPartOfRecording(const std::string& path) {
    std::error_code ignored;
    const std::string resolved = std::filesystem::weakly_canonical(path, ignored).string();
    for (const std::string_view suffix : {"", "-wal", "-shm", "-journal"}) {
        if (resolved.ends_with(suffix) &&
            hasRecordingSignature(resolved.substr(0, resolved.size() - suffix.size()))) {
            return true;
        }
    }
    return false;
}

}  // namespace

Status writeFile(const std::string& path, std::string_view contents, NewFileMode mode) {
    if (Status allowed = checkOutputPath(path); !allowed) {
        return allowed;
    }
    if (const std::error_code error = platform::writeFile(path, contents, mode)) {
        return makeWriteError(path, error);
    }
    return {};
}

Status checkOutputPath(const std::string& path) {
    if (isPartOfRecording(path)) {
        return Error{phrase("Cannot write {0}: the file contains a recording", path)};
    }
    if (hasCaptureSignature(path)) {
        return Error{phrase("Cannot write {0}: the file contains a packet capture", path)};
    }
    return {};
}

bool hasRecordingSignature(const std::string& path) {
    std::error_code ignored;
    if (!std::filesystem::is_regular_file(path, ignored)) {
        return false;
    }
    // A database in use must not be opened here, because closing any of its descriptors releases
    // the POSIX locks of all SQLite connections in this process.
    std::filesystem::path writeAheadLog = std::filesystem::canonical(path, ignored);
    writeAheadLog += "-wal";
    if (std::filesystem::exists(writeAheadLog, ignored)) {
        return true;
    }
    // The header of an SQLite file has the application ID in big-endian order.
    constexpr std::size_t kIdOffset = 68;
    const std::string header = readSignature(path, kIdOffset + sizeof kRecordingApplicationId);
    std::uint32_t id = 0;
    for (const char byte : header.substr(kIdOffset)) {
        id = id << 8 | static_cast<std::uint8_t>(byte);
    }
    return header.starts_with("SQLite format 3") && id == kRecordingApplicationId;
}

bool hasCaptureSignature(const std::string& path) {
    // pcap with microseconds, pcap with nanoseconds, and pcapng. Each has two byte orders.
    constexpr std::string_view kMagicNumbers[] = {"\xa1\xb2\xc3\xd4", "\xa1\xb2\x3c\x4d",
                                                  "\n\r\r\n"};
    const std::string start = readSignature(path, 4);
    const std::string reversed(start.rbegin(), start.rend());
    return std::ranges::any_of(
        kMagicNumbers, [&](std::string_view magic) { return magic == start || magic == reversed; });
}

Error makeWriteError(const std::string& path, std::error_code error) {
    switch (error.value()) {
        case ENOSPC:
        case EDQUOT:
        case EFBIG:
            return {phrase("Cannot write {0}: the disk is full or a quota is exceeded", path)};
        case EACCES:
        case EPERM:
        case EROFS:
            return {phrase("Cannot write {0}: the file or its folder is read-only", path)};
        case ENOTSUP:
            return {phrase("Cannot write {0}: it is not a regular file", path)};
        default:
            return {phrase("Cannot write {0}: {1}", path, error.message())};
    }
}

}  // namespace swimscope::base
